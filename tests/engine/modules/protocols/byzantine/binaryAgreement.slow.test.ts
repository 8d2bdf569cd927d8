import { describe, expect, it } from 'vitest';
import { metricValues, verdictOf } from '../../../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import type { State } from '../../../../../src/engine/modules/protocols/byzantine/benOr/state.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { byzantineFaults, createWorld } from './helpers.ts';

const facts = { id: 'facts', limit: 1 };

function runToVerdict(
  protocol: Record<string, unknown>,
  agents: number,
  seed: number,
  overrides: Record<string, unknown> = {},
): World {
  const world = createWorld(protocol, agents, { seed, ...overrides }, facts);
  world.advance(600, 1e6, () => verdictOf(world).state !== 'running');
  return world;
}

const seeds = Array.from({ length: 25 }, (_, i) => i + 1);

describe.each([
  { name: 'Ben-Or, Byzantine variant', protocol: { id: 'ben-or', variant: 'byzantine' }, n: 11, f: 2 },
  { name: 'Bracha', protocol: { id: 'bracha-agreement' }, n: 7, f: 2 },
])('$name', ({ protocol, n, f }) => {
  it.each(['silent', 'equivocating', 'delaying', 'lying'])(
    'reaches agreement with f %s agents',
    (behaviour) => {
      for (const seed of seeds.slice(0, 8))
        expect(
          verdictOf(runToVerdict(protocol, n, seed, byzantineFaults(f, behaviour, 'random'))).state,
        ).toBe('agreed');
    },
  );

  it('decides a unanimous input in the first round', () => {
    for (const ones of [0, 1]) {
      const world = runToVerdict({ ...protocol, ones }, n, 1, byzantineFaults(f, 'lying', 'random'));
      expect(metricValues(world)).toMatchObject({ 'protocol.round': 1, 'protocol.ones': ones });
    }
  });

  it('reaches agreement despite message loss, duplication and reordering', () => {
    const network = { id: 'exponential', meanSeconds: 0.05, loss: 0.1, duplication: 0.1, reordering: 0.2 };
    for (const seed of seeds.slice(0, 5))
      expect(verdictOf(runToVerdict(protocol, n, seed, { network })).state).toBe('agreed');
  });

  it('too many Byzantine agents cause a violation that is detected', () => {
    const verdicts = seeds.map(
      (seed) =>
        runToVerdict(protocol, n, seed, byzantineFaults(2 * f + 1, 'equivocating', 'random')).verdict?.state,
    );
    expect(verdicts).toContain('violated');
  });
});

describe('Ben-Or, crash variant', () => {
  it('reaches agreement with just under half of the agents silent', () => {
    for (const seed of seeds.slice(0, 10))
      expect(
        verdictOf(
          runToVerdict(
            { id: 'ben-or', variant: 'crash', coin: 'common' },
            7,
            seed,
            byzantineFaults(3, 'silent'),
          ),
        ).state,
      ).toBe('agreed');
  });

  it('stalls and explains why when too many agents are silent', () => {
    const world = runToVerdict({ id: 'ben-or', variant: 'crash' }, 7, 1, byzantineFaults(4, 'silent'));
    expect(verdictOf(world)).toMatchObject({
      state: 'stalled',
      text: expect.stringContaining('only 3 honest agents'),
    });
  });
});

describe('the common coin', () => {
  it('resolves a split vote in fewer rounds than local coins', () => {
    const meanRounds = (coin: string) => {
      let sum = 0;
      for (const seed of seeds) {
        const world = runToVerdict({ id: 'ben-or', variant: 'crash', coin }, 9, seed, {
          network: { id: 'constant', meanSeconds: 0.1 },
        });
        sum += layerState<State>(world).decisions.decidedInRound.reduce(
          (latest, round) => Math.max(latest, round),
          0,
        );
      }
      return sum / seeds.length;
    };
    expect(meanRounds('common')).toBeLessThan(3);
    expect(meanRounds('local')).toBeGreaterThan(meanRounds('common'));
  });
});
