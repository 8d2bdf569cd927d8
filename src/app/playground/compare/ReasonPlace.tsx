import type { ReactNode } from 'react';
import { locateLastTicked } from '../../../document/designs.ts';
import { showsCurve } from '../../../document/presentation.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { afterFirstPicture } from '../../views/drawing/firstPicture.ts';
import { usePlayground } from '../context.ts';
import { AwaitedCause, CausePlace, ScenarioCausePlace } from '../why/CausePlace.tsx';

const loadReason = () => afterFirstPicture().then(async () => (await import('./ReasonLine.tsx')).ReasonLine);

/** The place under a scenario's headline. While a row is ticked, it keeps room for the reason in every window. */
export function ReasonPlace(): ReactNode {
  const document = usePlayground('document');
  if (locateLastTicked(document) < 0 || !showsCurve(document)) return <ScenarioCausePlace />;
  return (
    <CausePlace yields={false} isForReason>
      <Lazy load={loadReason} props={{}} placeholder={<AwaitedCause />} />
    </CausePlace>
  );
}
