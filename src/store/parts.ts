import type { FamilyDescription, PartDescription } from '../engine/contract/description.ts';
import type { Value } from '../engine/contract/params.ts';
import { several } from '../engine/contract/scenario.ts';
import type { Patch, Question, Setting, Side } from '../questions/question.ts';
import { dialInWords } from '../questions/words/dials.ts';
import { worldOf } from '../questions/world.ts';
import { type Catalog, partsOf } from './dials.ts';
import type { Page } from './page.ts';

/** Another part in a world: it takes a place of its own, that of another part, or one among the sides. */

/** Where a part of a family would stand: "protocol", or the next free place in a list, "faults.1". */
function placeFor(family: FamilyDescription['family'], question: Question, setting: Setting): string {
  const list = (several as readonly string[]).includes(family);
  const there = worldOf(question, setting)[family as 'faults'];
  return list ? `${family}.${there?.length ?? 0}` : family;
}

/** Whether sides differ in this family: then a part of it competes with them. */
export const competes = ({ sides }: Question, family: string): boolean =>
  sides.some(({ patch }) => `${family}.id` in patch);

/** A question in which a part competes, in the place of the last side. */
export function withRival(question: Question, family: string, { id, label }: PartDescription): Question {
  const rival: Side = { id, name: label, who: `(${label})`, sign: 'none', patch: { [`${family}.id`]: id } };
  return {
    ...question,
    rival: id,
    sides: [...question.sides.filter((side) => side.id !== id).slice(0, 2), rival],
  };
}

const without = (changes: Patch = {}, place: string): Record<string, Value> =>
  Object.fromEntries(Object.entries(changes).filter(([path]) => !path.startsWith(`${place}.`)));

/** The world in hand with another part. */
export function put(
  { question, setting }: Pick<Page, 'question' | 'setting'>,
  family: FamilyDescription['family'],
  part: PartDescription,
): Pick<Page, 'question' | 'setting'> {
  if (competes(question, family))
    return { question: withRival(question, family, part), setting: { ...setting, side: part.id } };
  const place = placeFor(family, question, setting);
  const changes = without(setting.changes, place);
  const isOwn = question.world[place as 'protocol']?.id === part.id;
  return {
    question,
    setting: { ...setting, changes: isOwn ? changes : { ...changes, [`${place}.id`]: part.id } },
  };
}

/** Something that is not as the question has it. */
export interface Difference {
  /** A part's place, "faults.0", or the path of a dial. */
  path: string;
  /** "Crashes", "Steps 20". */
  name: string;
}

/** Whether a change belongs to a storm that was put on the way through the run: it goes with it. */
function isOfStorm(path: string, changes: Patch): boolean {
  const place = /^faults\.\d+(?=\.(?!id$))/.exec(path)?.[0];
  return place !== undefined && `${place}.id` in changes && changes[`${place}.law`] === 'once';
}

/** Signs of a value: a table may have millions. */
const SHOWN_AT_MOST = 60;

/** All that was changed, in the words of its parts; paths where they are not known yet. */
export function differencesOf(catalog: Catalog, question: Question, setting: Setting): Difference[] {
  const parts = partsOf(catalog, worldOf(question, setting));
  const { changes = {} } = setting;
  const own = Object.entries(changes).filter(([path]) => !isOfStorm(path, changes));
  return own.map(([path, value]) => {
    const end = path.lastIndexOf('.');
    const [place, key] = [path.slice(0, end), path.slice(end + 1)];
    const part = parts.find((one) => one.path === place)?.part;
    const moment = changes[`${place}.law`] === 'once' ? ` at ${changes[`${place}.atSeconds`]} s` : '';
    if (key === 'id') return { path: place, name: (part?.label ?? String(value)) + moment };
    const param = part?.params[key];
    if (!param) return { path, name: path };
    const words = dialInWords(param, value);
    const brief = words.length > SHOWN_AT_MOST ? 'of your own' : words;
    return { path, name: `${param.label.toLowerCase()} ${brief}` };
  });
}

/** The setting without a difference; what stood behind it in a list moves up. */
export function undone(setting: Setting, path: string): Setting {
  const { [path]: _, ...others } = setting.changes ?? {};
  const kept = without(others, path);
  const place = /^(\w+)\.(\d+)$/.exec(path);
  const moved = Object.entries(kept).map(([one, value]) => {
    const [family, at, key] = one.split('.');
    const isBehind = place && family === place[1] && key !== undefined && Number(at) > Number(place[2]);
    return [isBehind ? `${family}.${Number(at) - 1}.${key}` : one, value];
  });
  return { ...setting, changes: Object.fromEntries(moved) };
}
