import { expect, it } from 'vitest';
import { compareOptions, findAnswer } from '../../../src/app/lessons/store/options.ts';

const ask = (options: string[], reworded?: Record<string, string>) => ({
  prompt: '?',
  options,
  answer: 0,
  reworded,
});

it.each([
  { before: ['Yes', 'No'], after: ['No.', 'Yes.'], positions: [1, 0], doubtful: [] },
  { before: ['Yes', 'No'], after: ['no!', 'Perhaps', 'YES'], positions: [2, 0], doubtful: ['Perhaps'] },
  { before: ['1.5 s', '15 s'], after: ['15 s.', '1.5 s.'], positions: [1, 0], doubtful: [] },
  { before: ['-5', '5', '0'], after: ['5.', '0'], positions: [undefined, 0, 1], doubtful: [] },
  { before: ['MB', 'Mb', 'kB'], after: ['kB', 'MB'], positions: [1, undefined, 0], doubtful: [] },
  { before: ['Soner', 'Later'], after: ['Sooner', 'Later'], positions: [0, 1], doubtful: ['Sooner'] },
])('answers to $before are $positions among $after', ({ before, after, positions, doubtful }) => {
  expect(before.map((_, answer) => findAnswer({ answer, options: before }, ask(after)))).toEqual(positions);
  expect(compareOptions(ask(before), ask(after)).added).toEqual(doubtful);
});

it('takes an option for gone if its rewordings lead in a circle', () => {
  const prediction = ask(['c', 'd'], { a: 'b', b: 'a' });
  expect(findAnswer({ answer: 0, options: ['a', 'd'] }, prediction)).toBeUndefined();
});
