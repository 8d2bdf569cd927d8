/**
 * Helpers for pictures of an agent's latest update: observers that record it, marks on the environment's
 * grid, and the cells and captions of a table.
 */
import { formatFixed, formatRounded } from '../../../contract/format.ts';
import type { Play } from '../../../contract/play.ts';
import type { GridAnnotation, MatrixCell, SceneStyle } from '../../../contract/scene.ts';
import type { Context, Transition } from './algorithm.ts';
import { actionNames, MAX_ACTIONS_SHOWN, numberCell, textCell } from './workings.ts';

/** Recording costs time in every step, so only the first agents do it. */
const MAX_AGENTS_RECORDED = 8;
/** On a larger grid, the cells have no room for several arrows. */
const MAX_STATES_MARKED = 300;

export type StateMark = GridAnnotation['marks'][number];

/** A step, and how it moved an estimate towards reward + discount × nextValue. */
export interface Update extends Transition {
  discount: number;
  nextValue: number;
  before: number;
  after: number;
}

/** Whether to keep the agent's latest update for scenes. Results must be the same either way. */
export const isRecorded = (
  { host }: Context<unknown>,
  agent: number,
  agents = MAX_AGENTS_RECORDED,
): boolean => host.log !== null && agent < agents;

/**
 * Wraps the factory of an observer, to which an algorithm reports what one agent has done. The observer is
 * absent in studies and for all but the first `agents`, and it never affects a result.
 */
export const defineObserver =
  <M, C extends Context<unknown>, O>(
    create: (memory: M, context: C, agent: number) => O,
    agents = MAX_AGENTS_RECORDED,
  ) =>
  (memory: M, context: C, agent: number): O | undefined =>
    isRecorded(context, agent, agents) ? create(memory, context, agent) : undefined;

/** Whether there is a choice of actions, and a table has room for them. */
export const fitsTable = (actions: number): boolean => actions > 1 && actions <= MAX_ACTIONS_SHOWN;

export const UPDATED: SceneStyle = { label: 'Updated', colour: 'ochre', pale: true };
/** The style of the next state or action whose value an update bootstraps from. */
export const sourceStyle = (label: string): SceneStyle => ({ label, colour: 'purple', pale: true });

/** Highlights a state, and draws an action in it. */
export const markAction = (
  state: number,
  action: number,
  style: SceneStyle,
  extra: Pick<StateMark, 'text' | 'weight'> = {},
): StateMark[] => [
  { state, style, ...extra },
  { state, action, style: { label: '', colour: style.colour } },
];

/** An arrow for each action, sized by its probability. */
export const markProbabilities = (
  state: number,
  probabilities: ArrayLike<number>,
  style: SceneStyle,
): StateMark[] => Array.from(probabilities, (weight, action) => ({ state, action, style, weight }));

/** `markProbabilities` for every state, or nothing if there are too many. */
export function markPolicy(
  { states, actions }: { states: number; actions: number },
  style: SceneStyle,
  readPolicy: (state: number, into: Float64Array) => void,
): StateMark[] {
  if (states > MAX_STATES_MARKED) return [];
  const probabilities = new Float64Array(actions);
  return Array.from({ length: states }, (_, state) => {
    readPolicy(state, probabilities);
    return markProbabilities(state, probabilities, style);
  }).flat();
}

/** A row of values. The one at index `stressed`, if any, gets `style`. */
export const valueCells = (values: ArrayLike<number>, stressed = -1, style?: SceneStyle): MatrixCell[] =>
  Array.from(values, (value, i) =>
    i === stressed ? textCell(formatFixed(value), style) : numberCell(value),
  );

export const percentCell = (probability: number, style?: SceneStyle): MatrixCell =>
  textCell(`${formatFixed(100 * probability, 1)}%`, style);

/** A factor of a product, in brackets if it is negative. */
export function formatFactor(value: number): string {
  const text = formatFixed(value);
  return text.startsWith('−') ? `(${text})` : text;
}

/** "−1 + 0.95 × (−4.86)", or the reward alone after a terminal step. */
export const formatTarget = ({ reward, discount, nextValue, terminal }: Update): string =>
  formatRounded(reward) + (terminal ? '' : ` + ${formatRounded(discount)} × ${formatFactor(nextValue)}`);

export const describeChange = (play: Play, action: number, before: number, after: number): string =>
  `Q(${actionNames(play)[action]}) goes from ${formatFixed(before)} to ${formatFixed(after)}`;

export const describeUpdate = (play: Play, update: Update): string =>
  `${describeChange(play, update.action, update.before, update.after)}, ` +
  `towards ${update.terminal ? 'the final reward' : 'reward + γ × next Q ='} ${formatTarget(update)}`;
