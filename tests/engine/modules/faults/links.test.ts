import { expect, test } from 'vitest';
import { defineProtocol } from '../../../../src/engine/contract/protocol.ts';
import { openWorld } from '../../../../src/engine/open.ts';
import { layerState } from '../../../../src/extras/evidence/layerState.ts';

const SECONDS = 2000;
const TICK_SECONDS = 0.25;
const LINKS = 20;

/** Agent 0 broadcasts the tick number, and each agent records the ticks that it receives. */
const ticking = defineProtocol<Record<string, never>, Set<number>[]>({
  id: 'ticking',
  label: 'Ticking',
  summary: 'A test protocol.',
  source: 'This test.',
  params: {},
  messages: [{ id: 'number', label: 'Number', glyph: 'payload' }],
  roundSeconds: () => TICK_SECONDS,
  init: (host) => Array.from({ length: host.n }, () => new Set()),
  round(_received, host, _values, round) {
    for (let to = 1; to < host.n; to++) host.send(0, to, 0, round);
  },
  receive: (received, _host, _values, to, _from, _kind, round) => void received[to].add(round),
});

test('each link has independent loss bursts with the statistics of a Gilbert–Elliott channel', () => {
  const [between, lasts, share] = [4, 1, 0.9];
  const fault = { id: 'loss', eachLink: true, share, betweenSeconds: between, lastsSeconds: lasts };
  const world = openWorld(
    {
      version: 1,
      seed: 3,
      agents: LINKS + 1,
      topology: { id: 'complete' },
      network: { id: 'constant' },
      protocol: { id: 'flooding' },
      environment: { id: 'facts', limit: 1 },
      faults: [fault],
    },
    [],
    { protocol: ticking },
  );
  world.advance(SECONDS);
  const received = layerState<Set<number>[]>(world).slice(1);
  const ticks = SECONDS / TICK_SECONDS;
  const losses = { total: 0, alsoNextTick: 0, alsoOtherLink: 0 };
  received.forEach((ownTicks, link) => {
    const other = received[(link + 1) % LINKS];
    for (let tick = 1; tick < ticks; tick++) {
      if (ownTicks.has(tick)) continue;
      losses.total += 1;
      if (!ownTicks.has(tick + 1)) losses.alsoNextTick += 1;
      if (!other.has(tick)) losses.alsoOtherLink += 1;
    }
  });
  const badStateProbability = lasts / (between + lasts);
  const rate = 1 / between + 1 / lasts;
  const staysBad = badStateProbability + (1 - badStateProbability) * Math.exp(-rate * TICK_SECONDS);
  // The standard error of the fraction of time in the bad state, whose correlation time is 1 / rate.
  const standardError = Math.sqrt(
    (2 * badStateProbability * (1 - badStateProbability)) / (rate * SECONDS * LINKS),
  );
  expect(Math.abs(losses.total / (LINKS * ticks) - share * badStateProbability)).toBeLessThan(
    4 * standardError,
  );
  expect(losses.alsoNextTick / losses.total).toBeCloseTo(share * staysBad, 1);
  expect(losses.alsoOtherLink / losses.total).toBeCloseTo(share * badStateProbability, 1);
});
