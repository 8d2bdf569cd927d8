import { expect, it } from 'vitest';
import { gradeTask, solutionKey, type Verifications } from '../../../src/app/lessons/results/store/grades.ts';
import { identifyLesson, type StudentResult } from '../../../src/app/lessons/store/resultFile.ts';
import type { StepWork } from '../../../src/app/lessons/store/work.ts';

const work: StepWork = {
  isSolved: true,
  program: { id: 'custom', source: 'first' },
  solution: { set: { agents: 5 }, actions: [] },
};
const verified: StudentResult = {
  format: 'result',
  version: 1,
  models: 1,
  name: 'A',
  lesson: identifyLesson({ title: 'Homework', steps: [] }),
  restarts: 0,
  steps: [work, work],
};
const verifications: Verifications = new Map([[solutionKey(verified, 0), { outcome: 'verified' }]]);

it('shares a verdict between students who hand in the same work for the same step', () => {
  expect(gradeTask({ ...verified, name: 'B' }, 0, verifications).isVerified).toBe(true);
  expect(gradeTask({ ...verified, name: 'B' }, 1, verifications).isVerified).toBe(false);
});

it.each<[string, Partial<StudentResult>]>([
  ['program', { steps: [{ ...work, program: { id: 'custom', source: 'second' } }] }],
  ['solution', { steps: [{ ...work, solution: { set: { agents: 6 }, actions: [] } }] }],
  ['revision of the models', { models: 2 }],
  ['lesson', { lesson: identifyLesson({ title: 'Exam', steps: [] }) }],
])('does not apply a verdict to another %s', (_, difference) => {
  expect(gradeTask({ ...verified, ...difference }, 0, verifications).isVerified).toBe(false);
});
