import { expect, it } from 'vitest';
import { OutcomeTurns, type RowOutcome } from '../../../../src/app/views/stage/store/turns.ts';

it('alternates good and bad outcomes, with reasons first, and shows plain ones only for the first row', () => {
  const figure = { label: '', percent: 25 };
  const outcomes: RowOutcome[] = [
    { ...figure, row: 0, has: 'solved', isPlain: true },
    { ...figure, row: 1, has: 'solved', isPlain: true },
    { ...figure, row: 1, has: 'saved' },
    { ...figure, row: 0, has: 'overlooked' },
  ];
  const turns = new OutcomeTurns();
  const shown = Array.from({ length: 7 }, () => {
    const [next] = turns.order(outcomes);
    turns.record(next);
    return outcomes.indexOf(next);
  });
  expect(shown).toEqual([2, 3, 0, 3, 2, 3, 0]);
});
