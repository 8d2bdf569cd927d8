import { type ReactNode, use } from 'react';
import { createPortal } from 'react-dom';
import { defaultExample } from '#examples';
import { HeaderSlotContext } from '../../common/HeaderActions.tsx';
import { isEmbedded } from '../../common/store/embed.ts';
import { TOUR_HASH } from '../../common/store/route.ts';

/** The way into the tour, above the heading of the start page's example. A phone has it in the header. */
export function TourLink({ example }: { example?: string }): ReactNode {
  const slot = use(HeaderSlotContext)?.phoneLink;
  if (example !== defaultExample.id || isEmbedded()) return null;
  const inHeader = (
    <a className="button primary playground-header-tour" href={TOUR_HASH} aria-label="Take the tour">
      Tour
    </a>
  );
  return (
    <>
      <a className="button primary playground-tour" href={TOUR_HASH}>
        <strong>Take the tour</strong> · 12 min
      </a>
      {slot && createPortal(inHeader, slot)}
    </>
  );
}
