import { expect, it } from 'vitest';
import type { ByPath } from '../../../src/analysis/studies/study.ts';
import { expectClaims, explainCard, listHeadlines, type Said } from './shipped.ts';

const BANDWIDTH = 'network.bandwidth';
const BUNDLING = 'protocol.hubSeconds';
const REWIRED = 'topology.rewired';
const LONGEST = 'protocol.electionTimeoutMax';
const BUSIEST = 'world.busiest';
const ELAPSED = 'environment.elapsed';
const TERM = 'protocol.term';

/** The headlines at the given settings, of which there must be some. */
function select(all: Said[], settings: ByPath): Said[] {
  const some = all.filter(({ setting }) =>
    Object.keys(settings).every((path) => setting(path) === settings[path]),
  );
  expect(some.length).toBeGreaterThan(0);
  return some;
}

/** Whether a design has the lowest mean, at this size or another. */
const isLowest = ({ curves, mean, at }: Said, design: number, size = at): boolean =>
  curves.every((_, other) => other === design || mean(design, size) < mean(other, size));

const isLowestWith = ({ curves, meanWith }: Said, design: number, values: ByPath): boolean =>
  curves.every((_, other) => other === design || meanWith(design, values) < meanWith(other, values));

it('gossip names the faster design, its cause, and the sending limit that reverses it', async () => {
  const all = await listHeadlines('gossip');
  const limitIn = ({ text }: Said, amount: number) => ({
    [BANDWIDTH]: amount * (text.includes('MB/s') ? 1e6 : 1e3),
  });
  expectClaims(all, [
    [/^Gossip wins/, (said) => isLowest(said, 0)],
    [/^Broadcast wins/, (said) => isLowest(said, 1)],
    [/every listener/, ({ metric }) => metric(0, BUSIEST) < metric(1, BUSIEST)],
    [
      /only ([\d,]+) messages a second/,
      ({ at, mean }, rate) => Math.abs(mean(1) - 0.1 - (at - 1) / rate) < 0.06,
    ],
    [/only one hop/, ({ metric, at }) => metric(1, BUSIEST) === at - 1],
    [/At (\d+) .B\/s, gossip wins/, (said, amount) => isLowestWith(said, 0, limitIn(said, amount))],
    [/At (\d+) .B\/s, broadcast wins/, (said, amount) => isLowestWith(said, 1, limitIn(said, amount))],
    [/With ([\d,]+) agents, gossip wins/, (said, size) => isLowest(said, 0, size)],
    [/With ([\d,]+) agents, broadcast wins/, (said, size) => isLowest(said, 1, size)],
  ]);
  const inCrowd = (bandwidth: number, interval: number) =>
    select(all, { agents: 1000, [BANDWIDTH]: bandwidth, 'protocol.periodSeconds': interval })[0].text;
  expect(inCrowd(20_000, 0.05)).toMatch(
    /^Gossip wins.* only 20 messages a second\. At 1 MB\/s, broadcast wins\.$/,
  );
  expect(inCrowd(1_000_000, 0.05)).toMatch(/^Broadcast wins/);
  expect(inCrowd(1_000_000, 0.02)).toMatch(/^Gossip wins/);
});

it('talk names the design that sends the fewest messages, and how long the hub must wait', async () => {
  const all = await listHeadlines('talk');
  expectClaims(all, [
    [/square of the group/, ({ mean }) => Math.abs(mean(1, 32) / mean(1, 16) - 4) < 0.3],
    [/The hub sends (?:the fewest|fewer)/, (said) => isLowest(said, 0)],
    [/Gossip sends (?:the fewest|fewer)/, (said) => isLowest(said, 2)],
    [/but is slower/, (said) => said.metric(isLowest(said, 0) ? 0 : 2, ELAPSED) > said.metric(1, ELAPSED)],
    [/(\d+) ms wait, gossip sends fewest/, (said, ms) => isLowestWith(said, 2, { [BUNDLING]: ms / 1000 })],
    [/(\d+) ms wait, the hub sends fewest/, (said, ms) => isLowestWith(said, 0, { [BUNDLING]: ms / 1000 })],
    [/With (\d+) agents, the hub sends fewest/, (said, size) => isLowest(said, 0, size)],
  ]);
  for (const { at, mean } of select(all, { [BUNDLING]: 0.6, 'environment.own': 1 }))
    expect([mean(0), mean(1)]).toEqual([2 * (at - 1), at * (at - 1)]);
  expect(select(all, { agents: 16, [BUNDLING]: 0.001, 'environment.own': 1 })[0].text).toContain(
    'Gossip sends fewer messages, but is slower',
  );
  for (const { metric } of all)
    expect(metric(0, 'world.bytes')).toBeGreaterThanOrEqual(metric(1, 'world.bytes'));
});

it('small-world-gossip credits shortcuts only where they help, and names no winner without any', async () => {
  const all = await listHeadlines('small-world-gossip');
  expectClaims(all, [
    [/^The small world wins/, (said) => isLowest(said, 0)],
    [/because/, ({ metric }) => metric(0, 'environment.doubling') < metric(1, 'environment.doubling')],
    [
      /(\d+)% shortcuts, the small world wins/,
      (said, share) => isLowestWith(said, 0, { [REWIRED]: share / 100 }),
    ],
    [/(\d+) agents, the small world wins/, (said, size) => isLowest(said, 0, size)],
  ]);
  expect(all.filter(({ text }) => /plain ring wins/.test(text))).toEqual([]);
  for (const { text } of select(all, { [REWIRED]: 0 }))
    expect(text).toMatch(/^Without shortcuts, the two rings are equally fast/);
});

it('raft says whether the first election succeeds, and blames split votes only if there are rivals', async () => {
  const all = await listHeadlines('raft');
  expectClaims(all, [
    [/usually gets a majority/, ({ metric }) => metric(0, TERM) < 1.5],
    [
      /From (\d+) agents on/,
      ({ metric }, size) => metric(0, TERM, size) >= 1.5 && metric(0, TERM, 25) >= 1.5,
    ],
    [/Equal timeouts would/, ({ meanWith }) => meanWith(0, { [LONGEST]: 0.15 }) === 3],
    [
      /^No agent gets/,
      ({ mean, metric, at }) => mean(0) === 3 && metric(0, 'protocol.elections') === at * metric(0, TERM),
    ],
    [/have to be repeated/, ({ metric }) => metric(0, TERM) >= 1.5],
    [/keep failing/, ({ mean }) => mean(0) >= 1.5],
    [/because rivals/, ({ metric }) => metric(0, 'protocol.elections') >= 1.5 * metric(0, TERM)],
  ]);
  const [small, large] = [3, 25].map((agents) =>
    select(all, { agents, [LONGEST]: 0.3, 'network.meanSeconds': 0.07 })[0].mean(0),
  );
  expect(large).toBeGreaterThan(2 * small);
});

it.each([
  ['gossip', /one agent queues all 999 messages.* costs about 1\d,000 messages/],
  ['talk', /all-to-all sends 240 kB.* 50% of its/],
  ['small-world-gossip', /two fronts/],
  ['raft', /1\.\d of the 5 agents stand/],
])('“Why?” on %s gives the cause with its figures', async (id, cause) => {
  expect(await explainCard(id)).toMatch(cause);
});
