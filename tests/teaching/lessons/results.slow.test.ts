import { describe, expect, it } from 'vitest';
import { builtInLessons } from '../../../src/teaching/lessons/library/index.ts';
import { benchmarks } from '../../../src/content/questions/architecture/paper.ts';
import { sampled } from '../../helpers/sample.ts';
import { expectOnMostSeeds } from '../../helpers/seeds.ts';
import { briefStatements } from './briefStatements.ts';
import { challengeOf, check, crash, type Probe, probe, withSeed } from './helpers.ts';

const success = 'environment.allRight';
const correct = 'environment.stepsRight';
const tokens = 'environment.tokens';
const latency = 'environment.sojourn';
const allKnow = 'environment.allKnow';
const coverage = 'environment.spread';
const committed = 'protocol.committed';
const solved = 'environment.success';
const cents = 'environment.cost';
const match = 'environment.match';
const have = 'environment.have';
const single = { pinned: 'Single agent' };
const manyAttempts = (set = {}) => ({ at: 750, set: { agents: 64, ...set } });

const above = (value: number, bound: number): void => expect(value).toBeGreaterThan(bound);
const below = (value: number, bound: number): void => expect(value).toBeLessThan(bound);
function between(value: number, low: number, high: number): void {
  above(value, low);
  below(value, high);
}

