import { sum } from 'd3';
import { describe, expect, it } from 'vitest';
import { formatReading } from '../../../src/app/common/format.ts';
import { takeSnapshot } from '../../../src/findings/runs/snapshot.ts';
import { drawPanels, overviewPanels } from '../../../src/app/views/environment/draw/layout.ts';
import type { RunFigures } from '../../../src/app/views/environment/draw/panel.ts';
import { environmentPanels } from '../../../src/app/views/environment/draw/panels.ts';
import { examples } from '../../../src/content/examples/index.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import { drive } from '../session/helpers.ts';
import { capture, palette } from './helpers.ts';

const PANE = { width: 460, height: 290 };

/** An example's two runs at one time, with the commands in the first. */
function open(id: string, time: number, commands: Command[] = []) {
  const example = examples.find((one) => one.id === id);
  if (!example) throw new Error(`There is no example "${id}".`);
  const document = { ...example.document, commands };
  const peers = [document, ...document.pinned].map((run) => {
    const { data, seek } = drive(run.scenario, [...run.commands]);
    seek(time);
    return data;
  });
  const runs = peers.map(({ recording }) => ({ seeds: [{ ...recording, finished: false }] }));
  const snapshot = takeSnapshot({ document, runs, time, horizon: document.view.duration ?? time });
  function draw(
    run: number,
    read: RunFigures['read'] | null = snapshot.read,
    readMean?: RunFigures['readMean'],
  ) {
    const figures = read ? { run, runCount: peers.length, read, readMean } : undefined;
    const range = { from: 0, to: time };
    const context = { data: peers[run], peers, figures, palette, time, until: time, range, agent: -1 };
    const panels = overviewPanels(environmentPanels(context), PANE);
    const drawn = capture((surface) => drawPanels(surface, palette, panels, PANE));
    const widthOf = (name: string): number =>
      sum(drawn.result.areas, (area) => (area.describe()[0] === name ? area.rect.width : 0));
    return { ...drawn, panels, widthOf };
  }
  return { peers, snapshot, draw };
}

describe('totals under a scene', () => {
  const slower: Command = { time: 12, do: 'set', path: 'environment.rate', value: 4 };

  it.each([[[]], [[slower]]])('splits the latency of the large figure, with the commands %j', (commands) => {
    const { peers, snapshot, draw } = open('microservices', 18, commands);
    const parts = ['service', 'queueing', 'network'].map(
      (part) => snapshot.read(0, `environment.latency-${part}`).value,
    );
    const { value } = snapshot.read(0, 'environment.sojourn');
    expect(sum(parts)).toBeCloseTo(value, 6);
    expect(value).not.toBeCloseTo(peers[0].metricAt('environment.sojourn', 18), 2);
    const { panels, result } = draw(0);
    expect(panels).toHaveLength(1);
    for (const part of parts) expect(result.description).toContain(formatReading(part, 's'));
  });

  it('shows the means that stand above it, or says that it shows this run', () => {
    const { snapshot, draw } = open('microservices', 18);
    const describeWith = (readMean: RunFigures['readMean']) =>
      draw(0, snapshot.read, readMean).result.description;
    expect(describeWith(() => ({ value: 0.1, isStale: false }))).toMatch(
      /goes, on average: Work 100.ms, Queues 100.ms/,
    );
    expect(describeWith(() => undefined)).toContain('goes in this run: Work');
  });

  it('draws compared runs on one scale', () => {
    const { snapshot, draw } = open('microservices', 18);
    const [micro, monolith] = [0, 1].map(
      (run) => draw(run).widthOf('Work') / snapshot.read(run, 'environment.latency-service').value,
    );
    expect(micro / monolith).toBeCloseTo(1, 1);
    expect(draw(1).widthOf('Network')).toBe(0);
  });

  it('writes no value that is stale or missing, and says so if it reads since the start', () => {
    const { draw } = open('microservices', 5);
    expect(draw(0, () => ({ value: 0.25, isStale: false })).words).toContain('250 ms');
    expect(draw(0, () => ({ value: 0.25, isStale: true })).words).not.toContain('250 ms');
    const missing = draw(0, () => ({ value: NaN, isStale: false }));
    expect(missing.words).toContain('No result yet');
    expect(missing.result.description).toContain('No result yet');
    expect(draw(0, null).words).toContain('Where a request’s time goes, since the start');
  });
});

describe('the backlog of a retry storm', () => {
  function countParts(time: number, commands: Command[] = []): Record<string, number> {
    const scenes = open('retry-storm', time, commands).peers[0].scenesAt(time);
    const [{ queues }] = scenes.filter((scene) => scene.kind === 'queues');
    const [{ parts = [], length }] = queues;
    expect(sum(parts, ({ count }) => count)).toBe(length);
    return Object.fromEntries(parts.map(({ style, count }) => [style.label, count / length]));
  }

  it('is the one main picture, and consists mostly of retries', () => {
    const { panels } = open('retry-storm', 25).draw(0);
    expect(panels.map(({ title }) => title)).toEqual(['Queues']);
    expect(countParts(25).Retry).toBeGreaterThan(0.5);
  });

  it('sets apart the calls that were queued under the old settings', () => {
    const budget: Command = { time: 24.9, do: 'set', path: 'architecture.retryBudget', value: 0.1 };
    expect(countParts(25)['Backlog from before your change']).toBe(0);
    expect(countParts(25, [budget])['Backlog from before your change']).toBeGreaterThan(0.8);
  });
});

describe('the loop of a retry storm', () => {
  function readLoop(time: number, run: number, commands: Command[] = []) {
    const { peers, snapshot } = open('retry-storm', time, commands);
    const [{ landmarks = [] }] = peers[run].scenesAt(time).filter((scene) => scene.kind === 'plot');
    const labels = landmarks.map(({ text }) => text);
    const rateOf = (name: string): number =>
      parseFloat(labels.find((text) => text.startsWith(name))?.slice(name.length) ?? '0');
    return { labels, rateOf, missed: snapshot.read(run, 'environment.missed').value };
  }

  it('carries several retries per request, unless a budget closes it', () => {
    const [storm, calm] = [0, 1].map((run) => readLoop(40, run));
    expect(storm.rateOf('client retries')).toBeGreaterThan(2 * storm.rateOf('new'));
    expect(storm.rateOf('in time')).toBe(0);
    expect(calm.rateOf('client retries')).toBeLessThan(0.1 * calm.rateOf('new'));
    expect(calm.rateOf('in time')).toBeGreaterThan(0.8 * calm.rateOf('new'));
    expect([storm, calm].map(({ labels }) => labels.includes('budget'))).toEqual([false, true]);
  });

  it('shows late requests from their deadline on, as the share of missed requests does', () => {
    const { labels, missed } = readLoop(14.5, 0);
    expect(missed).toBeGreaterThan(20);
    expect(labels).toContain('failed or late');
  });

  it('empties once retries are turned off', () => {
    const stop: Command = { time: 20, do: 'set', path: 'architecture.retries', value: 0 };
    expect(readLoop(26, 0, [stop]).rateOf('client retries')).toBe(0);
  });
});
