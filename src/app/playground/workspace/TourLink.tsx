import type { ReactNode } from 'react';
import { defaultExample } from '../../../content/examples/index.ts';
import { isEmbedded } from '../../common/store/embed.ts';
import { TOUR_HASH } from '../../common/store/route.ts';

/** The way into the tour, above the heading of the start page's example. */
export function TourLink({ example }: { example?: string }): ReactNode {
  if (example !== defaultExample.id || isEmbedded()) return null;
  return (
    <a className="button primary playground-tour" href={TOUR_HASH}>
      <strong>Take the tour</strong> · 12 min
    </a>
  );
}
