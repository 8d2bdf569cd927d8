import { briefly } from './longTexts.ts';
import type { FamilyDescription, PartDescription } from '../engine/contract/description.ts';
import type { Param, Value } from '../engine/contract/params.ts';
import { type Choice, type Scenario, several, single } from '../engine/contract/scenario.ts';
import type { Question, Setting } from '../questions/question.ts';
import { patchOf, worldOf } from '../questions/world.ts';
import { dialInWords } from '../questions/words/dials.ts';
import { type Track, trackOf } from '../questions/track.ts';

/** A parameter of a part of the world in hand. */
export interface WorldDial {
  /** "environment.steps". */
  path: string;
  param: Param;
  /** The part that it belongs to. */
  part: PartDescription;
  value: Value;
  track: Track;
  /** Its values as they are written, in the words of the question where it has them. */
  word(value: Value): string;
  /** One of the question's own, which takes no other values. */
  isOwn: boolean;
}

export type Catalog = readonly FamilyDescription[];

/** The parts of a world with their paths: "protocol", "faults.0". */
export function partsOf(
  catalog: Catalog,
  world: Scenario,
): { path: string; choice: Choice; part: PartDescription }[] {
  const choices = [
    ...single.map((family) => ({ family, path: family, choice: world[family] })),
    ...several.flatMap((family) =>
      (world[family] ?? []).map((choice, i) => ({ family, path: `${family}.${i}`, choice })),
    ),
  ];
  return catalog.flatMap(({ family, parts }) =>
    choices.flatMap((one) => {
      const part = one.family === family && parts.find(({ id }) => id === one.choice?.id);
      return part && one.choice ? [{ path: one.path, choice: one.choice, part }] : [];
    }),
  );
}

/** All that can be turned in the world in hand, but for what its sides and its axis set. */
export function dialsOf(catalog: Catalog, question: Question, setting: Setting): WorldDial[] {
  const fixed = Object.keys(patchOf({ ...question, dials: [] }, { ...setting, dials: [], changes: {} }));
  const before = partsOf(catalog, question.world);
  return partsOf(catalog, worldOf(question, setting)).flatMap(({ path: place, choice, part }) => {
    const valueOf = (key: string): Value => choice[key] ?? part.params[key].default;
    const first = before.find(({ path, part: { id } }) => path === place && id === part.id)?.choice;
    return Object.entries(part.params).flatMap(([key, param]): WorldDial[] => {
      const path = `${place}.${key}`;
      const { when } = param;
      if (fixed.includes(path) || (when && !when.is.includes(valueOf(when.key) as string))) return [];
      const own = question.dials.find((dial) => dial.path === path);
      const track: Track = own
        ? { kind: 'steps', values: own.values }
        : trackOf(param, first?.[key] ?? param.default);
      const word = (value: Value): string => own?.brief(value) ?? dialInWords(param, value);
      return [{ path, param, part, value: valueOf(key), track, word, isOwn: own !== undefined }];
    });
  });
}

/** The setting with a dial turned: one of the question's own, or any other. */
export function changed({ dials }: Question, setting: Setting, path: string, value: Value): Setting {
  const own = dials.findIndex((dial) => dial.path === path);
  if (own >= 0) return { ...setting, dials: setting.dials.with(own, value) };
  return { ...setting, changes: { ...setting.changes, [path]: value } };
}

/** All that holds in a world but the value of one dial: what the dial does depends on this alone. */
export function restOf(
  { id, dials }: Question,
  { at, side, dials: turned, changes = {} }: Setting,
  path: string,
): string {
  const others = Object.entries(changes).filter(([other]) => other !== path);
  return briefly([
    ...[id, at, side, others.toSorted(([a], [b]) => (a < b ? -1 : 1))],
    ...turned.filter((_, i) => dials[i].path !== path),
  ]);
}
