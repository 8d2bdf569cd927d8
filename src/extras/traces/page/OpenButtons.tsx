import { type ReactNode, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { withPath } from '../../../app/common/store/droppedFiles.ts';
import { joinsFolders, openOrJoin, openText } from './store/folders.ts';
import { choose, library, reportError } from './store/library.ts';
import { isReadFromFolder } from '../../../input/traceLimits.ts';
import { Dialog } from '../../../app/common/Dialog.tsx';

/** The files of a chosen folder that may be traces, named by their paths. */
const readableInFolder = (files: readonly File[]): File[] =>
  files
    .filter(({ name, size }) => isReadFromFolder(name, size))
    .map((file) => withPath(file, file.webkitRelativePath));

function FileButton({ label, folder = false }: { label: string; folder?: boolean }): ReactNode {
  const input = useRef<HTMLInputElement>(null);
  const open = (element: HTMLInputElement): void => {
    const files = [...(element.files ?? [])];
    if (files.length > 0) openOrJoin(folder ? readableInFolder(files) : files).catch(reportError);
    element.value = '';
  };
  return (
    <>
      <button
        type="button"
        className={folder ? 'button' : 'button primary'}
        onClick={() => input.current?.click()}
      >
        {label}
      </button>
      <input
        ref={input}
        type="file"
        hidden
        multiple
        aria-label={folder ? 'Trace folder' : 'Trace files'}
        {...(folder && { webkitdirectory: '' })}
        onChange={(event) => open(event.target)}
      />
    </>
  );
}

function PasteButton(): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const [text, setText] = useState('');
  const submit = (): void => {
    setOpen(false);
    openText(text).catch(reportError);
  };
  return (
    <>
      <button type="button" className="button" onClick={() => setOpen(true)}>
        Paste text
      </button>
      {isOpen && (
        <Dialog title="Paste a trace" className="traces-dialog" onClose={() => setOpen(false)}>
          <textarea
            className="input"
            aria-label="Trace text"
            rows={12}
            spellCheck={false}
            data-autofocus
            value={text}
            onChange={(event) => setText(event.target.value)}
          />
          <button type="button" className="button primary" disabled={text === ''} onClick={submit}>
            Open trace
          </button>
        </Dialog>
      )}
    </>
  );
}

/** The three ways to open traces without dragging them: files, a folder and pasted text. */
export function OpenButtons(): ReactNode {
  const joins = useStore(library, joinsFolders);
  return (
    <>
      <FileButton label="Choose files" />
      <FileButton label={joins ? 'Add a folder' : 'Choose a folder'} folder />
      <PasteButton />
    </>
  );
}

export function BackButton(): ReactNode {
  const hasTrace = useStore(library, ({ shown }) => shown.length > 0);
  return (
    hasTrace && (
      <button type="button" className="button" onClick={() => choose(null)}>
        Back to the trace
      </button>
    )
  );
}
