/**
 * A plot of how the first weight of each agent's model has moved in the latest rounds. Learners record the moves
 * in a list (the trace) and never read it.
 */
import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';

const MAX_AGENTS_TRACED = 12;
/**
 * Enough for the rounds shown, even if every traced agent hears from every other. Beyond it, the oldest tenth
 * is dropped.
 */
const MAX_MOVES = 1200;
const ROUNDS_SHOWN = 6;
/** The axis spans at least this share of the whole trace, so that noise does not fill it once training settles. */
const MIN_SPAN_SHARE = 0.3;
/** The axis extends this many spans to each side of its middle: a half, plus a margin. */
const AXIS_REACH = 0.57;

/** Where a round's first phase ends. The phases are drawn equally long, whatever time they take. */
export const MID_ROUND = 0.5;

/**
 * `train`: an agent's local steps. `merge`: a model or update goes into an average. `keep`: a model is carried
 * over. `global`: the server's model changes.
 */
type MoveKind = 'train' | 'merge' | 'keep' | 'global';

/** One line of the picture: a change of a model. A position is [round or time, first weight]. */
export interface Move {
  kind: MoveKind;
  agent: number;
  from: PlotPosition;
  to: PlotPosition;
}

const timeOf = ([time]: PlotPosition): number => time;
const weightOf = ([, weight]: PlotPosition): number => weight;

export const isTraced = ({ log }: Host, agent: number): boolean => log !== null && agent < MAX_AGENTS_TRACED;

export function traceMove(trace: Move[], host: Host, move: Move): void {
  if (!isTraced(host, move.agent)) return;
  trace.push(move);
  if (trace.length > MAX_MOVES) trace.splice(0, MAX_MOVES / 10);
}

/** A peer's model, and the round in which it was trained if that is not the present one. */
interface MergedModel {
  /** The peer. */
  from: number;
  model: ArrayLike<number>;
  round?: number;
}

export interface RoundObserver {
  merged(sources: readonly MergedModel[], result: Float64Array): void;
  trained(result: Float64Array): void;
}

/** Follows an agent that merges its model `own` with its peers' and then trains. Absent unless it is traced. */
export function observeRound(
  trace: Move[],
  host: Host,
  agent: number,
  round: number,
  own: Float64Array,
): RoundObserver | undefined {
  if (!isTraced(host, agent)) return undefined;
  // Where the agent's line ends so far.
  let at: PlotPosition = [round, own[0]];
  return {
    merged(sources, [weight]) {
      const to = [round + MID_ROUND, weight] as const;
      traceMove(trace, host, { kind: 'keep', agent, from: at, to });
      for (const source of sources)
        traceMove(trace, host, {
          kind: 'merge',
          agent: source.from,
          from: [source.round ?? round, source.model[0]],
          to,
        });
      at = to;
    },
    trained([weight]) {
      traceMove(trace, host, { kind: 'train', agent, from: at, to: [round + 1, weight] });
    },
  };
}

/** What a learner calls the picture and the kinds of move that it makes. */
export interface TraceNames {
  label: string;
  caption: string;
  moves: Partial<Record<MoveKind, string>>;
}

const TRAINED: SceneStyle = { label: '', colour: 'blue' };

/** In drawing order. */
const LOOKS: readonly { kind: MoveKind; colour: SceneStyle['colour']; look?: PlotLine['look'] }[] = [
  { kind: 'keep', colour: 'grey', look: 'thin' },
  { kind: 'merge', colour: 'ochre', look: 'thin' },
  { kind: 'train', colour: 'blue' },
  { kind: 'global', colour: 'ink' },
];

/** The axis of the latest rounds. It moves in whole rounds, so that it does not jump within one. */
function roundAxis(trace: readonly Move[]): PlotScene['x'] {
  const end = trace.reduce((latest, { to }) => Math.max(latest, Math.ceil(timeOf(to))), ROUNDS_SHOWN);
  return { label: 'Round', range: [end - ROUNDS_SHOWN, end] };
}

function weightRange(moves: readonly Move[]): [number, number] {
  const weights = moves.flatMap(({ from, to }) => [weightOf(from), weightOf(to)]);
  return weights.length > 0 ? [Math.min(...weights), Math.max(...weights)] : [0, 0];
}

/** A point after each training. Each agent's latest point is labelled with the agent's id. */
function markTraining(trainings: readonly Move[]): PlotPoint[] {
  const latestOfAgent = new Map(trainings.map((move) => [move.agent, move]));
  return trainings.map((move): PlotPoint => {
    const { agent, to } = move;
    const point = { name: `Agent ${agent}`, at: to };
    if (move !== latestOfAgent.get(agent)) return { ...point, style: TRAINED, size: 'small' };
    return { ...point, style: { ...TRAINED, glyph: String(agent) }, agent };
  });
}

/** The range of the weight axis, centred on the moves that are shown. */
function weightAxisRange(shown: readonly Move[], all: readonly Move[]): [number, number] {
  const [shownMin, shownMax] = weightRange(shown);
  const [overallMin, overallMax] = weightRange(all);
  const span = Math.max(shownMax - shownMin, MIN_SPAN_SHARE * (overallMax - overallMin)) || 1;
  const middle = (shownMin + shownMax) / 2;
  return [middle - AXIS_REACH * span, middle + AXIS_REACH * span];
}

function listLines(moves: readonly Move[], names: TraceNames['moves']): PlotLine[] {
  return LOOKS.flatMap(({ kind, colour, look }) => {
    const style = { label: names[kind] ?? '', colour };
    return moves
      .filter((move) => move.kind === kind)
      .map(({ from, to }) => ({ positions: [from, to], style, look }));
  });
}

export function traceScene(
  { trace, dimension }: { trace: readonly Move[]; dimension: number },
  { n }: Host,
  { label, caption, moves: names }: TraceNames,
  xAxis = roundAxis(trace),
): PlotScene {
  const finite = trace.filter(({ from, to }) => Number.isFinite(weightOf(from) + weightOf(to)));
  const [axisStart] = xAxis.range;
  const moves = finite.filter(({ to }) => timeOf(to) > axisStart);
  return {
    kind: 'plot',
    label,
    caption: n > MAX_AGENTS_TRACED ? `the first ${MAX_AGENTS_TRACED} of ${n} agents` : caption,
    x: xAxis,
    y: {
      label: dimension === 1 ? 'Model parameter x' : `First of ${dimension} model weights`,
      range: weightAxisRange(moves, finite),
    },
    lines: listLines(moves, names),
    points: markTraining(moves.filter(({ kind }) => kind === 'train')),
  };
}
