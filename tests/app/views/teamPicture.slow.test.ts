/** The round table, against what its runs measure. */
import { cross, sum } from 'd3';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Glide } from '../../../src/app/views/drawing/draw/glide.ts';
import { guardLabels } from '../../../src/app/views/drawing/draw/labels.ts';
import { blankSurface } from '../../../src/app/views/drawing/draw/surface.ts';
import { flowPanel } from '../../../src/app/views/environment/draw/flow/panel.ts';
import type { FlowOf } from '../../../src/app/views/environment/draw/flow/shared.ts';
import { planSeats, planTable } from '../../../src/app/views/environment/draw/flow/team/table.ts';
import type { RunFigures } from '../../../src/app/views/environment/draw/panel.ts';
import { findLargestLoss, groupUses } from '../../../src/engine/contract/timeUses.ts';
import { listUses } from '../../../src/engine/modules/environments/workloads/learningTeam/time.ts';
import { type Design, measure, scenarioOf } from '../../engine/modules/environments/workloads/teamDesigns.ts';
import { drive } from '../session/helpers.ts';
import { palette } from './helpers.ts';

const TIME = 12.3;
const PHONE = { width: 358, height: 210 };
const LAPTOP = { width: 630, height: 500 };

function look(design: Design, size = PHONE, figures?: RunFigures) {
  const { data, seek } = drive(scenarioOf(design));
  seek(TIME);
  const scene = data.scenesAt(TIME)[0] as FlowOf<'team'>;
  const context = {
    data,
    palette,
    figures,
    time: TIME,
    until: TIME,
    range: { from: 0, to: TIME },
    agent: -1,
  };
  const texts: string[] = [];
  const surface = guardLabels({ ...blankSurface, text: (text) => texts.push(text) }, size);
  const { areas, description } = flowPanel(context, scene).draw(surface, { x: 0, y: 0, ...size });
  return { scene, texts, description, tooltips: areas.map((area) => area.describe()) };
}

describe('on a phone', () => {
  it.each<[Design, string[]]>([
    [{ agents: 32, roles: 'generalists', talk: 'Everyone' }, ['To everyone']],
    [{ agents: 64, roles: 'specialists', talk: 'Hub' }, ['Via hub', 'Hub']],
    [{ agents: 4, roles: 'specialists', talk: 'Nobody', models: 'mixed' }, ['Nobody talks', 'Strong']],
    [{ agents: 64, roles: 'orchestrator', talk: 'Hub' }, ['Via hub', 'Lead and hub']],
    [{ agents: 2, roles: 'orchestrator', talk: 'Gossip' }, ['Gossip', 'Lead']],
    [{ agents: 128, talk: 'Gossip', liars: true }, ['Gossip', 'Liar']],
    [{ agents: 1, roles: 'orchestrator', talk: 'Gossip' }, []],
  ])('%j names its roles, its talk and its largest loss', (design, names) => {
    const { scene, texts, tooltips } = look(design);
    const { main, percent } = findLargestLoss(groupUses(scene.uses));
    const loss = `${main.use.heading} ${Math.round(percent)}%`;
    expect(texts).toEqual(
      expect.arrayContaining([...names, loss, scene.note.text, 'Tasks', 'Solved', 'Failed']),
    );
    expect(tooltips.some(([name]) => name === 'Queue')).toBe(design.roles !== 'specialists');
    expect(sum(scene.uses, (use) => use.percent)).toBeCloseTo(100, 9);
  });
});

it('holds in its arrows the results of four seconds', () => {
  const design = { agents: 32, talk: 'Hub' };
  const [before, after] = [TIME - 5, TIME - 1].map((time) => measure(scenarioOf(design), time).output * time);
  const { tooltips, description } = look(design);
  expect(tooltips).toContainEqual(['Solved', `${Math.round(after - before)} tasks in 4 s of this run`]);
  expect(description).toContain(`In the last 4 s: ${Math.round(after - before)} solved`);
});

