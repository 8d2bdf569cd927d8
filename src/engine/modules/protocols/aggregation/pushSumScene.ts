// Plots each agent's push-sum estimate against time, with one message drawn large as an example. pushSum.ts
// reports every message that arrives to `recordReceipt`. The algorithm never reads what is recorded here.

import { formatNumber } from '../../../contract/format.ts';
import type { Host } from '../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../contract/scene.ts';
import type { GroundTruth } from '../shared/averaging/convergence.ts';

const MAX_SHOWN_AGENTS = 50;
/** Above this size the picture is omitted, because the shown agents are too small a sample. */
const MAX_AGENTS = 1000;
/** An agent's oldest receipts are dropped beyond this number. */
const MAX_RECEIPTS = 100;
/** The time axis spans at least this many message latencies. */
const MIN_LATENCIES_SHOWN = 4;
/** The space before and after the lines, as shares of their length. The mean's label stands after them. */
const LEFT_MARGIN = 0.07;
const RIGHT_MARGIN = 0.27;
/** The space below and above the initial values, as a share of their range. */
const VERTICAL_MARGIN = 0.05;

const ESTIMATE: SceneStyle = { label: 'An agent’s estimate', colour: 'blue', pale: true };
const RECEIVER: SceneStyle = { label: '', colour: 'blue' };
const SENDER: SceneStyle = { label: 'Message with half a sum and weight', colour: 'pink' };
const MEAN: SceneStyle = { label: '', colour: 'ink' };

/** The arrival of one message at an agent. An estimate is a sum divided by its weight. */
interface Receipt {
  time: number;
  /** The estimate in the message, which is that of its sender. */
  received: number;
  /** The receiver's estimate before and after it added the message's sum and weight. */
  before: number;
  after: number;
}

/** The part of push-sum's state that the picture uses. */
export interface EstimateHistory {
  /** Each agent's sum and weight. */
  s: Float64Array;
  w: Float64Array;
  /** The mean and range of the initial values. */
  truth: GroundTruth;
  /** The latest receipts of each shown agent, oldest first. Absent in studies, which draw nothing. */
  receipts?: Receipt[][];
}

export function estimateScenes(state: EstimateHistory, host: Host): PlotScene[] {
  if (host.n > MAX_AGENTS) return [];
  const { s, w, truth, receipts = [] } = state;
  const estimateLines = Array.from({ length: Math.min(host.n, MAX_SHOWN_AGENTS) }, (_, agent) =>
    drawEstimateLine(receipts[agent] ?? [], s[agent] / w[agent], host),
  );
  const { start, end } = findTimeSpan(estimateLines, host);
  const leftMargin = LEFT_MARGIN * (end - start);
  const rightMargin = RIGHT_MARGIN * (end - start);
  const meanLine: PlotLine = {
    positions: [start, end].map((time) => [time, truth.mean]),
    style: MEAN,
    look: 'dashed',
  };
  const meanLabel = `Mean ${formatNumber(truth.mean)}`;
  const scene: PlotScene = {
    kind: 'plot',
    label: host.n > MAX_SHOWN_AGENTS ? `Estimates of ${MAX_SHOWN_AGENTS} agents` : 'Estimates',
    x: { label: 'Time', unit: 's', range: [start - leftMargin, end + rightMargin] },
    y: { label: 'Estimate of the mean', range: padInitialRange(truth) },
    lines: [...estimateLines, meanLine],
    points: estimateLines.flatMap(drawEnds),
    landmarks: [{ at: [end + rightMargin / 2, truth.mean], text: meanLabel, colour: 'ink', isLarge: true }],
  };
  // The example is an agent's first receipt, so it is shown only while the plot begins at time 0.
  const example = start === 0 ? chooseExample(receipts) : undefined;
  return [example ? addExample(scene, example, host) : scene];
}

/** Call it before `agent` adds the sum `s` and the weight `w` of a message to its own. */
export function recordReceipt(state: EstimateHistory, host: Host, agent: number, s: number, w: number): void {
  if (!host.log || agent >= MAX_SHOWN_AGENTS || host.n > MAX_AGENTS) return;
  state.receipts ??= Array.from({ length: MAX_SHOWN_AGENTS }, () => []);
  const before = state.s[agent] / state.w[agent];
  const after = (state.s[agent] + s) / (state.w[agent] + w);
  const receipts = state.receipts[agent];
  receipts.push(Object.freeze({ time: host.now, received: s / w, before, after }));
  if (receipts.length > MAX_RECEIPTS) receipts.shift();
}

