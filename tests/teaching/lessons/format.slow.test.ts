import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { MAX_UNPACKED_BYTES } from '../../../src/document/links/packedJson.ts';
import { describe } from '../../../src/engine/describe.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { encodeLessonFile, packLesson } from '../../../src/teaching/lessons/links.ts';
import { loadLesson, loadLessonFile, loadPackedLesson } from '../../../src/teaching/lessons/load.ts';
import { questionEntries } from '../../../src/content/questions/index.ts';
import { stageChoices } from '../../../src/app/share/store/choices.ts';
import { check } from './helpers.ts';

const step = { title: 'Élection', playground: 'raft' };
const valid = { format: 'murmuration-lesson', version: 1, title: 'Raft', steps: [step] };
const goal = { label: 'Term', kind: 'metric', id: 'protocol.term', atLeast: 2 };
const withGoal = (changes: object, solution?: object) => ({
  challenge: { seconds: 3, goals: [{ ...goal, ...changes }], solution },
});
const grow = { label: 'Agents', set: { agents: 9 } };
const question = (link: string) => ({ playground: undefined, question: link });
const open = (content: BlobPart) => loadLessonFile(new File([content], 'week1.json'));

it.each<[object, string]>([
  [{ title: ' ' }, 'title: " "; expected text of 1 to 200'],
  [{ text: 5 }, 'text: 5; expected text'],
  [{ txet: '' }, '"txet": unknown field'],
  [{ question: 'gossip' }, 'playground, question, overview, mystery: expected exactly one'],
  [{ mystery: 'vote' }, 'playground, question, overview, mystery: expected exactly one'],
  [{ playground: undefined, mystery: 'shop' }, 'mystery: "shop"; expected one of'],
  [{ playground: undefined, mystery: 'vote', views: ['scaling'] }, 'views: found beside a mystery'],
  [
    { playground: undefined, overview: { agents: 49 } },
    'overview.agents: 49; expected a whole number from 1 to 48',
  ],
  [{ action: { label: 'Go' } }, 'action.set, action.crash: expected exactly one'],
  [{ action: { label: 'Go', crash: ['leader'] } }, 'action.crash: '],
  [{ action: { label: 'Go', set: { 'network.loss': 7 } } }, 'action.set: network.loss: 7'],
  [{ action: { label: 'Go', crash: [0] }, ...withGoal({}) }, 'action: found beside a challenge'],
  [{ action: { ...grow, guesses: ['Better'] } }, 'action.guesses: ["Better"]; expected a list of 2 to 6'],
  [{ action: { ...grow, guesses: ['Better', ''] } }, 'action.guesses.1: ""'],
  [{ action: { ...grow, guesses: ['Up', 'Down'], rightGuess: 'Flat' } }, 'action.rightGuess: "Flat"'],
  [{ action: { ...grow, holdsFrom: 5 } }, 'action.holdsFrom: 5; expected a value past 5, as far as 9'],
  [{ action: { ...grow, holdsFrom: 10 } }, 'action.holdsFrom: 10'],
  [{ action: { label: 'Go', crash: [0], holdsFrom: 1 } }, 'action.holdsFrom: 1; expected none, unless'],
  [{ causes: ['luck'] }, 'causes: ["luck"]; expected a list of some of divides'],
  [{ ...question('gossip'), curve: true }, 'curve: found without a playground'],
  [{ real: { text: 'It works.' } }, 'real.source: '],
  [
    { real: { text: 'It works.', source: { label: 'Paper', url: 'example.org' } } },
    'real.source.url: "example.org"; expected an address that starts with https://',
  ],
  [{ playground: 'rafting' }, 'playground: link: "rafting"'],
  [{ playground: { ...examples[0].document.scenario, agents: -1 } }, 'playground: agents: -1'],
  [{ views: ['curve'] }, 'views: "curve"; expected one of network'],
  [{ controls: ['protocol.fanout'] }, 'controls: "protocol.fanout"; expected one of protocol'],
  [question('raft'), 'question: "raft"; expected one of'],
  [question('gossip?agents=7'), 'question: agents: 7'],
  [{ design: 'gossip' }, 'design: found beside a playground'],
  [{ ...question('gossip'), design: 'rumour' }, 'design: "rumour"; expected one of'],
  [{ ...question('gossip'), ...withGoal({}) }, 'challenge: found in a question step'],
  [{ prediction: { prompt: '?', options: ['a', 'b'], answer: 2 } }, 'prediction.answer: 2'],
  [{ prediction: { prompt: '?', options: ['a', ''], answer: 0 } }, 'prediction.options.1: ""'],
  [withGoal({ id: 'protocol.trem' }), 'challenge.goals.0.id: "protocol.trem"'],
  [withGoal({ atLeast: undefined }), 'challenge.goals.0: no bound'],
  [withGoal({ atMost: 1 }), 'challenge.goals.0.atMost: 1'],
  [withGoal({ since: 3 }), 'challenge.goals.0.since: 3'],
  [withGoal({}, { set: { 'network.loss': 7 } }), 'challenge.solution.set: network.loss: 7'],
])('names the step and the field (%#)', (changes, message) => {
  expect(() => loadLesson({ ...valid, steps: [step, { ...step, ...changes }] })).toThrow(
    `Step 2: ${message}`,
  );
});

