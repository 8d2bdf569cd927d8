import { expect, it } from 'vitest';
import { glossary } from '../../../src/app/help/store/glossary.ts';
import { markedTerms, splitAtTerms } from '../../../src/app/help/store/markedTerms.ts';

const termsIn = (text: string) =>
  splitAtTerms(text).flatMap((segment) => (segment.term ? [segment.text] : []));

it('marks the first mention of a term and keeps the text whole', () => {
  const text = 'Raft sends heartbeats; without a heartbeat, Raft starts an election.';
  expect(termsIn(text)).toEqual(['Raft', 'heartbeats']);
  expect(
    splitAtTerms(text)
      .map((segment) => segment.text)
      .join(''),
  ).toBe(text);
});

it('prefers the longest term and ignores fragments of words', () => {
  expect(termsIn('An agent drafts independent Q-learning.')).toEqual(['independent Q-learning']);
});

it('defines every term that it marks', () => {
  expect(glossary.map(({ term }) => term)).toEqual(expect.arrayContaining(Object.keys(markedTerms)));
});
