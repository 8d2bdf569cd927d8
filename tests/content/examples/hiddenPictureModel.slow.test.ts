import { mean, range } from 'd3';
import { describe, expect, it } from 'vitest';
import { patched } from '../../../src/analysis/studies/patched.ts';
import { hiddenPictureScenario } from '../../../src/content/examples/hiddenPictureScenario.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../src/engine/open.ts';

/** None of these was used to choose the scenario's settings. */
const SEEDS = range(901, 909);
const SECONDS = 30;
const MATCH = 'environment.match';

type Switches = Record<string, boolean>;
type Metrics = Record<string, number>;

const pairs: Record<string, { obstacle: Switches; remedy: Switches }> = {
  stragglers: { obstacle: { 'faults.0.enabled': true }, remedy: { 'learner.waits': false } },
  liars: { obstacle: { 'faults.1.enabled': true }, remedy: { 'learner.screens': true } },
  bitErrors: { obstacle: { 'faults.2.enabled': true }, remedy: { 'remedies.1.enabled': true } },
  crashes: { obstacle: { 'faults.3.enabled': true }, remedy: { 'remedies.0.enabled': true } },
};
const switches = Object.values(pairs).flatMap(({ obstacle, remedy }) => [obstacle, remedy]);

const turn = (state: 'on' | 'off', time: number, set: Switches): Command[] =>
  Object.entries(set).map(([path, on]) => ({ time, do: 'set', path, value: state === 'on' ? on : !on }));
const newPicture = (time: number): Command => ({ time, do: 'act', action: 'new-picture', agent: 0 });

/** Returns a function that advances the run and reads its metrics. */
function start(set: Record<string, Value>, commands: Command[] = []): (seconds: number) => Metrics {
  const world = openWorld(patched(hiddenPictureScenario, { 'environment.holdSeconds': 0, ...set }), commands);
  return (seconds) => {
    world.advance(seconds);
    expect(world.verdict).toBeNull();
    return metricValues(world);
  };
}

const results = new Map<string, Metrics>();

function measure(seed: number, ...sets: Switches[]): Metrics {
  const key = JSON.stringify([seed, sets]);
  const metrics = results.get(key) ?? start(Object.assign({ seed }, ...sets))(SECONDS);
  results.set(key, metrics);
  return metrics;
}

const meanOf = (metric: string, ...sets: Switches[]): number =>
  mean(SEEDS, (seed) => measure(seed, ...sets)[metric]) ?? Number.NaN;

describe.each(SEEDS)('on seed %i', (seed) => {
  it('all agents find the picture', () => {
    expect(measure(seed)['environment.have']).toBe(48);
  });

  it.each(Object.entries(pairs))(
    '%s hurt from the start, and the remedy helps',
    (_name, { obstacle, remedy }) => {
      const hurt = measure(seed, obstacle)[MATCH];
      expect(hurt).toBeLessThan(measure(seed)[MATCH] - 15);
      expect(measure(seed, obstacle, remedy)[MATCH]).toBeGreaterThan(hurt + 10);
    },
  );

  it.each(Object.entries(pairs))(
    '%s and the remedy switch on and off in a run',
    (_name, { obstacle, remedy }) => {
      const at = start({ seed }, [
        ...turn('on', 10.5, obstacle),
        newPicture(10.5),
        ...turn('on', 20.5, remedy),
        newPicture(20.5),
        ...turn('off', 30.5, remedy),
        newPicture(30.5),
        ...turn('off', 40.5, obstacle),
        newPicture(40.5),
      ]);
      // The first gradients after 40.5 s are ready for the round at 42 s, so ten steps are done at 51 s.
      const [before, hurt, helped, hurtAgain, after] = [10, 20, 30, 40, 51].map((time) => at(time)[MATCH]);
      expect(Math.max(hurt, hurtAgain)).toBeLessThan(Math.min(before, helped) - 5);
      expect(after).toBeCloseTo(before, 6);
    },
  );

  it('liars spoil a learned picture, and dropping outliers brings it back', () => {
    const at = start({ seed }, [
      ...turn('on', 30, pairs.liars.obstacle),
      ...turn('on', 50, pairs.liars.remedy),
    ]);
    expect(at(50)['environment.have']).toBeLessThan(36);
    expect(at(80)['environment.have']).toBeGreaterThan(40);
  });
});

describe('the price of a remedy', () => {
  const { stragglers, liars, bitErrors, crashes } = pairs;

  it('without waiting, stragglers still cost about 1 point', () => {
    const points = meanOf(MATCH) - meanOf(MATCH, stragglers.obstacle, stragglers.remedy);
    expect(points).toBeCloseTo(1, 0);
  });

  it('dropping outliers costs nothing in the whole grid, and about 2 points after crashes', () => {
    expect(meanOf(MATCH) - meanOf(MATCH, liars.remedy)).toBeCloseTo(0, 0);
    expect(meanOf(MATCH, crashes.obstacle) - meanOf(MATCH, crashes.obstacle, liars.remedy)).toBeCloseTo(2, 0);
  });

  it('correcting bits takes 16% more bytes', () => {
    expect(meanOf('world.bytes', bitErrors.obstacle, bitErrors.remedy) / meanOf('world.bytes')).toBeCloseTo(
      1.16,
      2,
    );
  });

  it('reconnecting uses about 40 repair links', () => {
    expect(meanOf('remedies.0.joined', crashes.obstacle, crashes.remedy)).toBeCloseTo(40, -1);
  });
});

it('runs with all 256 settings of the switches, and on into the opposite setting', () => {
  for (const bits of range(256)) {
    const isOn = (index: number): boolean => ((bits >> index) & 1) === 1;
    const set = Object.assign(
      { agents: 12, seed: SEEDS[bits % SEEDS.length] },
      ...switches.filter((_, i) => isOn(i)),
    );
    const at = start(
      set,
      switches.flatMap((one, i) => turn(isOn(i) ? 'off' : 'on', 3.5, one)),
    );
    for (const seconds of [3, 6]) expect(at(seconds)[MATCH], `setting ${bits}`).toBeGreaterThanOrEqual(0);
  }
});

it('runs as if the obstacles and remedies were absent while they are off', () => {
  const bare = openWorld({ ...hiddenPictureScenario, faults: [], remedies: [] });
  bare.advance(5);
  const { [MATCH]: match, 'world.bytes': bytes } = metricValues(bare);
  expect(start({})(5)).toMatchObject({ [MATCH]: match, 'world.bytes': bytes });
});

it.each([turn('on', 2.5, pairs.stragglers.remedy), turn('off', 2.5, pairs.stragglers.obstacle)])(
  'ends a long round as soon as $path changes',
  (command) => {
    const at = start(pairs.stragglers.obstacle, [command]);
    expect([2, 3, 4].map((seconds) => at(seconds)['learner.rounds'])).toEqual([0, 1, 2]);
  },
);

it('keeps the queues short when everyone shares without waiting', () => {
  const sent = (skipsBacklog: boolean): number =>
    start({ 'topology.links': 'all', 'learner.waits': false, 'learner.skipsBacklog': skipsBacklog })(3)[
      'world.sent'
    ];
  expect([sent(true), sent(false)]).toEqual([48 * 47, 4 * 48 * 47]);
});

it('stays stable where repairs give an agent more senders than it has links', () => {
  const { obstacle, remedy } = pairs.crashes;
  expect(start({ seed: 8, ...obstacle, ...remedy })(150)['environment.have']).toBe(24);
});
