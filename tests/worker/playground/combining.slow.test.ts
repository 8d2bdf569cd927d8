import { describe, expect, it } from 'vitest';
import { scalingSettingsOf } from '../../../src/findings/points/axis.ts';
import { modulesOf, parametersOf, withValue } from '../../../src/document/parameters.ts';
import { blankDocument } from '../../../src/document/presentation.ts';
import type { ViewSettings } from '../../../src/content/schema/document.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { catalog, findInCatalog } from '../../../src/engine/catalog.ts';
import { finderOf } from '../../../src/engine/contract/description.ts';
import { type Scenario, single } from '../../../src/engine/contract/scenario.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { unavailableReason } from '../../../src/document/availability.ts';
import { chooseModule } from '../../../src/worker/playground/chooseModule.ts';
import { fitsSystem } from '../../../src/document/fit.ts';
import { describeIdleModule, describeIdleParameter } from '../../../src/worker/playground/noEffect.ts';

const described = structuredClone(describeCatalog());
const find = finderOf(described);

const systemOf = (environment: string, modules: Partial<Scenario>): Scenario => ({
  ...blankDocument.scenario,
  agents: 4,
  protocol: { id: 'flooding' },
  network: { id: 'uniform', meanSeconds: 0.01 },
  population: { id: 'spread' },
  environment: { id: environment },
  ...modules,
});

const sgd = systemOf('quadratics', { learner: { id: 'decentralized-sgd', stepSeconds: 1 } });
const team = systemOf('tasks', { architecture: { id: 'centralized' } });

/** Each with the seconds for which it runs, and some of what is idle in it. */
const systems: [name: string, scenario: Scenario, seconds: number, idle: string[]][] = [
  [
    'sharing bandits',
    systemOf('bandit', { learner: { id: 'ucb1', shares: 'experience' } }),
    5,
    ['population.speedSigma', 'population.kinds'],
  ],
  [
    'independent Q-learning',
    systemOf('bandit', { learner: { id: 'q-learning' } }),
    5,
    ['protocol', 'network', 'topology', 'population.dishonest', 'population.noisy'],
  ],
  ['cooperative UCB', systemOf('bandit', { learner: { id: 'coop-ucb' } }), 5, ['protocol']],
  ['decentralized SGD', sgd, 10, ['protocol', 'learner.liars']],
  [
    'gossip learning',
    systemOf('quadratics', { learner: { id: 'gossip-learning', stepSeconds: 0.2 } }),
    10,
    ['population.mean'],
  ],
  ['a team', team, 300, ['protocol', 'network', 'topology']],
  ['a monolith', systemOf('requests', { architecture: { id: 'monolith' } }), 5, ['protocol', 'network']],
  ['fraud review', systemOf('fraud-review', {}), 60, ['protocol', 'topology']],
];

describe.each(systems)('in %s', (_name, scenario, seconds, expectedIdle) => {
  function outcome(variant: Scenario): [string, number][] {
    const world = openWorld(variant, [], { checks: false });
    world.advance(seconds);
    return Object.entries(metricValues(world)).filter(([id]) =>
      /^(environment|learner|architecture)\./.test(id),
    );
  }

  it('a module that fits changes only itself', () => {
    const choices = single.flatMap((family) => [...catalog[family].keys()].map((id) => ({ family, id })));
    const fitting = choices.filter(({ family, id }) => fitsSystem(find, scenario, family, id));
    expect(fitting).toEqual(
      choices.filter(({ family, id }) => fitsSystem(findInCatalog, scenario, family, id)),
    );
    expect(fitting).toContainEqual({ family: 'protocol', id: 'gossip' });
    expect(fitting).not.toContainEqual({ family: 'protocol', id: 'raft' });
    for (const { family, id } of fitting)
      expect(chooseModule(scenario, family, id, 30, true)).toEqual({
        ...scenario,
        [family]: expect.objectContaining({ id }),
      });
  });

  it('what is said to be idle changes no result', () => {
    const others = {
      protocol: { id: 'broadcast' },
      network: { id: 'uniform', meanSeconds: 2, loss: 0.5 },
      topology: { id: 'star' },
    };
    const variants = new Map<string, Scenario>();
    for (const family of ['protocol', 'network', 'topology'] as const)
      if (describeIdleModule(find, scenario, family))
        variants.set(family, { ...scenario, [family]: others[family] });
    for (const module of modulesOf(described, scenario))
      for (const { path, param } of parametersOf(module))
        if (param.kind === 'number' && describeIdleParameter(find, scenario, module, param))
          variants.set(path, withValue(scenario, path, param.max));
    expect([...variants.keys()]).toEqual(expect.arrayContaining(expectedIdle));
    const usual = outcome(scenario);
    for (const [path, variant] of variants) expect.soft(outcome(variant), path).toEqual(usual);
  });

  it('clock skew is offered only if it changes a result', () => {
    const skewed = outcome({ ...scenario, faults: [{ id: 'skew', spread: 0.9 }] });
    expect(unavailableReason(find, scenario, 'faults', 'skew') === null).toBe(
      String(skewed) !== String(outcome(scenario)),
    );
  });
});

