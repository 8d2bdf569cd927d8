import type { Host } from '../../../../contract/host.ts';
import type { Scene } from '../../../../contract/scene.ts';
import { type EffortLearner, hasLearned, weighFullEffort } from './effort.ts';

const MAX_DISCS = 6;

function describeBalance(gain: number, cost: number): string {
  if (gain === cost) return 'breaks even';
  return gain > cost ? 'pays off' : 'does not pay off';
}

/** Each worker's recent effort, above what hard work pays and costs. Empty if nobody is selfish. */
export function effortScenes(
  effort: EffortLearner,
  { n, traits: { selfishness } }: Host,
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
      x: { range: [0, 1] },
      y: { range: [0, 1] },
      lines: [],
      points: [],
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
      bars: [
        { label: 'Pays', value: gain, unit: 'points', colour: 'green' },
        { label: 'Costs', value: cost, unit: 'points', colour: 'grey' },
      ],
    },
  ];
}
