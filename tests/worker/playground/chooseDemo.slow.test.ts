import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { withValue } from '../../../src/document/parameters.ts';
import { applySettings, headingOf } from '../../../src/document/presentation.ts';
import type { PlaygroundState } from '../../../src/app/playground/store/state.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadLink } from '../../../src/document/links/load.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { type DemoFamily, demoScenario } from '../../../src/engine/contract/demo.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { trialRun } from '../../../src/worker/playground/trialRun.ts';
import {
  afterChoosing,
  catalog,
  demoModules,
  findDullParts,
  selectModules,
  stateOf,
} from '../../helpers/demos.ts';
import { sampled } from '../../helpers/sample.ts';

function plainDemo(family: DemoFamily, id: string): Scenario {
  const [{ demo }] = selectModules([`${family}.${id}`]);
  if (!demo) throw new Error(`${id} has no demo`);
  return demoScenario(family, id, demo);
}

const edit = (state: PlaygroundState, changes: Partial<PlaygroundDocument>): PlaygroundState => ({
  ...state,
  document: { ...state.document, ...changes },
});

const set = (state: PlaygroundState, path: string, value: Value): PlaygroundState =>
  edit(state, { scenario: withValue(state.document.scenario, path, value) });

describe('choosing a module with a demo', () => {
  it.each(examples)('takes nothing over from $id, even after its Try', async ({ document, action = {} }) => {
    const tried = edit(stateOf(document), { scenario: applySettings(document.scenario, action) });
    const { document: shown, report } = await afterChoosing(tried, 'architecture', 'hierarchy');
    expect(shown.scenario).toEqual(plainDemo('architecture', 'hierarchy'));
    expect([shown.pinned, shown.commands, shown.example, report]).toEqual([[], [], undefined, null]);
  });

  it('takes nothing over from another demo, also after a reload', async () => {
    const pool = await afterChoosing(stateOf(), 'architecture', 'pool');
    const reloaded = stateOf(loadLink(encodeLink(pool.document)).document);
    for (const state of [pool, reloaded]) {
      const { document } = await afterChoosing(state, 'architecture', 'hierarchy');
      expect(document.scenario).toEqual(plainDemo('architecture', 'hierarchy'));
    }
  });

  it('keeps the user’s values through several demos, and says so', async () => {
    let state = set(set(stateOf(), 'agents', 7), 'network.loss', 0.1);
    for (const id of ['pool', 'monolith', 'hierarchy'])
      state = await afterChoosing(state, 'architecture', id);
    const plain = plainDemo('architecture', 'hierarchy');
    expect(state.document.scenario).toEqual({
      ...plain,
      agents: 7,
      network: { ...plain.network, loss: 0.1 },
    });
    expect(state.report?.lines).toEqual(['Kept your settings: 7 agents; Packet loss = 10%.']);
  });

  it('keeps the user’s topology and faults', async () => {
    const own = { topology: { id: 'ring' }, faults: [{ id: 'crash', betweenSeconds: 9 }] };
    const state = edit(stateOf(), { scenario: { ...stateOf().document.scenario, ...own } });
    const { document } = await afterChoosing(state, 'architecture', 'chain');
    expect(document.scenario).toEqual({ ...plainDemo('architecture', 'chain'), ...own });
  });

  it('keeps the user’s seed', async () => {
    const { document } = await afterChoosing(set(stateOf(), 'seed', 77), 'architecture', 'chain');
    expect(document.scenario).toEqual({ ...plainDemo('architecture', 'chain'), seed: 77 });
  });

  it('puts the user’s version of a fault in the place of the demo’s', async () => {
    const pbft = set(await afterChoosing(stateOf(), 'protocol', 'pbft'), 'faults.0.liars', 2);
    const { document } = await afterChoosing(pbft, 'protocol', 'hotstuff');
    expect(document.scenario.faults).toEqual(pbft.document.scenario.faults);
  });

  it('does not keep a latency at which a consensus protocol would never commit', async () => {
    const { document, report } = await afterChoosing(
      set(stateOf(), 'network.meanSeconds', 2),
      'protocol',
      'raft',
    );
    expect(document.scenario).toEqual(plainDemo('protocol', 'raft'));
    expect(report?.lines.join()).toMatch(/do not fit your choice: Latency = 2 s/);
  });

  it('names a setting that the module cannot take', async () => {
    const { document, report } = await afterChoosing(set(stateOf(), 'agents', 5000), 'architecture', 'chain');
    expect(document.scenario).toEqual(plainDemo('architecture', 'chain'));
    expect(report?.lines.join()).toMatch(/do not fit your choice: 5,000 agents/);
  });

  it('stays on the problem that the user chose, if the module can work on it', async () => {
    const benchmark = await afterChoosing(stateOf(), 'environment', 'attempts');
    expect(headingOf(catalog, benchmark.document).title).toBe('LLM benchmark · Repeated attempts');
    const { document } = await afterChoosing(benchmark, 'architecture', 'chain');
    expect(document.scenario.environment).toEqual(benchmark.document.scenario.environment);
    expect(document.view.controls?.[0]).toMatch(/^architecture\./);
    const service = await afterChoosing(benchmark, 'architecture', 'monolith');
    expect(service.document.scenario).toEqual(plainDemo('architecture', 'monolith'));
  });

  it('keeps the learner that the user chose when the problem changes, but not a demo’s companion', async () => {
    const sarsa = await afterChoosing(stateOf(), 'learner', 'sarsa');
    const { document } = await afterChoosing(sarsa, 'environment', 'corridor');
    expect(document.scenario.learner?.id).toBe('sarsa');
    const grid = await afterChoosing(stateOf(), 'environment', 'grid-world');
    const corridor = await afterChoosing(grid, 'environment', 'corridor');
    expect(corridor.document.scenario).toEqual(plainDemo('environment', 'corridor'));
  });

  it('changes only the module while the user compares with a kept run', async () => {
    const pool = await afterChoosing(stateOf(), 'architecture', 'pool');
    const { scenario, commands } = pool.document;
    const { document } = await afterChoosing(
      edit(pool, { pinned: [{ scenario, commands }] }),
      'architecture',
      'chain',
    );
    expect({ ...document.scenario, architecture: scenario.architecture }).toEqual(scenario);
    expect(document.scenario.architecture?.id).toBe('chain');
    expect(document.pinned).toMatchObject([{ scenario, commands }]);
  });
});

