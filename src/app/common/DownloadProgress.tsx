import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { downloadProgress } from '../../worker/downloadProgress.ts';
import { pendingFileStore } from './store/handover.ts';
import { openingStore } from './store/openingFile.ts';

/** A shorter download is over before its notice could be read. */
const SHOW_AFTER_MS = 1000;

/** Without a share, the bar shows only that it is busy. */
function Bar({ label, share }: { label: string; share?: number }): ReactNode {
  const [isShown, setShown] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setShown(true), SHOW_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  return (
    isShown && (
      <label className="shell-notice shell-download">
        {label} <progress value={share} />
      </label>
    )
  );
}

/** The name of the file that is being opened, or that waits for the Playground. */
export function useOpeningFile(): string | undefined {
  const pending = useStore(pendingFileStore);
  return (useStore(openingStore).at(-1)?.file ?? pending)?.name;
}

/** Shows that a large file is being opened, or how far the workers are with a longer download. */
export function DownloadProgress(): ReactNode {
  const { started, ended } = useStore(downloadProgress);
  const file = useOpeningFile();
  if (file !== undefined) return <Bar label={`Opening ${file}`} />;
  return started > 0 && <Bar label="Downloading modules" share={ended > 0 ? ended / started : undefined} />;
}
