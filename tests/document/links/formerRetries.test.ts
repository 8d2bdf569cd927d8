import { describe, expect, it } from 'vitest';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadJson, loadLink } from '../../../src/document/links/load.ts';
import { LESSON_FORMAT, LESSON_VERSION } from '../../../src/teaching/lessons/lesson.ts';
import { loadLesson } from '../../../src/teaching/lessons/load.ts';
import { stubBrowser } from '../../app/fakeBrowser.ts';
import { scenarioOf, to, workflowOf } from '../../engine/modules/environments/workloads/workflow/helpers.ts';

stubBrowser();
const { findDraft, lessonWork, saveDraft } = await import('../../../src/app/lessons/store/drafts.ts');

const review = {
  check: { catches: 0.8, falseRejections: 0.1 },
  next: [{ to: ['a'], ifRejected: true, atMost: 2 }, { to: ['end'] }],
};
const reviewed = scenarioOf(workflowOf({ a: { accuracy: 0.6, next: to('review') }, review }), 1);
const separate = scenarioOf(workflowOf({ a: { accuracy: 0.6, copies: 'width' } }), 4);
const chain = scenarioOf(workflowOf({ a: { accuracy: 0.6, next: to('b') }, b: { accuracy: 0.9 } }), 1);

const documentOf = (scenario: typeof chain) => ({
  scenario,
  commands: [],
  pinned: [{ scenario, commands: [] }],
  view: {},
});
const lessonOf = (playground: unknown, models?: number) => ({
  format: LESSON_FORMAT,
  version: LESSON_VERSION,
  models,
  title: 'Reviews',
  steps: [{ title: 'One', playground }],
});

describe.each([
  ['a check', reviewed],
  ['separate tasks', separate],
])('a workflow with %s that was stored before retries mended less', (_, scenario) => {
  it('gets the new rule, and once a notice with the way back', () => {
    const { document, notices } = loadJson({ ...documentOf(scenario), models: 8 });
    expect(document.scenario).toEqual(scenario);
    expect(notices).toEqual([expect.stringContaining('to Fresh attempts')]);
    expect(loadLink(encodeLink(document)).notices).toEqual([]);
  });

  it('keeps fresh retries in every run of a lesson', () => {
    const { lesson, notices } = loadLesson(lessonOf(documentOf(scenario), 8));
    const { playground } = lesson.steps[0];
    const rules = [playground, playground?.pinned[0]].map((run) => run?.scenario.environment.retry);
    expect([rules, notices]).toEqual([['fresh', 'fresh'], []]);
  });

  it('keeps them in the editor’s draft, whose new steps get the new rule', () => {
    const step = { title: 'One', text: '', playground: documentOf(scenario) };
    lessonWork.save('a', { id: 'a', title: 'Reviews', models: 8, steps: [step] });
    const lesson = findDraft('a')?.lesson ?? expect.unreachable();
    saveDraft('a', { ...lesson, steps: [...lesson.steps, step] });
    const rules = findDraft('a')?.lesson.steps.map(
      ({ playground }) => playground?.scenario.environment.retry,
    );
    expect(rules).toEqual(['fresh', 'harder']);
  });
});

it('keeps fresh retries in an older lesson that only names the example', () => {
  const rulesOf = (models: number) => {
    const { lesson, named } = loadLesson(lessonOf('strong-model', models));
    return [lesson.steps[0].playground?.scenario.environment.retry, named?.written.steps[0].playground];
  };
  expect(rulesOf(8)).toEqual(['fresh', undefined]);
  expect(rulesOf(9)).toEqual([undefined, 'strong-model']);
});

it('leaves a plain chain, and a lesson of today, as they are', () => {
  expect(loadJson({ ...documentOf(chain), models: 8 }).notices).toEqual([]);
  for (const [scenario, models] of [
    [chain, 8],
    [reviewed, 9],
    [reviewed, undefined],
  ] as const)
    expect(loadLesson(lessonOf(documentOf(scenario), models)).lesson.steps[0].playground?.scenario).toEqual(
      scenario,
    );
});
