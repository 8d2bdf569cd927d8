import { expect, it } from 'vitest';
import { strongModelExamples } from '../../src/content/examples/strongModel.ts';
import { listChoices } from '../../src/document/choices.ts';
import { nameOption, withOption } from '../../src/document/options.ts';
import type { Scenario } from '../../src/engine/contract/scenario.ts';
import { openWorld } from '../../src/engine/open.ts';
import catalog from '../../src/worker/catalogDescription.ts';
import {
  scenarioOf,
  simulate,
  to,
  workflowOf,
} from '../engine/modules/environments/workloads/workflow/helpers.ts';

const PATH = 'environment.strongFor';
const call = { accuracy: 0.9, seconds: 1 };
const chart = workflowOf({
  Router: { ...call, next: to('planner') },
  planner: { ...call, next: to('Search') },
  Search: { tool: true, next: to('pass@1') },
  'pass@1': call,
});

const listRows = (scenario: Scenario) =>
  (listChoices(catalog, scenario).find(({ path }) => path === PATH)?.options ?? [])
    .filter(({ isFurther }) => !isFurther)
    .map(({ id }) => [id, nameOption(catalog, withOption(catalog, scenario, PATH, id), PATH)]);

it('lists each role that calls a model, then none and all', () => {
  expect(listRows(scenarioOf(chart, 1))).toEqual([
    ['only:Router', 'Router'],
    ['only:planner', 'planner'],
    ['only:pass@1', 'pass@1'],
    ['none', 'No role'],
    ['all', 'All roles'],
  ]);
});

it('lists a group of one node as that role, so that stored runs keep their rows', () => {
  expect(listRows(strongModelExamples[0].document.scenario).slice(0, 3)).toEqual([
    ['planner', 'Planner'],
    ['workers', 'Worker'],
    ['reviewer', 'Reviewer'],
  ]);
});

it('makes only the named role strong, and a group as before', () => {
  const seconds = (['only:planner', 'planner'] as const).map(
    (strongFor) => simulate(chart, { strongFor, strongTime: 2 })[0].seconds,
  );
  expect(seconds).toEqual([4, 6]);
});

it('refuses a role that the workflow lacks', () => {
  expect(() => openWorld(scenarioOf(chart, 1, { strongFor: 'only:Search' }))).toThrow(
    '"only:Search"; expected "only:" and one of Router, planner, pass@1',
  );
});