it('refuses a step that is marked in a tour', () => {
  expect(() => loadLesson({ ...valid, tour: true, steps: [{ ...step, ...withGoal({}) }] })).toThrow(
    'Step 1: challenge: found in a tour',
  );
});

it.each([
  ['', 'the file is empty'],
  ['{"format":', 'not valid JSON'],
  ['name,age', 'not a lesson'],
  ['{"format":"murmuration-playground"}', 'format: "murmuration-playground"'],
  [JSON.stringify({ ...valid, version: 2 }), 'version: 2; expected 1'],
  [
    JSON.stringify({ ...valid, links: [{ label: 'On', url: 'javascript:0' }] }),
    'links.0.url: "javascript:0"',
  ],
  [JSON.stringify({ ...valid, steps: [] }), 'steps: '],
  [JSON.stringify({ ...valid, steps: Array.from({ length: 101 }, () => step) }), 'steps: '],
])('refuses a file that is not a lesson (%#)', async (text, message) => {
  await expect(open(text)).rejects.toThrow(`week1.json: ${message}`);
});

it('refuses an oversized file and a truncated link', async () => {
  await expect(open(new Uint8Array(MAX_UNPACKED_BYTES + 1))).rejects.toThrow('expected at most 16 MB');
  expect(() => loadPackedLesson(packLesson(loadLesson(valid).lesson).slice(0, -20))).toThrow('truncated');
});

it.each(['utf8', 'utf16le'] as const)('reads a file saved on Windows as %s', async (encoding) => {
  const { lesson, notices } = loadLesson(valid);
  const text = `\uFEFF${encodeLessonFile(lesson).replaceAll('\n', '\r\n')}`;
  expect(await open(new Uint8Array(Buffer.from(text, encoding)))).toEqual({ lesson, notices });
});

it('accepts every example and question with all the views and controls that the editor offers', () => {
  const catalog = describe();
  const stages = [
    ...examples.map(({ document }) => ({ playground: document })),
    ...questionEntries.map(({ id }) => ({ question: id })),
  ];
  for (const stage of stages) {
    const choices = stageChoices(stage, catalog);
    const steps = [
      { title: 'Step', ...stage, views: choices?.views, controls: choices?.controls.map(({ id }) => id) },
    ];
    expect(loadPackedLesson(packLesson({ title: 'All', steps })).lesson.steps).toEqual(steps);
  }
});

it('opens the example in the manual, whose challenge works', async () => {
  const [json] = readFileSync('public/docs/teaching.md', 'utf8').split('```json')[1].split('```');
  const [, last] = (await open(json)).lesson.steps;
  expect((await check(last)).isSolved).toBe(false);
  expect((await check(last, last.challenge?.solution)).isSolved).toBe(true);
});

it.each<object>([
  { action: { label: 'Go', set: { agents: 5 }, holdsFrom: 4 } },
  { playground: undefined, overview: { agents: 8 }, action: { label: 'Go', set: { agents: 8 } } },
])('an action that changes nothing is a warning, which students do not get: %o', (changes) => {
  const json = { ...valid, steps: [{ ...step, ...changes }] };
  expect(loadLesson(json).notices).toEqual([expect.stringMatching(/changes nothing.*agents/)]);
  expect(loadLesson({ ...json, teacherNotes: false }).notices).toEqual([]);
});
