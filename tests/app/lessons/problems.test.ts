import { expect, it } from 'vitest';
import { describeProblem, type Problem } from '../../../src/app/lessons/editor/problems.ts';
import { errorText } from '../../../src/engine/contract/values.ts';
import { loadLesson } from '../../../src/teaching/lessons/load.ts';

function problemOf(step: object, title = 'Lesson'): Problem {
  const steps = [{}, step].map((fields) => ({ title: 'Step', playground: 'raft', ...fields }));
  try {
    loadLesson({ format: 'murmuration-lesson', version: 1, title, steps });
  } catch (error) {
    return describeProblem(errorText(error));
  }
  return expect.unreachable('The lesson is valid.');
}

const goal = { label: 'Agents', kind: 'parameter', id: 'agents' };

it.each([
  [
    { prediction: { prompt: 'Which?', options: ['', ''], answer: 0 } },
    'Step 2, “Option 1”: Fill it in, or remove it.',
  ],
  [{ challenge: { seconds: 1, goals: [] } }, 'Step 2, “Add a goal”: A challenge needs at least one goal.'],
  [
    { challenge: { seconds: 1, goals: [{ ...goal, atMost: 1 }, goal] } },
    'Step 2, goal 2, “At least”: Give the goal a bound: At least, At most or both.',
  ],
  [{ title: '' }, 'Step 2, “Step title”: Fill it in.'],
  [{ views: ['other'] }, expect.stringMatching(/^Step 2: views: "other"/)],
])('names the field of %j as the editor does, and leads to its step', (step, text) =>
  expect(problemOf(step)).toMatchObject({ text, step: 1 }),
);

it('tells the lesson’s title from a step’s', () =>
  expect(problemOf({}, '')).toEqual({
    text: '“Lesson title”: Fill it in.',
    field: { label: 'Lesson title' },
  }));
