import { expect, it } from 'vitest';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { expectClose, openLayer, watchMessages } from '../../../../helpers/layers.ts';

const environment = { id: 'records', rate: 0.01 };

/** When agent 0 sends a kind of message to agent 1, if it has requests and nobody answers. A latency is 0.1 s. */
function listSendTimes(protocol: object, message: string, requests = 1): number[] {
  const { world, host, module } = openLayer('protocol', { protocol, environment });
  const sent = watchMessages(host);
  for (const agent of [1, 2, 3]) world.crash(agent);
  for (let request = 0; request < requests; request++) host.agree(0, request);
  world.advance(1.15);
  return sent
    .filter(({ to, kind }) => to === 1 && module.messages?.[kind].id === message)
    .map(({ time }) => time);
}

it.each([1, 3, 6])('a PBFT primary proposes %i batches ahead of execution', (pipeline) => {
  expect(listSendTimes({ id: 'pbft', batch: 1, pipeline }, 'pre-prepare', 8)).toHaveLength(pipeline);
});

it.each([
  // A PBFT client first asks only the primary, and a HotStuff client everyone.
  { protocol: { id: 'pbft', retryDelays: 4 }, message: 'request', times: [0.4, 0.8] },
  { protocol: { id: 'hotstuff', retryDelays: 4 }, message: 'request', times: [0, 0.4, 0.8] },
  // A replica's timers start when the request reaches it, at 0.1 s.
  { protocol: { id: 'pbft', statusDelays: 4 }, message: 'status', times: [0.5, 0.9] },
  // The second timeout is twice as long.
  { protocol: { id: 'hotstuff', timeoutDelays: 3, resendDelays: 50 }, message: 'wish', times: [0.4, 1] },
  { protocol: { id: 'hotstuff', timeoutDelays: 6, resendDelays: 3.5 }, message: 'wish', times: [0.7, 1.05] },
  // Reports sent before the crashes complete Ben-Or's first step, so its first check finds progress.
  { protocol: { id: 'ben-or', repeatDelays: 3 }, message: 'repeat', times: [0.6, 0.9] },
  { protocol: { id: 'bracha-agreement', repeatDelays: 4 }, message: 'repeat', times: [0.4, 0.8] },
])('without answers, $protocol sends $message at $times', ({ protocol, message, times }) => {
  expectClose(listSendTimes(protocol, message), times);
});

it.each([
  { id: 'ben-or', agents: 11 },
  { id: 'bracha-agreement', agents: 7 },
])('$id waits for n − f messages, so two crashes block it if f is 1', ({ id, agents }) => {
  function decides(tolerated: number): boolean {
    const { world } = openLayer('protocol', { agents, protocol: { id, tolerated, ones: 1 } });
    world.crash(0);
    world.crash(1);
    world.advance(2);
    return metricValues(world)['protocol.decided'] > 0;
  }
  expect({ one: decides(1), two: decides(2), largest: decides(0) }).toEqual({
    one: false,
    two: true,
    largest: true,
  });
});