/** The results that each step's text, answer and notes state, by the step's title. */
const statements: Record<string, (probe: Probe) => void | Promise<void>> = {
  'A task that divides'({ read }) {
    const gain = (set = {}) => read(success, { set }) - read(success, { ...single, set });
    above(gain(), 10);
    above(read(tokens), read(tokens, single));
    below(Math.abs(gain({ 'architecture.overlook': 0 })), gain() / 3);
  },
  'A task that does not'({ read }) {
    const gap = (set = {}) => read(success, single) - read(success, { set });
    above(gap(), 10);
    above(read(tokens), read(tokens, single));
    expect(read('architecture.handoffs')).toBe(2);
    below(gap({ 'architecture.stateLoss': 0 }), gap() / 2);
    expect(read('architecture.stateLost', { set: { 'architecture.dividesChains': false } })).toBe(0);
  },
  'What real LLM teams did'() {
    const signs = (name: string) =>
      Object.values(benchmarks.find(({ label }) => label === name)?.changes ?? {}).map(Math.sign);
    expect(signs('Finance-Agent')).toEqual([1, 1, 1, 1]);
    expect(signs('PlanCraft')).toEqual([-1, -1, -1, -1]);
  },
  'Growing the team'({ scale }) {
    above(scale(correct, 6), Math.max(scale(correct, 2), scale(correct, 24)) + 10);
    const centralized = (agents: number) => scale(correct, agents, { pinned: 'Centralized' });
    between(centralized(24) - centralized(12), -2, 2);
    const set = { 'environment.deadlineSeconds': 24 };
    between(scale(correct, 6, { set }) - scale(correct, 1, { set, pinned: 'Single agent' }), -5, 5);
  },
  async 'Size the team'({ meets, read }) {
    expect(await meets({ agents: 4 })).toEqual([false, true]);
    expect(await meets({ agents: 6 })).toEqual([true, true]);
    expect(await meets({ agents: 10 })).toEqual([true, false]);
    const longRun = (agents: number) => read(success, { set: { agents }, at: 4000 });
    between(longRun(13) - longRun(5), -6, 6);
  },

  'Sixty-four voters'({ read }) {
    between(read(solved, { set: { agents: 1 } }), 62, 66);
    between(read(solved, manyAttempts()), 68, 75);
    above(read(solved, manyAttempts({ 'environment.equalTasks': true })), 98);
  },
  'Finding and choosing'({ read }) {
    above(read(solved, manyAttempts()), 95);
    below(read(solved, manyAttempts({ 'architecture.testCatches': 0.5 })), 84);
  },
  'Ten cheap or one strong'({ read }) {
    between(read(solved), 62, 67);
    between(read(solved, { pinned: 'Strong model' }), 75, 79);
    between(read(solved, { pinned: 'Cascade' }), 70, 76);
    between(read(cents, { pinned: 'Cascade' }), 5.5, 6.5);
    above(read(cents, { pinned: 'Cascade', set: { 'environment.strongPrice': 3 } }), 3);
  },
  'Debate or vote'({ read }) {
    between(read(solved) - read(solved, { pinned: 'Vote' }), -2.5, 2.5);
    above(read(solved, { set: { 'architecture.persuasion': 3 } }), read(solved, { pinned: 'Vote' }) + 3);
  },
  async 'Stop paying early'({ meets }) {
    expect(await meets({ agents: 5 })).toEqual([false, true]);
    expect(await meets({ 'architecture.strategy': 'lead' })).toEqual([true, false]);
    expect(await meets({ agents: 5, 'architecture.strategy': 'checker' })).toEqual([true, true]);
  },

  'Six machines, two designs'({ read }) {
    for (const set of [undefined, { 'network.meanSeconds': 0.001 }])
      above(read(latency, { set }), 1.2 * read(latency, { set, pinned: 'Monolith' }));
    const set = { 'network.meanSeconds': 0.001 };
    const gap = (metric: string) => read(metric, { set }) - read(metric, { set, pinned: 'Monolith' });
    above(gap('environment.latency-queueing'), 0.9 * gap(latency));
  },
  'A hot service'({ read }) {
    above(read('architecture.load'), 1);
    below(read(latency, { set: { 'architecture.allocation': 'load' } }), read(latency) / 4);
  },
  'Where each design wins'({ curve }) {
    const monolithLead = (at: number, query?: string) => curve('three', at, query) - curve('one', at, query);
    for (const at of [3, 6, 12, 24, 48]) below(monolithLead(at, 'memory=8'), -50);
    for (const at of [3, 6]) above(monolithLead(at, 'memory=16'), 2);
    between(monolithLead(48, 'memory=16'), -1, 1);
    for (const design of ['one', 'three'])
      above(curve(design, 6, 'memory=16&deploy=all-at-once'), curve(design, 6, 'memory=16'));
  },
  'A bug in optional code'({ curve }) {
    above(curve('one', 12), 5 * curve('three', 12));
  },
  'A two-second spike'({ read }) {
    above(read('environment.availability', { at: 10 }), 95);
    above(read('environment.in-system'), 50);
    below(read('environment.in-system', { pinned: 'No retries' }), 15);
  },
  async 'Survive the spike'({ meets, read }) {
    for (const [path, value] of [
      ['architecture.retries', 0],
      ['architecture.retryBudget', 0.1],
    ] as const) {
      expect((await meets({ [path]: value }))[0]).toBe(false);
      below(read('environment.in-system', { set: { [path]: value } }), 15);
    }
    expect(await meets({ 'architecture.capacity': 1 })).toEqual([false, true]);
    expect((await meets({ 'architecture.capacity': 8 }))[1]).toBe(false);
  },

  'Nothing shared'({ read }) {
    between(read('environment.throughput', { set: { agents: 48 } }), 460, 500);
  },
  'One lock'({ read }) {
    for (const agents of [32, 48]) between(read('environment.throughput', { set: { agents } }), 94, 104);
    above(read('architecture.time-locked', { set: { agents: 48 } }), 50);
  },
  'Keeping everyone up to date'({ read }) {
    between(
      read('environment.throughput', { set: { agents: 48 } }) / read('environment.throughput'),
      0.55,
      0.65,
    );
  },
  async 'Size the cluster'({ meets, read }) {
    for (const agents of [6, 24]) expect(await meets({ agents })).toEqual([false]);
    between(
      read('environment.throughput', { set: { agents: 12 } }) / read('environment.throughput'),
      1.6,
      1.9,
    );
  },

  'Ten times the agents'({ read }) {
    between(read(allKnow, { pinned: '20 agents' }), 6, 10);
    between(read(allKnow), 11, 16);
    between(read(allKnow, { pinned: '2,000 agents' }), 18, 21);
  },
  'Half the messages vanish'({ read }) {
    expect(read(coverage)).toBe(100);
    between(read(allKnow) / read(allKnow, { pinned: 'No loss' }), 1.5, 2.5);
  },
  'Who can talk to whom'({ read }) {
    expect(read(coverage)).toBe(100);
    below(read(coverage, { pinned: 'No shortcuts', at: read(allKnow) }), 66);
  },
  'Does gossip beat broadcast?'({ scale }) {
    const broadcast = (agents: number) => scale(allKnow, agents, { pinned: 'Broadcast' });
    below(broadcast(8), scale(allKnow, 8));
    above(broadcast(1000), 20 * scale(allKnow, 1000));
  },
  async 'Fast and frugal'({ meets }) {
    expect(await meets({ 'protocol.fanout': 2 })).toEqual([true, false]);
    expect(await meets({ 'protocol.fanout': 2, 'protocol.periodSeconds': 1.2 })).toEqual([true, true]);
  },
  // tests/findings/map.slow.test.ts holds the boundary that the notes give.
  'When does each one win?'({ read }) {
    const timesAt = (bandwidth: number) => {
      const set = { agents: 250, 'network.bandwidth': bandwidth };
      return [read(allKnow, { set, at: 15 }), read(allKnow, { set, at: 15, pinned: 'Broadcast' })] as const;
    };
    below(...timesAt(20_000));
    above(...timesAt(1_000_000));
  },

  'Electing a leader'({ read }) {
    expect(read('protocol.term')).toBe(1);
    above(read(committed), 0);
  },
  'The leader crashes'({ read }) {
    const sinceCrash = (metric: string) => read(metric) - read(metric, { at: 0.6 });
    above(sinceCrash('protocol.term'), 0);
    between(sinceCrash('protocol.leaderless') / sinceCrash('protocol.term'), 0.15, 0.25);
    above(read(committed), read(committed, { at: 1 }));
  },
  async 'Stop the cluster'({ meets }) {
    const servers = [0, 1, 2, 3, 4];
    const pairs = servers.flatMap((a) => servers.slice(a + 1).map((b) => [a, b]));
    for (const pair of sampled(pairs, String, 10)) {
      const others = servers.filter((server) => !pair.includes(server));
      expect(await meets({}, crash(0.6, ...pair))).toEqual([false, true]);
      expect(await meets({}, crash(0.6, ...others))).toEqual([true, true]);
    }
    expect(await meets({}, crash(0.6, 0, 1, 2, 3))).toEqual([true, false]);
    expect(await meets({ agents: 6 }, crash(0.6, 0, 1, 2))).toEqual([true, true]);
  },
  'A network partition'({ read }) {
    const during = (pinned?: string) =>
      read(committed, { pinned, at: 4.9 }) - read(committed, { pinned, at: 1.2 });
    above(during(), 10);
    expect(during('Two-phase commit')).toBe(0);
  },
  'Servers that lie'({ curve }) {
    for (const [nodes, limit] of [
      [10, 3],
      [13, 4],
    ]) {
      above(curve('agree', limit, `all=${nodes}`), 99);
      below(curve('agree', limit + 1, `all=${nodes}`), 10);
    }
  },
  'What does each guarantee cost?'({ read }) {
    const [pbft, hotstuff] = ['pbft', 'hotstuff'].map((id) => {
      const options = { set: { 'protocol.id': id, agents: 13 }, at: 5 };
      const messages = read('world.sent', options) / read('environment.answered', options);
      return { messages, latency: read('environment.median', options) };
    });
    above(pbft.messages, 2 * hotstuff.messages);
    above(hotstuff.latency, pbft.latency);
  },

  'One agent in a maze'({ read }) {
    above(read('learner.rounds', { at: 160 }) / read('environment.episodes', { at: 160 }), 200);
    between(read('environment.steps'), 13, 20);
    const lateEpisodes = (set = {}) =>
      read('environment.episodes', { set }) - read('environment.episodes', { set, at: 600 });
    above(lateEpisodes(), 1.5 * lateEpisodes({ 'learner.epsilon': 0.5 }));
  },
  'Sixteen agents compare notes'({ read }) {
    const episodes = (pinned?: string, set = {}) => read('environment.episodes', { pinned, set });
    below(episodes('No sharing'), 6);
    above(episodes(), 60);
    const stepCost = {
      'environment.board': 'own',
      'environment.map': '.......#G/..#....#./S.#....#./..#....../.....#.../.........',
      'environment.step': -1,
      'environment.goal': -1,
    };
    between(episodes(undefined, stepCost) / episodes('No sharing', stepCost), 0.9, 1.3);
  },
  async 'Talk less, learn as much'({ meets }) {
    expect(await meets({ 'learner.shareEvery': 100 })).toEqual([true, false]);
    expect(await meets({ 'learner.shareEvery': 1000 })).toEqual([false, true]);
  },
  'Learning to coordinate'({ read }) {
    const greedy = (pinned?: string, set = {}) => read('environment.greedy', { pinned, set });
    expect([greedy(), greedy('Summed values (VDN)'), greedy('Separate values (IQL)')]).toEqual([8, 7, 7]);
    expect(greedy('Summed values (VDN)', { 'learner.epsilon': 0.5 })).toBe(8);
  },
  'Sharing models, not data'({ read }) {
    const accuracy = (variation = {}) => read('learner.accuracy', { at: 10, ...variation });
    above(accuracy({ pinned: 'Even data' }), accuracy() + 5);
    above(accuracy({ set: { 'learner.participation': 1 } }), accuracy() + 3);
  },
  'One score for the whole team'({ read }) {
    const tries = (pinned?: string, set = {}) => read('environment.stepsToLearn', { pinned, set });
    between(tries('Own score'), 9, 16);
    between(tries(), 200, 590);
    below(tries(undefined, { agents: 8 }), tries() / 2);
  },

  'Different skills'({ read }) {
    const lead = (pinned?: string) => read(correct, { pinned }) - read(correct, { pinned: 'Generalists' });
    above(lead(), 10);
    below(lead('First free'), lead() / 2);
  },
  'When skills are unknown'({ read }) {
    const known = read(correct, { pinned: 'Skills known' });
    between(read(correct) - known, -3, 3);
    above(read(correct), read(correct, { pinned: 'First free' }) + 10);
    above(read(correct, { set: { 'architecture.giving': 'bids' } }), known);
  },
  'Different interests'({ read }) {
    above(read('architecture.effort', { pinned: 'Own reward' }) / read('architecture.effort'), 1.5);
    const effort = (set = {}) => read('architecture.effort', { set, at: 1100 });
    above(effort({ 'architecture.effortCost': 0 }), 1.5 * effort());
  },
  'Different honesty'({ read }) {
    between(read('remedies.0.trust-honest'), 0.65, 0.9);
    below(read('remedies.0.trust-untrustworthy'), 0.35);
  },
  async 'How suspicious should you be?'({ meets }) {
    expect(await meets({ 'remedies.0.below': 0.1 })).toEqual([false, true]);
    expect(await meets({ 'remedies.0.below': 0.3 })).toEqual([true, true]);
    expect(await meets({ 'remedies.0.below': 0.7 })).toEqual([true, false]);
  },

  'Redundancy: ask seven'({ read }) {
    above(read(correct), read(correct, single) + 10);
    between(read(correct, single), 45, 60);
    between(read(correct, { set: { agents: 3 } }), read(correct, single), read(correct));
    below(read(tokens, { set: { agents: 3 } }), read(tokens) / 2);
    between(read(tokens) / read(tokens, single), 6.5, 7.5);
  },
  'Seven copies of one mind'({ read }) {
    const diverse = { set: { 'architecture.correlation': 0 } };
    const gain = (variation = {}) => read(correct, variation) - read(correct, single);
    below(Math.abs(gain()), gain(diverse) / 4);
    between(read(tokens) / read(tokens, diverse), 0.98, 1.02);
  },
  'Error correction'({ read }) {
    below(read('environment.complete', { pinned: 'No error correction' }), 2);
    above(read('environment.complete'), 0.7 * read('environment.facts'));
  },
  async 'Cheaper than copies'({ meets }) {
    expect(await meets({ 'remedies.0.parts': 3 })).toEqual([true, true]);
    expect(await meets({ 'remedies.0.spares': 1 })).toEqual([false, true]);
    expect(await meets({ 'remedies.0.spares': 2 })).toEqual([true, false]);
  },
  Adaptation({ read }) {
    below(read('faults.0.connected', { pinned: 'No healing' }), 75);
    above(read('faults.0.connected'), 99);
  },

  'Healthcare: how many clinicians?'({ read, scale }) {
    above(read('environment.in-time', { set: { agents: 10 }, at: 64_800 }), 75);
    const onTime = (agents: number, set = {}) => scale('environment.in-time', agents, { set });
    const busy = (agents: number) => scale('environment.busy', agents);
    between(onTime(6), 20, 30);
    above(busy(6), 98);
    below(onTime(8), 90);
    above(onTime(10), 90);
    below(onTime(16) - onTime(10), 5);
    between(busy(10), 70, 80);
    between(busy(16), 42, 55);
    below(onTime(10, { 'environment.perHour': 22 }), 90);
  },
  'Manufacturing: an agent per machine'({ read }) {
    for (const agents of [1, 2, 3, 4, 5, 6]) {
      const makespan = (pinned?: string) => read('environment.makespan', { pinned, set: { agents } });
      expect([makespan(), makespan() - makespan('Most work left')].map(Math.round)).toEqual([88, 27]);
    }
    expect([read('world.sent'), read('world.sent', { set: { agents: 6 } })]).toEqual([0, 30]);
  },
  'Entertainment: more moderators'({ read, scale }) {
    const crowd = { set: { agents: 32 }, at: 220 };
    below(read('environment.bad-views', crowd), read('environment.bad-views', { at: 220 }));
    above(read('environment.removed-good', crowd), 0);
    const harmful = (agents: number, pinned?: string) => scale('environment.bad-views', agents, { pinned });
    above(harmful(1), 50);
    above(harmful(8), 0.9 * harmful(1));
    above(scale('environment.waiting', 8), 100);
    below(harmful(32), harmful(1) / 3);
    above(scale('environment.removed-good', 32), 20);
    below(harmful(1, 'Most harmful first'), harmful(16));
  },
  'Finance: the next reviewer'({ scale }) {
    const stopped = (agents: number) => scale('environment.stopped', agents);
    between(stopped(2), 65, 75);
    above(scale('environment.settled', 2), 50);
    between(stopped(4), 75, 86);
    between(stopped(32) - stopped(16), -2, 2);
    above(scale('environment.refused-honest', 16), 2 * scale('environment.refused-honest', 2));
  },
  async 'Finance: more with fewer'({ meets, read }) {
    const stopped = (set = {}) => read('environment.stopped', { set });
    above(stopped({ agents: 2, 'environment.order': 'loss' }), stopped());
    expect(await meets({})).toEqual([false, false]);
    expect(await meets({ agents: 2, 'environment.order': 'chance' })).toEqual([false, true]);
  },

  'What nobody knows alone'({ read }) {
    const sharing = (links: string) => ({ at: 8, set: { 'topology.links': links } });
    expect(read(have, { at: 30 })).toBe(48);
    expect(read(match, sharing('none'))).toBeCloseTo(14, 0);
    expect(read('learner.rounds', sharing('all'))).toBe(2);
    below(read(match, sharing('all')), read(match, { at: 8 }));
  },
  'Three slow agents'({ read }) {
    expect(read(have, { at: 30 })).toBe(0);
    above(read(have, { at: 30, set: { 'learner.waits': false } }), 45);
  },
  'Two liars'({ read }) {
    const mostNeighbours = 12;
    below(read(have, { at: 60 }), 46 - mostNeighbours);
    above(read(have, { at: 60, set: { 'learner.screens': true } }), 42);
  },
  'One bit in 500'({ read }) {
    const [plain, coded] = [false, true].map((isOn) => ({ at: 20, set: { 'remedies.1.enabled': isOn } }));
    expect(read('world.bytes', plain) / read('world.sent', plain)).toBe(392);
    below(read(match, plain), 17);
    above(read(match, coded), 75);
    expect(read('world.bytes', coded) / read('world.bytes', plain)).toBeCloseTo(1.16, 2);
  },
  'Half of them crash'({ read }) {
    below(read(match, { at: 30 }), 75);
    above(read(match, { at: 60, set: { 'remedies.0.enabled': true } }), 90);
  },
  'A server or peers'({ read }) {
    const server = { pinned: 'Central server' };
    const lateCrash = { at: 19, set: { 'faults.0.atSeconds': 20 } };
    expect(read(have, { at: 30 })).toBe(47);
    below(read(have, server), 5);
    expect(read(have, { ...server, ...lateCrash })).toBe(48);
    below(read(have, lateCrash), 48);
    below(read('world.sent', { ...server, ...lateCrash }), read('world.sent', lateCrash) / 4);
  },
  'Everything at once'({ read }) {
    const set = { ...challengeOf('whole-system').challenge?.solution?.set, 'remedies.1.checkBytes': 4 };
    below(read(match, { set }), 75);
  },
  ...briefStatements,
};

