import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { encodeLink } from '../../content/documents/link.ts';
import {
  curveOf,
  findLandmarks,
  formatValue,
  type OverviewSamples,
  recordedCurve,
  valueAt,
} from '../../content/overview/curves.ts';
import shippedSamples from '../../content/overview/samples.json';
import { documentAt, type OverviewSystem } from '../../content/overview/systems.ts';
import { Tooltip } from '../common/Tooltip.tsx';
import { miniatures } from '../views/miniature/draw/miniatures.ts';
import { MiniatureView } from '../views/miniature/MiniatureView.tsx';
import { SizeCurve } from './SizeCurve.tsx';
import { SystemPlayer } from './store/systemPlayer.ts';

const samples: OverviewSamples = shippedSamples;

/** The figure that a system's card shows at a size, for screen readers. */
export function describeFigure(system: OverviewSystem, agents: number): string {
  const value = valueAt(curveOf(system, samples[system.id]), agents);
  return `When ${system.cause}. ${system.measure.label}: ${formatValue(value, system.measure)}.`;
}

interface SystemCardProps {
  system: OverviewSystem;
  agents: number;
  isPlaying: boolean;
}

/** One cause, with its live picture and its curve. The whole card links to the Playground. */
export function SystemCard({ system, agents, isPlaying }: SystemCardProps): ReactNode {
  const [player] = useState(() => new SystemPlayer(system));
  const run = useStore(player.shown);
  useEffect(() => player.setPlaying(isPlaying), [player, isPlaying]);
  useEffect(() => player.setAgents(agents), [player, agents]);
  useEffect(() => () => player.close(), [player]);
  const { cause, caveat, measure, picture } = system;
  const curve = curveOf(system, samples[system.id]);
  return (
    <article className="overview-system" data-agents={run?.session.data.n}>
      <div className="overview-cause">
        <h3>
          <a href={`#${encodeLink(documentAt(system, agents))}`}>{cause}</a>
        </h3>
        {caveat && (
          <Tooltip term className="overview-caveat" text={caveat.text}>
            {caveat.label}
          </Tooltip>
        )}
      </div>
      <p className="muted">{system.describe(findLandmarks(curve))}</p>
      <div className="overview-figures">
        {run && <MiniatureView miniature={miniatures[picture]} data={run.session.data} clock={run.clock} />}
        <SizeCurve measure={measure} curve={curve} recorded={recordedCurve(system)} agents={agents} />
      </div>
    </article>
  );
}
