/** For tests of one rule of one module, which set up its state, call it and watch what it sends. */
import { expect } from 'vitest';
import type { Host } from '../../src/engine/contract/host.ts';
import type { Value } from '../../src/engine/contract/params.ts';
import type { World } from '../../src/engine/kernel/world.ts';
import { openWorld } from '../../src/engine/open.ts';

/** Four agents on a complete graph with a latency of 0.1 s, and one update at agent 0. */
export const smallScenario = {
  version: 1,
  seed: 1,
  agents: 4,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.1 },
  protocol: { id: 'broadcast' },
  environment: { id: 'facts', limit: 1 },
};

export interface OpenLayer<S, V = Record<string, Value>> {
  world: World;
  module: World['layers'][number]['module'];
  host: Host;
  state: S;
  values: V;
}

/** Opens `smallScenario` with some fields replaced, and returns the module at `path` with its hooks' arguments. */
export function openLayer<S, V = Record<string, Value>>(path: string, overrides: object): OpenLayer<S, V> {
  const world = openWorld({ ...smallScenario, ...overrides });
  const layer = world.layer(path);
  if (!layer) throw new RangeError(`The scenario has no layer "${path}".`);
  return {
    world,
    module: layer.module,
    host: layer.host,
    state: layer.state as S,
    values: layer.values as V,
  };
}

interface SentMessage {
  time: number;
  from: number;
  to: number;
  kind: number;
  payload: unknown;
  bytes?: number;
}

/** Returns a list that grows with every message that the module passes to `send` or `route`. */
export function watchMessages(host: Host): SentMessage[] {
  const sent: SentMessage[] = [];
  for (const method of ['send', 'route'] as const) {
    const transmit = host[method].bind(host);
    host[method] = (from, to, kind, value, payload, bytes) => {
      sent.push({ time: host.now, from, to, kind, payload, bytes });
      transmit(from, to, kind, value, payload, bytes);
    };
  }
  return sent;
}

/** Compares lists to five decimals, which single precision allows. */
export function expectClose(found: ArrayLike<number> | null | undefined, expected: readonly number[]): void {
  expect(Array.from(found ?? [])).toEqual(expected.map((value) => expect.closeTo(value, 5)));
}

/** Expects the successes of independent trials to be within four standard deviations of their mean. */
export function expectBinomial(successes: number, trials: number, probability: number): void {
  expect(trials).toBeGreaterThanOrEqual(100);
  const deviation = Math.sqrt(trials * probability * (1 - probability));
  expect(Math.abs(successes - trials * probability), `${successes} of ${trials}`).toBeLessThanOrEqual(
    4 * deviation,
  );
}

/** Expects independent samples to meet a condition with the given probability. */
export function expectShare<T>(
  samples: readonly T[],
  holds: (sample: T) => boolean,
  probability: number,
): void {
  expectBinomial(samples.filter(holds).length, samples.length, probability);
}

/** Φ(1): the probability that a normal variable is less than one standard deviation above its mean. */
export const BELOW_ONE_SIGMA = 0.8413;
