import type { Host } from '../../../../contract/host.ts';
import type { PlotScene, Scene } from '../../../../contract/scene.ts';
import { type EffortLearner, hasLearned, weighFullEffort } from './effort.ts';
import type { Incentive } from './params.ts';

const MAX_DISCS = 6;

function describeBalance(gain: number, cost: number): string {
  if (gain === cost) return 'breaks even';
  return gain > cost ? 'pays off' : 'does not pay off';
}

/** Where the gain from one worker's effort goes under a reward scheme. */
function describeSplit(incentive: Incentive, worker: string, teamSize: number): PlotScene['split'] {
  if (incentive === 'wage') return { title: `${worker} is paid per step, whatever the gain`, parts: 0 };
  if (incentive === 'shapley') return { title: `${worker} is paid its Shapley value`, parts: 1 };
  if (incentive === 'difference' || teamSize === 1)
    return { title: `${worker} keeps its whole gain`, parts: 1 };
  return { title: `${worker}’s gain is split ${teamSize} ways`, parts: teamSize };
}

/** Who gets a worker's gain and each one's recent effort, above what hard work pays and costs. Empty if nobody is selfish. */
export function effortScenes(
  effort: EffortLearner,
  { n, traits: { selfishness } }: Host,
  incentive: Incentive,
  firstWorker: number,
  nameAgent: (agent: number) => string,
): Scene[] {
  if (!selfishness.some((weight) => weight > 0)) return [];
  const workers = Array.from({ length: n - firstWorker }, (_, i) => firstWorker + i);
  const estimates = workers
    .filter((agent) => hasLearned(effort, agent))
    .map((agent) => weighFullEffort(effort, agent));
  const meanOf = (side: 'gain' | 'cost'): number =>
    Math.round((100 * estimates.reduce((sum, one) => sum + one[side], 0)) / estimates.length) / 100;
  const [gain, cost] = [meanOf('gain'), meanOf('cost')];
  return [
    {
      kind: 'plot',
      label: 'Each worker’s effort',
      caption: workers.length > MAX_DISCS ? `the first ${MAX_DISCS} of ${workers.length}` : undefined,
      main: true,
      isLabelled: true,
      x: { range: [0, 1] },
      y: { range: [0, 1] },
      lines: [],
      points: [],
      split: describeSplit(incentive, nameAgent(firstWorker), n),
      discs: workers.slice(0, MAX_DISCS).map((agent) => ({
        agent,
        label: nameAgent(agent),
        area: 1,
        rings: [{ area: selfishness[agent] === 0 ? 1 : effort.recent[agent] }],
      })),
    },
    {
      kind: 'bars',
      label: 'Hard work on a task',
      caption:
        estimates.length > 0 ? `${describeBalance(gain, cost)} for a selfish worker` : 'has yet to be tried',
      main: true,
      isFooter: true,
      bars: [
        { label: 'Pays', value: gain, unit: 'points', colour: 'green' },
        { label: 'Costs', value: cost, unit: 'points', colour: 'grey' },
      ],
    },
  ];
}
