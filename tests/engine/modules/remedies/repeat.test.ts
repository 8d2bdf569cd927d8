import { describe, expect, it } from 'vitest';
import type { Host } from '../../../../src/engine/contract/host.ts';
import { defineProtocol } from '../../../../src/engine/contract/protocol.ts';
import { metricValues } from '../../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../../src/engine/kernel/world.ts';
import { openWorld } from '../../../../src/engine/open.ts';
import { layerState } from '../../../../src/extras/evidence/layerState.ts';

const scenario = (protocol: string, environment: object, loss: number, remedies?: object[]) => ({
  version: 1,
  seed: 3,
  agents: 8,
  topology: { id: 'complete' },
  protocol: { id: protocol },
  environment,
  network: { id: 'uniform', meanSeconds: 0.05, loss, duplication: loss / 2 },
  ...(remedies ? { remedies } : {}),
});

/** Agent 0 sends the numbers 0, 1, 2, … to agent 1. The state lists them in order of delivery. */
const counting = (count: number) =>
  defineProtocol<Record<string, never>, number[]>({
    id: 'counting',
    label: 'Counting',
    summary: 'A test protocol.',
    source: 'This test.',
    params: {},
    messages: [{ id: 'number', label: 'Number', glyph: 'payload' }],
    init: () => [],
    begin(_received, host: Host) {
      for (let i = 0; i < count; i++) host.send(0, 1, 0, i);
    },
    receive: (received, _host, _values, _to, _from, _kind, value) => void received.push(value),
  });

function sendNumbers(
  remedy: object,
  seconds: number,
  crashes: number[] = [],
): { world: World; received: number[] } {
  const commands = crashes.flatMap((agent, i) => [
    { time: 1 + i, do: 'crash' as const, agent },
    { time: 1.5 + i, do: 'restart' as const, agent },
  ]);
  const lossy = scenario('flooding', { id: 'facts', limit: 1 }, 0.4, [{ id: 'repeat', ...remedy }]);
  const world = openWorld(lossy, commands, { protocol: counting(100) });
  world.advance(seconds);
  return { world, received: layerState<number[]>(world) };
}

const range = (count: number): number[] => Array.from({ length: count }, (_, i) => i);

describe('retransmission (ARQ)', () => {
  it('completes a broadcast at 40% loss', () => {
    const reached = (remedies?: object[]): number => {
      const world = openWorld(scenario('broadcast', { id: 'facts', limit: 1 }, 0.4, remedies));
      world.advance(60);
      return world.items.reached[0];
    };
    expect(reached()).toBeLessThan(8);
    expect(reached([{ id: 'repeat' }])).toBe(8);
  });

  it('unblocks two-phase commit under loss, and counts its extra messages', () => {
    const decided = (remedies?: object[]) => {
      const records = { id: 'records', rate: 10, limit: 20 };
      const world = openWorld(scenario('two-phase-commit', records, 0.2, remedies));
      world.advance(60);
      return metricValues(world);
    };
    expect(decided()['environment.decided']).toBeLessThan(60);
    const withArq = decided([{ id: 'repeat' }]);
    expect(withArq['environment.decided']).toBe(100);
    expect(withArq['remedies.0.mended']).toBeGreaterThan(0);
    expect(withArq['world.sent']).toBeGreaterThan(
      withArq['remedies.0.repeats'] + withArq['remedies.0.receipts'],
    );
  });

  it.each(['selective', 'back', 'wait'])('delivers each message exactly once (%s)', (scheme) => {
    const { received } = sendNumbers({ scheme }, 1000);
    expect(received.toSorted((a, b) => a - b)).toEqual(range(100));
  });

  it('delivers each message exactly once with backoff', () => {
    const { received } = sendNumbers({ backoffSeconds: 0.1 }, 1000);
    expect(received.toSorted((a, b) => a - b)).toEqual(range(100));
  });

  it('delivers in order with in-order delivery or go-back-N, but not otherwise', () => {
    expect(sendNumbers({ scheme: 'selective', inOrder: true }, 1000).received).toEqual(range(100));
    expect(sendNumbers({ scheme: 'back' }, 1000).received).toEqual(range(100));
    expect(sendNumbers({ scheme: 'selective' }, 1000).received).not.toEqual(range(100));
  });

  it('recovers from a receiver crash, but loses the send buffer in a sender crash', () => {
    const after = sendNumbers({}, 1000, [1]).received;
    expect(new Set(after)).toEqual(new Set(range(100)));
    expect(sendNumbers({ window: 1 }, 1000, [0]).received.length).toBeLessThan(100);
  });

  it('gives up after the maximum retransmissions and counts the abandoned messages', () => {
    const cut = scenario('flooding', { id: 'facts', limit: 1 }, 0, [{ id: 'repeat', repeats: 3 }]);
    const world = openWorld(cut, [{ time: 0, do: 'cut', from: 0, to: 1 }], { protocol: counting(20) });
    world.advance(1000);
    const { 'remedies.0.given-up': lost, 'remedies.0.repeats': repeats } = metricValues(world);
    expect([lost, repeats > 0, world.queue.size]).toEqual([20, true, 0]);
  });

  it('warns that it only adds overhead on a lossless network', () => {
    const lossless = { ...scenario('broadcast', { id: 'facts' }, 0, [{ id: 'repeat' }]) };
    expect(openWorld(lossless).warnings).toEqual([
      'This scenario has no message loss, so acknowledgements only add overhead.',
    ]);
    expect(openWorld(scenario('broadcast', { id: 'facts' }, 0.1, [{ id: 'repeat' }])).warnings).toEqual([]);
  });
});
