import { type ChangeEvent, useEffect } from 'react';
import { useControls, usePage } from './context.ts';
import './openLog.css';

/** A log of one's own: dropped anywhere on the page, pasted, or chosen here. It stays on this machine. */
export function OpenLog() {
  const { controller } = useControls();
  const isAsked = usePage(({ question }) => question.recording !== undefined);
  useEffect(() => {
    const onDragOver = (event: DragEvent): void => event.preventDefault();
    const onDrop = (event: DragEvent): void => {
      event.preventDefault();
      const file = event.dataTransfer?.files[0];
      const text = event.dataTransfer?.getData('text') ?? '';
      if (file) void controller.openLog(file, file.name);
      else if (text !== '') void controller.openLog(new Blob([text]), 'What was dropped');
    };
    const onPaste = (event: ClipboardEvent): void => {
      const file = event.clipboardData?.files[0];
      const text = event.clipboardData?.getData('text') ?? '';
      // Elsewhere, and into a field, one pastes for other reasons.
      if (!isAsked || event.target instanceof HTMLInputElement || event.target instanceof HTMLTextAreaElement)
        return;
      if (file) void controller.openLog(file, file.name);
      else if (text !== '') void controller.openLog(new Blob([text]), 'What was pasted');
    };
    addEventListener('dragover', onDragOver);
    addEventListener('drop', onDrop);
    addEventListener('paste', onPaste);
    return () => {
      removeEventListener('dragover', onDragOver);
      removeEventListener('drop', onDrop);
      removeEventListener('paste', onPaste);
    };
  }, [controller, isAsked]);
  if (!isAsked) return null;
  const onChange = ({ target }: ChangeEvent<HTMLInputElement>): void => {
    const file = target.files?.[0];
    if (file) void controller.openLog(file, file.name);
    // The same file may be chosen again once it is mended.
    target.value = '';
  };
  return (
    <label className="open-log">
      Open a log of your own
      <input type="file" accept=".json,application/json" className="unseen" onChange={onChange} />
    </label>
  );
}
