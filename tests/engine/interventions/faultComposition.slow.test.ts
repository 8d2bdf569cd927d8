// Faults and sliders compose: at any time, two faults together do what each does alone.
import { expect, test } from 'vitest';
import type { Command } from '../../../src/engine/contract/command.ts';
import { plainScenario } from '../../../src/engine/contract/demo.ts';
import type { Choice } from '../../../src/engine/contract/scenario.ts';
import { load, save } from '../../../src/engine/kernel/snapshot.ts';
import type { World } from '../../../src/engine/kernel/world.ts';
import { Chance } from '../../../src/engine/math/chance.ts';
import { faults } from '../../../src/engine/modules/faults/index.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { trialCount } from '../../helpers/sample.ts';

const AGENTS = [0, 1, 2, 3];
const SECONDS = 20;
const NETWORK_KEYS = ['loss', 'duplication', 'reordering'] as const;

const scheduled = [...faults.values()].filter(({ timing }) => timing).map(({ id }) => id);

const open = (list: Choice[], commands: Command[] = [], seed = 1): World =>
  openWorld(
    {
      ...plainScenario,
      seed,
      agents: AGENTS.length,
      environment: { id: 'facts', updates: false },
      faults: list,
    },
    commands,
  );

/** Everything that a fault can do, as numbers that are 0 in a healthy system. */
function readHarm({ alive, traits, links, noise, transport }: World): number[] {
  const { errorRates } = noise.save();
  const perAgent = AGENTS.flatMap((agent) => [
    !alive[agent],
    Math.abs(traits.speed[agent] - 1) > 1e-9,
    errorRates.has(agent),
    ...AGENTS.map((other) => links.blocked(agent, other)),
  ]);
  return [...perAgent.map(Number), ...NETWORK_KEYS.map((key) => transport.values[key])];
}

function drawCase(ids: string[], seed: number): { list: Choice[]; commands: Command[] } {
  const chance = new Chance(seed, ids.join());
  const upTo = (most: number): number => most * (0.05 + 0.95 * chance.uniform());
  const set = (path: string, value: number | boolean): Command => ({
    time: upTo(SECONDS),
    do: 'set',
    path,
    value,
  });
  const list = ids.map((id) => ({
    id,
    law: ['random', 'regular', 'once'][chance.below(3)],
    atSeconds: upTo(4),
    betweenSeconds: upTo(4),
    lastsSeconds: upTo(10),
    ...(faults.get(id)?.params.many && { many: 2 }),
  }));
  const commands = ids.flatMap((_, i) => [
    set(`faults.${i}.enabled`, false),
    set(`faults.${i}.enabled`, true),
    set(`faults.${i}.lastsSeconds`, upTo(10)),
    set(`faults.${i}.betweenSeconds`, upTo(4)),
    set(`faults.${i}.untilSeconds`, upTo(2 * SECONDS)),
  ]);
  return { list, commands: [...commands, ...NETWORK_KEYS.map((key) => set(`network.${key}`, upTo(0.5)))] };
}

/** A restart cures a hang, by definition, and both a crash and a hang end in one. */
const curesHang = (a: string, b: string): boolean => a === 'hang' && (b === 'crash' || b === 'hang');

const pairs = scheduled
  .flatMap((a) => scheduled.map((b) => [a, b]))
  .filter(([a, b]) => !curesHang(a, b) && !curesHang(b, a));

test.each(pairs)('%s and %s compose, also under clock skew and across snapshots', (...ids) => {
  for (let seed = 1; seed <= trialCount(1, 8); seed++) {
    const { list, commands } = drawCase(ids, seed);
    const without = (...off: number[]): World =>
      open(
        list.map((fault, i) => ({ ...fault, enabled: !off.includes(i) })),
        commands.filter(({ path }) => !off.some((i) => path === `faults.${i}.enabled`)),
        seed,
      );
    const parts = [without(0), without(1), without(0, 1)];
    const both = open([...list, { id: 'skew', spread: 0.9 }], commands, seed);
    for (let time = 1; time <= SECONDS; time++) {
      const before = save(both);
      both.advance(time + 2);
      load(both, before);
      for (const world of [both, ...parts]) world.advance(time);
      const harms = parts.map(readHarm);
      const worst = harms[0].map((_, i) => Math.max(...harms.map((harm) => harm[i])));
      expect(readHarm(both).join(), `seed ${seed} at ${time} s`).toBe(worst.join());
    }
  }
});

test.each(scheduled)('a permanent %s fault follows its switch, and ends with a shorter duration', (id) => {
  const world = open([
    { id, law: 'once', lastsSeconds: 0, enabled: false, ...(id === 'partition' && { how: 'one' }) },
  ]);
  const isHarmedAfter = (key: string, value: number | boolean): boolean => {
    world.addCommand({ time: world.now + 1, do: 'set', path: `faults.0.${key}`, value });
    world.advance(world.now + 1);
    return readHarm(world).some((harm) => harm > 0);
  };
  for (const isOn of [false, true, false, true, true, false, true])
    expect(isHarmedAfter('enabled', isOn)).toBe(isOn);
  expect(isHarmedAfter('lastsSeconds', 100)).toBe(true);
  expect(isHarmedAfter('lastsSeconds', 2)).toBe(false);
});