describe('without messages, the topology', () => {
  const crash = { id: 'crash', law: 'once', atSeconds: 1, lastsSeconds: 0 };
  const game = (learner: string) => systemOf('matrix-game', { agents: 12, learner: { id: learner } });
  const pool = (faults: Scenario['faults']) => systemOf('tasks', { architecture: { id: 'pool' }, faults });

  it.each([
    ['learners that play alone', game('q-learning'), false],
    ['learners that imitate a neighbour', game('imitation'), true],
    ['a crash of random agents', pool([crash]), false],
    ['a crash of the hubs', pool([{ ...crash, who: 'hubs' }]), true],
  ])('is said to matter only if it does, with %s', (_name, scenario, matters) => {
    const [ring, star] = ['ring', 'star'].map((id) => {
      const world = openWorld({ ...scenario, topology: { id } }, [], { checks: false });
      world.advance(60);
      const results = Object.entries(metricValues(world)).filter(([metric]) => !metric.startsWith('faults'));
      return String([...world.alive, ...results]);
    });
    expect(ring !== star).toBe(matters);
    expect(describeIdleModule(find, scenario, 'topology') === null).toBe(matters);
  });

  it('still fixes a team’s size if it is a custom graph', () => {
    const scenario = { ...pool([]), topology: { id: 'given', graph: 'a b' } };
    expect(openWorld(scenario).n).toBe(2);
    expect(describeIdleModule(find, scenario, 'topology')).toMatch(/^It only fixes the number of agents/);
  });
});

it.each(['trimmed-mean', 'multi-krum'])('%s says so while it discards nothing', (merging) => {
  const [without, withOne] = [0, 1].map((liars) => {
    const scenario = { ...sgd, learner: { id: 'decentralized-sgd', merging, liars } };
    const [module] = modulesOf(described, scenario).filter(({ family }) => family === 'learner');
    return describeIdleParameter(find, scenario, module, module.description.params.merging);
  });
  expect(without).toContain('discards nothing');
  expect(withOne).toBeNull();
});

describe('the range of the Scaling tab', () => {
  const scaling = { from: 12, to: 64 };
  const rangeFor = (agents: number, view: ViewSettings) =>
    scalingSettingsOf({ ...blankDocument, scenario: { ...team, agents }, view });

  it('includes the user’s size, unless the user has set it', () => {
    expect(rangeFor(5, { main: 'scaling', scaling })).toEqual({ from: 5, to: 64 });
    expect(rangeFor(90, { main: 'scaling', scaling })).toEqual({ from: 12, to: 90 });
    expect(rangeFor(5, { main: 'scaling', scaling: { ...scaling, against: 'agents' } })).toMatchObject(
      scaling,
    );
  });

  it('stays that of the shipped curves in every example, and in the Run tab', () => {
    expect(rangeFor(5, { scaling })).toEqual(scaling);
    for (const { document } of examples)
      expect(scalingSettingsOf({ ...document, view: { ...document.view, main: 'scaling' } })).toEqual(
        document.view.scaling ?? {},
      );
  });
});
