import { describe, expect, it } from 'vitest';
import { arrangePanes } from '../../../src/app/playground/sideBySide/draw/arrangement.ts';
import { growsLinearly, limitForPeak } from '../../../src/app/playground/scaling/draw/axisShape.ts';
import {
  fitFrame,
  isLiveChartMinor,
  MAX_CHARTS,
  planFrame,
} from '../../../src/app/playground/charts/store/frame.ts';
import type { PlaygroundDocument, ViewSettings } from '../../../src/content/schema/document.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { asksForCurve } from '../../../src/document/presentation.ts';
import { catalog } from '../../helpers/demos.ts';

function open(id: string, view: ViewSettings = {}): PlaygroundDocument {
  const example = examples.find((one) => one.id === id);
  if (!example) throw new Error(`There is no example "${id}".`);
  return { ...example.document, view: { ...example.document.view, ...view } };
}

describe('the charts beside a picture', () => {
  it.each(examples)('are at most two in $id', ({ document }) => {
    const { live, curves } = planFrame(catalog, document, true);
    expect(Math.min(live, document.view.charts?.length ?? live) + curves).toBeLessThanOrEqual(MAX_CHARTS);
  });

  it('include the learning curve of every learner', () => {
    const learners = examples.filter(({ document }) => document.scenario.learner);
    expect(learners.length).toBeGreaterThan(5);
    for (const { id, document } of learners)
      expect(planFrame(catalog, document, true).live, id).toBeGreaterThan(0);
  });

  it('include a live curve where something changes over time', () => {
    for (const id of ['incentives', 'self-healing', 'crdts', 'two-phase-commit', 'cliff'])
      expect(planFrame(catalog, open(id), true), id).toEqual({ live: 1, curves: 1 });
  });

  it('are a live chart and a curve, or all the charts that the user chose', () => {
    expect(planFrame(catalog, open('majority-vote'), true)).toEqual({ live: 1, curves: 1 });
    expect(planFrame(catalog, open('majority-vote', { charts: ['world.sent'] }), true).live).toBe(Infinity);
  });

  it('are a live chart and a curve on every card, of which a settled mean gives way on a phone', () => {
    const cards = examples.filter(({ listing }) => listing.card);
    expect(cards).toHaveLength(28);
    // A workflow with rates has only means of many runs, and plots its cost as a second curve.
    for (const { id, document } of cards)
      expect(planFrame(catalog, document, true), id).toMatchObject(
        id === 'strong-model' ? { live: 0, curves: 2 } : { live: 1, curves: 1 },
      );
    for (const id of ['team-designs', 'how-far', 'trust'])
      expect(fitFrame(planFrame(catalog, open(id), true), 1), id).toEqual({ live: 0, curves: 1 });
  });

  it('are otherwise curves beside the stage, unless those are turned off', () => {
    const plan = (view: ViewSettings) => planFrame(catalog, open('cheap-or-strong', view), true);
    const charts = ['environment.allRight', 'environment.tokens'];
    expect(plan({ charts, scaling: undefined })).toEqual({ live: 0, curves: 2 });
    expect(plan({ charts: ['environment.allRight'] })).toEqual({ live: 0, curves: 1 });
    expect(plan({ scaling: { tile: false } })).toEqual({ live: 2, curves: 0 });
  });

  it('are those that a link stored, with a curve unless it turns that off', () => {
    const stored = open('microservices', { scaling: undefined });
    expect(planFrame(catalog, { ...stored, example: undefined }, true)).toEqual({
      live: Infinity,
      curves: 1,
    });
    expect(planFrame(catalog, open('microservices', { scaling: { tile: false } }), true).curves).toBe(0);
    expect(asksForCurve(catalog, stored)).toBe(false);
  });

  it('fold a settled mean or a search, but no learning curve, event or chosen chart', () => {
    const crashed: PlaygroundDocument = {
      ...open('how-far'),
      commands: [{ do: 'crash', agent: 1, time: 4 }],
    };
    expect(isLiveChartMinor(catalog, open('how-far'))).toBe(true);
    expect(isLiveChartMinor(catalog, open('larger-tasks'))).toBe(true);
    for (const document of [
      open('hidden-picture'),
      open('hot-service'),
      crashed,
      open('how-far', { charts: ['world.sent'] }),
    ])
      expect(isLiveChartMinor(catalog, document)).toBe(false);
  });

  it('have no curve while a lesson withholds it', () => {
    for (const id of ['microservices', 'team-designs'])
      expect(planFrame(catalog, open(id), false).curves).toBe(0);
  });

  it('are beside the rules the curve, even if charts were chosen', () => {
    const besideRules = (document: PlaygroundDocument) => fitFrame(planFrame(catalog, document, true), 1);
    expect(besideRules(open('microservices'))).toEqual({ live: 0, curves: 1 });
    expect(besideRules(open('microservices', { charts: ['world.sent'] }))).toEqual({ live: 0, curves: 1 });
  });
});

