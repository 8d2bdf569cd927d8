import { LayoutGrid } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { Dialog } from '../shell/Dialog.tsx';
import { Lazy } from '../shell/Lazy.tsx';

const loadGallery = async () => (await import('./Gallery.tsx')).Gallery;

/** The button that opens the gallery. `current` is the id of the example to mark as open. */
export function BrowseExamples({ current }: { current?: string }): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const onClose = (): void => setOpen(false);
  return (
    <>
      <button type="button" className="button" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        <LayoutGrid />
        Browse examples
      </button>
      {isOpen && (
        <Dialog title="Examples" size="large" onClose={onClose}>
          <Lazy load={loadGallery} props={{ current, onClose }} />
        </Dialog>
      )}
    </>
  );
}
