import type { Host } from '../../../../contract/host.ts';
import { choice, number, table, type ValuesOf } from '../../../../contract/params.ts';
import type { Resumable } from '../../../../contract/resumable.ts';
import { fiedlerVector } from '../../../../math/graphs/spectrum.ts';

/** The parameters that choose the initial values, common to all averaging protocols. */
export const initialParams = {
  initial: choice({
    label: 'Initial values',
    help: 'The value each agent starts with.',
    default: 'random',
    options: [
      { value: 'random', label: 'Random', help: 'Uniform between the minimum and the maximum.' },
      {
        value: 'index',
        label: 'Agent index',
        help: 'Agent i starts with i, so ring neighbours have similar values.',
      },
      {
        value: 'one',
        label: 'Single peak',
        help: 'Agent 0 starts with the maximum and all others with the minimum.',
      },
      {
        value: 'alternate',
        label: 'Alternating',
        help: 'Even agents start with the minimum and odd agents with the maximum.',
      },
      {
        value: 'slowest',
        label: 'Fiedler vector',
        help: 'The pattern that converges most slowly.',
      },
      { value: 'given', label: 'Custom', help: 'A list of values, repeated if there are more agents.' },
    ],
  }),
  low: number({
    label: 'Minimum value',
    help: 'Lower bound of the initial values.',
    default: 0,
    min: -1e6,
    max: 1e6,
    when: { key: 'initial', is: ['random', 'one', 'alternate'] },
  }),
  high: number({
    label: 'Maximum value',
    help: 'Upper bound of the initial values.',
    default: 100,
    min: -1e6,
    max: 1e6,
    when: { key: 'initial', is: ['random', 'one', 'alternate'] },
  }),
  given: table({
    label: 'Custom values',
    help: 'The initial value of each agent, by index.',
    refersToAgents: true,
    default: [[0, 100]],
    min: -1e9,
    max: 1e9,
    maxRows: 1,
    maxColumns: 1024,
    when: { key: 'initial', is: ['given'] },
  }),
};

export function* createInitialValues(
  host: Host,
  values: ValuesOf<typeof initialParams>,
): Resumable<Float64Array> {
  const { low, high } = values;
  if (values.initial === 'slowest') return yield* fiedlerVector(host.graph);
  const x = new Float64Array(host.n);
  const given = values.given[0] ?? [0];
  for (let agent = 0; agent < host.n; agent++) {
    if (values.initial === 'random') x[agent] = low + (high - low) * host.chance.at(agent).uniform();
    else if (values.initial === 'index') x[agent] = agent;
    else if (values.initial === 'one') x[agent] = agent === 0 ? high : low;
    else if (values.initial === 'alternate') x[agent] = agent % 2 === 0 ? low : high;
    else x[agent] = given.length > 0 ? given[agent % given.length] : 0;
  }
  return x;
}
