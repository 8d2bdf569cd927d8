import { describe, expect, it } from 'vitest';
import { RunData } from '../../../src/app/session/runData.ts';
import { contains, overlaps, type Size } from '../../../src/app/views/drawing/draw/surface.ts';
import { drawPanels, overviewPanels } from '../../../src/app/views/environment/draw/layout.ts';
import { environmentPanels } from '../../../src/app/views/environment/draw/panels.ts';
import { layeringOf, layOutWorkflow } from '../../../src/app/views/environment/draw/workflow/geometry.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import type { Workflow } from '../../../src/engine/contract/workflow.ts';
import { patterns } from '../../../src/engine/contract/workflowPatterns.ts';
import { record } from '../../../src/engine/open.ts';
import {
  scenarioOf,
  scenesAt,
  tangled,
  to,
  workflowOf,
} from '../../engine/modules/environments/workloads/workflow/helpers.ts';
import { capture, palette } from './helpers.ts';

const DESKTOP = { width: 600, height: 520 };
const PHONE = { width: 358, height: 280 };

function draw(scenario: Scenario, time: number, size: Size) {
  const scenes = scenesAt(scenario, time);
  const data = Object.assign(new RunData(record(scenario, [], 0)), { scenesAt: () => scenes });
  const context = { data, palette, time, until: time, range: { from: 0, to: 30 }, agent: -1 };
  const panels = overviewPanels(environmentPanels(context), size);
  return { panels, ...capture((surface) => drawPanels(surface, palette, panels, size)) };
}

const workflows: [string, Workflow][] = [...Object.entries(patterns), ['tangled', tangled('steps')]];

describe.each([DESKTOP, PHONE])('a workflow in %o', (size) => {
  it.each(workflows)('names every node of "%s" in full', (_, workflow) => {
    const { words } = draw(scenarioOf(workflow, 64, { concurrency: 4 }), 0.1, size);
    for (const name of Object.keys(workflow.nodes).slice(1))
      expect(
        words.some((word) => word.startsWith(name)),
        name,
      ).toBe(true);
    expect(words.filter((word) => word.endsWith('…'))).toEqual([]);
  });

  it.each(workflows)('keeps the boxes of "%s" apart, and its edges out of them', (_, workflow) => {
    const [scene] = scenesAt(scenarioOf(workflow, 12), 0);
    const rect = { x: 0, y: 0, ...size };
    const { boxes, lines } = layOutWorkflow(scene, layeringOf(scene), rect);
    const nodes = boxes.slice(1, scene.nodes.length + 1);
    const interiors = nodes.map(({ x, y, width, height }) => ({
      x: x + 1,
      y: y + 1,
      width: width - 2,
      height: height - 2,
    }));
    for (const box of nodes) expect(nodes.filter((other) => overlaps(box, other))).toEqual([box]);
    for (const point of lines.flat()) {
      expect(contains(rect, point)).toBe(true);
      expect(interiors.some((box) => contains(box, point))).toBe(false);
    }
  });
});

it('wraps long names, and turns downwards where even that would cut them', () => {
  const names = [
    'classify_request',
    'planResearch',
    'retrieve documents',
    'write_report',
    'check_facts',
    'publish',
  ];
  const chain = workflowOf(
    Object.fromEntries(names.map((name, i) => [name, { next: to(names[i + 1] ?? 'end') }])),
  );
  const wordsIn = (size: Size) => draw(scenarioOf(chain, 1), 0, size).words;
  expect(wordsIn({ width: 780, height: 200 })).toEqual(expect.arrayContaining(['retrieve', 'documents']));
  expect(wordsIn(PHONE)).toEqual(expect.arrayContaining(names));
});

it('takes the edge that is furthest from the start as the loop', () => {
  const workflow = workflowOf({
    split: { next: to('a', 'b') },
    a: { next: to('check') },
    b: { next: to('check') },
    check: { next: [{ to: ['b'], atMost: 1 }, { to: ['end'] }] },
  });
  expect(layeringOf(scenesAt(scenarioOf(workflow, 1), 0)[0]).layers.map(({ length }) => length)).toEqual([
    1, 1, 2, 1, 1,
  ]);
});

it.each([DESKTOP, PHONE])('labels the start, the end and every branch in %o', (size) => {
  expect(draw(scenarioOf(patterns.router, 1), 0, size).words).toEqual(
    expect.arrayContaining(['Start', 'End', '60%', '30%', '10%']),
  );
  expect(draw(scenarioOf(patterns.critic, 1), 0, size).words).toEqual(
    expect.arrayContaining(['50%', '50%, at most 3×']),
  );
});

it('shows the queue, the limits and what is assumed', () => {
  const workflow = workflowOf({ a: { copies: 'width', seconds: 2, input: 100, assumed: ['seconds'] } });
  const { words } = draw(scenarioOf(workflow, 6, { concurrency: 2, tokensPerMinute: 600 }), 1, DESKTOP);
  expect(words).toEqual(
    expect.arrayContaining(['4 in the queue', '2 of 2 slots busy', '410 tokens left (of 600)', 'Assumed']),
  );
});

it.each([DESKTOP, PHONE])('opens with the graph alone in %o', (size) => {
  const { panels } = draw(scenarioOf(patterns.orchestrator, 6), 1, size);
  expect(panels.map(({ title }) => title)).toEqual(['Workflow']);
});

describe('parallel copies', () => {
  const workflow = workflowOf({ a: { copies: 'width', seconds: 2 } });
  const scenarioWith = (values: object) =>
    scenarioOf(workflow, 4, { variation: 1, periodSeconds: 100, ...values });
  const textAt = (time: number, values = {}) => draw(scenarioWith(values), time, DESKTOP).words.join('|');

  it('have bars on one scale, which their waits for the slowest fill up', () => {
    const [{ copies }] = scenesAt(scenarioWith({}), 99)[0].nodes;
    const longest = Math.max(...copies.map(({ seconds = NaN }) => seconds));
    expect(copies).toHaveLength(4);
    for (const { seconds = NaN, progress, idleShare, isCritical } of copies) {
      expect(progress).toBeCloseTo(seconds / longest);
      expect(idleShare).toBeCloseTo(1 - seconds / longest);
      expect(isCritical).toBe(seconds === longest);
    }
  });

  it('name the slowest, unless they tie or a limit delayed them', () => {
    expect(textAt(99)).toContain('slowest');
    expect(textAt(99)).toContain('waits');
    expect(textAt(99, { variation: 0 })).not.toContain('slowest');
    expect(textAt(99, { concurrency: 2 })).not.toContain('slowest');
  });

  it('stay until the next run has a result, or a load on the provider', () => {
    expect(textAt(100.01)).toContain('run 1 finished');
    expect(textAt(199)).toContain('run 2 finished');
    expect(textAt(100.01, { concurrency: 2 })).toContain('run 2 at 0.0 s');
  });
});

it('draws nodes that nothing leads to, and a workflow that ends at once', () => {
  const workflow = { nodes: { start: { next: to('end') }, a: { next: [{ to: ['a'], atMost: 1 }] } } };
  expect(draw(scenarioOf(workflow, 1), 3, DESKTOP).result.description).toContain(
    'Leads to a (at most 1×), End',
  );
});
