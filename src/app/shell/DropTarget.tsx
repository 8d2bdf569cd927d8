import { type ReactNode, useEffect, useState } from 'react';
import { openDropped, openPasted } from './drop.ts';

/** Opens files that are dropped anywhere on the page, in any section. */
export function DropTarget({ showsHint }: { showsHint: boolean }): ReactNode {
  const [isDragging, setDragging] = useState(false);
  useEffect(() => {
    const handle = (event: DragEvent): void => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      setDragging(event.type === 'dragover' || event.relatedTarget !== null);
      if (event.type === 'drop') openDropped(event.dataTransfer);
    };
    const listening = new AbortController();
    for (const type of ['dragover', 'dragleave', 'drop'] as const)
      addEventListener(type, handle, { signal: listening.signal });
    addEventListener('paste', openPasted, { signal: listening.signal });
    return () => listening.abort();
  }, []);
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
