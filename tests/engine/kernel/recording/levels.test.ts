import { expect, it } from 'vitest';
import { examples } from '../../../../src/content/examples/index.ts';
import { atOnce } from '../../../../src/engine/contract/resumable.ts';
import type { MetricSeries } from '../../../../src/engine/contract/session.ts';
import { partsOf } from '../../../../src/engine/open.ts';
import { MetricRun } from '../../../../src/engine/session/metricRun.ts';
import { resultsOfSeries } from '../../../../src/findings/runs/results.ts';
import { seriesOf } from '../../../../src/findings/runs/series.ts';

const SECONDS = 40;

function simulate(id: string, levels?: readonly string[]): MetricSeries {
  const { document } = examples.find((example) => example.id === id) ?? expect.unreachable();
  const timer = { now: () => 0, isLate: () => false };
  const run = new MetricRun(partsOf(document.scenario), document.commands, timer, { levels });
  return atOnce(run.advance(SECONDS, Infinity));
}

it.each(['value-factorization', 'retry-storm', 'raft'])(
  'a run of %s without the history of its levels gives the same figures',
  (id) => {
    const runs = [simulate(id), simulate(id, [])];
    const charts = runs[0].metrics.flatMap((one) => (one.cumulative ? [one.id, `rate:${one.id}`] : [one.id]));
    for (const changes of [[], [SECONDS / 2]]) {
      const [whole, lean] = runs.map((run) => resultsOfSeries([run], { horizon: SECONDS, changes }));
      expect(charts.map((chart) => lean.read(chart))).toEqual(charts.map((chart) => whole.read(chart)));
    }
    expect(runs[1].work).toBe(runs[0].work);
  },
);

it('samples only the levels that it is asked for', () => {
  const [asked, other] = ['environment.optimalPairs', 'environment.greedy'];
  const [whole, lean] = [undefined, [asked]].map((levels) => simulate('value-factorization', levels));
  expect(seriesOf(lean, asked)).toEqual(seriesOf(whole, asked));
  expect(seriesOf(lean, other)?.values.filter(Number.isFinite)).toEqual(
    seriesOf(whole, other)?.values.slice(-1),
  );
});
