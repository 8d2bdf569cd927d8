import { demoScenario } from '../../../src/engine/contract/demo.ts';
import { describe, expect, it } from 'vitest';
import { catalog } from '../../../src/engine/catalog.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import type { AlgorithmRule } from '../../../src/engine/contract/explanation.ts';
import type { Module } from '../../../src/engine/contract/module.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { otherValues, referenceScenario, withFaults } from '../../reference/cases.ts';

type Family = 'protocol' | 'learner' | 'architecture';
type Log = NonNullable<NonNullable<Parameters<typeof openWorld>[2]>['log']>;

const SECONDS = 600;
const MAX_WORK = 10_000;

interface Run {
  scenario: Scenario;
  commands?: readonly Command[];
}

const exampleRuns: Run[] = examples.flatMap(({ document }) => [document, ...document.pinned]);

/** The module with its defaults, its demo, its examples, and then runs that take its other code paths. */
function* listRuns(family: Family, id: string): Generator<Run> {
  const scenario = referenceScenario(family, id);
  yield { scenario };
  const { demo } = catalog[family].get(id) as Module;
  if (demo) yield { scenario: demoScenario(family, id, demo), commands: demo.commands };
  yield* exampleRuns.filter(({ scenario }) => scenario[family]?.id === id);
  yield { scenario: withFaults(scenario) };
  const params = catalog[family].get(id)?.params ?? {};
  // Every step of a bandit ends an episode.
  if (family === 'learner') yield { scenario: { ...scenario, environment: { id: 'bandit' } } };
  if ('timeoutSeconds' in params && 'retries' in params)
    yield { scenario: referenceScenario(family, id, { timeoutSeconds: 0.01, retries: 1 }) };
  // Teams review their work only if they have no tests.
  const untested: Record<string, boolean> = 'tests' in params ? { tests: false } : {};
  for (const [key, param] of Object.entries(params))
    for (const value of otherValues(param))
      yield { scenario: referenceScenario(family, id, { ...untested, [key]: value }) };
}

/** The triggers of the rules that fire in none of the module's runs. */
function findSilentRules(family: Family, id: string, rules: readonly AlgorithmRule[]): string[] {
  const silent = new Set(rules);
  const followed = (_agent: number, rule: AlgorithmRule): void => void silent.delete(rule);
  const log = new Proxy({} as Log, { get: (_, name) => (name === 'followed' ? followed : () => 0) });
  for (const { scenario, commands = [] } of listRuns(family, id)) {
    if (silent.size === 0) break;
    openWorld(scenario, commands, { log }).advance(SECONDS, MAX_WORK, () => silent.size === 0);
  }
  return [...silent].map(({ when }) => when);
}

function expectRulesToFire(family: Family, id: string): void {
  const { rules = {} } = catalog[family].get(id) as Module;
  const unconditional = Object.values(rules).filter(({ onlyIf }) => !onlyIf);
  expect(unconditional.length).toBeGreaterThanOrEqual(2);
  expect(findSilentRules(family, id, unconditional)).toEqual([]);
}

const listUsed = (family: Family): string[] => [
  ...new Set(exampleRuns.flatMap(({ scenario }) => scenario[family]?.id ?? [])),
];

describe('lists rules that fire', () => {
  it.each([...catalog.protocol.keys()])('protocol %s', (id) => expectRulesToFire('protocol', id));
  it.each(listUsed('architecture'))('architecture %s', (id) => expectRulesToFire('architecture', id));
  it.each([...catalog.learner.keys()])('learner %s', (id) => expectRulesToFire('learner', id));
});
