/**
 * How the session of a sealed scenario describes itself: as someone outside would see it. The run is unchanged, and no
 * module or view needs to know about the hiding.
 */
import { isWrong } from '../contract/results.ts';
import type { SessionUpdate } from '../contract/session.ts';
import { defaultTraits } from '../contract/traits.ts';
import { WRONG } from '../contract/work.ts';
import type { World } from '../kernel/world.ts';

/** A live view of `base` in which some fields differ. */
const overriding = <T extends object>(base: T, fields: object): T =>
  Object.create(base, Object.getOwnPropertyDescriptors(fields));

/**
 * The world for the hooks that only describe, such as channels, glyphs, scenes and cards. In it every agent is honest
 * and alike, and faults and the population have no hooks.
 */
export function seeFromOutside(world: World): World {
  const innocent = { byzantine: new Uint8Array(world.n), traits: defaultTraits(world.n) };
  // A hidden layer keeps its place, because messages name their layer by its index.
  const layers = world.layers.map((layer) =>
    overriding(layer, {
      host: overriding(layer.host, innocent),
      ...(/^(faults|population)/.test(layer.path) && { module: { id: '', label: '' } }),
    }),
  );
  return overriding(world, { ...innocent, layers });
}

const pick = <T, K extends keyof T>(from: T, keys: readonly K[]): Pick<T, K> =>
  Object.fromEntries(keys.filter((key) => from[key] !== undefined).map((key) => [key, from[key]])) as Pick<
    T,
    K
  >;

const PUBLIC_FIELDS = [
  'time',
  'previousEventTime',
  'end',
  'finished',
  'error',
  'messageSampling',
  'sampledUntil',
  'pending',
  'steps',
  'series',
  'commands',
] as const;
const PUBLIC_TABLES = [
  'activities',
  'submissions',
  'tasks',
  'leads',
  'messages',
  'heard',
  'committed',
  'alive',
  'places',
  'states',
] as const;

/**
 * The parts of an update that someone outside could observe. A field or table that is not listed stays hidden, such as
 * who lies, which links are impaired, and why work failed.
 */
export function publishOutside(update: SessionUpdate): SessionUpdate {
  const { tables, pending, finished, time } = update;
  for (const messages of [tables.messages?.rows, pending?.messages]) messages?.wrong.fill(0);
  for (const rows of [tables.activities?.rows, tables.submissions?.rows, pending?.activities])
    rows?.result.set(rows.result.map((result) => (isWrong(result) ? WRONG : result)));
  return {
    ...pick(update, PUBLIC_FIELDS),
    tables: pick(tables, PUBLIC_TABLES),
    // The verdict of a run that goes on, such as a stall, is a diagnosis.
    verdict: finished ? update.verdict : { state: 'running', text: '', time },
  };
}
