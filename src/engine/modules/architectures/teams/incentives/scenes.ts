import type { Host } from '../../../../contract/host.ts';
import type { Scene } from '../../../../contract/scene.ts';
import { type EffortLearner, hasLearned, weighFullEffort } from './effort.ts';

const MAX_DISCS = 6;

function describeComparison(gain: number, cost: number): string {
  if (gain > cost) return 'more than';
  return gain < cost ? 'less than' : 'what';
}

/** What hard work pays and costs, above each worker's recent effort. Empty if nobody is selfish. */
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
  const verdict = describeComparison(gain, cost);
  return [
    {
      kind: 'bars',
      label: 'Hard work',
      caption:
        estimates.length > 0 ? `pays a selfish worker ${verdict} it costs, per task` : 'has yet to be tried',
      main: true,
      bars: [
        { label: 'Pays', value: gain, colour: 'green' },
        { label: 'Costs', value: cost, colour: 'grey' },
      ],
    },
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
  ];
}