it('shows the queue that a hub among specialists leaves waiting', () => {
  const { scene, texts } = look({ agents: 24, roles: 'specialists', talk: 'Hub', readSeconds: 0.2 }, LAPTOP);
  expect(scene.queues[0]).toBeGreaterThan(0);
  expect(texts).toContain(`its queue: ${scene.queues[0]}`);
});

it('takes its bar and its lead’s load from the finished runs, and lists a group’s uses', () => {
  const means: Record<string, number> = {
    Solving: 50,
    Slips: 5,
    Guesses: 15,
    Context: 10,
    Leading: 5,
    Waiting: 15,
  };
  const figures: RunFigures = {
    run: 0,
    runCount: 1,
    read: () => ({ value: NaN, isStale: false }),
    readMean: (_, metric) => ({ value: means[metric.replace('environment.time', '')] ?? 0, isStale: false }),
  };
  const { texts, tooltips, description } = look({ agents: 16, roles: 'orchestrator' }, LAPTOP, figures);
  expect(texts).toEqual(expect.arrayContaining(['Solving 50%', 'Mistakes 20%', 'Waiting 30%', '80% busy']));
  expect(tooltips).toContainEqual(['Waiting 30%', 'Context: 10%', 'Leading: 5%', 'Waiting: 15%']);
  expect(description).toContain('Largest loss: Waiting.');
});

it('says what context is, and names what the arcs show', () => {
  const { texts, tooltips } = look({ agents: 8, roles: 'generalists', talk: 'Hub' }, LAPTOP);
  expect(texts.join('|')).toMatch(/Loading context \d+%.*last 4\ss.*kinds it has learnt/);
  expect(tooltips.flat()).toContainEqual(expect.stringMatching(/^Context: .* keeps in mind\.$/));
});

it.each([false, true])('names wrong notes only if the team has some: liars %s', (liars) => {
  const { texts, description } = look({ agents: 8, talk: 'Hub', models: 'strong', luck: 0, liars }, LAPTOP);
  expect(texts.includes('Wrong notes')).toBe(liars);
  expect(description.includes('wrong notes on 0%')).toBe(!liars);
});

it('gives the lead no load from the runs of earlier settings', () => {
  const read = () => ({ value: 10, isStale: true });
  const { texts } = look({ agents: 8, roles: 'orchestrator' }, LAPTOP, {
    run: 0,
    runCount: 1,
    read,
    readMean: read,
  });
  expect(texts).toContain('Lead');
  expect(texts.join()).not.toContain('busy');
});

it('never calls the useful work a loss', () => {
  const uses = listUses((use) => (use === 'solving' ? 91 : 1));
  expect(findLargestLoss(groupUses(uses)).id).toBe('mistakes');
});

it.each(cross([PHONE, LAPTOP], ['generalists', 'specialists', 'orchestrator']))(
  'seats no two agents on each other in %j, as %s',
  (size, roles) => {
    const table = planTable({ x: 0, y: 0, ...size });
    for (let count = 2; count <= 128; count++) {
      const isStrong = Array.from({ length: count }, (_, agent) => agent % 4 === 3);
      const seating = {
        hasTrays: roles === 'specialists',
        lead: roles === 'orchestrator' ? 0 : -1,
        hub: 0,
        isStrong,
      };
      const seats = planSeats(table, count, seating);
      const gaps = seats.flatMap((a, i) =>
        seats.slice(0, i).map((b) => Math.hypot(a.x - b.x, a.y - b.y) / (a.radius + b.radius)),
      );
      expect(Math.min(...gaps), `${count} agents`).toBeGreaterThan(0.9);
    }
  },
);

it('rearranges itself within 0.6 s of a change', () => {
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  onTestFinished(() => void vi.unstubAllGlobals());
  const glide = new Glide(() => undefined);
  expect(glide.change('seats', 'a', 1, 0)).toEqual({ before: 1, after: 1, progress: 1 });
  expect(glide.change('seats', 'b', 2, 1000)).toEqual({ before: 1, after: 2, progress: 0 });
  expect(glide.change('seats', 'b', 2, 1300)).toMatchObject({ before: 1, progress: 0.875 });
  expect(glide.change('seats', 'b', 2, 1600)).toEqual({ before: 2, after: 2, progress: 1 });
});
