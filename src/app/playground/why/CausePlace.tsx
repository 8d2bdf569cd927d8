import type { ReactNode } from 'react';
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import { originalOf } from '../../../document/links/exampleLink.ts';
import { lineupOf } from '../../../document/lineup.ts';
import { showsCurve } from '../../../document/presentation.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { afterFirstPicture } from '../../views/drawing/firstPicture.ts';
import { useOffersWhy } from '../charts/WhyPlace.tsx';
import { usePlayground } from '../context.ts';
import { useSlidePart } from '../slideParts.ts';
import './causePlace.css';

interface CausePlaceProps {
  /** It leaves a small window to the picture. */
  yields: boolean;
  /** It has room for the reason for a gap, which is longer and in larger type. */
  isForReason?: boolean;
  children: ReactNode;
}

/** Keeps the room for the line under the headline. */
export function CausePlace({ yields, isForReason, children }: CausePlaceProps): ReactNode {
  return (
    useOffersWhy() && (
      <p className="playground-cause" data-yields={yields} data-for-reason={isForReason}>
        {children}
      </p>
    )
  );
}

const loadCause = () =>
  afterFirstPicture().then(async () => (await import('./ScenarioCause.tsx')).ScenarioCause);

/** An edit replaces the part of the example that it changes. */
function mayHaveChanged(document: PlaygroundDocument): boolean {
  const original = originalOf(document);
  return (['scenario', 'commands', 'pinned'] as const).some((part) => document[part] !== original?.[part]);
}

const AWAITED = { wording: [], isBusy: true };

/** Has a slide wait for the line. */
export function AwaitedCause(): null {
  useSlidePart('cause', AWAITED);
  return null;
}

/** Words about whole curves teach without the line. An untouched example has nothing to put in it, and needs no code for it. */
export function ScenarioCausePlace(): ReactNode {
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  if (!showsCurve(document)) return null;
  const { word, reads } = lineupOf(catalog, document).answer ?? {};
  return (
    <CausePlace yields={word !== undefined && !reads}>
      {mayHaveChanged(document) && <Lazy load={loadCause} props={{}} placeholder={<AwaitedCause />} />}
    </CausePlace>
  );
}
