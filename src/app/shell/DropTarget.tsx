import type { ReactNode } from 'react';
import { showError } from '../common/store/errors.ts';
import { sectionOf } from '../common/store/route.ts';
import { droppedFiles } from '../common/store/droppedFiles.ts';
import { useDropAndPaste } from '../common/useDropAndPaste.ts';
import { routeFiles, routePasted } from './routeFiles.ts';

/** Opens dropped files in the section that can show them. Call it during the drop event. */
const openDropped = (transfer: DataTransfer): void =>
  void droppedFiles(transfer).then(routeFiles).catch(showError);

/** Opens one of the app's own files, or a Mermaid flowchart, pasted outside a text field. Traces reads these itself. */
function openPasted({ target, clipboardData }: ClipboardEvent): void {
  const isTyping = target instanceof Element && target.closest('input, textarea, dialog, [contenteditable]');
  if (!clipboardData || isTyping || sectionOf(location.hash) === 'traces') return;
  routePasted(clipboardData.getData('text'), [...clipboardData.files]).catch(showError);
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
