import { type ReactNode, type RefObject, useCallback, useEffect, useRef, useState } from 'react';
import { createStore, useStore } from 'zustand';
import { showsTableAlone } from '../../../document/presentation.ts';
import { showError } from '../../common/store/errors.ts';
import { retryImport } from '../../common/store/retry.ts';
import { ExportSlideContext, type SlideTarget } from '../../views/export/SlideItems.tsx';
import { useController } from '../context.ts';
import { SlideWaitsContext } from '../slideParts.ts';
import { PendingContext } from '../../common/pending.ts';

interface SlideScopeProps {
  /** The Playground's element. */
  page: RefObject<HTMLElement | null>;
  children: ReactNode;
}

const loadExport = () => retryImport(() => import('./exportSlide.tsx'));

/** Safari allows writing only during the click, so the clipboard is given the promise of the image. */
async function copyImage(image: Promise<Blob>): Promise<boolean> {
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': image })]);
    return true;
  } catch {
    // Pages served over plain HTTP have no clipboard, and one that has lost the focus may not write to it.
    return false;
  }
}

/** Offers the slide to the export menus inside it, and holds its hidden parts while one is made. */
export function SlideScope({ page, children }: SlideScopeProps): ReactNode {
  const controller = useController();
  const [hidden, mount] = useState<ReactNode>(null);
  const [waits] = useState(() => createStore(() => 0));
  const making = useRef<{ image: Promise<Blob>; request: AbortController }>(null);
  useEffect(() => () => making.current?.request.abort(), []);
  const exportSlide = useCallback(
    (target: SlideTarget) => {
      const code = loadExport();
      // A second request gets the slide that is being made.
      if (!making.current) {
        const request = new AbortController();
        const image = code.then(({ makeSlide }) => makeSlide({ controller, page, waits, mount, request }));
        making.current = { request, image: image.finally(() => (making.current = null)) };
      }
      const { image } = making.current;
      const copying = target === 'clipboard' ? copyImage(image) : undefined;
      code.then(({ deliverSlide }) => deliverSlide(controller, image, copying)).catch(showError);
    },
    [controller, page, waits],
  );
  // Imported measurements that stand alone have no run, and so no picture or headline.
  const hasRun = useStore(controller.store, ({ document }) => !showsTableAlone(document));
  return (
    <ExportSlideContext value={hasRun ? exportSlide : null}>
      <SlideWaitsContext value={waits}>{children}</SlideWaitsContext>
      <PendingContext value={waits}>{hidden}</PendingContext>
    </ExportSlideContext>
  );
}
