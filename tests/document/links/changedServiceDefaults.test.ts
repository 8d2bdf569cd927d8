import { expect, it } from 'vitest';
import { describeChangedDefaults } from '../../../src/document/links/changedDefaults.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { scenario } from '../../engine/modules/architectures/services/helpers.ts';

const hot = { services: [[0.1, 0.4, 0.1]] };

it.each<[string[], Parameters<typeof scenario>]>([
  [['architecture.layout'], [6, {}, { id: 'monolith' }]],
  [[], [1, {}, { id: 'monolith' }]],
  [['architecture.deployStrategy'], [6, {}, { id: 'monolith', layout: 'pooled', deployEverySeconds: 60 }]],
  [[], [6, {}, { id: 'microservices' }]],
  [['architecture.allocation'], [6, hot, { id: 'microservices' }]],
  [['architecture.allocation'], [6, {}, { id: 'microservices', services: 2 }]],
  [[], [6, hot, { id: 'microservices', allocation: 'even' }]],
  [['remedies.0.slowCallSeconds'], [6, {}, { id: 'microservices' }, { remedies: [{ id: 'breaker' }] }]],
])('an older service scenario gets notices about %j (case %#)', (paths, args) => {
  const notices = describeChangedDefaults(scenario(...args) as unknown as Scenario, 1);
  expect(notices.map((notice) => notice.split(' ')[0])).toEqual(paths);
});
