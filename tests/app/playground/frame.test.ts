import { describe, expect, it } from 'vitest';
import { fitFrame, MAX_CHARTS, planFrame } from '../../../src/app/playground/store/frame.ts';
import type { PlaygroundDocument, ViewSettings } from '../../../src/content/documents/document.ts';
import { examples } from '../../../src/content/examples/index.ts';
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

  it('include a live curve where something changes over time, also if only one chart fits', () => {
    for (const id of ['incentives', 'trust', 'self-healing', 'crdts', 'two-phase-commit', 'cliff'])
      expect(fitFrame(planFrame(catalog, open(id), true), 1, false), id).toEqual({ live: 1, curves: 0 });
  });

  it('leave out a live chart that would repeat the picture, until the user chooses charts', () => {
    expect(planFrame(catalog, open('majority-vote'), true)).toEqual({ live: 0, curves: 1 });
    expect(planFrame(catalog, open('raft-figure-8'), true)).toEqual({ live: 0, curves: 0 });
    expect(planFrame(catalog, open('raft-figure-8', { charts: ['world.sent'] }), true).live).toBe(Infinity);
  });

  it('are two curves in place of a mean that has settled during the warm-up', () => {
    const plan = (view: ViewSettings) => planFrame(catalog, open('quorums', view), true);
    expect(plan({ start: 5 })).toEqual({ live: 0, curves: 2 });
    expect(plan({ start: 0 })).toEqual({ live: 1, curves: 1 });
    expect(plan({ start: 5, window: 2 })).toEqual({ live: 1, curves: 1 });
  });

  it('are curves under the stage, unless those are turned off', () => {
    const plan = (view: ViewSettings) => planFrame(catalog, open('team-designs', view), true);
    const charts = ['environment.allRight', 'environment.tokens'];
    expect(plan({ charts, scaling: undefined })).toEqual({ live: 0, curves: 2 });
    expect(plan({ charts: ['environment.allRight'] })).toEqual({ live: 0, curves: 1 });
    expect(plan({ scaling: { tile: false } })).toEqual({ live: 2, curves: 0 });
  });

  it('are those that a link stored, without a curve that it did not ask for', () => {
    const stored = open('microservices', { scaling: undefined });
    expect(planFrame(catalog, stored, true)).toEqual({ live: Infinity, curves: 0 });
  });

  it('have no curve while a lesson withholds it', () => {
    for (const id of ['microservices', 'team-designs'])
      expect(planFrame(catalog, open(id), false).curves).toBe(0);
  });

  it('are beside the rules the curve of an example, but the first of the charts that were chosen', () => {
    const besideRules = (document: PlaygroundDocument) =>
      fitFrame(planFrame(catalog, document, true), 1, true);
    expect(besideRules(open('microservices'))).toEqual({ live: 0, curves: 1 });
    expect(besideRules(open('microservices', { charts: ['world.sent'] }))).toEqual({ live: 1, curves: 0 });
  });
});