describe('compared pictures', () => {
  const laptop = { width: 640, height: 547 };
  const phone = { width: 358, height: 440 };
  const arrange = (count: number, aspect: number, room = laptop, minHeight = 0) =>
    arrangePanes(count, { aspect, minHeight }, room);

  it('stand side by side if square, and in rows if wide', () => {
    expect(arrange(2, 1)).toMatchObject({ columns: 2, legend: 'below' });
    expect(arrange(2, 1.5)).toMatchObject({ columns: 1, title: 'line', legend: 'below' });
    expect(arrange(2, 3)).toMatchObject({ columns: 1, title: 'line' });
  });

  it('stand side by side if they need more height than a stack leaves', () => {
    expect(arrange(2, 1.5, laptop, 420).columns).toBe(2);
  });

  it('fill two rows if there are three or four, and leave a spare cell to the legend or a chart', () => {
    expect(arrange(4, 1.2)).toMatchObject({ columns: 2, legend: 'below' });
    expect(arrange(3, 1, { ...laptop, height: laptop.height + 100 })).toMatchObject({
      columns: 2,
      legend: 'cell',
    });
    // In a lower room, a second row of headers would leave the pictures smaller.
    expect(arrange(3, 1).columns).toBe(3);
    expect(arrangePanes(3, { aspect: 1, minHeight: 0 }, { ...laptop, width: 960 }, true)).toMatchObject({
      columns: 2,
      legend: 'below',
    });
  });

  it('become tabs in a low, narrow room, unless they can shrink', () => {
    const room = { width: 358, height: 215 };
    expect(arrange(2, 1.5, room)).toMatchObject({ columns: 2, title: 'lines' });
    expect(arrangePanes(2, { aspect: 1.5, minHeight: 0, isElastic: true }, room).title).toBe('tabs');
    expect(arrange(2, 3, room).title).toBe('tabs');
    expect(arrange(1, 3, room).title).not.toBe('tabs');
  });

  it('stay above each other there if they are low', () => {
    const room = { width: 358, height: 215 };
    const strip = (minHeight: number) => arrangePanes(2, { aspect: 2.3, minHeight, isElastic: true }, room);
    expect(strip(62)).toMatchObject({ columns: 1, title: 'line' });
    expect(strip(110).title).toBe('tabs');
  });

  it('have no gutter on a phone', () => {
    expect(arrange(2, 1.5, phone)).toMatchObject({ columns: 1, title: 'line' });
    expect(arrange(4, 1.2, phone)).toMatchObject({ columns: 2, title: 'lines' });
  });
});

describe('the axes of a curve', () => {
  const x = [2, 4, 8, 16, 32, 64];

  it('tell linear and faster growth from logarithmic growth, a plateau and a fall', () => {
    const grows = (valueAt: (n: number) => number) => growsLinearly({ x, y: x.map(valueAt) });
    expect([(n: number) => 10 + 3 * n, (n: number) => n * n].map(grows)).toEqual([true, true]);
    expect([Math.log2, (n: number) => Math.min(n, 8), (n: number) => 1 / n].map(grows)).toEqual([
      false,
      false,
      false,
    ]);
  });

  it('end above a peak that another line would flatten, and otherwise show everything', () => {
    const peaked = { y: [10, 40, 80, 60, 40] };
    expect(limitForPeak([peaked, { y: [10, 40, 160, 320, 640] }])).toBe(200);
    expect(limitForPeak([peaked, { y: [10, 40, 90, 100, 100] }])).toBeUndefined();
    expect(limitForPeak([{ y: [10, 40, 80, 80, 79] }, { y: [10, 40, 160, 320, 640] }])).toBeUndefined();
  });
});
