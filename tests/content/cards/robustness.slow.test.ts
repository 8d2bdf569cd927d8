import { expect, it } from 'vitest';
import type { ByPath } from '../../../src/analysis/studies/study.ts';
import { expectClaims, explainCard, listHeadlines, type Said } from './shipped.ts';

const RESTART = 'faults.0.lastsSeconds';
const CORRELATION = 'architecture.correlation';
const LOSS = 'network.loss';
const HOPS = 'remedies.0.searchHops';

/** The first design's lead over the second, with other stops of the sliders. */
const leadOf = ({ meanWith }: Said, others: ByPath = {}): number => meanWith(0, others) - meanWith(1, others);

function expectNoWinner(all: Said[], path: string, value: number): void {
  const ties = all.filter(({ setting }) => setting(path) === value);
  expect(ties.length).toBeGreaterThan(0);
  expect(ties.map(({ text }) => text).filter((text) => /^[^.]* (wins|beats)\b/.test(text))).toEqual([]);
}

it('more-failures blames outages where they abort requests, and has no winner if restarts are quick', async () => {
  const all = await listHeadlines('more-failures');
  expectClaims(all, [
    [/majority beats needing all/, (said) => leadOf(said) < 0],
    [
      /^The more agents, the more often one is down/,
      ({ mean, metric }) =>
        mean(0, 25) < mean(0, 3) && metric(0, 'protocol.aborted', 25) > metric(0, 'protocol.aborted', 3),
    ],
    [/equally well/, (said) => Math.abs(leadOf(said)) <= 2],
    [/With (\d+) agents, needing a majority wins/, ({ mean }, size) => mean(1, size) > mean(0, size)],
    [
      /takes ([\d.]+)\ss, needing a majority wins/,
      (said, seconds) => leadOf(said, { [RESTART]: seconds }) < 0,
    ],
  ]);
  expectNoWinner(all, RESTART, 0.1);
});

it('majority-vote wins if agents are usually right, loses if not, and ties if they think alike', async () => {
  const all = await listHeadlines('majority-vote');
  expectClaims(all, [
    [/^The vote wins/, (said) => leadOf(said) > 0],
    [/^A single answer wins/, (said) => leadOf(said) < 0],
    [/usually right/, ({ mean }) => mean(1) > 50],
    [/usually wrong/, ({ mean }) => mean(0) < mean(1) && mean(1) < 50],
    [/always think alike, neither/, (said) => leadOf(said, { [CORRELATION]: 1 }) === 0],
    [
      /(\d+)% of the time, the vote wins/,
      (said, percent) => leadOf(said, { [CORRELATION]: percent / 100 }) > 0,
    ],
    [
      /(\d+)% of the time, a single answer wins/,
      (said, percent) => leadOf(said, { [CORRELATION]: percent / 100 }) < 0,
    ],
  ]);
  expectNoWinner(all, CORRELATION, 1);
});

it('erasure-coding never loses to a message of as many packets, and only costs without loss', async () => {
  const all = await listHeadlines('erasure-coding');
  expect(all.filter((said) => leadOf(said) < 0)).toEqual([]);
  expectClaims(all, [
    [/^Erasure coding wins/, (said) => leadOf(said) > 0],
    [
      /replace lost ones/,
      ({ metric }) =>
        metric(0, 'remedies.0.mended') > 0 &&
        metric(0, 'remedies.0.arrived') > metric(1, 'remedies.0.arrived'),
    ],
    [/too few spares/, ({ mean }) => mean(0) < 50],
    [/(\d+)% more packets/, ({ setting }, percent) => percent === 25 * Number(setting('remedies.0.spares'))],
    [/^Everyone gets the message/, ({ mean }) => mean(0) === 100 && mean(1) === 100],
    [/no packet is lost, neither/, (said) => leadOf(said, { [LOSS]: 0 }) === 0],
    [
      /(\d+)% packet loss, erasure coding wins/,
      (said, percent) => leadOf(said, { [LOSS]: percent / 100 }) > 0,
    ],
  ]);
  expectNoWinner(all, LOSS, 0);
});

it('self-healing connects as many survivors as its search can find', async () => {
  const all = await listHeadlines('self-healing');
  expectClaims(all, [
    [/^Self-healing wins/, (said) => leadOf(said) > 0 && said.metric(0, 'remedies.0.joined') > 0],
    [/link up/, ({ mean }) => mean(0) >= 90],
    [/too wide/, ({ mean, meanWith }) => mean(0) < 90 && meanWith(0, { [HOPS]: 5 }) >= mean(0)],
    [/holds together/, ({ mean }) => mean(1) >= 90],
    [/cannot help/, (said) => leadOf(said) === 0 && said.metric(0, 'remedies.0.joined') === 0],
    [/(\d+) hops, self-healing wins/, (said, hops) => leadOf(said, { [HOPS]: hops }) > 0],
    [
      /(\d+)% attacked, self-healing wins/,
      ({ mean }, percent) => mean(0, percent / 100) > mean(1, percent / 100),
    ],
  ]);
  expectNoWinner(all, HOPS, 1);
});

it.each<[string, RegExp]>([
  // Up for 30 s and down for 2 s: 30/32 for one agent, and its ninth power for all.
  ['more-failures', /up 9[34](\.\d)?% of the time, so all 9 are up together about 5\d%/],
  ['majority-vote', /^One answer is right (69|7[0-3])% .* On 25% of questions .* costs 7 answers/],
  // 0.85⁴ is 52%, so about half of the 30 agents below the root need a spare.
  ['erasure-coding', /all 4 of its packets, so it crosses a link 52\.2% .* any 4 of 7, and 1[3-5] agents/],
  ['self-healing', /1\d% of the survivors stay connected.* uses \d+ new links, and connects 100%/],
])('“Why?” on %s gives the figures of its cause', async (id, cause) => {
  expect(await explainCard(id)).toMatch(cause);
});
