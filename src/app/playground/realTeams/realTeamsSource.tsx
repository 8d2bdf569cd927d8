import { type ReactNode, useMemo } from 'react';
import { typicalCost } from '../../../content/measuredTeams/studies.ts';
import { realTeamOf } from '../../../findings/curves/realTeams.ts';
import { LIMITS } from '../../evidence/measured/draw/describe.ts';
import { GainsChart } from '../../evidence/measured/GainsChart.tsx';
import { usePlayground } from '../context.ts';
import type { SourceParts } from '../source.ts';
import './realTeams.css';

/** What studies of real teams measured, beside a simulated one. */
function RealTeams(): ReactNode {
  const document = usePlayground('document');
  const catalog = usePlayground('catalog');
  const real = useMemo(() => realTeamOf(catalog, document), [catalog, document]);
  return (
    <div className="playground-tile real-teams" data-size="full">
      <GainsChart real={real} />
      <p className="muted">
        Where reported, teams cost about {Math.round(typicalCost.ratio)} times as much. {LIMITS}
      </p>
    </div>
  );
}

const companion = { Panel: RealTeams, tab: 'Studies' };

export const realTeamsParts: SourceParts = () => ({ companion });
