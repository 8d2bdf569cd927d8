import { expect, it } from 'vitest';
import { advisorQuestion } from '../../../src/content/advisor/question.ts';
import { loadLink } from '../../../src/content/documents/load.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { defaultInputs } from '../../../src/content/questions/advisor/inputs.ts';
import { counterparts, settingNote } from '../../../src/content/questions/counterparts.ts';
import { questions } from '../../../src/content/questions/index.ts';
import type { Patch } from '../../../src/content/questions/question.ts';
import { defaultSetting, valueAtPath } from '../../../src/content/questions/setting.ts';
import { completeScenario } from '../../../src/engine/scenario/parse.ts';
import { runTasks } from '../../../src/evidence/paper/runTasks.ts';

const findQuestion = (id: string) => questions.filter((one) => one.id === id)[0];
const findDocument = (id?: string) => examples.filter((one) => one.id === id)[0].document;
const simulate = (link: string) => runTasks(loadLink(link).document.scenario, 150, 1);

function noteFor(id: string, values: Patch = {}, changes: Patch = {}): string | undefined {
  const setting = defaultSetting(findQuestion(id));
  return settingNote(findQuestion(id), { ...setting, values: { ...setting.values, ...values }, changes });
}

it.each(Object.keys(counterparts))('%s names settings that its example has and it does not', (id) => {
  const { example, has = [] } = counterparts[id] ?? {};
  const { axis, guess, designs } = findQuestion(id);
  const link = `${id}?${axis.path.split('.').at(-1)}=${guess.at}&side=${guess.design ?? designs[0].id}`;
  expect(has).not.toEqual([]);
  for (const [path, value, text] of has) {
    expect(valueAtPath(completeScenario(findDocument(example).scenario), path), path).toBe(value);
    expect(valueAtPath(completeScenario(loadLink(link).document.scenario), path), path).not.toBe(value);
    expect(noteFor(id)).toContain(text);
  }
});

it('leaves out a setting that the reader has matched', () => {
  expect(noteFor('learn', {}, { 'topology.id': 'ring' })).toMatch(
    /example “[A-Z].*” has a latency of 1 s\.$/,
  );
  expect(noteFor('redundancy', {}, { 'environment.spread': 0 })).toBeUndefined();
});

it('names what the three pages on teams set differently', () => {
  expect(noteFor('how-many')).toContain('count whole tasks, with no deadline');
  expect(noteFor('how-many', { bell: 0 })).toMatch(/up to 3 passes.* give it one/);
  expect(noteFor('how-many', { work: 0 })).toContain('for a pipeline');
  const { pinned, view } = findDocument('team-designs');
  expect(view.charts?.[0]).toBe('environment.allRight');
  const advisor = advisorQuestion(defaultInputs);
  expect(advisor.baselines?.map(({ id }) => id)).toEqual(['alone', 'stops']);
  for (const { scenario } of [pinned[0], advisor])
    expect(completeScenario(scenario)).toMatchObject({
      environment: { deadlineSeconds: 0 },
      architecture: { again: 1 },
    });
  expect(findDocument('sequential-task').scenario.architecture?.id).toBe('chain');
});

it('is right that one pass favours a team', () => {
  const [three, one] = [3, 1].map(
    (passes) =>
      simulate(`how-many?bell=0&agents=1&side=alone&architecture.again=${passes}`)['environment.allRight'],
  );
  expect(three).toBeGreaterThan(one + 10);
});

it('is right that hard tasks limit uncorrelated voters', () => {
  const [even, spread] = [0, 0.45].map(
    (value) =>
      simulate(`redundancy?agents=9&side=vote&environment.spread=${value}`)['environment.stepsRight'],
  );
  expect(even).toBeGreaterThan(spread + 5);
});
