import { normalizeText } from '../../../input/decode.ts';
import { previewText } from '../../../input/encoding.ts';
import { MERMAID_HEADER } from '../../../input/graph/mermaid.ts';
import { openInPlayground } from './handover.ts';

const HEAD_BYTES = 20_000;

/** Sends a Mermaid flowchart to the Playground. Returns whether the files were one. */
export async function offerFlowchart(files: readonly File[]): Promise<boolean> {
  if (files.length !== 1) return false;
  const head = await files[0]
    .slice(0, HEAD_BYTES)
    .arrayBuffer()
    .then(
      (bytes) => normalizeText(previewText(new Uint8Array(bytes))),
      () => '',
    );
  if (!MERMAID_HEADER.test(head)) return false;
  openInPlayground(files[0]);
  return true;
}

/** The file's name becomes the title. */
export const offerPastedChart = (text: string): Promise<boolean> =>
  offerFlowchart([new File([text], 'your chart')]);
