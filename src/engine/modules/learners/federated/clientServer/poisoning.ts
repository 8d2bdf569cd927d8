/** A picture of how far poisoned updates pull the global model in each round. No learner reads its history. */
import type { Host } from '../../../../contract/host.ts';
import type { PlotPoint, PlotPosition, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { agentModel } from '../shared/models.ts';
import { isPoisoned } from './explanation.ts';
import { type ClientServerState, type PoisonedRound, type ReceivedUpdate, SERVER } from './state.ts';

/** The axis starts with room for the first number of rounds, and grows to the second. */
const [MIN_ROUNDS_SHOWN, MAX_ROUNDS_SHOWN] = [14, 40];
const MAX_ROUNDS_WITH_LARGE_POINTS = 20;
/** The room for a label above and below the points, as a share of their span. */
const LABEL_ROOM = 0.24;

const HONEST: SceneStyle = { label: 'Honest updates (mean)', colour: 'blue' };
const POISONED: SceneStyle = { label: 'Poisoned updates', colour: 'wrong', glyph: '×' };
const GLOBAL: SceneStyle = { label: 'Global model', colour: 'ink' };

const average = (numbers: Float64Array | number[]): number => {
  let sum = 0;
  for (const number of numbers) sum += number;
  return sum / numbers.length;
};

/** Call it after the updates have been aggregated. */
export function recordPoisoning(
  state: ClientServerState,
  host: Host,
  attack: number,
  updates: readonly ReceivedUpdate[],
): void {
  const summarize = (wanted: boolean): PoisonedRound['honest'] => {
    const group = updates.filter(({ from, update }) => isPoisoned(host, attack, from, update) === wanted);
    return { count: group.length, weight: average(group.map(({ update }) => average(update.model))) };
  };
  state.poisonedRounds.push({
    round: state.rounds + 1,
    honest: summarize(false),
    poisoned: summarize(true),
    global: average(agentModel(state, SERVER)),
  });
  if (state.poisonedRounds.length > MAX_ROUNDS_SHOWN) state.poisonedRounds.shift();
}

function markUpdates({ round, honest, poisoned }: PoisonedRound, isLarge: boolean): PlotPoint[] {
  return [
    { ...poisoned, style: POISONED },
    { ...honest, style: HONEST },
  ]
    .filter(({ count, weight }) => count > 0 && Number.isFinite(weight))
    .map(({ count, weight, style }) => ({
      name: `${style.label}: ${count}`,
      at: [round, weight],
      style,
      ...(!isLarge && { size: 'small' }),
    }));
}

/** The sizes of the latest round's groups, each on the outer side of its points. */
function labelGroups(
  { honest, poisoned }: PoisonedRound,
  across: number,
  [honestSide, poisonedSide]: readonly number[],
): PlotScene['landmarks'] {
  const describe = (count: number, kind: string): string =>
    `${count} ${kind} update${count === 1 ? '' : 's'} per round`;
  return [
    { at: [across, poisonedSide], text: describe(poisoned.count, 'poisoned'), colour: POISONED.colour },
    { at: [across, honestSide], text: describe(honest.count, 'honest'), colour: HONEST.colour },
  ];
}

export function poisoningScene({ poisonedRounds }: ClientServerState, attack: number): PlotScene {
  const rounds = poisonedRounds.filter(({ global }) => Number.isFinite(global));
  const latest = rounds.at(-1);
  const start = (rounds[0]?.round ?? 1) - 1;
  const end = Math.max(start + MIN_ROUNDS_SHOWN, latest?.round ?? 0);
  const points = rounds.flatMap((round) => markUpdates(round, end - start <= MAX_ROUNDS_WITH_LARGE_POINTS));
  const globals = rounds.map(({ round, global }): PlotPosition => [round, global]);
  const weights = [0, attack, ...points.map(({ at }) => at[1]), ...globals.map(([, weight]) => weight)];
  const [least, most] = [Math.min(...weights), Math.max(...weights)];
  const room = LABEL_ROOM * (most - least || 1);
  const sides = [least - 0.75 * room, most + 0.75 * room];
  return {
    kind: 'plot',
    label: 'Pull of the poison',
    caption: 'the updates and the global model after each round',
    isLabelled: true,
    x: { label: 'Round', range: [start, end], isInteger: true },
    y: { label: 'Mean model weight', range: [least - room, most + room] },
    lines: [{ positions: globals, style: GLOBAL, look: 'thick' }],
    points,
    landmarks: latest && labelGroups(latest, (start + end) / 2, attack < 0 ? sides.toReversed() : sides),
  };
}
