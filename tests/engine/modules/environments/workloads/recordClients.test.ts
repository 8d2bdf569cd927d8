import { expect, it } from 'vitest';
import { metricValues, verdictOf } from '../../../../../src/engine/kernel/outcome.ts';
import type { State } from '../../../../../src/engine/modules/environments/workloads/records/state.ts';
import { openLayer } from '../../../../helpers/layers.ts';

/** Two writes to one register, from agent 0 at 1 s and agent 1 at 2 s. The test plays the protocol. */
function openWithTwoWrites() {
  const { world, module, state, host, values } = openLayer<State>('environment', {
    agents: 2,
    environment: { id: 'records', limit: 2, keys: 1, writeShare: 1, timeoutSeconds: 5 },
  });
  const submitted: { time: number; agent: number; command: unknown }[] = [];
  host.cancel(-1, module.timers?.indexOf('arrival') ?? 0);
  host.agree = (agent, command) => submitted.push({ time: host.now, agent, command }) > 0;
  for (const agent of [0, 1]) {
    world.advance(agent + 1);
    module.inject?.(state, host, values, agent);
  }
  function commit(agent: number, writes: number[]): void {
    for (const [index, write] of writes.entries())
      module.committed?.(state, host, values, agent, index, submitted[write].command);
  }
  return { world, submitted, commit };
}

it.each([
  { order: [0, 1], verdict: 'agreed', diverging: 0, decided: 100 },
  { order: [1, 0], verdict: 'diverged', diverging: 1, decided: 0 },
])(
  'answers a client when its own replica applies its command: %j',
  ({ order, verdict, diverging, decided }) => {
    const { world, commit } = openWithTwoWrites();
    world.advance(4);
    commit(0, [0, 1]);
    expect(metricValues(world)).toMatchObject({
      'environment.throughput': 0.25,
      'environment.median': 3,
      'environment.waiting': 1,
      'environment.behind': 1,
      'environment.decided': 0,
    });
    expect(verdictOf(world).state).toBe('running');
    world.advance(6);
    commit(1, order);
    expect(metricValues(world)).toMatchObject({
      'environment.slow': 4,
      'environment.diverging': diverging,
      'environment.decided': decided,
    });
    expect(verdictOf(world).state).toBe(verdict);
    world.crash(1);
    expect(metricValues(world)['environment.diverging']).toBe(0);
    world.restart(1, true);
    expect(metricValues(world)).toMatchObject({ 'environment.behind': 1, 'environment.diverging': 1 });
  },
);

it('retries at the other replica after each timeout, which answers at once if it has applied the command', () => {
  const { world, submitted, commit } = openWithTwoWrites();
  commit(0, [1]);
  world.advance(8);
  world.set('environment.timeoutSeconds', 3);
  world.advance(10);
  expect(submitted.slice(2)).toMatchObject([
    { time: 6, agent: 1 },
    { time: 9, agent: 0 },
  ]);
  expect(metricValues(world)).toMatchObject({
    'environment.retried': 3,
    'environment.answered': 1,
    'environment.median': 5,
  });
});
