import { range } from 'd3';
import { expect, it } from 'vitest';
import { patched } from '../../../../../src/analysis/studies/patched.ts';
import { hiddenPictureScenario } from '../../../../../src/content/examples/hiddenPictureScenario.ts';
import type { Command } from '../../../../../src/engine/contract/command.ts';
import type { Value } from '../../../../../src/engine/contract/params.ts';
import { GUESS, PIXEL_GLYPH_WIDTH, PIXEL_STATUS } from '../../../../../src/engine/contract/pixels.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import { openWorld, record } from '../../../../../src/engine/open.ts';
import { readGlyphs } from '../../../../../src/engine/session/glyphs.ts';
import { federatedLearners, federatedWorld, metricAt } from '../../learners/federated/helpers.ts';

const AGENTS = 12;
const CROSS = '##...#####.###.#####...###...#####.###.#####...##';
const open = (set: Record<string, Value> = {}, commands: Command[] = []): World =>
  openWorld(patched(hiddenPictureScenario, { agents: AGENTS, ...set }), commands);
const act = (time: number, action: string, agent = 0): Command => ({ time, do: 'act', action, agent });
const truthOf = (world: World): string =>
  Array.from(readGlyphs(world)[0].target ?? [], (weight) => (weight > 0 ? '#' : '.')).join('');

function firstChange(world: World): number | undefined {
  world.advance(80);
  return world.notes.find(({ kind }) => kind === 'picture')?.time;
}

it.each([1, 5, 30, 49])('an agent alone learns exactly its %i clues', (clues) => {
  const world = open({ 'topology.links': 'none', 'environment.clues': clues });
  expect(metricAt(world, 0, 'environment.match')).toBe(0);
  expect(metricAt(world, 20, 'environment.match')).toBeCloseTo((100 * clues) / 49, 6);
});

it('keeps the positions whoever shares, and links at most six neighbours', () => {
  const [none, neighbours, all] = ['none', 'neighbours', 'all'].map(
    (links) => open({ 'topology.links': links }).graph,
  );
  expect([none.positions, all.positions]).toEqual([neighbours.positions, neighbours.positions]);
  expect([...neighbours.targets.subarray(neighbours.offsets[5], neighbours.offsets[6])]).toEqual([
    1, 2, 4, 6, 9, 10,
  ]);
});

it('goes on only when the picture is solved and left alone', () => {
  const held = { 'environment.holdSeconds': 25 };
  expect(firstChange(open(held))).toBeLessThan(55);
  expect(firstChange(open(held, [{ time: 40, do: 'crash', agent: 0 }]))).toBeGreaterThan(65);
  expect(firstChange(open({ ...held, 'faults.1.enabled': true }))).toBeUndefined();
  expect(firstChange(open({ ...held, 'environment.drawing': CROSS }))).toBeUndefined();
});

it.each(['none', 'top-k'])(
  'a new picture leaves nothing of the old one, with compression %s',
  (compression) => {
    const world = open({ 'learner.compression': compression }, [
      { time: 1, do: 'crash', agent: 0 },
      act(20.2, 'new-picture'),
    ]);
    const first = truthOf(world);
    const afterOneStep = metricAt(world, 1, 'environment.match');
    expect(metricAt(world, 20.2, 'environment.match')).toBe(0);
    expect(truthOf(world)).not.toBe(first);
    expect(metricAt(world, 21, 'environment.match')).toBeCloseTo(afterOneStep, 9);
    expect(metricAt(world, 22, 'environment.deceived')).toBe(0);
  },
);

it.each(['.'.repeat(49), '#'.repeat(49), CROSS])('learns the drawing %s, which a liar can spoil', (value) => {
  const draw: Command = { time: 2, do: 'set', path: 'environment.drawing', value };
  const world = open({}, [draw, act(5, 'new-picture'), act(40.5, 'make-dishonest', 5)]);
  expect(metricAt(world, 5, 'environment.match')).toBe(0);
  expect(metricAt(world, 40, 'environment.have')).toBe(AGENTS);
  expect(truthOf(world)).toBe(value);
  expect(metricAt(world, 60, 'environment.deceived')).toBeGreaterThan(AGENTS / 2);
});

it('says what is wrong with a drawing', () => {
  expect(() => open({ 'environment.drawing': '#.#' })).toThrow(/environment.drawing.*expected 49 characters/);
  expect(() => open({ 'environment.drawing': '#x' })).toThrow(/character 2 is "x"/);
});

it('counts what the nodes show', () => {
  const world = open({ agents: 48 }, [act(25, 'make-dishonest', 20), { time: 25, do: 'crash', agent: 0 }]);
  const have = metricAt(world, 40, 'environment.have');
  const deceived = metricAt(world, 40, 'environment.deceived');
  const [{ values }] = readGlyphs(world);
  const count = (status: number): number =>
    range(48).filter((agent) => values[agent * PIXEL_GLYPH_WIDTH + PIXEL_STATUS] === status).length;
  expect(Math.min(have, deceived)).toBeGreaterThan(0);
  expect([GUESS.right, GUESS.wrong, GUESS.lie].map(count)).toEqual([have, deceived, 1]);
  expect(metricAt(world, 40, 'environment.honest')).toBe(46);
});

it('marks a liar’s messages inside the envelopes of mitigations', () => {
  const scenario = patched(hiddenPictureScenario, {
    agents: 4,
    'remedies.0.enabled': true,
    'remedies.1.enabled': true,
  });
  const { from, wrong } = record(scenario, [act(0, 'make-dishonest', 2)], 2).messages;
  expect(new Set(from.filter((_, row) => wrong[row] === 1))).toEqual(new Set([2]));
});

it.each(federatedLearners)('%s learns more than one agent could, and starts again', (id) => {
  const world = federatedWorld({ id }, { agents: 8, environment: { id: 'hidden-picture' } });
  world.addCommand(act(40.5, 'new-picture'));
  expect(metricAt(world, 40, 'environment.match')).toBeGreaterThan(40);
  expect(metricAt(world, 40.5, 'environment.match')).toBe(0);
});

/** No step ends at a whole second, where the picture is scored and changed. */
const changing = {
  'learner.periodSeconds': 0.9301,
  'environment.holdSeconds': 0,
  'environment.changeSeconds': 10,
};

it('changes the picture on time, and leaves the agents their guesses', () => {
  const world = open({ ...changing, 'topology.links': 'none', 'environment.clues': 49 });
  const first = truthOf(world);
  expect(metricAt(world, 9.9, 'environment.pictures')).toBe(1);
  expect(metricAt(world, 10, 'environment.pictures')).toBe(2);
  const changed = truthOf(world)
    .split('')
    .filter((pixel, i) => pixel !== first[i]).length;
  // A pixel that has flipped is off by 2, where a blank guess would be off by 1 and score 0.
  expect(metricAt(world, 10, 'learner.accuracy-each')).toBeCloseTo(100 * (1 - (4 * changed) / 49), 0);
  expect(metricAt(world, 35, 'environment.pictures')).toBe(4);
});

it('averages the match over every second after the first change', () => {
  const world = open(changing);
  expect(metricAt(world, 10, 'environment.tracking')).toBeNaN();
  const matches = range(11, 20).map((time) => metricAt(world, time, 'environment.match'));
  const mean = matches.reduce((sum, match) => sum + match) / matches.length;
  expect(metricAt(world, 19, 'environment.tracking')).toBeCloseTo(mean, 6);
});

it('never changes a drawing', () => {
  expect(firstChange(open({ ...changing, 'environment.drawing': CROSS }))).toBeUndefined();
});
