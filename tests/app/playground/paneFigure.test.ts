import { describe, expect, it } from 'vitest';
import { formatFigure } from '../../../src/document/format.ts';
import {
  describeBefore,
  describePaneFigure,
  describeSinceAction,
} from '../../../src/app/playground/picture/paneFigure.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { blankDocument } from '../../../src/document/presentation.ts';
import { describeMetric } from '../../../src/engine/contract/metric.ts';
import { stepsToLearn } from '../../../src/engine/modules/environments/rl/bandit/convergence.ts';
import { takeSnapshot } from '../../../src/findings/runs/snapshot.ts';

const metric = { id: 'environment.missed', label: 'Requests missed', unit: '%', help: '' };
/** Of ten requests a second, none is missed for two seconds, and then 60%. */
const times = Float64Array.of(0, 1, 2, 3, 4);
const counts = times.map((time) => 10 * time);
const level = { times, values: Float64Array.of(NaN, 0, 0, 20, 30) };
const share = { ...level, totals: { counts, weights: counts, histograms: Array.from(times, () => ({})) } };

const plain: PlaygroundDocument = { ...blankDocument, view: { window: 2, scaling: { measure: metric.id } } };
const card: PlaygroundDocument = { ...plain, display: { sliderStops: { agents: [1, 2] } } };
const crashed: PlaygroundDocument = { ...card, commands: [{ time: 2, do: 'crash', agent: 0 }] };

function read(document: PlaygroundDocument, all: (typeof level)[], shown = new Map()): string {
  const seeds = all.map((series) => ({ metrics: [metric], series, seconds: 4, finished: false }));
  const snapshot = takeSnapshot({ document, runs: [{ seeds }], time: 4, horizon: 20 }, shown);
  const { value, measure, absence } = describePaneFigure(snapshot, 0, metric);
  return absence ?? `${value} ${measure}`;
}

it.each([
  ['30% requests missed so far', card, share],
  ['60% requests missed in the last 2\u00a0s', plain, share],
  ['60% requests missed now (0% before the crash)', crashed, share],
  ['30% requests missed now', card, level],
  ['30% requests missed now', { ...card, pinned: [{ scenario: card.scenario, commands: [] }] }, level],
  ['requests missed: no result yet', plain, { times, values: times.map(() => NaN) }],
])('a header reads “%s”', (expected, document, series) => {
  expect(read(document, [series])).toBe(expected);
});

it('the value before a scheduled crash is not read at its end, during the outage', () => {
  const end = { time: 3, do: 'restart', agent: 0, since: 2, ends: 'crash' } as const;
  expect(read({ ...crashed, commands: [...crashed.commands, end] }, [share])).toContain(
    '(0% before the crash)',
  );
});

it.each([0, 1])('only run %i, which has the crash, speaks of it, and both give a recent value', (acted) => {
  const [current, kept] = acted === 0 ? [crashed, card] : [card, crashed];
  const document = { ...current, pinned: [{ scenario: kept.scenario, commands: kept.commands }] };
  const seeds = [{ metrics: [metric], series: share, seconds: 4, finished: false }];
  const snapshot = takeSnapshot({ document, runs: [{ seeds }, { seeds }], time: 4, horizon: 20 });
  expect([acted, 1 - acted].map((run) => describePaneFigure(snapshot, run, metric))).toMatchObject([
    { value: '60%', measure: 'requests missed now (0% before the crash)' },
    { value: '60%', measure: 'requests missed in the last 2\u00a0s' },
  ]);
});

it('a mean since the start is also read since a crash, which a trailing window shows by itself', () => {
  const seeds = [{ metrics: [metric], series: share, seconds: 4, finished: false }];
  const readSince = (document: PlaygroundDocument) =>
    describeSinceAction(takeSnapshot({ document, runs: [{ seeds }], time: 4, horizon: 20 }), 0, metric);
  expect(readSince({ ...crashed, view: { window: 0 } })).toEqual({
    text: '60% since the crash',
    isEarly: false,
  });
  expect(readSince(crashed)).toBeUndefined();
});

it('a mean over finished work does not say “so far”, as if it covered the work under way', () => {
  const bill = { ...metric, label: 'Cost', unit: '$', sinceStartOnly: true, period: 'finished tasks' };
  const seeds = [{ metrics: [bill], series: level, seconds: 4, finished: false }];
  const snapshot = takeSnapshot({ document: card, runs: [{ seeds }], time: 4, horizon: 20 });
  expect(describePaneFigure(snapshot, 0, bill).measure).toBe('cost over finished tasks');
});

it('a mean over seeds says so, since the picture has only one of them', () => {
  expect(read(card, [share, share, share])).toBe('30% requests missed so far over 3\u00a0runs');
});

it('the live figures and the time chart of storm follow the run on screen', () => {
  const { document } = examples.find(({ id }) => id === 'storm') ?? expect.unreachable();
  expect(document.view.seeds ?? 1).toBe(1);
});

