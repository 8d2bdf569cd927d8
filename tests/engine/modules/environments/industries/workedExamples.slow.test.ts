import { afterEach, expect, it, vi } from 'vitest';
import type { Chance } from '../../../../../src/engine/contract/chance.ts';
import type { Command } from '../../../../../src/engine/contract/command.ts';
import { metricValues, verdictOf } from '../../../../../src/engine/kernel/outcome.ts';
import type { ModerationState } from '../../../../../src/engine/modules/environments/industries/moderation/state.ts';
import type { Values } from '../../../../../src/engine/modules/environments/industries/moderation/params.ts';
import { rankFeed } from '../../../../../src/engine/modules/environments/industries/moderation/feed.ts';
import { atOnce } from '../../../../../src/engine/contract/resumable.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { smallScenario } from '../../../../helpers/layers.ts';
import { openLayer } from '../../../../helpers/layers.ts';

interface Setup {
  agents?: number;
  seconds?: number;
  commands?: Command[];
  [parameter: string]: unknown;
}

/** Metrics of the environment by their ids, with the totals `sent` and `bytes`, and `isDone` as 0 or 1. */
type Example = [Setup, Record<string, number>];

const outage = (from: number, to: number): Command[] => [
  { do: 'crash', time: from, agent: 0 },
  { do: 'restart', time: to, agent: 0 },
];
const change = (time: number, key: string, value: number): Command[] => [
  { do: 'set', time, path: `environment.${key}`, value },
];

afterEach(() => vi.restoreAllMocks());

/** Runs without chance: a delay takes its mean, a coin its likelier side, and a normal draw is one deviation high. */
function expectMetrics(
  { agents = 1, seconds = 20, commands, ...environment }: Setup,
  expected: Example[1],
): void {
  const chance: Chance = Object.getPrototypeOf(openLayer('environment', {}).host.moduleRandom);
  vi.spyOn(chance, 'exponential').mockImplementation((mean = 1) => mean);
  vi.spyOn(chance, 'flip').mockImplementation((probability) => probability >= 0.5);
  vi.spyOn(chance, 'normal').mockImplementation((mean = 0, deviation = 1) => mean + deviation);
  const world = openWorld({ ...smallScenario, agents, environment }, commands);
  world.advance(seconds);
  const metrics = metricValues(world);
  const totals: Partial<Record<string, number>> = {
    sent: world.transport.sent,
    bytes: world.transport.bytes,
    isDone: Number(verdictOf(world).state === 'done'),
  };
  for (const [id, value = 0] of Object.entries(expected))
    expect(totals[id] ?? metrics[`environment.${id}`], id).toEqual(
      Number.isNaN(value) ? value : expect.closeTo(value, 6),
    );
}

// Frauds of €100 arrive at 2, 4 and 6 s, with even odds. A review takes 5 s and costs €3, and an alert lasts 4 s.
it.each<Example>([
  [
    {},
    {
      losses: 100,
      cost: 106_000 / 3,
      'review-cost': 2000,
      'expired-loss': 100_000 / 3,
      settled: 100 / 3,
      stopped: 200 / 3,
      busy: 50,
      waiting: 0,
      'caught-by-score': 100,
      'hit-rate': 100,
      'refused-honest': 0,
      isDone: 1,
    },
  ],
  [{ seconds: 8 }, { waiting: 1, busy: 75, isDone: 0 }],
  [{ settleSeconds: 0 }, { losses: 0, busy: 75 }],
  [{ agents: 2 }, { losses: 0, busy: 37.5 }],
  [{ alertFrom: 51 }, { losses: 300, 'missed-loss': 100_000, busy: 0 }],
  [
    { alertFrom: 50, alarmCost: 100 },
    { losses: 300, 'missed-loss': 200_000 / 3, busy: 50 },
  ],
  [
    { fraudShare: 0.25 },
    { losses: 0, 'refused-honest': 2, 'hit-rate': 0, cost: 26_000 / 3, 'review-cost': 26_000 / 3 },
  ],
  [{ settleSeconds: 7, order: 'first' }, { losses: 0 }],
  [{ settleSeconds: 7, order: 'newest' }, { losses: 100 }],
  [
    { limit: 2, commands: outage(3, 5), order: 'first' },
    { busy: 600 / (20 - 2), settled: 50, waiting: 0 },
  ],
  [
    { limit: 1, commands: outage(6.5, 7) },
    { busy: 450 / (20 - 0.5), settled: 100, waiting: 0 },
  ],
  [
    { limit: 1, agents: 2, commands: outage(3, 19) },
    { busy: 600 / (40 - 16), losses: 0 },
  ],
  [{ limit: 1, commands: change(15, 'limit', 2) }, { busy: 40 }],
])('fraud review with %j', (setup, expected) => {
  expectMetrics(
    {
      id: 'fraud-review',
      rate: 0.5,
      limit: 3,
      fraudShare: 0.5,
      median: 100,
      sigma: 0,
      separation: 0,
      skill: 0,
      reviewSeconds: 5,
      settleSeconds: 4,
      ...setup,
    },
    expected,
  );
});

