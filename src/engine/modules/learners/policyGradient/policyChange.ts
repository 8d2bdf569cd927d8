/**
 * REINFORCE's picture of its latest update: how the actions of an episode changed the probability of one
 * watched action. Actor–critic shares the colours of `styleOfChange`.
 */
import { formatFixed } from '../../../contract/format.ts';
import type { Play } from '../../../contract/play.ts';
import type { MatrixCell, MatrixScene, SceneStyle } from '../../../contract/scene.ts';
import type { Context } from '../shared/algorithm.ts';
import { isRecorded } from '../shared/latestUpdate.ts';
import { actionNames, formatSigned, MAX_ACTIONS_SHOWN, textCell, workingsScene } from '../shared/workings.ts';

const BETTER: SceneStyle = { label: 'Better than expected', colour: 'cyan', pale: true };
const WORSE: SceneStyle = { label: 'Worse than expected', colour: 'ochre', pale: true };
const UNCHANGED: SceneStyle = { label: '', colour: 'grey', pale: true };

export function styleOfChange(advantage: number): SceneStyle {
  if (advantage === 0) return UNCHANGED;
  return advantage > 0 ? BETTER : WORSE;
}

/** What the steps that took one action added to an update. */
interface ActionTotals {
  times: number;
  /** The sum of their advantages, or of their returns if there is no baseline. */
  advantage: number;
  /** The sum of 1 − π(action), the factor by which ∇ ln π scales each advantage. */
  weight: number;
  /** The change that they made to the probability of the watched action. */
  push: number;
}

/** REINFORCE's update from one episode. */
interface EpisodeUpdate {
  hasBaseline: boolean;
  /** Whether the policy can differ between states. */
  hasStates: boolean;
  byAction: ActionTotals[];
  /** The watched action is the likeliest in the episode's first state. */
  watched: number;
  /** Its probability in that state, before the update and after the steps applied so far. */
  before: number;
  after: number;
}

/** The part of the learner's memory that the picture uses. */
export interface ObservedEpisodes {
  features: number;
  /** The latest update of each recorded agent. */
  latest: (EpisodeUpdate | undefined)[];
}

interface EpisodeObserver {
  /** Call it after each step's update, with the policy that the update used. */
  stepped(action: number, advantage: number, probabilities: Float64Array): void;
}

/** Starts the record of an update. `readPolicy` returns the present policy in the episode's first state. */
export function observeEpisode<M extends ObservedEpisodes>(
  memory: M,
  context: Context<{ baseline: string }>,
  agent: number,
  readPolicy: (memory: M, context: Context<unknown>, agent: number) => Float64Array,
): EpisodeObserver | undefined {
  if (!isRecorded(context, agent)) return undefined;
  const policy = readPolicy(memory, context, agent);
  const before = Math.max(...policy);
  const update: EpisodeUpdate = {
    hasBaseline: context.values.baseline === 'state',
    hasStates: memory.features > 1,
    byAction: Array.from(policy, () => ({ times: 0, advantage: 0, weight: 0, push: 0 })),
    // `indexOf` finds nothing if the policy has diverged to NaN.
    watched: Math.max(0, policy.indexOf(before)),
    before,
    after: before,
  };
  memory.latest[agent] = update;
  return {
    stepped(action, advantage, probabilities) {
      const totals = update.byAction[action];
      totals.times += 1;
      totals.advantage += advantage;
      totals.weight += 1 - probabilities[action];
      const after = readPolicy(memory, context, agent)[update.watched];
      totals.push += after - update.after;
      update.after = after;
    },
  };
}

/** Enough decimal places, from 2 to 4, to show a change to two significant figures. */
function chooseDecimals(change: number): number {
  if (Math.abs(change) >= 0.1) return 2;
  return Math.abs(change) >= 0.01 ? 3 : 4;
}

/** A table with a column for each action, and a last column of totals. Changes are in percentage points. */
function episodeScene(play: Play, agent: number, update: EpisodeUpdate): MatrixScene {
  const { hasBaseline, hasStates, byAction, watched, before, after } = update;
  const names = actionNames(play);
  const shown = byAction
    .map((totals, action) => ({ ...totals, name: names[action] }))
    .filter(({ times }) => times > 0 || byAction.length <= MAX_ACTIONS_SHOWN);
  const change = 100 * (after - before);
  const digits = chooseDecimals(change);
  const [from, to] = [before, after].map((probability) => formatFixed(100 * probability, digits));
  const pushCell = (points: number): MatrixCell => textCell(formatSigned(points, digits));
  const episodeLength = shown.reduce((sum, { times }) => sum + times, 0);
  const watchedName = hasStates ? `${names[watched]} in its first state` : names[watched];
  return workingsScene({
    label: `Agent ${agent}’s last episode`,
    caption: `${watchedName} went from ${from}% to ${to}%; each action pulls by ${hasBaseline ? 'advantage' : 'return'} × weight`,
    columns: [...shown.map(({ name }) => name), 'Whole episode'],
    rows: [
      {
        label: 'Times taken',
        cells: [...shown.map(({ times }) => times), episodeLength].map((times) => textCell(String(times))),
      },
      {
        label: hasBaseline ? 'Summed advantage' : 'Summed return',
        cells: shown.map(({ advantage }) => textCell(formatSigned(advantage, 1), styleOfChange(advantage))),
      },
      {
        label: 'Weight (1 − its chance)',
        cells: shown.map(({ weight, times }) => (times > 0 ? textCell(formatFixed(weight / times)) : null)),
      },
      {
        label: `Push on ${names[watched]} (points)`,
        cells: [...shown.map(({ push }) => pushCell(100 * push)), pushCell(change)],
      },
    ],
  });
}

export const reinforcePictures = {
  scene({ latest }: ObservedEpisodes, { play }: Context<unknown>, agent: number): MatrixScene | null {
    const update = latest[agent];
    return update ? episodeScene(play, agent, update) : null;
  },
};
