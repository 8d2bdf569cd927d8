import { createContext, type ReactNode, use } from 'react';
import { useCommand } from '../../common/commands.ts';

export type SlideTarget = 'file' | 'clipboard';

/** Makes a slide of the page. Null where the page has none. */
export const ExportSlideContext = createContext<((target: SlideTarget) => void) | null>(null);

const HELP = 'The question, the answer, the picture and the curve, as a 1920×1080 PNG';

/** The first rows of an export menu. */
export function SlideItems(): ReactNode {
  const exportSlide = use(ExportSlideContext);
  return (
    exportSlide && (
      <>
        <button type="button" className="menu-item" title={HELP} onClick={() => exportSlide('file')}>
          Slide
        </button>
        <button type="button" className="menu-item" title={HELP} onClick={() => exportSlide('clipboard')}>
          Copy slide
        </button>
      </>
    )
  );
}

/** Lets Search find those rows while their menus are closed. */
export function useSlideCommands(): void {
  const exportSlide = use(ExportSlideContext);
  useCommand(exportSlide && { label: 'Slide', help: HELP, run: () => exportSlide('file') });
  useCommand(
    exportSlide && { label: 'Copy slide', keywords: 'clipboard', run: () => exportSlide('clipboard') },
  );
}
