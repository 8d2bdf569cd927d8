/** Routes files that are dropped on the page, and pasted flowcharts. */
import { isProgramFile } from '../../programs/file.ts';
import { offerToSections, openInPlayground } from '../common/store/handover.ts';
import { showError } from '../common/store/errors.ts';
import { droppedFiles } from '../traces/store/droppedFiles.ts';
import { sectionOf } from '../common/store/route.ts';

async function routeFiles(files: File[]): Promise<void> {
  const section = sectionOf(location.hash);
  const isProgram = files.length === 1 && isProgramFile(files[0].name);
  if (section === 'traces' && !isProgram) {
    // The Traces page opens everything else itself.
    await offerToSections(files, 'traces');
    return;
  }
  if (!isProgram && (await offerToSections(files))) return;
  if (files.length !== 1) throw new RangeError(`${files.length} files were dropped; expected one at a time.`);
  openInPlayground(files[0]);
}

/** Opens dropped files in the section that can show them. Call it during the drop event. */
export const openDropped = (transfer: DataTransfer): void =>
  void droppedFiles(transfer).then(routeFiles).catch(showError);

/** Opens a Mermaid flowchart that is pasted outside a text field. The Traces page reads pasted text itself. */
export function openPasted({ target, clipboardData }: ClipboardEvent): void {
  const text = clipboardData?.getData('text') ?? '';
  const isTyping = target instanceof Element && target.closest('input, textarea, dialog, [contenteditable]');
  if (isTyping || sectionOf(location.hash) === 'traces' || !/graph|flowchart|stateDiagram/.test(text)) return;
  import('../traces/store/flowcharts.ts')
    .then(({ offerFlowchart }) => offerFlowchart([new File([text], 'pasted text')]))
    .catch(showError);
}
