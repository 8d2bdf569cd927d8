import { isMermaidFile } from '../../../input/graph/mermaidFile.ts';
import { openInPlayground } from './handover.ts';

/** Sends a Mermaid flowchart to the Playground. Returns whether the files were one. */
export async function offerFlowchart(files: readonly File[]): Promise<boolean> {
  if (files.length !== 1 || !(await isMermaidFile(files[0]))) return false;
  openInPlayground(files[0]);
  return true;
}

/** The file's name becomes the title. */
export const offerPastedChart = (text: string): Promise<boolean> =>
  offerFlowchart([new File([text], 'your chart')]);
