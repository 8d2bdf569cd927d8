import type { ReactNode } from 'react';
import { isProgramFile } from '../../programs/file.ts';
import { showError } from '../common/store/errors.ts';
import { offerToSections, openInPlayground } from '../common/store/handover.ts';
import { sectionOf } from '../common/store/route.ts';
import { droppedFiles } from '../traces/store/droppedFiles.ts';
import { useDropAndPaste } from '../common/useDropAndPaste.ts';

/** A cheap first test for a Mermaid diagram, which avoids loading the reader for other text. */
const MERMAID_KEYWORD = /graph|flowchart|stateDiagram/;

/** Each section may claim the files. A program, and a file that no section claims, opens in the Playground. */
async function routeFiles(files: File[]): Promise<void> {
  const section = sectionOf(location.hash);
  const isProgram = files.length === 1 && isProgramFile(files[0].name);
  if (section === 'traces' && !isProgram) {
    // The Traces page has its own drop listener, so the files are offered only to the other sections.
    await offerToSections(files, 'traces');
    return;
  }
  if (!isProgram && (await offerToSections(files))) return;
  if (files.length !== 1) throw new RangeError(`${files.length} files were dropped; expected one at a time.`);
  openInPlayground(files[0]);
}

/** Opens dropped files in the section that can show them. Call it during the drop event. */
const openDropped = (transfer: DataTransfer): void =>
  void droppedFiles(transfer).then(routeFiles).catch(showError);

/** Opens a Mermaid flowchart that is pasted outside a text field. The Traces page reads pasted text itself. */
function openPasted({ target, clipboardData }: ClipboardEvent): void {
  const text = clipboardData?.getData('text') ?? '';
  const isTyping = target instanceof Element && target.closest('input, textarea, dialog, [contenteditable]');
  if (isTyping || sectionOf(location.hash) === 'traces' || !MERMAID_KEYWORD.test(text)) return;
  import('../traces/store/flowcharts.ts')
    .then(({ offerFlowchart }) => offerFlowchart([new File([text], 'pasted text')]))
    .catch(showError);
}

/** Opens files that are dropped anywhere on the page, in any section. */
export function DropTarget({ showsHint }: { showsHint: boolean }): ReactNode {
  const isDragging = useDropAndPaste(openDropped, openPasted);
  return (
    isDragging &&
    showsHint && (
      <div className="shell-drop">
        Drop a scenario, lesson, result file, agent trace, evaluation, workflow, graph, data table, job shop
        or task list
      </div>
    )
  );
}
