import { expect, it } from 'vitest';
import type { PlaygroundDocument } from '../../src/content/schema/document.ts';
import { examples } from '../../src/content/examples/index.ts';
import type { Value } from '../../src/engine/contract/params.ts';
import { describe } from '../../src/engine/describe.ts';
import { metricValues } from '../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../src/engine/open.ts';
import { runsOf } from '../../src/document/designs.ts';
import { hasKnownCause, nameCause } from '../../src/findings/runs/cause.ts';
import { missingFigure } from '../../src/findings/runs/figure.ts';
import type { Scores } from '../../src/findings/scores.ts';
import { findExample, tweak } from '../app/playground/tweaks.ts';
import { scoreCard } from '../content/cards/shipped.ts';

const catalog = describe();

/** Each run's note. One that names what holds its run back begins with "!". */
function readNotes(document: PlaygroundDocument, time: number, scores?: Scores): string[] {
  const metrics = runsOf(document).map(({ scenario, commands }) => {
    const world = openWorld(scenario, commands);
    world.advance(time, 1e8);
    return new Map(Object.entries(metricValues(world)));
  });
  const read = (run: number, id: string) => ({ ...missingFigure, value: metrics[run].get(id) ?? NaN });
  return metrics.map((_, run) => {
    const note = nameCause(catalog, { document, time, read }, run, scores);
    return `${note?.isBad ? '!' : ''}${note?.text}`;
  });
}

it.each<[string, Record<string, Value>, number, RegExp[]]>([
  ['majority-vote', {}, 300, [/^The majority outvotes/, /^!Nobody/]],
  ['majority-vote', { 'environment.difficulty': 0.75 }, 300, [/^!Each is usually wrong/, /^Nobody.*right/]],
  ['larger-tasks', {}, 88, [/^The chain stays at 4/, /^!.*longer chain/]],
  [
    'larger-tasks',
    { 'environment.chainSteps': 10, 'environment.parallelShare': 0.95 },
    88,
    [/^!.*10 steps/, /^A larger/],
  ],
  ['herding', {}, 900, [/^!.*about 4 of 15/, /^Nobody copies/]],
  ['herding', { 'environment.disclosure': 1 }, 90, [/^All show/, /^Nobody copies/]],
  ['talk', {}, 8, [/^The hub bundles/, /^!Most: everyone/, /^Random/]],
  ['talk', { 'protocol.hubSeconds': 0.001 }, 8, [/goes by the hub/, /tells everyone/, /^Random/]],
  ['trust', {}, 150, [/^An answer key exposes/, /^!.*outvote the honest/]],
  ['trust', { 'remedies.0.checked': 0 }, 150, [/^!Liars win the vote/, /^!Liars keep/]],
  ['self-healing', {}, 4, [/^Hubs hold/, /^Hubs hold/]],
  ['self-healing', {}, 15, [/^Survivors link up/, /^!Nothing replaces/]],
  ['self-healing', { 'remedies.0.searchHops': 1 }, 15, [/^!Survivors cannot/, /^!Nothing replaces/]],
  ['erasure-coding', { 'network.loss': 0 }, 2, [/loses no packet/, /loses no packet/]],
  ['shared-learning', { 'environment.deviation': 0 }, 9, [/^Without noise/, /^Without noise/]],
  ['shared-q-learning', { agents: 1 }, 1, [/^!.*alone/, /^!.*alone/]],
])('names the causes in %s with %j at %d s', (id, changes, time, notes) => {
  const document = Object.entries(changes).reduce(
    (changed, [path, value]) => tweak(changed, path, value),
    findExample(id).document,
  );
  expect(readNotes(document, time)).toEqual(notes.map((note) => expect.stringMatching(note)));
});

it.each<[string, Record<string, Value>, number, RegExp]>([
  ['trust', {}, 150, /^An answer key exposes/],
  ['trust', { 'population.dishonest': 0.8 }, 150, /^!Quarantine holds only half/],
  ['erasure-coding', {}, 2, /^Spare/],
  [
    'erasure-coding',
    { 'remedies.0.spares': 1, 'network.loss': 0.3 },
    2,
    /^!Too many packets are lost for 1 spare$/,
  ],
])('credits the remedy in %s with %j only if its result bears that out', async (id, changes, time, note) => {
  const { document, scores } = await scoreCard(id, changes);
  expect(readNotes(document, time, scores)[0]).toMatch(note);
});

it('has a note for every run at both ends of every slider, even before a metric has a value', () => {
  const noted = examples.filter(({ cause }) => cause);
  expect(noted.length).toBeGreaterThan(10);
  for (const { id, document: shipped } of noted)
    for (const [path, stops] of Object.entries(shipped.display?.sliderStops ?? {}))
      for (const stop of [stops[0], stops[stops.length - 1]]) {
        const document = tweak(shipped, path, stop);
        for (const run of runsOf(document).keys()) {
          const place = `${id}, run ${run}, ${path} = ${stop}`;
          const note = nameCause(catalog, { document, time: 0, read: () => missingFigure }, run);
          expect.soft(hasKnownCause(catalog, document, run), place).toBe(true);
          expect.soft(String(note?.text), place).not.toMatch(/NaN|undefined/);
        }
      }
});

it('names no cause after a change beyond the example’s controls', () => {
  const document = tweak(findExample('herding').document, 'network.loss', 0.85);
  expect(hasKnownCause(catalog, document, 0)).toBe(false);
});

it('follows a live change, and a rewind to before it', () => {
  const commands = [{ time: 2, do: 'set', path: 'network.loss', value: 0 } as const];
  const document = { ...findExample('erasure-coding').document, commands };
  expect(readNotes(document, 3)[0]).toMatch(/loses no packet/);
  expect(readNotes(document, 1)[0]).toMatch(/up to 3 lost/);
});

it('blames a shop’s rule only beside another rule in the same shop', () => {
  const runOf = (rule: string, agents: number, delay: number) => ({
    setting: (path: string) => ({ agents, 'environment.rule': rule })[path],
    value: () => delay,
    result: () => NaN,
  });
  const isBlamed = (rule: string, agents: number) =>
    Boolean(findExample('manufacturing').cause?.(runOf('local', 12, 90), [runOf(rule, agents, 40)])?.isBad);
  expect([isBlamed('plan', 12), isBlamed('local', 12), isBlamed('plan', 4)]).toEqual([true, false, false]);
});
