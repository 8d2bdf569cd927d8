import { expect, it } from 'vitest';
import { missingMoment } from '../../src/findings/moment.ts';
import { scoreCard } from '../content/cards/shipped.ts';

it.each([
  ['hidden-picture', 'after 30\u00a0s'],
  ['doctors', 'after 24\u00a0h'],
  ['training-stragglers', undefined],
  ['team-designs', undefined],
  ['erasure-coding', undefined],
  ['raft', undefined],
])('the means of %s have the moment %s', async (id, moment) => {
  expect((await scoreCard(id)).scores.moment).toBe(moment);
});

it('names a moment only once', () => {
  expect(missingMoment('Match after 30 s', 'after 30 s')).toBeUndefined();
  expect(missingMoment('Model error', 'after 30 s')).toBe('after 30 s');
});

it('does not give the length of a run as its result', async () => {
  const { scores: usual } = await scoreCard('raft');
  expect(usual.runs[0].figure).toMatch(/^\d+ ms$/);
  const { scores: leaderless } = await scoreCard('raft', { 'protocol.electionTimeoutMax': 0.15 });
  expect(leaderless.runs).toMatchObject([{ figure: 'All', lack: 'of the run is time without a leader' }]);
});
