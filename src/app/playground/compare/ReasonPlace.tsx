import type { ReactNode } from 'react';
import { locateLastTicked } from '../../../document/designs.ts';
import { showsCurve } from '../../../document/presentation.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { afterFirstPicture } from '../../views/drawing/firstPicture.ts';
import { useController, usePlayground, useSelectedRun } from '../context.ts';
import { useOffersAllControls } from '../host.ts';
import { selectRun } from '../store/pinning.ts';
import { AwaitedCause, CausePlace, ScenarioCausePlace } from '../why/CausePlace.tsx';

const loadReason = () => afterFirstPicture().then(async () => (await import('./ReasonLine.tsx')).ReasonLine);

/** The place under a scenario's headline. While a row is ticked or a run selected, it keeps room for the reason in every window. */
export function ReasonPlace(): ReactNode {
  const document = usePlayground('document');
  const controller = useController();
  const canSelect = useOffersAllControls();
  const isSelected = useSelectedRun() !== undefined;
  if ((!isSelected && locateLastTicked(document) < 0) || !showsCurve(document)) return <ScenarioCausePlace />;
  return (
    <CausePlace yields={false} isForReason>
      <Lazy load={loadReason} props={{}} placeholder={<AwaitedCause />} />{' '}
      {isSelected && canSelect && (
        <button type="button" className="link" onClick={() => selectRun(controller, 0)}>
          All designs
        </button>
      )}
    </CausePlace>
  );
}