describe('choosing one module after another', async () => {
  async function afterChoices(names: readonly string[], from = stateOf()): Promise<PlaygroundState> {
    let state = from;
    for (const name of names) {
      const [{ family, id }] = selectModules([name]);
      state = await afterChoosing(state, family, id);
    }
    return state;
  }

  it.each([
    ['a protocol that spreads no updates', 'protocol.swim', 'environment', 'facts'],
    ['a learner that shares nothing', 'learner.hysteretic-q', 'protocol', 'flooding'],
  ] as const)('leaves %s behind', async (_what, first, family, id) => {
    const { document } = await afterChoices([first, `${family}.${id}`]);
    expect(document.scenario).toEqual(plainDemo(family, id));
  });

  it('lets a protocol carry what a learner shares', async () => {
    const { document } = await afterChoices(['learner.policy-distillation', 'protocol.gossip']);
    expect(document.scenario).toMatchObject({
      learner: { id: 'policy-distillation' },
      protocol: { id: 'gossip' },
    });
  });

  it.each([
    ['protocol.pbft', 'agents', 7, 'sir'],
    ['architecture.microservices', 'network.meanSeconds', 0.09, 'raft'],
    ['protocol.multi-paxos', 'network.meanSeconds', 0.5, 'hotstuff'],
  ])('leaves out a value that would stall the next demo: %s, %s', async (first, path, value, id) => {
    const { document, report } = await afterChoosing(
      set(await afterChoices([first]), path, value),
      'protocol',
      id,
    );
    expect(document.scenario).toEqual(plainDemo('protocol', id));
    expect(report?.lines.join()).toContain('Undo brings them back');
  });

  it.each([
    ['environment.two-step-game', 'learner.actor-critic'],
    ['architecture.chain', 'environment.attempts'],
    ['environment.fraud-review', 'architecture.pool'],
  ])('finds moving charts for %s and %s', async (...names) => {
    const { document } = await afterChoices(names);
    expect(findDullParts(document)).toEqual([]);
  });

  it('keeps the charts that the user chose', async () => {
    const game = await afterChoices(['environment.two-step-game']);
    const view = { ...game.document.view, charts: ['environment.coordinationValue', 'world.alive'] };
    const edited = edit(game, { view });
    for (const state of [edited, stateOf({ ...game.document, view: { ...view, subject: undefined } })]) {
      const { document } = await afterChoices(['learner.actor-critic', 'learner.sarsa'], state);
      expect(document.view.charts).toEqual(view.charts);
    }
  });

  it('drops a Scaling range whose parameter has gone', async () => {
    const game = await afterChoices(['environment.two-step-game', 'learner.dyna-q']);
    const scaling = { seeds: 7, against: 'learner.planning', from: 0, to: 4 };
    const state = edit(game, { view: { ...game.document.view, scaling } });
    expect((await afterChoices(['learner.sarsa'], state)).document.view.scaling).toEqual({
      seeds: 7,
    });
  });

  it('keeps a Scaling curve against a cost metric', async () => {
    const attempts = await afterChoices(['environment.attempts']);
    const scaling = { against: 'environment.cost', to: 9 };
    const state = edit(attempts, { view: { ...attempts.document.view, scaling } });
    expect((await afterChoices(['architecture.chain'], state)).document.view.scaling).toEqual(scaling);
  });

  it('tries a run without the actions that no longer fit it', () => {
    const scenario = plainDemo('protocol', 'raft');
    expect(trialRun(scenario, [{ time: 0.1, do: 'crash', agent: 40 }], 1)).toEqual(trialRun(scenario, [], 1));
    expect(trialRun(scenario, [], 1)?.seconds).toBe(1);
  });

  const anyModule = fc.constantFrom(...demoModules.map(({ name }) => name));
  const pairs = await fc.sample<[string, string]>(fc.tuple(anyModule, anyModule), {
    seed: 1,
    numRuns: 30,
    plugins: [fc.unbiased()],
  });
  it.each(sampled(pairs, String, 3))(
    'has a moving chart and little work after %s and %s',
    async (...names) => {
      const { document } = await afterChoices(names);
      // The first chart may stay flat, as it does for a learner that never finds the goal.
      const problems = findDullParts(document).filter(
        (text) => !text.startsWith(`${document.view.charts?.[0]} `),
      );
      expect(problems).toEqual([]);
    },
  );
});
