/** Decides which section opens what is dropped or pasted on the page. */
import { isProgramFile } from '../../programs/file.ts';
import { showError } from '../common/store/errors.ts';
import { trackOpening } from '../common/store/openingFile.ts';
import { offerToSections, openInPlayground, openOwnFiles, unclaimedFiles } from '../common/store/handover.ts';
import { sectionOf } from '../common/store/route.ts';

/** A cheap first test for a Mermaid diagram, which avoids loading the reader for other text. */
const MERMAID_KEYWORD = /graph|flowchart|stateDiagram/;
/** A larger table takes longer to read than any code to load. */
const MAX_SMALL_BYTES = 2_000_000;

const isSmallTable = ({ name, size }: File): boolean => /\.[ct]sv$/i.test(name) && size <= MAX_SMALL_BYTES;

/** After the app's own files, each section may claim them. A program, and what nobody claims, opens in the Playground. */
async function route(files: File[]): Promise<void> {
  const isProgram = files.length === 1 && isProgramFile(files[0].name);
  // The Traces page has its own drop listener.
  if (sectionOf(location.hash) === 'traces' && !isProgram) return;
  // A table may prove to be data, whose code loads while the sections look at it.
  if (files.length === 1 && isSmallTable(files[0]))
    import('../playground/preloadImport.ts').then(({ preloadImport }) => preloadImport()).catch(() => null);
  if (!isProgram && ((await openOwnFiles(files)) || (await offerToSections(files)))) return;
  if (files.length !== 1) throw new RangeError(`${files.length} files were dropped; expected one at a time.`);
  unclaimedFiles.add(files[0]);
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