// tests/programs/check.slow.test.ts checks what the exercises state, and tour.slow.test.ts what the tour does.
// tests/content/mysteries checks the mysteries, and course.slow.test.ts the classes.
const lessons = builtInLessons.filter(
  ({ lesson }) => !lesson.tour && !lesson.steps.some((step) => step.exercise ?? step.mystery ?? step.inClass),
);

describe.each(lessons)('the results stated in lesson $id', ({ lesson }) => {
  it.each(lesson.steps)('hold in step $title', (step) => {
    const expectStatements = statements[step.title];
    return expectStatements(probe(step));
  });
});

const simulatedSteps = lessons.flatMap(({ id, lesson }) =>
  lesson.steps.filter(({ playground }) => playground).map((step) => ({ id, step })),
);

describe.each(sampled(simulatedSteps, ({ step }) => step.title, 60))('lesson $id', ({ step }) => {
  it(`states what holds on most seeds in "${step.title}"`, { timeout: 600_000 }, () =>
    expectOnMostSeeds(async (seed) => {
      await statements[step.title](probe(step, seed));
      if (!step.challenge) return;
      const seeded = withSeed(step, seed);
      expect(await check(seeded), 'without changes').toMatchObject({ isSolved: false });
      expect(await check(seeded, step.challenge.solution), 'solution').toMatchObject({ isSolved: true });
    }),
  );
});
