/** The pictures of selfish workers: how much effort each makes, and whether effort pays. */
import type { Host } from '../../../../contract/host.ts';
import type { BarsScene, PlotScene, Scene } from '../../../../contract/scene.ts';
import { type EffortLearner, hasLearned, weighFullEffort } from './effort.ts';
import type { Incentive } from './params.ts';

const MAX_DISCS = 6;
/** A worker shirks if it makes less than this share of the full effort. */
const SHIRKING_BELOW = 0.5;
const SHIRKS = { text: 'shirks', colour: 'wrong' } as const;
const WORKS = { text: 'works', colour: 'blue' } as const;

type Split = NonNullable<PlotScene['split']>;

function describeBalance(gain: number, cost: number): string {
  if (gain === cost) return 'breaks even';
  return gain > cost ? 'pays off' : 'does not pay off';
}

/** Where the gain from one worker's effort goes under a reward scheme. `parts` is how many agents get some of it. */
function describeSplit(incentive: Incentive, worker: string, teamSize: number): Split {
  if (incentive === 'wage') return { title: `${worker} is paid per step, whatever the gain`, parts: 0 };
  if (incentive === 'shapley') return { title: `${worker} is paid its Shapley value`, parts: 1 };
  if (incentive === 'difference' || teamSize === 1)
    return { title: `${worker} keeps its whole gain`, parts: 1 };
  return { title: `${worker}’s gain is split ${teamSize} ways`, parts: teamSize };
}

/** A disc per worker, filled as far as its recent effort, under a bar that shows who gets the first worker's gain. */
function effortDiscs(
  effort: EffortLearner,
  { traits }: Host,
  workers: readonly number[],
  split: Split,
  nameAgent: (agent: number) => string,
): PlotScene {
  return {
    kind: 'plot',
    label: 'Each worker’s effort',
    caption: workers.length > MAX_DISCS ? `the first ${MAX_DISCS} of ${workers.length}` : undefined,
    main: true,
    isLabelled: true,
    // The discs take the place of the axes, lines and points.
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    lines: [],
    points: [],
    split,
    discs: workers.slice(0, MAX_DISCS).map((agent) => {
      const recentEffort = traits.selfishness[agent] === 0 ? 1 : effort.recent[agent];
      const disc = { agent, label: nameAgent(agent), area: 1, rings: [{ area: recentEffort }] };
      // The effort is 0 only until the worker's first task.
      return recentEffort === 0 ? disc : { ...disc, status: recentEffort < SHIRKING_BELOW ? SHIRKS : WORKS };
    }),
  };
}

/** What workers expect hard work to pay and to cost. Until one has learned that, the means are NaN and draw no bar. */
function payoffBars(effort: EffortLearner, workers: readonly number[]): BarsScene {
  const estimates = workers
    .filter((agent) => hasLearned(effort, agent))
    .map((agent) => weighFullEffort(effort, agent));
  const roundedMean = (field: 'gain' | 'cost'): number =>
    Math.round((100 * estimates.reduce((sum, one) => sum + one[field], 0)) / estimates.length) / 100;
  const [gain, cost] = [roundedMean('gain'), roundedMean('cost')];
  return {
    kind: 'bars',
    label: 'Hard work on a task',
    caption:
      estimates.length > 0 ? `${describeBalance(gain, cost)} for a selfish worker` : 'has yet to be tried',
    bars: [
      { label: 'Pays', value: gain, unit: 'points', colour: 'green' },
      { label: 'Costs', value: cost, unit: 'points', colour: 'grey' },
    ],
  };
}

function conclude({ bars: [{ value: gain }, { value: cost }] }: BarsScene): Split['conclusion'] {
  if (gain < cost) return { text: 'Hard work costs more than it pays', colour: SHIRKS.colour };
  return gain > cost ? { text: 'Hard work pays more than it costs', colour: WORKS.colour } : undefined;
}

/** Empty if nobody is selfish. The workers are the agents from `firstWorker` on. */
export function effortScenes(
  effort: EffortLearner,
  host: Host,
  incentive: Incentive,
  firstWorker: number,
  nameAgent: (agent: number) => string,
): Scene[] {
  if (!host.traits.selfishness.some((weight) => weight > 0)) return [];
  const workers = Array.from({ length: host.n - firstWorker }, (_, i) => firstWorker + i);
  const payoff = payoffBars(effort, workers);
  const split = {
    ...describeSplit(incentive, nameAgent(firstWorker), host.n),
    lastRecipient: firstWorker === 1 && workers.length <= MAX_DISCS ? nameAgent(0) : undefined,
    conclusion: conclude(payoff),
  };
  return [effortDiscs(effort, host, workers, split, nameAgent), payoff];
}