// Patients of level 2 arrive at 10, 20 and 30 min, need 25 min each and should wait at most 15. The run has 100 min.
it.each<Example>([
  [
    {},
    {
      'wait-2': 15,
      'in-time': 200 / 3,
      helped: 200 / 3,
      busy: 75,
      sensitivity: 100,
      correct: 100,
      waiting: 0,
      isDone: 1,
    },
  ],
  [{ seconds: 44 * 60 }, { helped: 100, waiting: 1, isDone: 0 }],
  [{ seconds: 46 * 60 }, { helped: 50 }],
  [{ callAt: 0.99 }, { sensitivity: 0, helped: 0 }],
  [{ prevalence: 0.1 }, { specificity: 100, correct: 100, helped: 200 / 3, misdiagnosed: 0 }],
  [
    { prevalence: 0.1, callAt: 0.05 },
    { specificity: 0, correct: 0, helped: 0, misdiagnosed: 100 },
  ],
  [
    { worseMinutes: [[8, 12]] },
    // The third patient dies after 20 min.
    {
      worsened: 200 / 3,
      lost: 1,
      'wait-2': (0 + 15 + 20) / 3,
      'unseen-2': 100 / 3,
      helped: 200 / 3,
      busy: 50,
      waiting: 0,
    },
  ],
  [
    { limit: 1, commands: outage(15 * 60, 18 * 60) },
    { 'wait-2': 3, 'in-time': 100, busy: 3000 / (100 - 3), waiting: 0 },
  ],
  [
    { limit: 2, commands: outage(40 * 60, 42 * 60) },
    { 'wait-2': 8.5, 'in-time': 50, busy: 5500 / (100 - 2) },
  ],
  [
    { limit: 1, agents: 2, commands: outage(15 * 60, 90 * 60) },
    { 'wait-2': 0, busy: 3000 / (200 - 75) },
  ],
  [
    { limit: 2, agents: 2, readers: 3 },
    { busy: 28, sent: 4, isDone: 1 },
  ],
  // A second opinion is awaited for two hours.
  [{ limit: 1, agents: 2, readers: 2, commands: outage(1, 1e5), seconds: 154 * 60 }, { isDone: 0 }],
  [{ limit: 1, agents: 2, readers: 2, commands: outage(1, 1e5), seconds: 156 * 60 }, { isDone: 1 }],
  [{ limit: 1, commands: change(80 * 60, 'limit', 2) }, { busy: 35 }],
])('triage with %j', (setup, expected) => {
  expectMetrics(
    {
      id: 'triage',
      seconds: 6000,
      perHour: 6,
      limit: 3,
      shares: [[0, 1]],
      minutes: [[25]],
      worseMinutes: [[0]],
      prevalence: 0.5,
      ...setup,
    },
    expected,
  );
});

// With normal evidence, the truth is 2 and the signals are 2.5, 3 and 4, with precisions of 4, 1 and ¼.
const normal = { evidence: 'normal', order: 'at-once', prior: 2, unequal: 2 };
const apart: Command[] = [{ do: 'partition', time: 0, groups: [0, 1, 2] }];
it.each<Example>([
  [
    { tie: 'own' },
    {
      seconds: 3.2,
      'signals-used': 2,
      right: 100,
      'calls-right': 100,
      against: 0,
      'wrong-cascades': 0,
      error: 0,
      bytes: 2 * (65 + 66),
      isDone: 1,
    },
  ],
  [{ order: 'at-once' }, { seconds: 1.1, 'signals-used': 3, sent: 4 }],
  [
    { limit: 0, seconds: 20 },
    { questions: 4, isDone: 0 },
  ],
  [{ commands: change(50, 'limit', 3) }, { questions: 3 }],
  [{ ...normal, combine: 'precision' }, { error: (14 / 5.5 - 2) ** 2 }],
  [
    { ...normal, order: 'sequence' },
    { error: (14 / 5.5 - 2) ** 2, 'signals-used': 3 },
  ],
  [{ ...normal, combine: 'equal' }, { error: (9.5 / 3 - 2) ** 2 }],
  [{ ...normal, combine: 'median' }, { error: 1 }],
  [{ ...normal, combine: 'median', agents: 2 }, { error: 1.25 ** 2 }],
  [{ ...normal, combine: 'median', shared: 0.36 }, { error: (0.8 + 0.6) ** 2 }],
  [
    { ...normal, combine: 'best' },
    { error: 0.25, 'signals-used': 1 },
  ],
  // A timeout is 20 analyses and 40 latencies. A speaker is skipped at the sixth.
  [
    { commands: apart, order: 'at-once' },
    { seconds: 24, 'signals-used': 1 },
  ],
  [{ commands: apart }, { seconds: 1 + 2 * 6 * 24, 'signals-used': 1, sent: 24 }],
])('analysts with %j', (setup, expected) => {
  expectMetrics({ id: 'analysts', agents: 3, seconds: 600, limit: 2, ...setup }, expected);
});

