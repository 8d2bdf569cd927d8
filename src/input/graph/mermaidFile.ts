import { normalizeText } from '../decode.ts';
import { previewText } from '../encoding.ts';
import { MERMAID_HEADER } from './mermaid.ts';

const HEAD_BYTES = 20_000;

/** Whether a file begins as a Mermaid diagram does. One that cannot be read does not. */
export const isMermaidFile = (file: File): Promise<boolean> =>
  file
    .slice(0, HEAD_BYTES)
    .arrayBuffer()
    .then(
      (bytes) => MERMAID_HEADER.test(normalizeText(previewText(new Uint8Array(bytes)))),
      () => false,
    );
