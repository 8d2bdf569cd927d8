import { type ReactNode, useMemo } from 'react';
import { isComplete } from '../../../findings/map/map.ts';
import { summarizeWinners } from '../../../findings/map/summary.ts';
import { describeMap } from '../../../findings/map/words.ts';
import { usePending } from '../../common/pending.ts';
import { describedColumn, SweepMap, type SweepMapProps } from '../../views/sweep/SweepMap.tsx';
import { CurveLinks } from '../charts/CurveLinks.tsx';
import { useSlidePart } from '../slideParts.ts';

/** A map in the curve's place beside the run, whatever its source. On a slide, what it shows is the title. */
export function MapTile(props: SweepMapProps): ReactNode {
  const { map, dot, measuring } = props;
  const isBusy = measuring.progress < 1 && !measuring.isStopped;
  usePending(isBusy);
  const column = describedColumn(map, dot);
  useSlidePart(
    'mapTitle',
    useMemo(
      () => (map.shaded === undefined && isComplete(map) ? summarizeWinners(map) : describeMap(map, column)),
      [map, column],
    ),
  );
  return (
    <div className="playground-tile small-curve" aria-busy={isBusy}>
      <SweepMap {...props} actions={<CurveLinks />} />
    </div>
  );
}
