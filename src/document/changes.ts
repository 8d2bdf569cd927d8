/** What a visitor has changed since the start, action by action and in each control's words, and how to undo it. */
import { groups } from 'd3';
import type { PlaygroundDocument } from '../content/schema/document.ts';
import { findRow, PRESETS, presetPaths } from '../content/schema/rows.ts';
import type { PartDescription } from '../engine/contract/description.ts';
import type { Scenario } from '../engine/contract/scenario.ts';
import { capitalize } from './format.ts';
import { counterpart, type Difference, scenarioDifferences } from './differences.ts';
import {
  type Catalog,
  findParameter,
  isListFamily,
  keepRangeOrdered,
  isShare,
  modulesOf,
  ownerOf,
  type Parameter,
  withoutModule,
} from './parameters.ts';
import { applySettings } from './presentation.ts';
import { formatSetting } from './quantity.ts';
import { dropSource, nameSetting } from './shortNames.ts';
import { switchesOf, switchValue } from './switches.ts';

/** What one action has changed. */
export interface Change {
  /** In a table: "Crashes", "Ring" or "Fanout 3". */
  label: string;
  /** The present settings without it: "Without Crashes" or "Fanout 3 undone". */
  undoneLabel: string;
  differences: readonly Difference[];
}

/** Further changes count as one. */
const MAX_CHANGES = 6;

export type Controls = Pick<PlaygroundDocument, 'display' | 'view'>;
type Pair = readonly [present: Scenario, start: Scenario];

/** The id of the fault that is added with a mitigation, which would otherwise have nothing to do. */
export const faultBroughtBy = ({ hooks }: PartDescription): string | undefined =>
  hooks?.includes('corrupted') ? 'garbled' : undefined;

/** A parameter as it was at the start, when its module may have had another place in its list. */
function findEarlier(catalog: Catalog, [scenario, start]: Pair, path: string): Parameter | undefined {
  const module = modulesOf(catalog, scenario).find((one) => one.path === ownerOf(path));
  const earlier = module && counterpart(module, modulesOf(catalog, start));
  return findParameter(catalog, start, earlier ? path.replace(module.path, earlier.path) : path);
}

function asShare(difference: Difference, parameter?: Parameter): Difference {
  const share = Number(parameter?.value);
  if (parameter?.param.kind !== 'number' || !isShare(parameter.param, share)) return difference;
  return {
    ...difference,
    text: `${parameter.param.shareLabel} = ${formatSetting(share, { percent: true })}`,
  };
}

function describeChange(
  catalog: Catalog,
  controls: Controls,
  scenarios: Pair,
  difference: Difference,
): Omit<Change, 'differences'> {
  const { display, view } = controls;
  const { path, missing } = difference;
  const parameter = findParameter(catalog, scenarios[0], path);
  const label = dropSource(
    nameSetting(catalog, display, scenarios[0], asShare(difference, parameter)),
  ).replace(/ on$/, '');
  if (missing) return { label, undoneLabel: `With ${missing}` };
  const menu = findRow(display, PRESETS);
  if (menu && presetPaths(display).includes(path) && !view.controls?.includes(path))
    return { label: menu.label, undoneLabel: `${menu.label} undone` };
  const isSwitchedOn = switchesOf(display).some(
    (one) => one.path === path && parameter?.value === switchValue(one, true),
  );
  const isAdded = isSwitchedOn || (!parameter && path.includes('.'));
  return { label, undoneLabel: isAdded ? `Without ${label}` : `${label} undone` };
}

/** Joins each added mitigation to the fault that came with it. */
function joinBroughtFaults(catalog: Catalog, scenario: Scenario, changes: readonly Change[]): Change[] {
  const addedBy = ({ differences: [{ path, missing }] }: Change): PartDescription | undefined =>
    missing ? undefined : modulesOf(catalog, scenario).find((one) => one.path === path)?.description;
  const brings = (mitigation: Change, fault: Change): boolean => {
    const [own, other] = [mitigation, fault].map(addedBy);
    return own !== undefined && other !== undefined && faultBroughtBy(own) === other.id;
  };
  return changes
    .filter((change) => !changes.some((fault) => brings(change, fault)))
    .map((change) =>
      changes
        .filter((one) => brings(one, change))
        .reduce(
          (joined, { label, differences }) => ({
            label: `${joined.label} + ${capitalize(label)}`,
            undoneLabel: `${joined.undoneLabel} + ${capitalize(label)}`,
            differences: [...joined.differences, ...differences],
          }),
          change,
        ),
    );
}

/** A module with its settings is one change. The seed is none. */
export function listChanges(catalog: Catalog, controls: Controls, scenarios: Pair): Change[] {
  const all = scenarioDifferences(catalog, ...scenarios);
  const isInNewModule = (path: string): boolean =>
    all.some((one) => !one.missing && one.path === ownerOf(path));
  const described = all
    .filter(({ path }) => path !== 'seed' && !isInNewModule(path))
    .map((difference) => ({ difference, ...describeChange(catalog, controls, scenarios, difference) }));
  const separate = groups(described, ({ label }) => label).map(([label, parts]) => ({
    label,
    undoneLabel: parts[0].undoneLabel,
    differences: parts.map(({ difference }) => difference),
  }));
  const changes = joinBroughtFaults(catalog, scenarios[0], separate);
  const further = changes.slice(MAX_CHANGES);
  if (further.length < 2) return changes;
  const differences = further.flatMap((change) => change.differences);
  return [
    ...changes.slice(0, MAX_CHANGES),
    { label: 'Other changes', undoneLabel: 'Other changes undone', differences },
  ];
}

function undoDifference(
  catalog: Catalog,
  scenarios: Pair,
  scenario: Scenario,
  { path, missing }: Difference,
): Scenario {
  const [present, start] = scenarios;
  const module = modulesOf(catalog, missing ? start : present).find((one) => one.path === path);
  if (!module) {
    const earlier = findEarlier(catalog, scenarios, path);
    const set = earlier && keepRangeOrdered(catalog, scenario, path, earlier.value);
    return applySettings(scenario, { set });
  }
  const { family, choice } = module;
  if (!isListFamily(family)) return { ...scenario, [family]: start[family] };
  return missing
    ? { ...scenario, [family]: [...(scenario[family] ?? []), choice] }
    : withoutModule(catalog, scenario, path);
}

/** The present scenario without some of its differences from the start. It may be one that cannot run. */
export function undoDifferences(
  catalog: Catalog,
  scenarios: Pair,
  differences: readonly Difference[],
): Scenario {
  // From the end of each list, since removing a module moves those after it.
  return differences
    .toSorted((a, b) => b.path.localeCompare(a.path, 'en', { numeric: true }))
    .reduce((scenario, one) => undoDifference(catalog, scenarios, scenario, one), scenarios[0]);
}

export const undoChanges = (catalog: Catalog, scenarios: Pair, changes: readonly Change[]): Scenario =>
  undoDifferences(
    catalog,
    scenarios,
    changes.flatMap(({ differences }) => differences),
  );