describe('while every agent is down', () => {
  const sinceStart: PlaygroundDocument = { ...plain, view: { window: 0 } };

  /** `served` has the number of requests up to each second. */
  function readWhileDown(document: PlaygroundDocument, served: number[]): string {
    const alive = { id: 'world.alive', label: 'Agents up', unit: '', help: '' };
    const totals = Float64Array.from(served.flatMap((count) => [count, NaN]));
    const series = {
      times,
      values: Float64Array.from([...times].flatMap((time) => [30, time < 4 ? 1 : 0])),
      totals: { ...share.totals, counts: totals, weights: totals },
    };
    const seeds = [{ metrics: [metric, alive], series, seconds: 4, finished: false }];
    const snapshot = takeSnapshot({ document, runs: [{ seeds }], time: 4, horizon: 20 });
    const { value, measure, absence } = describePaneFigure(snapshot, 0, metric);
    return absence ?? `${value} ${measure}`;
  }

  it('a mean since the start outlasts a brief outage', () => {
    expect(readWhileDown(sinceStart, [0, 10, 20, 30, 30])).toBe('30% requests missed so far');
  });

  it.each<[string, PlaygroundDocument, number[]]>([
    ['a long outage', sinceStart, [0, 20, 20, 20, 20]],
    [
      'the user’s crash',
      { ...sinceStart, commands: [{ time: 3, do: 'crash', agent: 0 }] },
      [0, 10, 20, 30, 30],
    ],
    ['a recent value', plain, [0, 10, 20, 30, 30]],
  ])('%s has no figure', (_name, document, served) => {
    expect(readWhileDown(document, served)).toMatch(/^requests missed: every agent is down/);
  });
});

it('a run that is catching up has no figure', () => {
  const shown = new Map();
  expect(read(card, [share], shown)).toBe('30% requests missed so far');
  expect(read(card, [], shown)).toBe('– requests missed');
});

it.each<[string, (time: number) => number]>([
  ['60% and already rising before the crash', (time) => 6 * time],
  ['40% and already falling before the crash', (time) => 100 - 6 * time],
  ['60% before the crash', (time) => 59 + time / 10],
  ['60% before the crash', (time) => Math.min(60, 8 * time)],
  ['', () => NaN],
])('the figure before an action reads “%s”', (expected, readAt) => {
  expect(describeBefore({ time: 10, do: 'crash', agent: 0 }, readAt, '%')).toBe(expected);
});

it.each([
  [true, '(40 before the crash)'],
  [false, '(40 and already rising before the crash)'],
])('a growing count, with cumulative %s, reads “%s”', (cumulative, expected) => {
  const count = { ...metric, unit: '', cumulative };
  const seeds = [{ metrics: [count], series: { times, values: counts }, seconds: 4, finished: false }];
  const document: PlaygroundDocument = { ...plain, commands: [{ time: 4, do: 'crash', agent: 0 }] };
  const snapshot = takeSnapshot({ document, runs: [{ seeds }], time: 4, horizon: 20 });
  expect(describePaneFigure(snapshot, 0, count).measure).toContain(expected);
});

it('a mean since the start is not said to have been rising', () => {
  const settling = { ...share, values: Float64Array.of(NaN, 10, 20, 30, 40) };
  const commands: PlaygroundDocument['commands'] = [{ time: 4, do: 'crash', agent: 0 }];
  expect(read({ ...plain, view: { window: 0 }, commands }, [settling])).toContain('(40% before the crash)');
});

it.each([
  [4.62e-9, '', 'nearly 0'],
  [-3e-7, '%', 'nearly 0%'],
  [0, '', '0'],
  [0.0012, '', '0.0012'],
])('writes the figure %d%s as %s', (value, unit, text) => {
  expect(formatFigure(value, unit)).toBe(text);
});

it('says “so far” of the steps that agents have spent learning', () => {
  const steps = { ...describeMetric(stepsToLearn), id: 'environment.stepsToLearn' };
  const seeds = [{ metrics: [steps], series: level, seconds: 4, finished: false }];
  const snapshot = takeSnapshot({ document: card, runs: [{ seeds }], time: 4, horizon: 20 }, new Map());
  expect(describePaneFigure(snapshot, 0, steps).measure).toBe('steps spent learning so far');
});

it.each([
  ['Entries lost', 1, 'entry lost now'],
  ['Entries lost', 2, 'entries lost now'],
  ['Committed commands', 1, 'committed command now'],
  ['Training loss', 1, 'training loss now'],
])('after the figure, names %s at %d as “%s”', (label, value, words) => {
  const counted = { id: 'protocol.counted', label, unit: '', help: '' };
  const series = { times, values: times.map(() => value) };
  const seeds = [{ metrics: [counted], series, seconds: 4, finished: false }];
  const snapshot = takeSnapshot({ document: plain, runs: [{ seeds }], time: 4, horizon: 20 }, new Map());
  expect(describePaneFigure(snapshot, 0, counted).measure).toBe(words);
});
