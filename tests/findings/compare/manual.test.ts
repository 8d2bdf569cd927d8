/** The module under "Rank fairly in Compare" must do what the manual says. The package's tests compile and run it. */
import { compileFunction } from 'node:vm';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { planScaling } from '../../../src/analysis/studies/scalingPlan.ts';
import { explainUnranked, listRemarks } from '../../../src/document/compareNotes.ts';
import { findKnob, withOption } from '../../../src/document/options.ts';
import { type Catalog, withValue } from '../../../src/document/parameters.ts';
import { add, catalog as modules } from '../../../src/engine/catalog.ts';
import { integer, number } from '../../../src/engine/contract/params.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { completeScenario } from '../../../src/engine/scenario/parse.ts';
import { define } from '../../../src/node/package/define.ts';
import { writeFairShout } from '../../helpers/manualExamples.ts';

const path = 'protocol';
const gossip: Scenario = {
  version: 1,
  seed: 1,
  agents: 20,
  topology: { id: 'complete' },
  network: { id: 'constant' },
  protocol: { id: 'gossip', periodSeconds: 4 },
  environment: { id: 'facts', limit: 1 },
};
let catalog: Catalog;
let shout: Scenario;

beforeAll(() => {
  const source = writeFairShout().replaceAll(/^import .*|^export /gm, '');
  const create = compileFunction(`${source}return shout;`, ['define', 'integer', 'number']);
  add(path, create(define, integer, number));
  catalog = describeCatalog();
  shout = withOption(catalog, gossip, path, 'fair-shout');
});

// Test files share the catalog.
afterAll(() => void (modules.protocol as Map<string, unknown>).delete('fair-shout'));

it('takes the interval of gossip by its role, and waits five such intervals before it is measured', () => {
  expect(shout.protocol).toEqual({ id: 'fair-shout', waitSeconds: 4 });
  const reached = planScaling(completeScenario(shout)).measures.find(({ id }) => id === 'reached');
  expect(reached).toMatchObject({ until: 'settled', minQuietSeconds: 20 });
});

it('is tuned by its knob', () => {
  expect(findKnob(catalog, shout, path)).toMatchObject({
    path: 'protocol.farShare',
    values: [0.1, 0.3, 0.6, 0.9],
  });
});

it('leaves gossip unranked only while its agents get hoarse', () => {
  const row = { path, scenario: gossip };
  expect(explainUnranked(catalog, row, shout)).toBeUndefined();
  expect(explainUnranked(catalog, row, withValue(shout, 'protocol.hoarseness', 0.2))).toBe(
    'Never gets hoarse',
  );
});

it('has a remark only under packet loss, and no result for one agent', () => {
  const lossy = withValue(shout, 'network.loss', 0.1);
  expect(listRemarks(catalog, { path, scenario: shout })).toEqual([]);
  expect(listRemarks(catalog, { path, scenario: lossy })).toEqual(['Never repeats a lost shout']);
  expect(explainUnranked(catalog, { path, scenario: { ...shout, agents: 1 } }, gossip)).toBe(
    'Has nobody to tell',
  );
});
