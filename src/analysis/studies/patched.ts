import { catalog } from '../../engine/catalog.ts';
import { type JsonObject, show } from '../../engine/contract/values.ts';
import type { ByPath } from './study.ts';
import { PROGRAM_ID, programFamilies, type ProgramFamily } from '../../engine/contract/program.ts';
import { type FindParams, isContainer, patchScenario } from './patchScenario.ts';

const findParams: FindParams = (family, id) =>
  Object.hasOwn(catalog, family)
    ? (catalog[family as keyof typeof catalog].get(id)?.params ?? {})
    : undefined;

/** `patchScenario` for any JSON, with the engine's own modules. */
export function patched(scenario: unknown, given: ByPath): JsonObject {
  if (!isContainer(scenario)) throw new RangeError(`scenario: ${show(scenario)}; expected an object`);
  return patchScenario(scenario, { ...impliedProgramIds(scenario, given), ...given }, findParams);
}

/** Setting a path such as "protocol.source" selects a program, unless the module has such a parameter. */
function impliedProgramIds(scenario: JsonObject, values: ByPath): ByPath {
  const hasSourceParameter = (family: ProgramFamily): boolean => {
    const id = String(valueAt(scenario, `${family}.id`));
    return catalog[family].get(id)?.params.source !== undefined;
  };
  const families = programFamilies.filter(
    (family) => `${family}.source` in values && !hasSourceParameter(family),
  );
  return Object.fromEntries(families.map((family) => [`${family}.id`, PROGRAM_ID]));
}

/** The value at a path of a scenario, or undefined. */
export function valueAt(scenario: unknown, path: string): unknown {
  let at = scenario;
  for (const key of path.split('.')) at = isContainer(at) && Object.hasOwn(at, key) ? at[key] : undefined;
  return at;
}
