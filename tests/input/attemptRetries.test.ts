import { expect, it } from 'vitest';
import { guess } from './attemptHelpers.ts';

const results = { task: 'a b c d', passed: 'true true true false' };

it.each([{ attempts: '1 1 2 3' }, { retries: '0 0 1 2' }, { attempt: '1 1 3 3' }] as Record<
  string,
  string
>[])('counts a pass on a retry as a wrong first attempt: %j', (tries) => {
  const { marks, said } = guess({ ...results, ...tries });
  expect(marks).toBe('a+ b+ c- d-');
  expect(said).toMatch(/passed only on a retry, which was read as a wrong first attempt. correct: passed$/);
});

it('keeps the last mark if the user chooses it', () => {
  expect(guess({ ...results, attempts: '1 1 2 3' }, { correct: 'passed' }).marks).toBe('a+ b+ c+ d-');
});

it('keeps the last mark if a failure was not retried, and offers the first', () => {
  const table = { ...results, retries: '0 0 1 0' };
  expect(guess(table)).toMatchObject({ marks: 'a+ b+ c+ d-', doubts: ['correct: first attempt'] });
  expect(guess(table, { correct: 'first attempt' }).marks).toBe('a+ b+ c- d-');
});

it.each([
  { ...results, attempts: '4' },
  { task: 'a a b b', attempt: '1 2', passed: 'true true false true' },
] as Record<string, string>[])('sees no retries in %j', (table) => {
  expect(guess(table)).toMatchObject({ correct: 'passed', doubts: [] });
});

it('takes an id whose rows are numbered as attempts for the task, instead of an id of each row', () => {
  const table = {
    sample_id: '0 1 2 3 4 5',
    group_id: '7 7 8 8 9 9',
    generation_index: '0 1',
    correct: '1 0 0 0 1 1',
  };
  expect(guess(table)).toMatchObject({ marks: '7+ 7- 8- 8- 9+ 9+', doubts: ['task: sample_id'] });
});

const grouped = {
  sample_id: '0 1 2 3 4 5 6 7',
  set_id: '0 0 1 1 2 2 3 3',
  target: 'B B A A B B C C',
  correct: '1 0 0 0 1 1 0 1',
};

it('takes an id whose rows share their key for the task, although no column numbers the attempts', () => {
  expect(guess(grouped)).toMatchObject({ marks: '0+ 0- 1- 1- 2+ 2+ 3- 3+', doubts: ['task: sample_id'] });
});

it('takes the id of a group for the task, although all keys are the same', () => {
  const { set_id, ...others } = grouped;
  expect(guess({ ...others, group_id: set_id, target: 'B' }).task).toBe('group_id');
});

it.each([
  ['their keys differ', { target: 'B A A A B B C C' }],
  ['the table is only sorted by its key', { target: 'A A A A B B B B' }],
  ['their prompts differ', { prompt: 'p q r s t u v w' }],
])('takes the rows of a batch for different tasks if %s', (_, change) => {
  expect(new Set(guess({ ...grouped, ...change }).attempts.map(({ task }) => task)).size).toBe(8);
});

it.each(['round', 'retry'])('has no doubt about a column "%s" that numbers the retries', (name) => {
  const log = { model: 'm', task: 'a b b c c d d e', [name]: '1 1 2 1 2 1 2 1', correct: '1 0 1 0 0 0 1 1' };
  expect(guess(log)).toMatchObject({ marks: 'a+ b- c- d- e+', doubts: [] });
});
