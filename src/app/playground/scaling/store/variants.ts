/**
 * Which parameters of the current and pinned runs (the variants) the Scaling tab can sweep, and the values they
 * start from.
 */
import type { PlaygroundDocument, RunSpec } from '../../../../content/documents/document.ts';
import { type FamilyDescription, finderOf } from '../../../../engine/contract/description.ts';
import { integer, type NumberParam } from '../../../../engine/contract/params.ts';
import { profileOf } from '../../../../engine/contract/profile.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import { MAX_STUDY_AGENTS } from '../../../../engine/contract/session.ts';
import type { ByPath } from '../../../../analysis/studies/study.ts';
import { isNumeric, listParameters, type ScenarioParameter } from '../../../views/sweep/store/parameters.ts';
import { scenarioDifferences, summarizeDifferences } from '../../store/differences.ts';
import { settingsOf } from '../../store/givenLabels.ts';
import { findParameter, withLiveValues, withValue } from '../../store/parameters.ts';
import { exampleOf } from '../../store/presentation.ts';
import { runLabels } from '../../store/runLabels.ts';

type Catalog = readonly FamilyDescription[];

/** One of the scenarios that a sweep compares. */
export interface Variant extends RunSpec {
  label: string;
  /** Its name in studies. */
  design: string;
  /** For an alternative that is not running: the values that turn the current run into it. */
  choice?: ByPath;
}

/** The current run, and then the pinned runs or, without any, the other alternatives that the example declares. */
export function listVariants(catalog: Catalog, document: PlaygroundDocument): Variant[] {
  const alternatives = document.display?.alternatives;
  if (!alternatives || document.pinned.length > 0) {
    const labels = runLabels(catalog, document);
    return [document, ...document.pinned].map(({ scenario, commands }, index) => ({
      label: labels[index],
      design: String(index),
      scenario,
      commands,
    }));
  }
  const { path, options } = alternatives;
  const current = findParameter(catalog, document.scenario, path)?.value;
  // Named by its value, an alternative has the same studies whichever one is running.
  const variants = Object.entries(options).map(([value, label]) => ({
    label,
    design: value,
    scenario: withValue(document.scenario, path, value),
    commands: document.commands,
    choice: value === current ? undefined : { [path]: value },
  }));
  return [...variants.filter(({ choice }) => !choice), ...variants.filter(({ choice }) => choice)];
}

/** An example may name a run by its settings. If such a name is false somewhere on the axis, differences name the runs. */
export function nameAlongAxis<Named extends Variant>(
  catalog: Catalog,
  document: PlaygroundDocument,
  variants: readonly Named[],
  { path, values }: { path: string; values: readonly number[] },
): readonly Named[] {
  const example = exampleOf(document);
  if (!example?.nameRun || variants.length < 2) return variants;
  const scenarios = variants.map(({ scenario, commands }) => withLiveValues(scenario, commands));
  // A design that works alone has one agent at every size, so the comparison with it stays the same.
  const worksAlone = (scenario: Scenario) =>
    profileOf(finderOf(catalog), scenario, 'architecture').worksAlone;
  if (path === 'agents' && scenarios.some(worksAlone)) return variants;
  const nameRuns = (all: readonly Scenario[]): (string | undefined)[] => {
    const settings = all.map((scenario) => settingsOf(catalog, { scenario, commands: [] }));
    return settings.map((own, i) => example.nameRun?.(own, settings.toSpliced(i, 1)));
  };
  const names = nameRuns(scenarios);
  const holdsAt = (at: number): boolean =>
    nameRuns(scenarios.map((scenario) => withValue(scenario, path, at))).every(
      (name, i) => name === names[i],
    );
  if (values.every(holdsAt)) return variants;
  return variants.map((variant, i) => {
    const differences = scenarios.flatMap((other) => scenarioDifferences(catalog, scenarios[i], other));
    const byPath = new Map(differences.map((difference) => [difference.path, difference]));
    byPath.delete(path);
    // A name from the user stays.
    const isReplaced = variant.label === names[i] && byPath.size > 0;
    return isReplaced ? { ...variant, label: summarizeDifferences([...byPath.values()]) } : variant;
  });
}

const agents = integer({
  label: 'Agents',
  help: 'The number of agents.',
  default: 10,
  min: 1,
  max: MAX_STUDY_AGENTS,
  scale: 'log',
});

/** Each with the value that it has after the changes made during the run. */
export function sweepableParameters(catalog: Catalog, run: RunSpec): ScenarioParameter<NumberParam>[] {
  const scenario = withLiveValues(run.scenario, run.commands);
  const { label, help } = profileOf(finderOf(catalog), scenario, 'environment').size ?? agents;
  return [
    {
      path: 'agents',
      group: 'Scenario',
      param: { ...agents, label, help },
      value: Math.min(agents.max, scenario.agents),
    },
    ...listParameters(catalog, scenario).filter(isNumeric),
  ];
}

/** The swept values that a variant has a parameter for. */
export function applicableValues(catalog: Catalog, variant: RunSpec, values: ByPath): ByPath {
  const paths = new Set(sweepableParameters(catalog, variant).map(({ path }) => path));
  return Object.fromEntries(Object.entries(values).filter(([path]) => paths.has(path)));
}

/** The parameter changes made during the run, as starting values. Other commands name agents that a sweep may not have. */
export function finalValues({ commands }: RunSpec): ByPath {
  return Object.fromEntries(
    commands.flatMap((command) =>
      command.do === 'set' && command.path !== undefined && command.value !== undefined
        ? [[command.path, command.value]]
        : [],
    ),
  );
}
