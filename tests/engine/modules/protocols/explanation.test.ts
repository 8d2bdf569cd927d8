import { describe, expect, it } from 'vitest';
import { demoScenario } from '../../../../src/engine/contract/demo.ts';
import type { AlgorithmRule } from '../../../../src/engine/contract/explanation.ts';
import type { Scenario } from '../../../../src/engine/contract/scenario.ts';
import { metricValues } from '../../../../src/engine/kernel/outcome.ts';
import { protocols } from '../../../../src/engine/modules/protocols/index.ts';
import { type OpenOptions, openWorld, record } from '../../../../src/engine/open.ts';
import { readGlyphs } from '../../../../src/engine/session/glyphs.ts';

type Log = NonNullable<OpenOptions['log']>;

function scenarioOf(id: string): Scenario {
  const demo = protocols.get(id)?.demo;
  if (!demo) throw new Error(`${id} has no demo`);
  return demoScenario('protocol', id, demo);
}

/** Runs a protocol's demo, and counts how often each of its rules fires. */
function runDemo(id: string, seconds: number) {
  const counts = new Map<AlgorithmRule | undefined, number>();
  const followed: Log['followed'] = (_agent, rule) => void counts.set(rule, (counts.get(rule) ?? 0) + 1);
  const log = new Proxy({} as Log, { get: (_, name) => (name === 'followed' ? followed : () => 0) });
  const world = openWorld(scenarioOf(id), [], { log });
  world.advance(seconds);
  return { world, count: (rule: string) => counts.get(protocols.get(id)?.rules?.[rule]) ?? 0 };
}

describe('a rule fires as often as its effect is counted', () => {
  it.each([
    ['anti-entropy', 'digest', 'contacts'],
    ['voter', 'poll', 'polls'],
    ['majority-dynamics', 'poll', 'polls'],
    ['pairwise-averaging', 'average', 'exchanges'],
    ['pairwise-averaging', 'busy', 'busy'],
    ['heartbeat', 'suspect', 'suspicions'],
    ['heartbeat', 'withdraw', 'corrected'],
    ['phi-accrual', 'suspect', 'suspicions'],
    ['hyparview', 'drop', 'failures'],
    ['hyparview', 'refill', 'repairs'],
    ['ben-or', 'flip', 'flips'],
  ])('%s: %s', (id, rule, metric) => {
    const { world, count } = runDemo(id, 30);
    expect(count(rule)).toBeGreaterThan(0);
    expect(count(rule)).toBe(metricValues(world)[`protocol.${metric}`]);
  });

  it('majority gossip: every vote of the minority is cancelled once', () => {
    // 4 of the 9 agents vote for B.
    expect(runDemo('majority-gossip', 2000).count('cancel')).toBe(4);
  });
});

describe('glyphs', () => {
  it.each([...protocols.keys()])('%s draws one in its demo', (id) => {
    const { world } = runDemo(id, 0);
    const { start = 0, pace = 1 } = protocols.get(id)?.demo?.view ?? {};
    const drawn = [5, 15].flatMap((playbackSeconds) => {
      world.advance(start + playbackSeconds * pace);
      return readGlyphs(world).filter(({ values }) => values.some(Number.isFinite));
    });
    expect(drawn).not.toEqual([]);
  });

  it('the spanning tree has one link for each agent but the root', () => {
    const { world } = runDemo('spanning-tree', 10);
    expect(readGlyphs(world)[0].pairs).toHaveLength(2 * (world.n - 1));
  });

  it('a monitor names the crashed agent that it suspects', () => {
    const { world } = runDemo('heartbeat', 9);
    const { texts } = readGlyphs(world).filter(({ kind }) => kind === 'caption')[0];
    expect(texts?.[world.alive.indexOf(1)]).toBe(`suspects agent ${world.alive.indexOf(0)}`);
  });
});

describe('the notes of the spreading workload', () => {
  it.each([
    ['sir', '6 agents'],
    ['sis', '6 agents'],
    ['reed-frost', 'agent 24'],
  ])('speak of an infection in %s, and count its carriers', (id, carriers) => {
    expect(record(scenarioOf(id), [], 1).notes[0].text).toBe(`The infection appears at ${carriers}.`);
  });

  it('number updates, which can arrive at regular times', () => {
    const environment = { id: 'facts', meanSeconds: 2, regular: true };
    const { notes } = record({ ...scenarioOf('flooding'), environment }, [], 5);
    const arrivals = notes.filter(({ kind }) => kind === 'fact');
    expect(arrivals.map(({ time }) => time)).toEqual([0, 2, 4]);
    expect(arrivals[0].text).toBe('Update 1 appears at agent 0.');
  });
});
