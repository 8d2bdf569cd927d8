/** Checks a learner's attempt at a lesson's challenge: simulates it to the deadline and compares it with the goals. */
import { isLowerBound, readLeftOut, type Served } from '../../../analysis/statistics/leftOut.ts';
import type { PlaygroundDocument, RunSpec } from '../../../content/schema/document.ts';
import type { Command } from '../../../engine/contract/command.ts';
import type { MetricSeries } from '../../../engine/contract/session.ts';
import type { Challenge, Goal, Solution } from '../../../teaching/lessons/lesson.ts';
import {
  type Catalog,
  findParameter,
  isSameValue,
  withLiveValues,
  withValue,
} from '../../../document/parameters.ts';
import { switchCommands } from '../../../document/switches.ts';
import { seriesOf } from '../../../findings/runs/series.ts';
import type { SeriesRun } from '../../session/seriesRun.ts';
import { formatQuantity } from '../../common/format.ts';

/** The run with which a step starts, and the controls that its document declares. */
export type Start = RunSpec & Pick<PlaygroundDocument, 'display'>;

/** The run that a check simulates. */
export interface Attempt extends RunSpec {
  /** The commands that the learner added, apart from slider changes ("set"). */
  actions: readonly Command[];
}

export interface CheckedChallenge extends Challenge {
  /** A metric that is only a lower bound is taken for the whole value. */
  acceptsLowerBounds?: boolean;
}

export interface ChallengeResult {
  /** In the order of the goals. NaN, for a metric without a value, meets no goal. Only a lower bound has `leftOut`. */
  goals: ({ value: number; isMet: boolean } & Served)[];
  /** What is wrong with the learner's actions, if anything. */
  problem?: string;
  isSolved: boolean;
}

/**
 * Makes an attempt of the learner's `current` run, which began as the step's run, `start`. The learner's settings apply
 * from time 0, whenever the sliders were moved, and actions keep their times. The step's own actions always apply, so
 * Reset cannot remove a fault that is part of the challenge.
 */
export function attemptOf(start: Start, current: RunSpec): Attempt {
  const added = current.commands.filter(
    (command) => !start.commands.some((own) => isSameValue(own, command)),
  );
  // A switch that is on from time 0 needs no action to show its effect.
  const switched = switchCommands(start.display, added);
  const actions = added.filter((command) => command.do !== 'set' && !switched.includes(command));
  // One of the step's own slider changes is dropped if the learner has removed it, or has set the same parameter.
  const isSuperseded = (own: Command): boolean =>
    !current.commands.some((command) => isSameValue(own, command)) ||
    added.some(({ path }) => path === own.path);
  const kept = start.commands.filter((own) => own.do !== 'set' || !isSuperseded(own));
  return {
    scenario: withLiveValues(current.scenario, added),
    commands: [...kept, ...actions].toSorted((a, b) => a.time - b.time),
    actions,
  };
}

export function applySolution(start: RunSpec, { set = {}, commands = [] }: Solution): RunSpec {
  return {
    scenario: Object.entries(set).reduce(
      (result, [path, value]) => withValue(result, path, value),
      start.scenario,
    ),
    commands: [...start.commands, ...commands],
  };
}

export const meetsGoal = ({ atLeast = -Infinity, atMost = Infinity }: Goal, value: number): boolean =>
  value >= atLeast && value <= atMost;

/** Where goals count actions, no other kind of action is allowed. */
function findForbiddenAction({ goals }: Challenge, { actions }: Attempt): string | undefined {
  const allowed = goals.filter(({ kind }) => kind === 'action').map(({ id }) => id);
  const other = allowed.length > 0 && actions.find((action) => !allowed.includes(action.do));
  if (!other) return undefined;
  return `This challenge allows “${allowed.join('”, “')}” but not “${other.do}”. Reset to try again.`;
}

/** Advances `run`, a new run of the attempt, to the challenge's deadline and compares it with the goals. */
export async function checkChallenge(
  challenge: CheckedChallenge,
  attempt: Attempt,
  run: Pick<SeriesRun, 'extend'>,
  catalog: Catalog,
): Promise<ChallengeResult> {
  const { seconds } = challenge;
  // A goal with `since` bounds a metric's increase from that time to the deadline, so the run is read there too.
  const times = [...challenge.goals.flatMap(({ since }) => since ?? []), seconds].toSorted((a, b) => a - b);
  const snapshots = new Map<number, MetricSeries>();
  for (const time of new Set(times)) snapshots.set(time, await run.extend(time));

  function metricAt(id: string, time: number): number {
    const snapshot = snapshots.get(time);
    return (snapshot && seriesOf(snapshot, id)?.values.at(-1)) ?? Number.NaN;
  }
  function measure({ kind, id, since, atMost }: Goal): number {
    if (kind === 'action') return attempt.actions.filter((action) => action.do === id).length;
    if (kind === 'parameter')
      return Number(findParameter(catalog, withLiveValues(attempt.scenario, attempt.commands), id)?.value);
    // A count so far is only a lower bound of the result, so it cannot show that an upper bound holds.
    if (atMost !== undefined && snapshots.get(seconds)?.unfinished?.includes(id)) return Number.NaN;
    return metricAt(id, seconds) - (since === undefined ? 0 : metricAt(id, since));
  }

  const goals = challenge.goals.map((goal) => {
    const value = measure(goal);
    const metric =
      goal.kind === 'metric' ? snapshots.get(seconds)?.metrics.find(({ id }) => id === goal.id) : undefined;
    const leftOut = readLeftOut(metric?.leavesOut, (id) => metricAt(id, seconds));
    const isMet = meetsGoal(goal, value);
    if (!isLowerBound({ leftOut }) || challenge.acceptsLowerBounds) return { value, isMet };
    return { value, isMet: isMet && goal.atMost === undefined, leftOut };
  });
  const problem = findForbiddenAction(challenge, attempt);
  const isSolved = problem === undefined && goals.every(({ isMet }) => isMet);
  const [firstReadAt] = times;
  const actedTooLate = attempt.actions.some(({ time }) => time >= firstReadAt);
  if (!isSolved && !problem && actedTooLate)
    return {
      goals,
      isSolved,
      problem: `Act before ${formatQuantity(firstReadAt, 's', 6)} of simulated time. Reset to try again.`,
    };
  return { goals, isSolved, problem };
}
