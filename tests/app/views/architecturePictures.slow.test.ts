import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import { type Demo, demoScenario } from '../../../src/engine/contract/demo.ts';
import { microservicesDemo, monolithDemo } from '../../../src/engine/modules/architectures/services/demos.ts';
import { hybridDemo, singleDemo } from '../../../src/engine/modules/architectures/teams/shared/demos.ts';
import { requestsDemo } from '../../../src/engine/modules/environments/workloads/demos.ts';
import type { RunData } from '../../../src/app/session/runData.ts';
import { drawPanels } from '../../../src/app/views/environment/draw/layout.ts';
import { environmentPanels } from '../../../src/app/views/environment/draw/panels.ts';
import { recentTasks } from '../../../src/app/views/environment/draw/taskSteps.ts';
import { drive, gossip } from '../session/helpers.ts';
import { capture, palette } from './helpers.ts';

const open = (id: string, demo: Demo) => drive(demoScenario('architecture', id, demo));

const listReplicas = (data: RunData, time: number) =>
  data
    .scenesAt(time)
    .flatMap((scene) => (scene.kind === 'services' ? scene.services : []))
    .flatMap(({ replicas = [] }) => replicas);

describe('the service diagram', () => {
  it('holds every open request of a monolith once, and moves each forwards through the services', () => {
    const { data, seek } = open('monolith', monolithDemo);
    const reached = new Map<number, number>();
    for (const time of range(3, 4, 0.05)) {
      seek(time);
      const replicas = listReplicas(data, time);
      const held = replicas.reduce((sum, { queue, serving }) => sum + queue + serving.flat().length, 0);
      expect(held).toBe(data.metricAt('environment.in-system', time));
      for (const [service, requests] of replicas.flatMap(({ serving }) => [...serving.entries()]))
        for (const request of requests) {
          expect(service).toBeGreaterThanOrEqual(reached.get(request) ?? 0);
          reached.set(request, service);
        }
    }
    expect(new Set(reached.values())).toContain(2);
  });

  it('draws the replicas one by one only where there is room', () => {
    const { data, seek } = open('microservices', microservicesDemo);
    seek(3);
    const context = { data, palette, time: 3, until: 3, range: { from: 0, to: 3 }, agent: -1 };
    const legendAt = (width: number): string[] =>
      environmentPanels(context)
        .slice(0, 1)
        .flatMap(
          (panel) =>
            capture((surface) => drawPanels(surface, palette, [panel], { width, height: 300 })).result.legend,
        )
        .map(({ label }) => label);
    expect(legendAt(600)).toContain('Waiting request');
    expect(legendAt(200)).toContain('Replica');
  });
});

describe.each(['monolith', 'microservices'])('every picture of %s', (id) => {
  it.each([
    ['one agent', { agents: 1 }],
    ['many agents', { agents: 60 }],
    ['overload', { environment: { id: 'requests', rate: 200 } }],
    ['parallel calls', { environment: { id: 'requests', shape: 'parallel' } }],
    ['requests without work', { environment: { id: 'requests', services: [[0, 0, 0]] } }],
    ['team tasks', { environment: { id: 'tasks' } }],
  ])('is drawn with %s, from the start and after a crash', (_, changes) => {
    const scenario = { ...demoScenario('architecture', id, monolithDemo), ...changes };
    const { data, seek } = drive(scenario, [{ time: 1, do: 'crash', agent: 0 }]);
    for (const time of [0, 2]) {
      seek(time);
      const panels = environmentPanels({
        data,
        palette,
        time,
        until: time,
        range: { from: 0, to: 2 },
        agent: 0,
      });
      // Capturing throws on a position or a text that is not a number.
      const { texts } = capture((surface) =>
        drawPanels(surface, palette, panels, { width: 600, height: 1400 }),
      );
      expect(texts.map(({ text }) => text)).toContain('Clients');
    }
  });
});

describe('the picture of requests', () => {
  it('gives an answered request all its services, and calls it late exactly if it ended after its deadline', () => {
    const { data, seek } = drive(demoScenario('environment', 'requests', requestsDemo));
    seek(12);
    const [{ lanes, bars }] = data
      .scenesAt(12)
      .flatMap((scene) => (scene.kind === 'schedule' ? scene.schedules : []));
    const answered = lanes
      .map((_, lane) => bars.filter((bar) => bar.lane === lane))
      .filter((own) => own.some(({ style }) => style.glyph));
    expect(new Set(answered.map((own) => own[4].style.glyph))).toEqual(new Set(['✓', '!']));
    for (const [whole, orders, inventory, payments, outcome] of answered) {
      expect([orders, inventory, payments].map(({ style }) => style.label)).toEqual([
        'Orders',
        'Inventory',
        'Payments',
      ]);
      expect(payments.to).toBeCloseTo(whole.to, 9);
      expect(outcome.from).toBeGreaterThan(12);
      expect(outcome.style.glyph === '!').toBe(whole.to - whole.from > 0.8);
    }
  });
});

describe('a team', () => {
  it('says whose step a peer checks, which is never its own', () => {
    const { data, seek } = open('hybrid', hybridDemo);
    const checks = range(0, 12, 0.5).flatMap((time) => {
      seek(time);
      const texts = data.glyphs.find(({ kind }) => kind === 'caption')?.texts ?? [];
      return texts.flatMap((text, agent) => (text.includes(' of ') ? { text, agent } : []));
    });
    expect(checks.length).toBeGreaterThan(5);
    for (const { text, agent } of checks) expect(text).not.toContain(`Agent ${agent}`);
  });

  it('says that a peer checked a step, and that only its owner reported it', () => {
    const { data, seek } = open('hybrid', hybridDemo);
    seek(6.4);
    const texts = data.glyphs.find(({ kind }) => kind === 'caption')?.texts ?? [];
    expect(texts.slice(1, 3)).toEqual(['checked step 3', 'step 3 of Agent 3']);
  });

  it('counts the tries of a lone agent, up to its limit', () => {
    const { data, seek } = open('single', singleDemo);
    seek(150);
    const finished = recentTasks({ data, until: 150 }, 20).filter(({ isSubmitted }) => isSubmitted);
    expect(new Set(finished.flatMap(({ attempts }) => attempts))).toEqual(new Set([1, 2, 3]));
  });
});

it.each([
  ['fraud-review', 60],
  ['moderation', 60],
  ['triage', 7200],
])('a team on %s is not drawn as idle servers', (id, time) => {
  const [alone, inTeam] = [undefined, { id: 'pool' }].map((architecture) => {
    const { data, seek } = drive({ ...gossip, agents: 4, environment: { id }, architecture });
    seek(time);
    const context = { data, palette, time, until: time, range: { from: 0, to: time }, agent: -1 };
    const scenes = data.scenesAt(time).filter((scene) => scene.kind === 'queues' && scene.size);
    const [panel] = environmentPanels(context, scenes);
    return capture((surface) => panel.draw(surface, { x: 0, y: 0, width: 630, height: 300 }));
  });
  const isExplained = ({ result }: typeof alone): boolean =>
    result.legend.some(({ label }) => label.startsWith('Team member'));
  expect([alone, inTeam].map(isExplained)).toEqual([false, true]);
  expect(inTeam.paths.filter(({ fill, stroke }) => fill === palette.soft && !stroke)).toHaveLength(4);
  expect(inTeam.result.description).toContain('waiting or in progress');
});
