import { describe, expect, it } from 'vitest';
import { catalog } from '../../../../../src/engine/catalog.ts';
import type { Value } from '../../../../../src/engine/contract/params.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { sampled } from '../../../../helpers/sample.ts';
import { boundaryValues } from '../../../../../src/analysis/conformance/scenarios.ts';
import { readOutputs } from '../../../../../src/analysis/conformance/worlds.ts';
import { federatedLearners, federatedWorld } from './helpers.ts';

/** The first needs an optimum with a closed form, and the others need an update to have arrived. */
const MAY_BE_MISSING = ['learner.off-optimum', 'learner.in-time', 'learner.drift', 'learner.staleness'];

/** Runs for ten seconds and describes any error, NaN or unexpected verdict. Divergence is allowed. */
function findProblem(learner: object, environment: object): string | null {
  try {
    const world = federatedWorld(learner, { agents: 5, environment });
    for (const seconds of [1.5, 10]) {
      world.advance(seconds, 2000);
      const { channels } = readOutputs(world);
      if (world.verdict !== null) continue;
      if (channels.some(Number.isNaN)) return 'a channel is NaN';
      const invalid = Object.entries(metricValues(world)).find(
        ([id, value]) => Number.isNaN(value) && !id.startsWith('world.') && !MAY_BE_MISSING.includes(id),
      );
      if (invalid) return `${invalid[0]} is NaN`;
    }
    return world.verdict === null || world.verdict.text.startsWith('Divergence') ? null : world.verdict.text;
  } catch (error) {
    return String(error);
  }
}

/** The minimum and maximum of each of a module's parameters, one parameter at a time. */
function extremeValues(family: 'learner' | 'environment', id: string): readonly Record<string, Value>[] {
  const params = Object.entries(catalog[family].get(id)?.params ?? {});
  const settings = params.flatMap(([key, param]) => boundaryValues(param).map((value) => ({ [key]: value })));
  return sampled(settings, (values) => `${id} ${JSON.stringify(values)}`, 4);
}

describe.each(federatedLearners)('%s', (id) => {
  it('runs with each parameter at its minimum and maximum', () => {
    const problems = extremeValues('learner', id).flatMap((values) => {
      const problem = findProblem({ id, ...values }, { id: 'dataset', samples: 10 });
      return problem === null ? [] : [`${JSON.stringify(values)}: ${problem}`];
    });
    expect(problems).toEqual([]);
  });

  it('runs with extreme compression and privacy settings', () => {
    const problems = [
      { compression: 'top-k', kept: 0.001 },
      { compression: 'top-k', kept: 1 },
      { compression: 'qsgd', levels: 1 },
      { compression: 'qsgd', levels: 127 },
      ...(id === 'scaffold'
        ? []
        : [
            { privacy: 'agents', clip: 0.001, noise: 100, delta: 1e-12 },
            { privacy: 'agents', clip: 100, noise: 0.1, delta: 0.1 },
          ]),
    ].flatMap((values) => findProblem({ id, ...values }, { id: 'dataset', samples: 10 }) ?? []);
    expect(problems).toEqual([]);
  });
});

it('FedAvg runs with each dataset parameter at its minimum and maximum', () => {
  const problems = ['clouds', 'moons', 'rings', 'line', 'wave', 'table'].flatMap((source) =>
    extremeValues('environment', 'dataset').flatMap((values) => {
      const problem = findProblem({ id: 'fedavg' }, { id: 'dataset', samples: 10, source, ...values });
      return problem === null ? [] : [`${source} ${JSON.stringify(values)}: ${problem}`];
    }),
  );
  expect(problems).toEqual([]);
}, 30_000);
