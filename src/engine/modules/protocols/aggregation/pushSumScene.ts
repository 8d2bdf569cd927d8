// The history of push-sum's estimates, for the picture. No agent reads it.

import type { Host } from '../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../contract/scene.ts';
import type { GroundTruth } from '../shared/averaging/convergence.ts';

const MAX_SHOWN_AGENTS = 50;
const MAX_RECEIPTS = 100;
/** Above this size the picture is omitted, because the shown agents are too small a sample. */
const MAX_AGENTS = 1000;
/** The room after the lines for the name of the mean, as a share of their length. */
const LABEL_MARGIN = 0.25;

const ESTIMATE: SceneStyle = { label: 'An agent’s estimate', colour: 'blue', pale: true };
const FOLLOWED: SceneStyle = { label: '', colour: 'blue' };
const HALF: SceneStyle = { label: 'Half of a neighbour’s sum and weight', colour: 'ochre' };
const MEAN: SceneStyle = { label: '', colour: 'ink' };

/** A half that changed an agent's estimate. All values are ratios of sum to weight. */
interface Receipt {
  time: number;
  before: number;
  received: number;
  after: number;
}

export interface EstimateHistory {
  s: Float64Array;
  w: Float64Array;
  truth: GroundTruth;
  /** By agent, the latest ones. Only a recorded run has them. */
  receipts?: Receipt[][];
}

/** Call it before the agent adds a half with this sum and weight. */
export function recordHalf(state: EstimateHistory, host: Host, agent: number, s: number, w: number): void {
  if (!host.log || agent >= MAX_SHOWN_AGENTS || host.n > MAX_AGENTS) return;
  state.receipts ??= Array.from({ length: MAX_SHOWN_AGENTS }, () => []);
  const [sum, weight] = [state.s[agent], state.w[agent]];
  const receipt = { time: host.now, before: sum / weight, received: s / w, after: (sum + s) / (weight + w) };
  if (state.receipts[agent].push(Object.freeze(receipt)) > MAX_RECEIPTS) state.receipts[agent].shift();
}

const shorten = (value: number): string => String(Number(value.toPrecision(Math.abs(value) < 10 ? 1 : 2)));

/** An estimate slopes to its new value while the half is in flight. */
function traceEstimate(receipts: readonly Receipt[], estimate: number, host: Host): PlotLine {
  const positions: [number, number][] = [];
  if (receipts.length < MAX_RECEIPTS) positions.push([0, receipts.at(0)?.before ?? estimate]);
  for (const [index, { time, before, after }] of receipts.entries()) {
    const previous = receipts[index - 1]?.time ?? 0;
    // Simultaneous receipts share one slope.
    if (index > 0 && previous === time) positions.pop();
    else positions.push([Math.max(previous, time - host.expectedLatencySeconds), before]);
    positions.push([time, after]);
  }
  return { positions: [...positions, [host.now, estimate]], style: ESTIMATE, look: 'thin' };
}

/**
 * The receipt to draw large: of each agent's first receipt, the one that moved its estimate furthest. An
 * agent is skipped if its first two receipts were simultaneous or its history has been truncated.
 */
function findExample(histories: readonly Receipt[][]): Receipt | undefined {
  const move = ({ before, after }: Receipt): number => Math.abs(after - before);
  return histories
    .filter((receipts) => receipts.length < MAX_RECEIPTS && receipts[0]?.time !== receipts[1]?.time)
    .map(([first]) => first)
    .sort((a, b) => move(b) - move(a))
    .at(0);
}

function drawExample({ time, before, received, after }: Receipt, host: Host) {
  const sentAt = Math.max(0, time - host.expectedLatencySeconds);
  const toPoint = (name: string, at: [number, number], style: SceneStyle): PlotPoint => ({
    name,
    at,
    style: { ...style, label: '' },
    text: shorten(at[1]),
    size: 'large',
  });
  const own = toPoint('Own estimate', [sentAt, before], FOLLOWED);
  const half = toPoint('Neighbour’s estimate', [sentAt, received], HALF);
  const result = toPoint('New estimate', [time, after], FOLLOWED);
  const lines: PlotLine[] = [
    { positions: [own.at, result.at], style: FOLLOWED, look: 'thick' },
    { positions: [half.at, result.at], style: HALF, look: 'thick' },
  ];
  const caption = `${own.text} gets half from a neighbour at ${half.text}, and moves to ${result.text}`;
  return { lines, points: [own, half, result], caption };
}

/** A line per agent, with one exchange drawn large. */
export function estimateScenes(state: EstimateHistory, host: Host): PlotScene[] {
  if (host.n > MAX_AGENTS) return [];
  const { s, w, truth, receipts = [] } = state;
  const estimates = Array.from(s.subarray(0, MAX_SHOWN_AGENTS), (sum, agent) => sum / w[agent]);
  const lines = estimates.map((estimate, agent) => traceEstimate(receipts[agent] ?? [], estimate, host));
  const start = Math.max(...lines.map(({ positions }) => positions[0][0]));
  const end = Math.max(host.now, start + 4 * host.expectedLatencySeconds) || 1;
  const receipt = start === 0 ? findExample(receipts) : undefined;
  const example = receipt && drawExample(receipt, host);
  const span = truth.high - truth.low || 1;
  const margin = LABEL_MARGIN * (end - start);
  const mean: PlotLine = {
    positions: [start, end].map((time) => [time, truth.mean]),
    style: MEAN,
    look: 'dashed',
  };
  return [
    {
      kind: 'plot',
      label: host.n > MAX_SHOWN_AGENTS ? `Estimates of ${MAX_SHOWN_AGENTS} agents` : 'Estimates',
      caption: example?.caption,
      x: { label: 'Time', unit: 's', range: [start - 0.03 * (end - start), end + margin] },
      y: { label: 'Estimate of the mean', range: [truth.low - 0.05 * span, truth.low + 1.05 * span] },
      lines: [...lines, mean, ...(example?.lines ?? [])],
      points: example?.points ?? [],
      landmarks: [
        {
          at: [end + margin / 2, truth.mean],
          text: `Mean ${Number(truth.mean.toPrecision(3))}`,
          colour: 'ink',
        },
      ],
    },
  ];
}
