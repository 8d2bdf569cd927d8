/**
 * Tells the user's settings from those that an example or a demo brought. A setting is named "agents", "seed",
 * "topology" (the choice of module), "network.loss" (a value) or "faults.crash" (a whole fault or mitigation).
 */
import type { Value } from '../../engine/contract/params.ts';
import { type Choice, type Scenario, several, single } from '../../engine/contract/scenario.ts';
import type { Family } from './availability.ts';
import { moduleOf } from './compatibility.ts';

const isEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** The keys of the parameters in which a module differs from each of the others. */
function changedKeys(family: Family, choice: Choice, others: readonly (Choice | undefined)[]): string[] {
  const { params } = moduleOf(family, choice.id);
  const valueIn = (source: Choice | undefined, key: string): Value | undefined =>
    source?.[key] ?? params[key]?.default;
  return Object.keys({ ...params, ...choice }).filter(
    (key) => key !== 'id' && others.every((other) => !isEqual(valueIn(choice, key), valueIn(other, key))),
  );
}

/** The settings of a scenario that none of the presets has. */
export function findUserSettings(scenario: Scenario, presets: readonly Scenario[]): string[] {
  const numbers = (['agents', 'seed'] as const).filter((field) =>
    presets.every((preset) => preset[field] !== scenario[field]),
  );
  const modules = single.flatMap((family) => {
    const choice = scenario[family];
    if (!choice) return [];
    const others = presets.map((preset) => preset[family]);
    const values = changedKeys(family, choice, others).map((key) => `${family}.${key}`);
    return others.some((other) => other?.id === choice.id) ? values : [family, ...values];
  });
  const listed = several.flatMap((family) => {
    const others = presets.flatMap((preset) => preset[family] ?? []);
    const isPreset = (choice: Choice): boolean =>
      others.some((other) => other.id === choice.id && changedKeys(family, choice, [other]).length === 0);
    return (scenario[family] ?? []).filter((choice) => !isPreset(choice)).map(({ id }) => `${family}.${id}`);
  });
  return [...numbers, ...modules, ...listed];
}
