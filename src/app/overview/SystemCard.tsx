import { max } from 'd3';
import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { bringIntoView } from '../common/hostPage.ts';
import { encodeLink } from '../../document/links/link.ts';
import {
  type CurvePoint,
  curveOf,
  findLandmarks,
  formatValue,
  type OverviewSamples,
  recordedCurve,
  valueAt,
} from '../../content/overview/curves.ts';
import shippedSamples from '../../content/overview/samples.json';
import {
  comparisonAt,
  documentAt,
  MAX_AGENTS,
  type OverviewSystem,
  remediedSystems,
  simulatedSystems,
} from '../../content/overview/systems.ts';
import { Tooltip } from '../common/Tooltip.tsx';
import { miniatures } from '../views/miniature/draw/miniatures.ts';
import { MiniatureView } from '../views/miniature/MiniatureView.tsx';
import { SizeCurve } from './SizeCurve.tsx';
import { SystemPlayer } from './store/systemPlayer.ts';

const samples: OverviewSamples = shippedSamples;

const shippedCurve = (system: OverviewSystem): CurvePoint[] => curveOf(system, samples[system.id]);

/** The highest value of any system that measures the same quantity. */
function findSharedLimit({ measure }: OverviewSystem): number | undefined {
  const alike = simulatedSystems.filter((one) => one.measure.metric === measure.metric);
  return max(alike.flatMap(shippedCurve), ({ value }) => value);
}

/** The figures that a system's card shows at a size, for screen readers. */
export function describeFigure(system: OverviewSystem, agents: number, showsRemedy: boolean): string {
  const read = (one: OverviewSystem): string => formatValue(valueAt(shippedCurve(one), agents), one.measure);
  const figure = `When ${system.cause}. ${system.measure.label}: ${read(system)}.`;
  const remedied = remediedSystems.get(system);
  return showsRemedy && remedied ? `${figure} ${system.remedy?.action}: ${read(remedied)}.` : figure;
}

interface SystemCardProps {
  system: OverviewSystem;
  agents: number;
  isPlaying: boolean;
  showsRemedy: boolean;
  /** Whether the address points to this card, which is then outlined and scrolled to. */
  isTarget: boolean;
  recall?: (system: string) => ReactNode;
}

function reveal(card: HTMLElement | null): void {
  bringIntoView(card, 'center');
}

/** One cause, with its live picture and its curve. The whole card links to the Playground. */
export function SystemCard(props: SystemCardProps): ReactNode {
  const { system, agents, isPlaying, showsRemedy, isTarget, recall } = props;
  const remedy = showsRemedy ? system.remedy : undefined;
  const played = (remedy && remediedSystems.get(system)) ?? system;
  const [player] = useState(() => new SystemPlayer());
  const run = useStore(player.shown);
  useEffect(() => player.setPlaying(isPlaying), [player, isPlaying]);
  const hasPicture = recall === undefined;
  useEffect(
    () => (hasPicture ? player.setRun(played, agents) : undefined),
    [player, played, agents, hasPicture],
  );
  useEffect(() => () => player.close(), [player]);
  const { cause, caveat, measure } = played;
  const curve = shippedCurve(system);
  const opened = remedy ? comparisonAt(system, agents) : documentAt(system, agents);
  return (
    <article
      ref={isTarget ? reveal : undefined}
      className="overview-system"
      aria-current={isTarget || undefined}
      data-agents={run?.system === played ? run.agents : undefined}
    >
      <div className="overview-cause">
        <h3>
          <a href={`#${encodeLink(opened)}`}>{cause}</a>
        </h3>
        {caveat && (
          <Tooltip term className="overview-caveat" text={caveat.text}>
            {caveat.label}
          </Tooltip>
        )}
      </div>
      <p className="muted">
        {remedy && <strong className="overview-remedy">{remedy.action}. </strong>}
        {recall ? recall(system.id) : (remedy?.drawback ?? system.describe(findLandmarks(curve)))}
      </p>
      <div className="overview-figures">
        {run && (
          <MiniatureView
            miniature={miniatures[run.system.picture]}
            data={run.session.data}
            clock={run.clock}
          />
        )}
        <SizeCurve
          measure={measure}
          curve={curve}
          remedied={remedy && { curve: shippedCurve(played), isAssumed: remedy.assumption !== undefined }}
          recorded={recordedCurve(system)}
          agents={agents}
          limit={recall && findSharedLimit(system)}
          reach={recall ? agents : MAX_AGENTS}
        />
      </div>
    </article>
  );
}
