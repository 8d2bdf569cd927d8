import type { ReactNode } from 'react';
import { pairGroups } from '../../../../content/measuredTeams/pairs.ts';
import { GainsChart } from './GainsChart.tsx';
import { GainsCaveats } from './Reading.tsx';

/** All studies of real teams with their pairs, beside the limits of what they show. */
export function MeasuredTeams(): ReactNode {
  return (
    <div className="gains-report">
      <GainsChart pairs={pairGroups} />
      <GainsCaveats />
    </div>
  );
}
