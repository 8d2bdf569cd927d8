/** On the command line, "6" may be a number or a text. The parameter that receives it decides. */
import { catalog } from '../../engine/catalog.ts';
import type { Value } from '../../engine/contract/params.ts';
import { several, single } from '../../engine/contract/scenario.ts';
import { show } from '../../engine/contract/values.ts';
import { patched, valueAt } from '../../analysis/studies/patched.ts';
import type { ByPath } from '../../analysis/studies/study.ts';

function takesText(scenario: unknown, path: string): boolean {
  if (path === 'title') return true;
  const keys = path.split('.');
  const [family] = keys;
  if (!Object.hasOwn(catalog, family)) return false;
  const moduleId = String(valueAt(scenario, [...keys.slice(0, -1), 'id'].join('.')));
  const module = catalog[family as keyof typeof catalog].get(moduleId);
  const kind = module?.params[keys[keys.length - 1]]?.kind;
  return kind === 'text' || kind === 'choice';
}

/** Throws a RangeError for "topology=ring", which gives a module's id where the whole module belongs. */
function rejectBareId(path: string, value: unknown): void {
  const [family, index, ...rest] = path.split('.');
  // A module's path is "topology" in a family with a single module, and "faults.0" in one with several.
  const isModule =
    index === undefined
      ? single.some((name) => name === family)
      : several.some((name) => name === family) && rest.length === 0;
  if (isModule && typeof value === 'string')
    throw new RangeError(
      `${path}: ${show(value)}; expected an object with an id (to choose a module, use ${path}.id=${value})`,
    );
}

const toText = (value: Value): string => (typeof value === 'string' ? value : JSON.stringify(value));

/** Turns the values for text and choice parameters into text. Modules that `values` selects count too. */
export function typedValues(scenario: unknown, values: ByPath): ByPath {
  for (const [path, value] of Object.entries(values)) rejectBareId(path, value);
  const target = patched(scenario, values);
  return Object.fromEntries(
    Object.entries(values).map(([path, value]) => [path, takesText(target, path) ? toText(value) : value]),
  );
}

/** Types each design. A design that is not an object is left for the study's validation to report. */
export const typedDesigns = (
  scenario: unknown,
  designs: Readonly<Record<string, ByPath>>,
): Record<string, ByPath> =>
  Object.fromEntries(
    Object.entries(designs).map(([name, design]) => [
      name,
      typeof design === 'object' && design !== null ? typedValues(scenario, design) : design,
    ]),
  );

/** Types the values of each varied path that is text in the scenario or in one of the designs. */
export function typedAxes(
  scenario: unknown,
  designs: Readonly<Record<string, ByPath>>,
  axes: Readonly<Record<string, readonly Value[]>>,
): Record<string, readonly Value[]> {
  for (const [path, values] of Object.entries(axes)) rejectBareId(path, values?.[0]);
  const scenarios = Object.values(designs).map((design) => patched(scenario, design ?? {}));
  return Object.fromEntries(
    Object.entries(axes).map(([path, values]) => [
      path,
      Array.isArray(values) && scenarios.some((one) => takesText(one, path)) ? values.map(toText) : values,
    ]),
  );
}
