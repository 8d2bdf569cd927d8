import { expect, it } from 'vitest';
import type { Command } from '../../../src/engine/contract/command.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { type Lesson, toStudentCopy } from '../../../src/teaching/lessons/lesson.ts';
import {
  encodeLessonFile,
  originalId,
  packLesson,
  toStudentId,
} from '../../../src/teaching/lessons/links.ts';
import { readLessonFields } from '../../../src/teaching/lessons/schema.ts';
import { withSettledSliders } from '../../../src/app/lessons/store/capture.ts';
import { describeScore } from '../../../src/app/lessons/store/score.ts';
import { gossip as scenario } from '../../app/session/helpers.ts';
import { crash } from './helpers.ts';

const step = {
  title: 'Guess',
  question: 'gossip',
  notes: 'Private',
  prediction: { prompt: 'Which?', options: ['A', 'B'], answer: 1 },
};
const lesson: Lesson = { title: 'Lesson', notes: 'Private', steps: [step, step, step] };
const setLoss = (time: number, value: number): Command => ({ time, do: 'set', path: 'network.loss', value });

it('scores only the predictions that were answered', () => {
  expect(describeScore(lesson, { step: 3, solved: {}, answers: { 0: -1 } })).toBe('');
  expect(describeScore(lesson, { step: 3, solved: {}, answers: { 0: -1, 1: 0, 2: 1 } })).toBe(
    'You predicted 1 of 2 correctly.',
  );
});

it('captures the final slider values and keeps the times of actions', () => {
  const run = { scenario, commands: [setLoss(1, 0.2), ...crash(2, 0), setLoss(3, 0.5)] };
  const settled = { scenario: { network: { loss: 0.5 } }, commands: crash(2, 0) };
  expect(withSettledSliders({ ...run, pinned: [run], view: {} })).toMatchObject({
    ...settled,
    pinned: [settled],
  });
});

it('leaves the timed changes of examples alone', () => {
  for (const { id, document } of examples)
    expect(withSettledSliders({ ...document, example: id }), id).toBeNull();
});

it('leaves the notes out of a copy for students', () => {
  const file = encodeLessonFile(toStudentCopy(lesson));
  expect(file).not.toContain('Private');
  expect(readLessonFields(JSON.parse(file)).teacherNotes).toBe(false);
});

it('names a student’s copy by a short id if the lesson is built in, and else packs it without notes', () => {
  expect(toStudentId('gossip', lesson)).toBe('student.gossip');
  expect(originalId('student.gossip')).toBe('gossip');
  expect(toStudentId(packLesson(lesson), lesson)).toBe(packLesson(toStudentCopy(lesson)));
});
