import { ChevronRight, LayoutGrid } from 'lucide-react';
import { type ReactNode, useEffect } from 'react';
import { useCommand } from '../common/commands.ts';
import { navigate } from '../common/store/route.ts';
import { afterPageSettles } from '../views/drawing/firstPicture.ts';

/** A failure is reported when the page opens. */
const preload = (): void => void import('./Gallery.tsx').catch(() => null);

/** The link to the Examples page, which marks the `current` example and starts with what is related to it. */
export function BrowseExamples({ current }: { current?: string }): ReactNode {
  const hash = current ? `#examples?from=${encodeURIComponent(current)}` : '#examples';
  useCommand({ label: 'Browse examples', keywords: 'gallery, related', run: () => navigate(hash) });
  // A touch screen has no hover.
  useEffect(() => void afterPageSettles().then(preload), []);
  return (
    <a
      className="button browse-examples"
      href={hash}
      aria-label="Browse examples"
      onPointerEnter={preload}
      onFocus={preload}
    >
      <LayoutGrid />
      <span>Browse examples</span>
      <ChevronRight />
    </a>
  );
}
