import { expect, it } from 'vitest';
import type { ByPath } from '../../../src/analysis/studies/study.ts';
import { headlineOf } from '../../../src/node/generate/headlines.ts';
import { findExample, tweak } from '../../app/playground/tweaks.ts';
import { expectClaims, explainCard, finalGap, holdsFor, listHeadlines, openCard } from './shipped.ts';

it('the start page says whether the picture is found, with any switches', async () => {
  expectClaims(await listHeadlines('hidden-picture'), [
    [/^Seven agents together see/, (said) => holdsFor(said, 0, [7, 128], (mean) => mean >= 80)],
    [/so more add little/, ({ mean }) => Math.abs(mean(0, 128) - mean(0, 7)) < 10],
    [
      /everyone makes a large group worse/,
      (said) => said.mean(1, 128) < said.mean(1, 7) - 10 && finalGap(said) > 0,
    ],
    [/A larger group dilutes/, ({ mean }) => mean(0, 128) > mean(0, 16) + 10],
    [/ finds the picture/, ({ mean }) => mean(0) >= 80],
    [/ (?:misses|only part of) the picture/, ({ mean }) => mean(0) < 80],
    [/A group of (\d+) finds/, ({ mean }, size) => mean(0, size) >= 80],
    [/everyone does better/, ({ mean }) => mean(1) > mean(0) && mean(1) >= 80],
    [
      /messages queue up/,
      ({ metric }) => metric(1, 'learner.rounds', 128) < metric(0, 'learner.rounds', 128),
    ],
    [/help up to about (\d+)/, ({ mean }, size) => Math.abs(mean(0, 128) - mean(0, size)) < 10],
    [/More agents help\./, ({ mean }) => mean(0, 128) > mean(0, 16)],
    [/./, ({ text }) => text.length <= 150],
  ]);
});

it.each<[ByPath, RegExp]>([
  [{}, /only 6 kB a second, 48 agents complete 30 rounds with their neighbours, and only \d with everyone/],
  [{ agents: 7 }, /only part of the way\. Real LLM teams .* one agent that was told everything\.$/],
])('“Why?” on hidden-picture with %o gives the cause that applies', async (values, cause) => {
  expect(await explainCard('hidden-picture', values)).toMatch(cause);
});

it.each([
  [6000, /everyone finds only part .* only 6 kB a second\. Sharing with neighbours does better\.$/],
  [0, /everyone finds the picture.* Without a sending limit, sharing with everyone wins\.$/],
])('ships the result of Everyone with a sending limit of %i', async (limit, headline) => {
  const { runner, setup, headlineOf: readHeadline } = await openCard('hidden-picture');
  const everyone = tweak(setup.document, 'topology.links', 'all');
  expect(readHeadline(await runner.setUp(tweak(everyone, 'network.bandwidth', limit)))?.text).toMatch(
    headline,
  );
});

it('says that the picture is found only if every pixel is seen', async () => {
  const { text } = await headlineOf(tweak(findExample('hidden-picture').document, 'agents', 6));
  expect(text).toMatch(/finds only part of the picture, because 6 agents see only 42 of the 49 pixels/);
});
