import { afterEach, expect, it, vi } from 'vitest';
import { Transport } from '../../src/engine/kernel/transport/transport.ts';
import { World } from '../../src/engine/kernel/world.ts';
import { Chance } from '../../src/engine/math/chance.ts';
import { openWorld } from '../../src/engine/open.ts';
import { Thread } from '../../src/analysis/studies/thread.ts';
import type { Resumable } from '../../src/engine/contract/resumable.ts';
import { metricValues } from '../../src/engine/kernel/outcome.ts';
import { Session } from '../../src/engine/session/session.ts';
import { assemble } from '../../src/worker/session/service.ts';
import { rowOf } from '../../src/node/tools/rowOf.ts';
import { LayerHost } from '../../src/engine/kernel/host/layerHost.ts';

/** A slice budget that has already expired, so that the thread pauses at every yield. */
const NO_TIME = -1;
const SECONDS = 4;

const base = {
  ...{ version: 1, seed: 1, agents: 40, topology: { id: 'complete' }, network: { id: 'exponential' } },
  ...{ protocol: { id: 'flooding' }, environment: { id: 'facts', limit: 1 } },
};
const dataset = { ...base, environment: { id: 'dataset', source: 'line', samples: 200, features: 1 } };
const regular = {
  ...base,
  agents: 500,
  topology: { id: 'random-regular', degree: 200 },
  protocol: { id: 'gossip' },
};
const rounds = { ...base, protocol: { id: 'linear-consensus' } };
const heartbeats = { ...base, protocol: { id: 'heartbeat' } };
const witnesses = {
  ...base,
  environment: { id: 'facts', limit: 1, witnesses: 1 },
  protocol: { id: 'broadcast' },
};
const learners = { ...dataset, agents: 4, learner: { id: 'gossip-learning' } };

const team = {
  ...base,
  agents: 400,
  environment: { id: 'tasks', limit: 1, steps: 1 },
  architecture: {
    id: 'decentralized',
    tries: 'all',
    budgetFor: 'each',
    contextTokens: 0,
    turnSeconds: 1,
    firstTurn: 1,
  },
};
const longTask = {
  ...team,
  agents: 20,
  environment: { id: 'tasks', limit: 2, steps: 200, shape: 'apart' },
  architecture: { ...team.architecture, turnSeconds: 0.1 },
};
const feed = { ...base, environment: { id: 'moderation', catalogue: 5000, ranking: 'chance' } };
const bursts = {
  ...base,
  environment: { id: 'tasks', arrivals: 'regular', burst: 20, meanSeconds: 0.1, limit: 0 },
};
const server = {
  ...base,
  agents: 1,
  environment: { id: 'dataset', samples: 2000, features: 49, classes: 10, batch: 1000 },
  learner: { id: 'fedavg', localSteps: 2 },
};

const run = { run: 0, seed: 1, design: 'one', values: {} };
const createStudy = (scenario: object) => ({
  ...{ scenario, vary: {}, designs: { one: {} }, seeds: 1, seconds: SECONDS },
  measure: ['world.sent', 'world.delivered'],
});

function runInSession(scenario: object, onPause = (): void => undefined) {
  const takeEveryPause = <T>(work: Resumable<T>): T => {
    for (;;) {
      onPause();
      const step = work.next();
      if (step.done) return step.value;
    }
  };
  const session = new Session(takeEveryPause(assemble(scenario)), [], { now: () => 0, isLate: () => true });
  takeEveryPause(session.start());
  takeEveryPause(session.seek(SECONDS));
  return session.world;
}

async function runInStudy(scenario: object, onPause = (): void => undefined) {
  const thread = new Thread();
  await thread.open(1, createStudy(scenario));
  for (;;) {
    onPause();
    const [row] = await thread.work(1, [run], NO_TIME);
    if (row) return row;
  }
}

afterEach(() => void vi.restoreAllMocks());

const sends = () => vi.spyOn(Transport.prototype, 'send');
const broadcasts = () => vi.spyOn(Transport.prototype, 'sendMany');

it.each([
  ['generating a few training samples', dataset, () => vi.spyOn(Chance.prototype, 'normal'), 520],
  ['drawing part of a random graph', regular, () => vi.spyOn(Chance.prototype, 'below'), 8200],
  ['one agent’s messages in a round', rounds, sends, 39],
  ['part of one agent’s heartbeats', heartbeats, sends, 16],
  ['one witness’s initial broadcast', witnesses, broadcasts, 2],
  [
    'the messages of part of a team',
    team,
    () => vi.spyOn(LayerHost.prototype, 'reportDirectMessage'),
    32 * 399,
  ],
  ['one round of a long task', longTask, () => vi.spyOn(LayerHost.prototype, 'execute'), 20],
  ['a part of a feed', feed, () => vi.spyOn(Chance.prototype, 'uniform'), 1100],
  ['one task of a burst', bursts, () => vi.spyOn(LayerHost.prototype, 'offer'), 1],
  ['a part of a gradient', server, () => vi.spyOn(Chance.prototype, 'at'), 100],
  ['a few events', base, () => vi.spyOn(World.prototype, 'count'), 8],
])('sessions and studies pause after %s', async (_, scenario, spyOn, limit) => {
  const spy = spyOn();
  for (const runScenario of [runInSession, runInStudy]) {
    let [maxPerSlice, total] = [0, 0];
    const onPause = (): void => {
      maxPerSlice = Math.max(maxPerSlice, spy.mock.calls.length);
      total += spy.mock.calls.length;
      spy.mockClear();
    };
    await runScenario(scenario, onPause);
    onPause();
    expect(total).toBeGreaterThan(10 * limit);
    expect(maxPerSlice).toBeLessThanOrEqual(limit);
  }
});

it.each(Object.entries({ rounds, beats: heartbeats, learners, feed, bursts, server }))(
  '%s give the same result with every pause and with none',
  async (_, scenario) => {
    const paused = runInSession(scenario);
    const unpaused = openWorld(scenario);
    unpaused.advance(paused.now);
    expect(metricValues(paused)).toEqual(metricValues(unpaused));
    expect(await runInStudy(scenario)).toEqual(rowOf(createStudy(scenario), run));
  },
);

it('an oversized scenario is refused with its size before it runs', () => {
  const environment = { id: 'dataset', samples: 2000, features: 64 };
  expect(() => runInSession({ ...base, environment })).toThrow('needs 6 million numbers');
});
