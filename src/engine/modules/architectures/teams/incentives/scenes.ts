import type { Host } from '../../../../contract/host.ts';
import type { BarsScene } from '../../../../contract/scene.ts';
import { type EffortLearner, hasLearned, weighFullEffort } from './effort.ts';

const MAX_BARS = 6;

/** Each worker's recent effort, above its reason. Empty if nobody is selfish. */
export function effortScenes(
  effort: EffortLearner,
  { n, traits: { selfishness } }: Host,
  firstWorker: number,
  nameAgent: (agent: number) => string,
): BarsScene[] {
  if (!selfishness.some((weight) => weight > 0)) return [];
  const workers = Array.from({ length: n - firstWorker }, (_, i) => firstWorker + i);
  const estimates = workers
    .filter((agent) => hasLearned(effort, agent))
    .map((agent) => weighFullEffort(effort, agent));
  const meanOf = (side: 'gain' | 'cost'): number =>
    Math.round((100 * estimates.reduce((sum, one) => sum + one[side], 0)) / estimates.length) / 100;
  return [
    {
      kind: 'bars',
      label: 'Each worker’s effort',
      caption: workers.length > MAX_BARS ? `the first ${MAX_BARS} of ${workers.length}` : undefined,
      main: true,
      bars: workers.slice(0, MAX_BARS).map((agent) => ({
        agent,
        label: nameAgent(agent),
        value: selfishness[agent] === 0 ? 100 : Math.round(100 * effort.recent[agent]) || Number.NaN,
        unit: '%',
      })),
    },
    {
      kind: 'bars',
      label: 'Hard work',
      caption: 'what it brings a selfish worker per task',
      main: true,
      isFooter: true,
      bars: [
        { label: 'Pays', value: meanOf('gain'), colour: 'green' },
        { label: 'Costs', value: meanOf('cost'), colour: 'grey' },
      ],
    },
  ];
}
