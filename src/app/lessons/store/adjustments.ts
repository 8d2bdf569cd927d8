/** What the Playground changes along with a control, so that a check simulates the run that the learner saw. */
import { type Scenario, several, single } from '../../../engine/contract/scenario.ts';
import { isObject } from '../../../engine/contract/values.ts';
import { type Catalog, type Family, isSameValue, keepRangeOrdered } from '../../../document/parameters.ts';
import { ALL_CONTROLS, type Changes, readPath, withSettings } from './changes.ts';

type Settings = Changes['set'];
export type ChooseModule = (scenario: Scenario, family: Family, id: string) => Promise<Scenario> | Scenario;
/** A stored solution may have been fitted to its modules by the former rule. */
export type ChoiceRule = 'chooseModule' | 'chooseAsFormerly';

const listIds = (modules: unknown): string[] =>
  [modules].flat().flatMap((module) => (isObject(module) ? String(module.id) : []));

/** The choices in the module pickers that lead to these settings. An empty id removes a module. */
function listChoices(start: Scenario, set: Settings): [Family, string][] {
  const added = (family: Family): string[] =>
    listIds(set[family]).filter((id) => !listIds(start[family]).includes(id));
  const removed = single.filter((family) => set[family] === null);
  return [
    ...removed.map((family): [Family, string] => [family, '']),
    ...[...single, ...several].flatMap((family) => added(family).map((id): [Family, string] => [family, id])),
  ];
}

/** The modules and the size that are fitted to a chosen module, and the other ends of ranges that a slider has passed. */
export async function findAdjustments(
  catalog: Catalog,
  start: Scenario,
  set: Settings,
  chooseModule: ChooseModule,
): Promise<Settings> {
  let fitted = start;
  for (const [family, id] of listChoices(start, set)) fitted = await chooseModule(fitted, family, id);
  const modules = ALL_CONTROLS.filter(
    (path) => !isSameValue(readPath(fitted, path), readPath(start, path)),
  ).map((path) => [path, readPath(fitted, path) ?? null] as const);
  const changed = withSettings(fitted, set);
  const ends = Object.entries(set).flatMap(([path, value]) =>
    typeof value === 'number' ? Object.entries(keepRangeOrdered(catalog, changed, path, value)) : [],
  );
  return Object.fromEntries([...modules, ...ends].filter(([path]) => !Object.hasOwn(set, path)));
}
