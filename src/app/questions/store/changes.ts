/** The reader's changes to a question's scenario. They are values by path, such as "faults.0.id" or "network.loss". */
import { allDesigns } from '../../../analysis/studies/sweep/sweep.ts';
import type { Patch, Question, Setting } from '../../../content/questions/question.ts';
import { type Catalog, valueAtPath } from '../../../content/questions/setting.ts';
import type { PartDescription } from '../../../engine/contract/description.ts';
import { formatParamValue } from '../../common/store/quantity.ts';
import { formatQuantity } from '../../common/format.ts';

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

/** Removes an added fault or mitigation with its parameters, and renumbers those after it. */
function withoutModule(changes: Patch, idPath: string): Patch {
  const prefix = idPath.slice(0, -'id'.length);
  const [removedFamily, removedIndex] = idPath.split('.');
  function renumber(path: string): string {
    const [family, index, key] = path.split('.');
    const isLater = family === removedFamily && Number(index) > Number(removedIndex);
    return isLater ? `${family}.${Number(index) - 1}.${key}` : path;
  }
  const kept = Object.entries(changes).filter(([path]) => !path.startsWith(prefix));
  return Object.fromEntries(kept.map(([path, value]) => [renumber(path), value]));
}

/** Undoes the change at one path. */
export function withoutChange(changes: Patch, removed: string): Patch {
  if (removed.endsWith('.id')) return withoutModule(changes, removed);
  return Object.fromEntries(Object.entries(changes).filter(([path]) => path !== removed));
}

/** The path of another key of the same module: "faults.0.id" for "faults.0.atSeconds" and "id". */
export const siblingPath = (path: string, key: string): string => path.replace(/[^.]+$/, key);

const lastKey = (path: string): string => path.slice(path.lastIndexOf('.') + 1);

const modulesAt = (catalog: Catalog, path: string): readonly PartDescription[] =>
  catalog.find(({ family }) => family === path.split('.')[0])?.parts ?? [];

/** The name of the module that is chosen at `idPath`, with its time if it is a scheduled fault. */
function describeModule(catalog: Catalog, changes: Patch, idPath: string): string {
  const chosen = changes[idPath];
  const label = modulesAt(catalog, idPath).find(({ id }) => id === chosen)?.label ?? String(chosen);
  const time = changes[siblingPath(idPath, 'atSeconds')];
  return time === undefined ? label : `${label} at ${formatQuantity(Number(time), 's', 6)}`;
}

function describeParameter(catalog: Catalog, question: Question, changes: Patch, path: string): string {
  const key = lastKey(path);
  const idPath = siblingPath(path, 'id');
  // The designs may have different modules there. Any that has the parameter can name it.
  const moduleIds = allDesigns(question).map(
    ({ patch }) => patch[idPath] ?? changes[idPath] ?? valueAtPath(question.scenario, idPath),
  );
  const owner = modulesAt(catalog, path).find(
    ({ id, params }) => moduleIds.includes(id) && Object.hasOwn(params, key),
  );
  const param = owner?.params[key];
  const text = param ? formatParamValue(param, changes[path]) : String(changes[path]);
  return `${param?.label ?? path}: ${text.length > MAX_LABEL_LENGTH ? 'custom' : text}`;
}

/** The changes in words. An added fault or mitigation is one entry, and its parameters have none of their own. */
export function describeChanges(
  catalog: Catalog,
  question: Question,
  changes: Patch,
): { path: string; label: string }[] {
  return Object.keys(changes).flatMap((path) => {
    if (lastKey(path) === 'id') return { path, label: describeModule(catalog, changes, path) };
    // Only faults and mitigations have paths of three parts, such as "faults.0.atSeconds".
    const isOfAddedModule = path.split('.').length === 3 && siblingPath(path, 'id') in changes;
    return isOfAddedModule ? [] : { path, label: describeParameter(catalog, question, changes, path) };
  });
}
