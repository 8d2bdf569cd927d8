import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../../src/engine/contract/command.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { rlScenario } from '../helpers.ts';

function measure(
  scenario: Scenario,
  metric: `${string}.${string}`,
  seconds: number,
  commands: Command[] = [],
): number {
  const world = openWorld(scenario, commands);
  world.advance(seconds);
  return metricValues(world)[metric];
}

const quadratics = { id: 'quadratics', noise: 0, start: 4 };
const line = { id: 'dataset', source: 'line', model: 'linear', batch: 0, noise: 0 };
const DISTANCE = 'learner.off-optimum';

describe('SCAFFOLD', () => {
  const learner = { id: 'scaffold', rate: 0.03 };

  it.each([0, 2])('reaches the optimum after agent %i is reset', (agent) => {
    expect(
      measure(rlScenario(quadratics, learner), DISTANCE, 200, [{ time: 30.7, do: 'forget', agent }]),
    ).toBeLessThan(1e-6);
  });

  it('keeps no bias from requests that overtook each other', () => {
    const scenario = rlScenario(quadratics, learner, { network: { id: 'exponential', meanSeconds: 0.6 } });
    expect(
      measure(scenario, DISTANCE, 250, [{ time: 80, do: 'set', path: 'network.meanSeconds', value: 0.01 }]),
    ).toBeLessThan(1e-6);
  });

  it('equals FedAvg if one agent has all the data', () => {
    const [corrected, plain] = ['scaffold', 'fedavg'].map((id) =>
      measure(rlScenario({ ...line, split: 'one' }, { id }), DISTANCE, 6),
    );
    expect(corrected).toBeCloseTo(plain, 9);
  });
});

it.each(['fedavg', 'scaffold', 'parameter-server'])('%s keeps its model while the server is frozen', (id) => {
  const commands: Command[] = [
    { time: 0, do: 'freeze', agent: 0 },
    { time: 10.5, do: 'freeze', agent: 0, value: false },
  ];
  const [initial, frozen, resumed] = [0, 10, 40].map((seconds) =>
    measure(rlScenario(quadratics, { id, rate: 0.01 }), DISTANCE, seconds, commands),
  );
  expect(frozen).toBe(initial);
  expect(resumed).toBeLessThan(initial / 2);
});

it('warns if training and the round trip each fit in a round, but not together', () => {
  const warnings = (stepSeconds: number): string[] =>
    openWorld(rlScenario(quadratics, { id: 'fedavg', stepSeconds })).warnings;
  expect(warnings(0.09)).toEqual([expect.stringContaining('longer than a round')]);
  expect(warnings(0.07)).toEqual([]);
});

describe('the parameter server', () => {
  const paced = (pace: string): Scenario =>
    rlScenario(quadratics, { id: 'parameter-server', pace, rate: 0.01, unsteadiness: 0 });

  it('opens the barrier when the last missing worker crashes', () => {
    const commands: Command[] = [
      { time: 0, do: 'slow', agent: 2, value: 20 },
      { time: 3, do: 'crash', agent: 2 },
    ];
    expect(measure(paced('together'), 'learner.rounds', 2.9, commands)).toBe(0);
    expect(measure(paced('together'), 'learner.rounds', 3, commands)).toBe(1);
  });

  it.each<[string, Command[]]>([
    [
      'bounded',
      [
        { time: 5, do: 'crash', agent: 2 },
        { time: 40, do: 'restart', agent: 2 },
      ],
    ],
    ['bounded', [{ time: 40, do: 'forget' }]],
    ['together', [{ time: 40, do: 'forget' }]],
  ])('keeps its %s pace after %j', (pace, events) => {
    const countRounds = (commands: Command[]): number =>
      measure(paced(pace), 'learner.rounds', 60, commands) -
      measure(paced(pace), 'learner.rounds', 40, commands);
    expect(countRounds(events)).toBeGreaterThan(0.85 * countRounds([]));
  });
});

it('gossip learning with top-k agrees on every weight', () => {
  expect(
    measure(
      rlScenario({ ...line, samples: 4 }, { id: 'gossip-learning', compression: 'top-k', rate: 0.05 }),
      DISTANCE,
      500,
    ),
  ).toBeLessThan(0.05);
});
