/** Decides which section opens what is dropped or pasted on the page. */
import { isProgramFile } from '../../programs/file.ts';
import { showError } from '../common/store/errors.ts';
import { trackOpening } from '../common/store/openingFile.ts';
import { offerToSections, openInPlayground, openOwnFiles } from '../common/store/handover.ts';
import { sectionOf } from '../common/store/route.ts';

/** A cheap first test for a Mermaid diagram, which avoids loading the reader for other text. */
const MERMAID_KEYWORD = /graph|flowchart|stateDiagram/;

/** After the app's own files, each section may claim them. A program, and what nobody claims, opens in the Playground. */
async function route(files: File[]): Promise<void> {
  const isProgram = files.length === 1 && isProgramFile(files[0].name);
  // The Traces page has its own drop listener.
  if (sectionOf(location.hash) === 'traces' && !isProgram) return;
  if (!isProgram && ((await openOwnFiles(files)) || (await offerToSections(files)))) return;
  if (files.length !== 1) throw new RangeError(`${files.length} files were dropped; expected one at a time.`);
  openInPlayground(files[0]);
}

export function routeFiles(files: File[]): Promise<void> {
  if (files.length === 0) return route(files);
  return trackOpening(
    files[0],
    () => route(files),
    () => void routeFiles(files).catch(showError),
  );
}

export async function routePasted(text: string, files: File[]): Promise<void> {
  const textFile = new File([text], 'pasted text');
  if ((await openOwnFiles(files.length > 0 ? files : [textFile])) || !MERMAID_KEYWORD.test(text)) return;
  await (await import('../common/store/flowcharts.ts')).offerPastedChart(text);
}
