/** The cards load only these summaries, and not the pairs. `npm run generate -- reference` writes them. */
import { groups, median } from 'd3';
import { expect, it } from 'vitest';
import { estimate, meanOf } from '../../src/analysis/statistics/interval.ts';
import { type PairGroup, pairGroups } from '../../src/content/measuredTeams/pairs.ts';

const FOLDER = '../../src/content/measuredTeams';

const round = (value: number): number => Number(value.toFixed(3));
const toLines = (rows: readonly object[]): string =>
  `[\n${rows.map((row) => JSON.stringify(row)).join(',\n')}\n]`;

const meanScores = (pairs: PairGroup['pairs']) => ({
  single: round(meanOf(pairs.map(([single]) => single))),
  team: round(meanOf(pairs.map(([, team]) => team))),
});

it('the studies’ means and costs follow from the pairs', async () => {
  const means = groups(pairGroups, ({ study, kind, isOwn }) => `${study} ${kind} ${isOwn}`).map(
    ([, alike]) => {
      const [{ study, kind, isOwn }] = alike;
      const pairs = alike.flatMap((group) => group.pairs);
      const benchmarks = [...new Set(alike.map(({ benchmark }) => benchmark))];
      const cost = median(pairs, ([, , ratio]) => ratio);
      return {
        study,
        kind,
        isOwn,
        benchmarks,
        pairs: pairs.length,
        ...meanScores(pairs),
        cost: cost && round(cost),
      };
    },
  );
  const ratios = groups(pairGroups, ({ study }) => study).flatMap(
    ([, ofStudy]) =>
      median(
        ofStudy.flatMap(({ pairs }) => pairs),
        ([, , ratio]) => ratio,
      ) ?? [],
  );
  const cost = JSON.stringify({ ratio: median(ratios), studies: ratios.length });
  await expect(`{"cost":${cost},"means":${toLines(means)}}\n`).toMatchFileSnapshot(`${FOLDER}/means.json`);
});

it('the result of each task and design follows from the pairs', async () => {
  const results = pairGroups
    .filter(({ design }) => design)
    .map(({ pairs, isOwn: _isOwn, ...group }) => ({
      ...group,
      ...meanScores(pairs),
      margin: round(estimate(pairs.map(([single, team]) => team - single)).half),
    }));
  await expect(`${toLines(results)}\n`).toMatchFileSnapshot(`${FOLDER}/tasks.json`);
});
