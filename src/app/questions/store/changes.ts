import { allDesigns } from '../../../analysis/studies/sweep/sweep.ts';
import type { Patch, Question, Setting } from '../../../content/questions/question.ts';
import { type Catalog, valueAtPath } from '../../../content/questions/setting.ts';
import { formatParamValue } from '../../common/store/quantity.ts';

/** The reader's changes to a question's scenario. They are values by path, such as "faults.0.id" or "network.loss". */

const MAX_LABEL_LENGTH = 40;

export const hasChanges = ({ changes = {} }: Setting): boolean => Object.keys(changes).length > 0;

/** The path of the next fault or mitigation, after those that any design has. */
export function nextSlot(
  question: Question,
  { changes = {} }: Setting,
  family: 'faults' | 'remedies',
): string {
  const patches = [changes, ...allDesigns(question).map(({ patch }) => patch)];
  const isTaken = (slot: number) => patches.some((patch) => `${family}.${slot}.id` in patch);
  let index = question.scenario[family]?.length ?? 0;
  while (isTaken(index)) index += 1;
  return `${family}.${index}`;
}

/** Undoes one change. Removing a module also removes its parameters and renumbers those after it. */
export function withoutChange(changes: Patch, removed: string): Patch {
  const isModule = removed.endsWith('.id');
  const [family, slot] = removed.split('.');
  return Object.fromEntries(
    Object.entries(changes)
      .filter(([path]) => (isModule ? !path.startsWith(removed.slice(0, -'id'.length)) : path !== removed))
      .map(([path, value]) => {
        const [ownFamily, index, key] = path.split('.');
        const movesUp = isModule && ownFamily === family && Number(index) > Number(slot);
        return [movesUp ? `${family}.${Number(index) - 1}.${key}` : path, value];
      }),
  );
}

/** The changes in words. An added fault or mitigation is one entry, with its parameters. */
export function describeChanges(
  catalog: Catalog,
  question: Question,
  changes: Patch,
): { path: string; label: string }[] {
  return Object.entries(changes).flatMap(([path, value]) => {
    const keys = path.split('.');
    const key = keys[keys.length - 1];
    const idPath = path.replace(/[^.]+$/, 'id');
    const modules = catalog.find(({ family }) => family === keys[0])?.parts ?? [];
    if (key === 'id') {
      const time = changes[path.replace(/id$/, 'atSeconds')];
      const label = modules.find(({ id }) => id === value)?.label ?? String(value);
      return { path, label: time === undefined ? label : `${label} at ${String(time)} s` };
    }
    // A parameter of an added fault or mitigation has no entry of its own.
    if (keys.length === 3 && idPath in changes) return [];
    const ids = allDesigns(question).map(
      ({ patch }) => patch[idPath] ?? changes[idPath] ?? valueAtPath(question.scenario, idPath),
    );
    const param = modules.find(({ id, params }) => ids.includes(id) && Object.hasOwn(params, key))?.params[
      key
    ];
    const text = param ? formatParamValue(param, value) : String(value);
    return { path, label: `${param?.label ?? path}: ${text.length > MAX_LABEL_LENGTH ? 'custom' : text}` };
  });
}
