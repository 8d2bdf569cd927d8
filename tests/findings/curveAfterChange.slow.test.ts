import { expect, it } from 'vitest';
import type { PlaygroundDocument } from '../../src/content/documents/document.ts';
import { fallBackOnCoverage } from '../../src/findings/curves/coverage.ts';
import { blankDocument } from '../../src/findings/document/presentation.ts';
import { reviseDocument } from '../../src/findings/document/revise.ts';
import { hasCurve } from '../../src/findings/points/setup.ts';
import { runnerFor } from '../../src/node/generate/headlines.ts';
import { finderOf } from '../../src/engine/contract/description.ts';
import { unavailableReason } from '../../src/findings/document/availability.ts';
import { swapModule } from '../../src/worker/playground/chooseModule.ts';
import { catalog, findExample } from '../app/playground/tweaks.ts';

it.each([
  ['recommenders', 'learner', 'exp3'],
  ['raft-figure-8', 'protocol', 'multi-paxos'],
] as const)('%s has a curve with the %s %s', async (example, family, id) => {
  const { document } = findExample(example);
  const revised = reviseDocument(catalog, document, swapModule(document.scenario, family, id));
  expect(hasCurve(await runnerFor(revised).setUp(revised))).toBe(true);
});

it.each([
  { fault: 'partition', chosen: undefined, plotted: 'coverage' },
  { fault: 'partition', chosen: 'messages', plotted: 'messages' },
  { fault: 'partition', chosen: undefined, charts: ['world.redundant'], plotted: 'world.redundant' },
  { fault: 'slow', chosen: undefined, plotted: 'messages' },
])(
  'a flood with the fault $fault and the measure $chosen plots $plotted',
  async ({ fault, chosen, charts, plotted }) => {
    const faults = [{ id: fault, law: 'once', lastsSeconds: 0 }];
    const document: PlaygroundDocument = {
      ...blankDocument,
      scenario: { ...blankDocument.scenario, protocol: { id: 'flooding' }, faults },
      view: { duration: 10, charts, scaling: { measure: chosen } },
    };
    const runner = runnerFor(document);
    const setup = await fallBackOnCoverage(
      await runner.setUp(document),
      async (study) => (await runner.measure([study], 'point'))[0],
      (one) => runner.setUp(one),
    );
    expect([setup.measure.id, setup.settings.measure]).toEqual([plotted, chosen]);
  },
);

it.each([
  ['flooding', true],
  ['pairwise-averaging', false],
])('a kept run of gossip stays, and beside %s its picture does: %s', (id, isShown) => {
  const { scenario } = findExample('scale-free-gossip').document;
  const document: PlaygroundDocument = {
    scenario,
    commands: [],
    pinned: [{ scenario, commands: [] }],
    view: { main: 'compare' },
  };
  const { view, pinned } = reviseDocument(catalog, document, swapModule(scenario, 'protocol', id));
  expect([view.main === 'compare', pinned.length]).toEqual([isShown, 1]);
});

it('a workflow is offered no fault, since none would change its curve', () => {
  const { scenario } = findExample('workflow-patterns').document;
  expect(unavailableReason(finderOf(catalog), scenario, 'faults', 'crash')).toMatch(/no effect/);
});
