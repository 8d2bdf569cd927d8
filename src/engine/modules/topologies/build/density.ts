import { choice, number } from '../../../contract/params.ts';
import { formatAgents } from './warnings.ts';

/** The default way to set the density of a random graph. */
export const meanDegree = number({
  label: 'Mean degree',
  help: 'Average number of neighbours per agent.',
  default: 6,
  min: 0,
  max: 200,
  countsAgents: 'allButOne',
  step: 0.1,
  when: { key: 'by', is: ['mean-degree'] },
});

/** The parameter that selects between the mean degree and the model's own density parameter. */
export const densityParam = <V extends string>(value: V, label: string, help: string) =>
  choice<V | 'mean-degree'>({
    label: 'Density set by',
    help: 'Which quantity you set. The other is derived from it and the number of agents.',
    default: 'mean-degree',
    options: [
      {
        value: 'mean-degree',
        label: 'Mean degree',
        help: 'Keeps the average number of neighbours fixed as the network grows.',
      },
      { value, label, help },
    ],
  });

/** Warns if the requested mean degree exceeds n - 1. */
export function degreeWarnings(n: number, requested: number): string[] {
  return requested <= n - 1
    ? []
    : [`With ${formatAgents(n)} the mean degree is at most ${n - 1}, not ${requested}.`];
}