// Both jobs go from machine 0 to machine 1. The first takes 3 and 2 units of 2 s, and the second 1 and 5.
it.each<Example>([
  [
    {},
    { makespan: 10, flow: 7.5, busy: 27.5, 'last-work': 6, 'last-wait': 4, 'earliest-finish': 20, isDone: 1 },
  ],
  [{ seconds: 4 }, { makespan: Number.NaN, waiting: 1, busy: 50, 'earliest-finish': 16, isDone: 0 }],
  [{ seconds: 12 }, { operations: 75, 'earliest-finish': 20, busy: 1400 / 24 }],
  [{ rule: 'longest' }, { makespan: 10 }],
  [{ rule: 'shortest' }, { makespan: 8, flow: 7, 'last-work': 5 }],
  [{ rule: 'most-work-left' }, { makespan: 8, sent: 0 }],
  [{ rule: 'least-next' }, { makespan: 10, sent: 8 }],
  [
    { rule: 'plan', transport: 'network' },
    { makespan: 8.05, bytes: 2 * 16 + 2 * 256 },
  ],
  [{ commands: outage(2, 6) }, { makespan: 13, interrupted: 1, busy: 2400 / (80 - 4) }],
  // The first job is sent again after 40 latencies, so the second overtakes it.
  [
    {
      transport: 'network',
      commands: [
        { do: 'isolate', time: 5, agent: 0 },
        { do: 'heal', time: 7 },
      ],
    },
    { makespan: 11.05, sent: 3 },
  ],
])('a job shop with %j', (setup, expected) => {
  expectMetrics(
    {
      id: 'job-shop',
      agents: 2,
      seconds: 40,
      shop: 'file',
      instance: '2 2\n0 3 1 2\n0 1 1 5',
      unitSeconds: 2,
      rule: 'first',
      transport: 'at-once',
      ...setup,
    },
    expected,
  );
});

// Ten harmful items are reviewed oldest first in 4.25 s each, and a visitor sees all that remain every 2 s.
it.each<Example>([
  [
    {},
    {
      'removed-bad': 2,
      'removed-good': 0,
      waiting: 7,
      harmful: 100,
      busy: 100,
      'views-before': 3,
      'bad-views': 100,
      'views-in-review': 400 / 38,
      clicks: 0,
    },
  ],
  [{ top: 0.5 }, { clicks: 1, 'views-queued': 100 }],
  [{ reviewErrs: 0.5 }, { 'removed-bad': 0, 'views-cleared': 5 }],
  [
    { reviewErrs: 0.5, badShare: 0.4 },
    { 'removed-good': 2, harmful: 0 },
  ],
  [{ reviewFrom: 0.6 }, { waiting: 0, 'views-unflagged': 100 }],
  [
    { reviewFrom: 0.6, reportsBad: 0.5 },
    { 'views-unflagged': 1000 / 39, busy: 700 / 9 },
  ],
  [{ commands: outage(1.25, 3.5) }, { 'removed-bad': 1, waiting: 8, busy: 100 }],
  // Each upload replaces the oldest item, even during its review.
  [{ uploads: 0.5 }, { 'removed-bad': 0, waiting: 9 }],
])('moderation with %j', (setup, expected) => {
  expectMetrics(
    {
      id: 'moderation',
      seconds: 9,
      catalogue: 10,
      slots: 10,
      uploads: 0,
      visits: 0.5,
      badShare: 0.5,
      separation: 0,
      top: 0.1,
      skew: 0,
      ranking: 'newest',
      order: 'first',
      reviewSeconds: 4.25,
      ...setup,
    },
    expected,
  );
});

it.each([
  { ranking: 'newest', feed: [9, 8, 7, 6] },
  // (clicks + 1) / (views + 2) is 0.89, 0.25, 0.5 and 0.58.
  { ranking: 'clicks', feed: [0, 3, 2, 1] },
  { ranking: 'clicks', cautious: true, feed: [3, 2, 0, 1] },
  // clicks / views + √(1.5 ln 100 / views) is 1.16, 1.86, infinite and 1.43.
  { ranking: 'explore', feed: [2, 1, 3, 0] },
])('a feed is ranked: %j', ({ feed, ...options }) => {
  const { state, host, values } = openLayer<ModerationState, Values>('environment', {
    environment: { id: 'moderation', catalogue: 10, slots: 4, ...options },
  });
  state.visits = 100;
  state.itemViews.fill(1000).set([100, 2, 0, 10]);
  state.itemClicks.set([90, 0, 0, 6]);
  state.cachedHarm.fill(0).set([0.6]);
  atOnce(rankFeed(state, host, values));
  expect(state.feed).toEqual(feed);
});
