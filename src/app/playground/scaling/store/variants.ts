/**
 * Which parameters of the current and pinned runs (the variants) the Scaling tab can sweep, and the values they
 * start from.
 */
import type { RunSpec } from '../../../../content/documents/document.ts';
import { type FamilyDescription, finderOf } from '../../../../engine/contract/description.ts';
import { integer, type NumberParam } from '../../../../engine/contract/params.ts';
import { profileOf } from '../../../../engine/contract/profile.ts';
import { MAX_STUDY_AGENTS } from '../../../../engine/contract/session.ts';
import type { ByPath } from '../../../../analysis/studies/study.ts';
import { isNumeric, listParameters, type ScenarioParameter } from '../../../views/sweep/store/parameters.ts';
import { withLiveValues } from '../../store/parameters.ts';

type Catalog = readonly FamilyDescription[];

/** One of the scenarios that a sweep compares. */
export interface Variant extends RunSpec {
  label: string;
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
