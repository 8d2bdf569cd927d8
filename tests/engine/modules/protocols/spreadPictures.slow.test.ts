import { expect, it } from 'vitest';
import { listPairs } from '../../../../src/app/views/network/draw/traffic.ts';
import { demoScenario } from '../../../../src/engine/contract/demo.ts';
import type { GlyphKind } from '../../../../src/engine/contract/explanation.ts';
import type { MatrixScene } from '../../../../src/engine/contract/scene.ts';
import { metricValues } from '../../../../src/engine/kernel/outcome.ts';
import { Recorder } from '../../../../src/engine/kernel/recording/recorder.ts';
import { protocols } from '../../../../src/engine/modules/protocols/index.ts';
import { partsOf } from '../../../../src/engine/open.ts';
import { readGlyphs } from '../../../../src/engine/session/glyphs.ts';
import { readScenes } from '../../../../src/engine/session/scenes.ts';
import { channelCategory } from './helpers.ts';

/** Runs a protocol's demo until `time`, keeping what the pictures need. */
function runDemo(id: string, time: number) {
  const demo = protocols.get(id)?.demo;
  if (!demo) throw new Error(`${id} has no demo`);
  const { world } = new Recorder(partsOf(demoScenario('protocol', id, demo)), []);
  world.advance(time);
  const glyph = (kind: GlyphKind) => readGlyphs(world).filter((one) => one.kind === kind)[0];
  const agents = Array.from({ length: world.n }, (_, agent) => agent);
  return {
    world,
    glyph,
    arrows: () => listPairs(glyph('links').pairs ?? new Int32Array()),
    agentsIn: (state: string) => agents.filter((agent) => channelCategory(world, agent, 'role') === state),
    metric: (metric: string) => metricValues(world)[`protocol.${metric}`],
    rows: (agent = 0) => (readScenes(world, agent).at(-1) as MatrixScene).rows,
  };
}

it('infect-and-die: two arrows leave each agent that has had its turn, and none ends at an uninformed one', () => {
  const { glyph, arrows, agentsIn } = runDemo('infect-and-die', 5);
  const informed = agentsIn('Informed');
  const finished = informed.filter((agent) => glyph('arc').values[agent] !== 1);
  expect(finished.length).toBeGreaterThan(2);
  expect(
    arrows()
      .map(([from]) => from)
      .sort((a, b) => a - b),
  ).toEqual(finished.flatMap((agent) => [agent, agent]));
  expect(informed).toEqual(expect.arrayContaining(arrows().map(([, to]) => to)));
});

it('Reed–Frost: the new cases are the infected agents, and each arrow leads to the next generation', () => {
  const { glyph, arrows, agentsIn, metric } = runDemo('reed-frost', 2.5);
  const generations = glyph('number').values;
  expect(metric('generation')).toBeGreaterThan(1);
  expect(agentsIn('infected').map((agent) => generations[agent])).toEqual(
    Array(metric('generation')).fill(3),
  );
  for (const [from, to] of arrows()) expect(generations[to]).toBe(generations[from] + 1);
  const successes = agentsIn('recovered').map((agent) => glyph('pips').values[2 * agent]);
  expect(successes.reduce((sum, count) => sum + count)).toBe(arrows().length);
});

it.each(['opinion-dynamics', 'linear-consensus'])(
  '%s: the parts of an update add up to the value in the node',
  (id) => {
    const { glyph, rows } = runDemo(id, 2.5);
    glyph('number').values.forEach((value, agent) => {
      const terms = rows(agent).slice(0, -1);
      const total = (column: number) =>
        terms.reduce((sum, { cells }) => sum + (cells[column]?.value ?? NaN), 0);
      expect(total(1)).toBeCloseTo(1, 9);
      expect(total(2)).toBeCloseTo(value, 9);
      expect(rows(agent).at(-1)?.cells[2]?.value).toBe(value);
    });
  },
);

it('majority gossip: uncancelled votes only fall, in pairs', () => {
  const { world, metric } = runDemo('majority-gossip', 0);
  const counts = Array.from({ length: 2000 }, (_, step) => {
    world.advance(step / 20);
    return metric('uncancelled');
  });
  expect(counts).toEqual(counts.toSorted((a, b) => b - a));
  expect([...new Set(counts)]).toEqual([9, 7, 5, 3, 1]);
});

it('majority gossip: a vote in a reply is awaited, and not yet in the table', () => {
  const { glyph, rows } = runDemo('majority-gossip', 7.5);
  expect(glyph('caption').texts?.[5]).toBe('awaits strong A');
  expect(rows().map(({ cells }) => cells[3] === null)).toEqual([true, false, false, false, false]);
});

it('majority dynamics: the last row counts all agents', () => {
  const cells = runDemo('majority-dynamics', 5).rows().at(-1)?.cells ?? [];
  const support = [2.9, 5].map((time) => `${runDemo('majority-dynamics', time).metric('share-a')} for A`);
  expect(cells.flatMap((cell) => cell?.text ?? [])).toEqual(support);
});

it('voter model: an arrow ends at each agent that has just switched', () => {
  const [before, after] = [0, 1.4].map((time) => runDemo('voter', time));
  const wasA = (agent: number) => before.agentsIn('Opinion A').includes(agent);
  expect(after.arrows().length).toBeGreaterThan(0);
  expect(after.arrows()).toHaveLength(after.metric('changes'));
  for (const [from, to] of after.arrows()) expect(wasA(from)).not.toBe(wasA(to));
});

it('broadcast: only the source of the latest update has sent copies', () => {
  expect([...runDemo('broadcast', 5).glyph('number').values.filter(Boolean)]).toEqual([15]);
});
