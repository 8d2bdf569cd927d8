/** Shows on the nodes of the network view how much effort selfish agents have learned to make, and why. */
import type { Glyph } from '../../../../contract/explanation.ts';
import { formatFixed } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import { effortAt, type EffortLearner, hasLearned, preferredEffortLevel, weighFullEffort } from './effort.ts';

const isAnySelfish = (_state: unknown, { traits }: Host): boolean =>
  traits.selfishness.some((weight) => weight > 0);

/** The first agent that has tried every effort level, or -1. Only it gets a caption, as an example for all. */
function findFirstLearned(effort: EffortLearner, { n }: Host): number {
  for (let agent = 0; agent < n; agent++) if (hasLearned(effort, agent)) return agent;
  return -1;
}

/** A selfish agent that has not been paid, such as an orchestrator, has no effort to show. */
export const effortGlyphs: readonly Glyph<{ effort: EffortLearner }>[] = [
  {
    kind: 'fill',
    label: 'Effort',
    colour: 'blue',
    applies: isAnySelfish,
    read: ({ effort }, { traits }, _values, agent) =>
      traits.selfishness[agent] === 0 || hasLearned(effort, agent)
        ? effortAt(preferredEffortLevel(effort, agent))
        : undefined,
  },
  {
    kind: 'caption',
    label: 'Expected extra pay and cost of working hard',
    applies: isAnySelfish,
    read({ effort }, host, _values, agent) {
      if (agent !== findFirstLearned(effort, host)) return undefined;
      const { gain, cost } = weighFullEffort(effort, agent);
      return `hard work pays ${formatFixed(gain)}, costs ${formatFixed(cost)}`;
    },
  },
];
