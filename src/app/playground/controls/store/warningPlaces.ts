import type { DisplaySettings } from '../../../../content/schema/display.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import type { Warning } from '../../../../engine/kernel/warnings.ts';
import {
  type Catalog,
  findParameter,
  modulesOf,
  ownerOf,
  parametersOf,
} from '../../../../document/parameters.ts';
import { withGivenName } from '../../../../document/settingNames.ts';

/** The place under all controls. */
export const COLUMN_END = 'end';

export interface PlacedWarning {
  text: string;
  /** The paths of the controls and modules under which it may stand, the best first. */
  places: string[];
}

/**
 * False for a module that is switched off. `isExplained` says that a card's note of the cause holds: a workload that
 * is too heavy is then the card's subject.
 */
export function needsAttention(
  catalog: Catalog,
  scenario: Scenario,
  { owner }: Warning,
  isExplained: boolean,
): boolean {
  if (isExplained && owner === 'environment') return false;
  return findParameter(catalog, scenario, `${owner}.enabled`)?.value !== false;
}

/**
 * The current run's warnings, and those of the faults that other runs share with it. A fault can find its target in one
 * run and not in another, so its warning names the runs unless it holds for all. Unknown runs are undefined.
 */
export function nameFaultWarnings(
  byRun: readonly (readonly Warning[] | undefined)[],
  labels: readonly string[],
): Warning[] {
  const isOfFault = ({ owner = '' }: Warning): boolean => ownerOf(owner) === 'faults';
  const all = byRun.flatMap((warnings = [], run) => warnings.filter((one) => run === 0 || isOfFault(one)));
  return all.map((warning) => {
    const holds = byRun.map((warnings) => warnings?.some(({ text }) => text === warning.text));
    if (!isOfFault(warning) || !holds.includes(false)) return warning;
    return { ...warning, text: `${labels.filter((_, run) => holds[run]).join(', ')}: ${warning.text}` };
  });
}

/** A warning belongs to the parameter whose path begins it, or else to one that it names, or else to its module. */
export function placeWarning(
  catalog: Catalog,
  scenario: Scenario,
  { text, owner }: Warning,
  display?: DisplaySettings,
): PlacedWarning {
  const subject = findParameter(catalog, scenario, /^[\w.]+(?=: )/.exec(text)?.[0] ?? '');
  if (subject) {
    const { path, param } = withGivenName(display, subject);
    return { text: text.replace(path, param.label), places: [path, ownerOf(path), COLUMN_END] };
  }
  const module = modulesOf(catalog, scenario).find(({ path }) => path === owner);
  if (!module) return { text, places: [COLUMN_END] };
  const parameters = parametersOf(module);
  const named = parameters.filter(({ param }) => text.toLowerCase().includes(param.label.toLowerCase()));
  // A graph is shaped by all of its parameters together.
  const subjects = owner === 'topology' ? [...named, ...parameters.toReversed()] : named;
  return { text, places: [...subjects.map(({ path }) => path), module.path, COLUMN_END] };
}
