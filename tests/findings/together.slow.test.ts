/** Figures that stand together share their runs and their period. */
import { sum } from 'd3';
import { describe, expect, it } from 'vitest';
import { describeLive } from '../../src/app/playground/picture/liveFigure.ts';
import { describePaneFigure } from '../../src/app/playground/picture/paneFigure.ts';
import { describeHeader } from '../../src/app/playground/picture/scoreFigure.ts';
import type { PlaygroundDocument } from '../../src/content/schema/document.ts';
import type { Command } from '../../src/engine/contract/command.ts';
import { simulatedCurves } from '../../src/findings/curves/reading.ts';
import { placeRuns, scoreCurves, studiesAt } from '../../src/findings/curves/scores.ts';
import { withFurtherValues } from '../../src/findings/points/setup.ts';
import { readFigureSet } from '../../src/findings/runs/figureSet.ts';
import type { Snapshot } from '../../src/findings/runs/snapshot.ts';
import type { Scores } from '../../src/findings/scores.ts';
import { runnerFor } from '../../src/node/generate/headlines.ts';
import { findExample, snapshotAt, tweak } from '../app/playground/tweaks.ts';
import { keep } from './walks.ts';

const metricsOf = (snapshot: Snapshot, ...ids: string[]) =>
  ids.map((id) => snapshot.describe(0, id) ?? expect.unreachable(id));

async function scoresOf(document: PlaygroundDocument): Promise<Scores> {
  const runner = runnerFor(document);
  const setup = withFurtherValues(await runner.setUp(document));
  const places = placeRuns(setup)!;
  return scoreCurves(
    setup,
    simulatedCurves(setup, await runner.measure(studiesAt(setup, places), 'point')),
    places,
  );
}

describe('a live header', () => {
  const outage = (agents: number[], from: number, to: number): Command[] => [
    ...agents.map((agent): Command => ({ time: from, do: 'crash', agent })),
    ...agents.map((agent): Command => ({ time: to, do: 'restart', agent })),
  ];

  it('gives the failures of the same seconds as the latency', () => {
    const commands = outage([4, 5], 10, 30);
    const document = { ...findExample('microservices').document, commands };
    const [during, after] = [28, 120].map((time) => {
      const snapshot = snapshotAt(document, time);
      return describePaneFigure(snapshot, 0, metricsOf(snapshot, 'environment.sojourn')[0]);
    });
    expect(during.absence).toMatch(/^mean latency: no result, since 100% of requests fail/);
    expect(after).toMatchObject({ absence: undefined, leftOut: undefined });
  });

  it('reads a time since the start if its notable share of failures has no other period', () => {
    const snapshot = snapshotAt(
      { ...findExample('pbft').document, commands: outage([1, 2], 1, 2), view: { window: 1 } },
      1.7,
    );
    const [latency] = metricsOf(snapshot, 'protocol.latency');
    const recent = snapshot.read(0, latency.id);
    const { main, leftOut, readBeside } = readFigureSet(snapshot, 0, latency, recent);
    expect(recent.from).toBeGreaterThan(0);
    expect(leftOut?.percent).toBeGreaterThan(5);
    expect([main.from, readBeside('environment.unserved')?.from]).toEqual([0, 0]);
  });

  it('leaves out a figure that cannot share its period', () => {
    const snapshot = snapshotAt(findExample('microservices').document, 30);
    const [main, ...further] = metricsOf(
      snapshot,
      'environment.sojourn',
      'environment.missed',
      'architecture.load',
    );
    expect(describePaneFigure(snapshot, 0, main, further).beside).toMatchObject([
      { label: 'Failed or late' },
    ]);
  });
});

describe('a header of means', () => {
  it('has the mean failures of a team beside a kept run, whatever the playhead', async () => {
    const document = tweak(keep(findExample('design-a-team').document), 'agents', 16);
    const scores = await scoresOf(document);
    const [early, late] = [10, 50].map((time) => {
      const snapshot = snapshotAt(document, time);
      const [main, ...further] = metricsOf(
        snapshot,
        'environment.output',
        'environment.failed',
        'environment.cost',
      );
      return describeHeader(snapshot, 1, [main], { scores, isStale: false }, further).beside;
    });
    expect(early).toEqual(late);
    const failed = Math.round(scores.runs[1].means!['environment.failed']);
    expect(early).toMatchObject([{ label: 'Failed', value: `${failed}%` }, { label: 'Cost a second' }]);
  });

  it.each([
    ['subagent-cost', 'architecture.bill', 460],
    ['recommenders', 'environment.optimal', 4],
  ])('has no second estimate beside it in %s', (id, metric, time) => {
    const snapshot = snapshotAt(findExample(id).document, time);
    expect(describeLive(snapshot, 0, metricsOf(snapshot, metric))).toBeUndefined();
  });

  it('leaves one recent figure to the picture, but none from before a change', () => {
    const { document } = findExample('microservices');
    const liveAt = (commands: Command[]) => {
      const snapshot = snapshotAt({ ...document, commands }, 30);
      return describeLive(snapshot, 0, metricsOf(snapshot, 'environment.sojourn'))?.text;
    };
    expect(liveAt([])).toMatch(/^\d+\sms latency in the last 8\ss$/);
    expect(liveAt([{ time: 30, do: 'set', path: 'environment.rate', value: 4 }])).toBe('');
  });

  it('has the parts of its latency, which add up to it', async () => {
    const scores = await scoresOf(findExample('microservices').document);
    const totals = scores.runs.map(({ means = {} }) =>
      sum(['service', 'queueing', 'network', 'retries'], (part) => means[`environment.latency-${part}`]),
    );
    expect(totals.map((total) => `${Math.round(1000 * total)} ms`)).toEqual(
      scores.runs.map(({ figure }) => figure),
    );
  });
});
