import { expect, it } from 'vitest';
import { planFrame } from '../../../src/app/playground/charts/store/frame.ts';
import { runsAlong, suggestSmoothing } from '../../../src/app/playground/charts/store/smoothing.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { demoScenario } from '../../../src/engine/contract/demo.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { blankDocument, findDemo, headingOf, showsCurve } from '../../../src/document/presentation.ts';
import { reviseDocument } from '../../../src/document/revise.ts';
import { catalog } from '../../helpers/demos.ts';
import { findExample } from './tweaks.ts';

const CARD_FRAME = { live: 1, curves: 1 };
/** Compared workflows with rates plot cost per success in the time chart's place. */
const RATED_FRAME = { live: 0, curves: 2 };
const crashes = { agents: 8, faults: [{ id: 'crash' }] };

function openDemo(id: string, subject: 'learner' | 'protocol' = 'learner'): PlaygroundDocument {
  const demo = findDemo(catalog, subject, id);
  if (!demo) throw new Error(`"${id}" has no demo.`);
  const view = { ...demo.view, compared: demo.view.main, subject };
  return { ...blankDocument, scenario: demoScenario(subject, id, demo), view };
}

const change = (document: PlaygroundDocument, changes: Partial<Scenario>): PlaygroundDocument =>
  reviseDocument(catalog, document, { ...document.scenario, ...changes });

it('keeps a curve and one time chart when a fault is added', () => {
  for (const opened of [findExample('hot-service').document, blankDocument, openDemo('epsilon-greedy')])
    expect(planFrame(catalog, change(opened, crashes), true, opened)).toEqual(CARD_FRAME);
});

it('gives every example with a curve the same frame, also after a change of module', () => {
  const documents = examples.map(({ document }) => document).filter(showsCurve);
  expect(documents.length).toBeGreaterThan(50);
  for (const opened of documents)
    for (const document of [opened, change(opened, { topology: { id: 'torus' } })])
      expect(planFrame(catalog, document, true, opened), opened.example).toEqual(
        opened.example === 'strong-model' ? RATED_FRAME : CARD_FRAME,
      );
});

it('shows all charts of a demo once the user has chosen one', () => {
  const opened = openDemo('epsilon-greedy');
  const chosen = { ...opened, view: { ...opened.view, charts: ['world.sent', 'rate:world.sent'] } };
  expect(planFrame(catalog, chosen, true, opened).live).toBe(Infinity);
});

function lineOf(valueAt: (i: number) => number, length = 300) {
  const x = Array.from({ length }, (_, i) => i);
  return { x, y: x.map(valueAt) };
}

it('smooths a time chart that jumps at every sample, even in one part, but no wave or constant', () => {
  const smoothingOf = (valueAt: (i: number) => number) => suggestSmoothing([lineOf(valueAt)]);
  expect(smoothingOf((i) => i % 2)).toBeGreaterThan(1);
  expect(smoothingOf((i) => (i < 20 ? i % 2 : 1))).toBeGreaterThan(1);
  expect(smoothingOf((i) => Math.sin(i / 10))).toBeUndefined();
  expect(smoothingOf((i) => 100 + (i % 2))).toBeUndefined();
  expect(smoothingOf(() => 4)).toBeUndefined();
});

it('tells an earlier line from the present one if it lies apart, or reaches further', () => {
  const present = lineOf((i) => i);
  expect(
    runsAlong(
      lineOf((i) => i + 2, 200),
      present,
    ),
  ).toBe(true);
  expect(
    runsAlong(
      lineOf((i) => i / 2, 200),
      present,
    ),
  ).toBe(false);
  expect(
    runsAlong(
      lineOf((i) => i, 400),
      present,
    ),
  ).toBe(false);
});

it('turns from one agent’s tables to the group, until the user turns back', () => {
  const built = change(openDemo('epsilon-greedy'), crashes);
  expect(built.view.main).toBe('network');
  const turnedBack: PlaygroundDocument = { ...built, view: { ...built.view, main: 'environment' } };
  expect(change(turnedBack, { faults: [{ id: 'crash' }, { id: 'slow' }] }).view.main).toBe('environment');
  expect(change(openDemo('epsilon-greedy'), { ...crashes, agents: 2 }).view.main).toBe('environment');
  expect(change(openDemo('q-learning'), crashes).view.main).toBe('environment');
});

it('turns from a protocol’s tables to its network when that is rewired', () => {
  const ring = { topology: { id: 'ring' } };
  const demo = openDemo('hotstuff', 'protocol');
  expect([demo, change(demo, ring)].map(({ view }) => view.main)).toEqual(['environment', 'network']);
  expect(change(openDemo('q-learning'), ring).view.main).toBe('environment');
});

it('keeps the user’s title and description in another environment', () => {
  const titled = { ...blankDocument, view: { title: 'Week 3', about: 'Ours.' } };
  const moved = reviseDocument(catalog, titled, openDemo('q-learning').scenario);
  expect(headingOf(catalog, moved)).toMatchObject({ title: 'Week 3', description: 'Ours.' });
});
