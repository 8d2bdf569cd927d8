import { describe, expect, it } from 'vitest';
import { loadJson } from '../../src/document/links/load.ts';
import { openWorld } from '../../src/engine/open.ts';
import { completeScenario } from '../../src/engine/scenario/parse.ts';
import { LESSON_FORMAT } from '../../src/teaching/lessons/lesson.ts';
import { loadLesson } from '../../src/teaching/lessons/load.ts';
import { agentFields, meMembers } from '../../src/programs/api.ts';
import { flooding } from '../../src/programs/sources/dissemination.ts';
import { planScaling } from '../../src/analysis/studies/scalingPlan.ts';
import { chooseModule } from '../../src/worker/playground/chooseModule.ts';
import { read } from '../helpers/source.ts';
import { failureOf, withProtocol } from './helpers.ts';

const scenario = withProtocol(flooding);

describe('an exercise', () => {
  const load = (step: object) => () =>
    loadLesson({
      format: LESSON_FORMAT,
      version: 1,
      title: 'Mine',
      steps: [{ title: 'Fix it', playground: scenario, exercise: {}, ...step }],
    });

  it.each([
    [{ playground: 'raft' }, 'Step 1: exercise: the playground has 0 programs; expected one'],
    [{ views: ['network'] }, 'expected a list with "code"'],
    [{ exercise: { solution: '\nagent({' } }, 'exercise.solution: Line 2: Syntax error'],
    [{ exercise: { hints: '' } }, '"exercise.hints": unknown field'],
  ])('is refused with %j', (step, message) => {
    expect(load(step)).toThrow(message);
  });
});

it('invalid check settings are ignored with a notice', () => {
  const { document, notices } = loadJson({ scenario, pinned: [], view: { check: { runs: -1 } } });
  expect(document.view).toEqual({});
  expect(notices.join()).toContain('Ignored view.check');
});

it('choosing a topology or a fault keeps the program', () => {
  const changed = chooseModule(chooseModule(scenario, 'topology', 'ring', 30), 'faults', 'loss', 30);
  expect([changed.protocol, changed.topology.id]).toEqual([scenario.protocol, 'ring']);
});

it('a protocol that reports no result gets a warning, and is measured by its totals', () => {
  const silent = completeScenario(withProtocol("agent({ metrics: ['changes'] });"));
  expect(openWorld(silent).warnings).toEqual([expect.stringContaining('reports no result')]);
  expect(planScaling(silent).measures.map(({ metric }) => metric)).toEqual([
    'world.sent',
    'world.sent',
    'protocol.changes',
    'protocol.last-changes',
  ]);
  expect(planScaling(completeScenario(scenario)).measures[0].label).toBe('Messages until all know');
});

describe('the manual', () => {
  const manual = read('public/docs/programs.md');

  it('lists the whole API', () => {
    const names = [...agentFields.map(({ name }) => name), ...meMembers.map(({ name }) => `me.${name}`)];
    expect(names.filter((name) => !manual.includes(`\`${name}`))).toEqual([]);
  });

  it('has an example that runs', () => {
    const [, example] = /```js\n([^`]*)```/.exec(manual) ?? [];
    expect(failureOf(example)).toBeUndefined();
  });
});