/** Whether the list is certain to reach back to the start of the run. */
const isComplete = (receipts: readonly Receipt[]): boolean => receipts.length < MAX_RECEIPTS;

/** One agent's line. It is flat between messages, and slopes to the next estimate while one is in flight. */
function drawEstimateLine(receipts: readonly Receipt[], currentEstimate: number, host: Host): PlotLine {
  const positions: PlotPosition[] = [];
  if (isComplete(receipts)) positions.push([0, receipts.at(0)?.before ?? currentEstimate]);
  let previousTime: number | undefined;
  for (const { time, before, after } of receipts) {
    if (time === previousTime) {
      // Simultaneous receipts share one slope, so this one replaces the end of the last.
      positions.pop();
    } else {
      const slopeStart = Math.max(previousTime ?? 0, time - host.expectedLatencySeconds);
      positions.push([slopeStart, before]);
    }
    positions.push([time, after]);
    previousTime = time;
  }
  positions.push([host.now, currentEstimate]);
  return { positions, style: ESTIMATE };
}

/** An agent as a dot at its first estimate, while the plot begins there, and at its present one. */
function drawEnds({ positions }: PlotLine, agent: number, lines: readonly PlotLine[]): PlotPoint[] {
  const now: PlotPoint = {
    name: `Agent ${agent}`,
    agent,
    at: positions[positions.length - 1],
    style: RECEIVER,
  };
  const showsStart = lines.every(({ positions: [[time]] }) => time === 0);
  return showsStart ? [{ ...now, at: positions[0], style: { ...ESTIMATE, label: '' } }, now] : [now];
}

/** From the earliest time that all lines cover until now. It is never empty. */
function findTimeSpan(lines: readonly PlotLine[], host: Host): { start: number; end: number } {
  const firstTimes = lines.map(({ positions: [[time]] }) => time);
  const start = Math.max(...firstTimes);
  const end = Math.max(host.now, start + MIN_LATENCIES_SHOWN * host.expectedLatencySeconds);
  return { start, end: end === 0 ? 1 : end };
}

function padInitialRange({ low, high }: GroundTruth): [number, number] {
  const span = high === low ? 1 : high - low;
  return [low - VERTICAL_MARGIN * span, low + (1 + VERTICAL_MARGIN) * span];
}

/** Of the agents' first receipts, the one that moved its estimate furthest. */
function chooseExample(receiptsByAgent: readonly Receipt[][]): Receipt | undefined {
  const candidates: Receipt[] = [];
  for (const receipts of receiptsByAgent) {
    if (receipts.length === 0 || !isComplete(receipts)) continue;
    // If two messages arrived together, the agent's line does not show the effect of the first alone.
    const [first, second] = receipts;
    if (first.time !== second?.time) candidates.push(first);
  }
  const distanceMoved = ({ before, after }: Receipt): number => Math.abs(after - before);
  return candidates.sort((a, b) => distanceMoved(b) - distanceMoved(a)).at(0);
}

/** Adds thick lines from the estimates of the receiver and the sender to the receiver's new estimate. */
function addExample(scene: PlotScene, { time, before, received, after }: Receipt, host: Host): PlotScene {
  const sentAt = Math.max(0, time - host.expectedLatencySeconds);
  const own = drawExamplePoint('Own estimate', sentAt, before);
  const sender = drawExamplePoint('Neighbour’s estimate', sentAt, received);
  const result = drawExamplePoint('New estimate', time, after);
  return {
    ...scene,
    caption: `${own.text} gets half from a neighbour at ${sender.text}, and moves to ${result.text}`,
    lines: [
      ...(scene.lines ?? []),
      { positions: [own.at, result.at], style: RECEIVER, look: 'thick' },
      { positions: [sender.at, result.at], style: SENDER, look: 'thick' },
    ],
    points: [...scene.points, own, sender, result],
  };
}

function drawExamplePoint(name: string, time: number, estimate: number): PlotPoint {
  const digits = Math.abs(estimate) < 10 ? 1 : 2;
  const text = formatNumber(estimate, digits);
  return { name, at: [time, estimate], style: RECEIVER, text, size: 'node' };
}
