import { useEffect, useState } from 'react';

/**
 * Receives the files that are dropped, and whatever is pasted, anywhere on the page. Returns whether files are being
 * dragged over it. The handlers must keep their identity between renders.
 */
export function useDropAndPaste(
  onDrop: (transfer: DataTransfer) => void,
  onPaste: (event: ClipboardEvent) => void,
): boolean {
  const [isDragging, setDragging] = useState(false);
  useEffect(() => {
    const onDrag = (event: DragEvent): void => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      // A drag that leaves the window or ends has no related target.
      setDragging(event.type === 'dragover' || event.relatedTarget !== null);
      if (event.type === 'drop') onDrop(event.dataTransfer);
    };
    const listening = new AbortController();
    for (const type of ['dragover', 'dragleave', 'drop'] as const) addEventListener(type, onDrag, listening);
    addEventListener('paste', onPaste, listening);
    return () => listening.abort();
  }, [onDrop, onPaste]);
  return isDragging;
}
