import { expect, it } from 'vitest';
import { planScaling } from '../../../src/analysis/studies/scalingPlan.ts';
import { plainScenario } from '../../../src/engine/contract/demo.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { partsOf } from '../../../src/engine/open.ts';

function firstMeasure(modules: Pick<Scenario, 'environment' | 'learner'>): string {
  const { scenario } = partsOf({
    ...plainScenario,
    agents: 5,
    protocol: { id: 'infect-and-die' },
    ...modules,
  });
  return planScaling(scenario).measures[0].id;
}

it('leaves out the measures of a protocol that only carries a learner’s models', () => {
  expect(firstMeasure({ environment: { id: 'facts' } })).toBe('coverage');
  expect(firstMeasure({ environment: { id: 'quadratics' }, learner: { id: 'gossip-learning' } })).toBe(
    'off-optimum',
  );
});
