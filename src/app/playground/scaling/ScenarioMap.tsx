/** A scenario's map of “When?”, beside the run and in the Scaling tab. */
import { type ReactNode, useEffect } from 'react';
import { listReasons } from '../../../findings/curves/unfinished.ts';
import { isEmpty } from '../../../findings/map/map.ts';
import { type MapPlan, readCell } from '../../../findings/map/plan.ts';
import { SweepMap, type SweepMapProps } from '../../views/sweep/SweepMap.tsx';
import { CurveLinks } from '../charts/CurveLinks.tsx';
import { useController, usePlayground } from '../context.ts';
import { MapTile } from './MapTile.tsx';
import type { Scaling } from './useScaling.ts';
import { type PlannedMap, usePlannedMap, useScenarioMap } from './useScenarioMap.ts';
import { WayOnButton } from './WayOnButton.tsx';

const NO_ROWS = 'There is no map, because this scenario has only one parameter to vary.';

interface MapProps {
  scaling: Scaling;
  planned: PlannedMap;
}

/** Says why no cell has a result, going by the dot's, and offers a step towards one. */
function EmptyMap({
  plan,
  measuring,
  dot,
}: { plan: MapPlan } & Pick<SweepMapProps, 'measuring' | 'dot'>): ReactNode {
  const curves = readCell(plan, measuring.results, dot ?? { row: 0, column: 0 });
  const reasons = [...new Set(curves.flatMap((curve) => listReasons(plan.setup, curve)))];
  const error = measuring.results.find((result) => result.error)?.error;
  return (
    <>
      {reasons.length > 0 ? `The map is empty, because ${reasons.join(' or ')}.` : error}{' '}
      <WayOnButton setup={plan.setup} curves={curves} />
    </>
  );
}

function Tile({ scaling, planned }: MapProps): ReactNode {
  const controller = useController();
  const { when, mapRows } = usePlayground('document').view;
  // The choice of rows depends on the settings of the moment, so a link or a slide must be given it.
  useEffect(() => {
    if (when && mapRows === undefined) controller.setView({ mapRows: planned.path });
  }, [controller, when, mapRows, planned.path]);
  const props = useScenarioMap(scaling, planned, 'map');
  if (!isEmpty(props.map)) return <MapTile {...props} />;
  return (
    <p className="small-curve-absent muted">
      <EmptyMap {...props} plan={planned.plan} /> <CurveLinks />
    </p>
  );
}

export function SmallMap({ scaling }: { scaling: Scaling }): ReactNode {
  const planned = usePlannedMap(scaling);
  if (planned) return <Tile scaling={scaling} planned={planned} />;
  return (
    <p className="small-curve-absent muted">
      {NO_ROWS} <CurveLinks />
    </p>
  );
}

function Figure({ scaling, planned, isAlone }: MapProps & { isAlone: boolean }): ReactNode {
  const props = useScenarioMap(scaling, planned, isAlone ? 'view' : 'map');
  if (isEmpty(props.map))
    return (
      <p className="muted">
        <EmptyMap {...props} plan={planned.plan} />
      </p>
    );
  const { shaded, mixesGuarantees, measure } = props.map;
  // The curve beside it names the measure.
  const asksWhich = !isAlone && shaded === undefined && !mixesGuarantees && !measure.isNeutral;
  return <SweepMap {...props} heading={asksWhich ? 'Which is better when?' : undefined} />;
}

/** It stands beside the curve, or `isAlone` in its place. */
export function LargeMap({ scaling, isAlone }: { scaling: Scaling; isAlone: boolean }): ReactNode {
  const planned = usePlannedMap(scaling);
  if (planned) return <Figure {...{ scaling, planned, isAlone }} />;
  return isAlone && <p className="muted">{NO_ROWS}</p>;
}
