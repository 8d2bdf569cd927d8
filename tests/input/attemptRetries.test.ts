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
