/** What a visitor could do about a result without changing the problem. No fault goes, and no change is undone. */
import { inSentence } from '../../analysis/studies/sweep/format.ts';
import { MAJORITY_VOTE, REPUTATION_VOTE } from '../../content/examples/teamSettings.ts';
import { finderOf } from '../../engine/contract/description.ts';
import { formatNumber } from '../../engine/contract/format.ts';
import { profileOf } from '../../engine/contract/profile.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { unavailableReason } from '../../document/availability.ts';
import { faultBroughtBy } from '../../document/changes.ts';
import { scenarioDifferences } from '../../document/differences.ts';
import { agentLimit, findParameter, modulesOf, parametersOf, withValue } from '../../document/parameters.ts';
import { swapDesign } from '../../document/revise.ts';
import { listUnusedRemedies, switchValue } from '../../document/switches.ts';
import { findGivenName } from '../../document/settingNames.ts';
import { sliderEnds } from '../points/axis.ts';
import type { Candidate, TrialSetup } from './trials.ts';
import { buildsDesign } from '../../content/schema/rows.ts';
import { listRowChanges } from './rowChanges.ts';

const MAX_FURTHER_STOPS = 2;
const VOTING = 'architecture.voting';
/** The mitigation “Majority voting”. */
const COPIES = 'copies';

/** Candidates that exclude each other, such as the options of one menu. Only the best of them is offered. */
export type CandidateGroup = readonly Candidate[];

/** Whether a scenario has one of the visitor's changes back as it was at the start. */
function undoesChange({ catalog, present, start }: TrialSetup, scenario: Scenario): boolean {
  const [made, left] = [present, scenario].map((one) => scenarioDifferences(catalog, one, start));
  return made.some(({ path, missing }) => !left.some((one) => one.path === path && one.missing === missing));
}

/** The remedies of all active obstacles together, since each alone may do little beside another obstacle. */
function listSwitches(setup: TrialSetup): CandidateGroup {
  const { catalog, controls, present } = setup;
  const remedies = listUnusedRemedies(catalog, present, controls.display?.obstacles ?? []).filter(
    (one) => !undoesChange(setup, withValue(present, one.path, switchValue(one, true))),
  );
  if (remedies.length === 0) return [];
  const scenario = remedies.reduce((all, one) => withValue(all, one.path, switchValue(one, true)), present);
  return [{ label: remedies.map(({ label }) => label).join(' + '), scenario }];
}

/** The compared designs, and the architectures that the document offers in its menu. */
function listDesigns({ catalog, controls, present, alternatives = [] }: TrialSetup): CandidateGroup {
  const offered = (catalog.find(({ family }) => family === 'architecture')?.parts ?? []).filter(
    ({ id }) => controls.display?.designs?.includes(id) && id !== present.architecture?.id,
  );
  const swapped = offered.map(({ id, label }) => ({ label, scenario: swapDesign(catalog, present, id) }));
  return [...alternatives, ...swapped];
}

/** The next stops of the slider, or else twice as many. */
function listLargerGroups({ catalog, controls, present, start, isSizeless }: TrialSetup): CandidateGroup {
  if (isSizeless) return [];
  const { display } = controls;
  const most = Math.min(
    sliderEnds(display, 'agents')?.[1] ?? Infinity,
    agentLimit(finderOf(catalog), present),
  );
  const sizes = (display?.sliderStops?.agents ?? [Math.min(2 * present.agents, most)])
    .filter((size) => size > present.agents && size <= most)
    .slice(0, MAX_FURTHER_STOPS);
  const { size } = profileOf(finderOf(catalog), present, 'environment');
  const noun = inSentence(display?.labels?.agents ?? size?.many ?? 'agents');
  // More agents are allowed even after the visitor has removed some, but the causes already show the size at the start.
  return sizes
    .filter((agents) => agents !== start.agents || sizes.length === 1)
    .map((agents) => ({ label: `${formatNumber(agents)} ${noun}`, scenario: { ...present, agents } }));
}

function listMitigations({ catalog, present }: TrialSetup): Candidate[] {
  const hasFault = (id: string): boolean =>
    present.faults?.some((fault) => fault.id === id && fault.enabled !== false) ?? false;
  const voting = findParameter(catalog, present, VOTING)?.value;
  const isVoting = voting === MAJORITY_VOTE || voting === REPUTATION_VOTE;
  return (catalog.find(({ family }) => family === 'remedies')?.parts ?? []).flatMap((mitigation) => {
    const { id, label } = mitigation;
    const fault = faultBroughtBy(mitigation);
    if ((fault && !hasFault(fault)) || (id === COPIES && isVoting)) return [];
    if (unavailableReason(finderOf(catalog), present, 'remedies', id) !== null) return [];
    return { label, scenario: { ...present, remedies: [...(present.remedies ?? []), { id }] } };
  });
}

/** Of the ways to combine answers, only a plain vote counts. A weighted one needs the right answers, which no agent knows. */
function listMenus({ catalog, controls, present }: TrialSetup): CandidateGroup[] {
  const modules = modulesOf(catalog, present);
  const hooks = modules.find(({ family }) => family === 'environment')?.description.hooks ?? [];
  return modules.flatMap(parametersOf).map(({ path, param, value }) => {
    if (param.kind !== 'choice' || !param.isDesign) return [];
    return param.options
      .filter((option) => option.value !== value && (path !== VOTING || option.value === MAJORITY_VOTE))
      .filter(({ environmentHook }) => !environmentHook || hooks.includes(environmentHook))
      .map((option) => ({
        label: `${findGivenName(controls.display, path) ?? param.label}: ${option.label}`,
        scenario: withValue(present, path, option.value),
      }));
  });
}

export interface Candidates {
  /** What the page itself shows: the switches, the rows, the compared designs and the next sizes. */
  shown: CandidateGroup[];
  /** Mitigations, and the options of the modules' menus. */
  further: CandidateGroup[];
}

/** The most promising first. A scenario is listed once, under its first name. */
export function listCandidates(setup: TrialSetup): Candidates {
  const withoutUndoing = (group: CandidateGroup): CandidateGroup =>
    group.filter(({ scenario }) => !undoesChange(setup, scenario));
  const rows = buildsDesign(setup.controls.display) ? listRowChanges(setup).map(withoutUndoing) : [];
  const shown = [listSwitches(setup), ...rows, withoutUndoing(listDesigns(setup)), listLargerGroups(setup)];
  const further = [...listMitigations(setup).map((one) => [one]), ...listMenus(setup)].map(withoutUndoing);
  const all = [...shown, ...further].flat();
  const isFirst = (candidate: Candidate): boolean =>
    candidate ===
    all.find(({ scenario }) => scenarioDifferences(setup.catalog, scenario, candidate.scenario).length === 0);
  const withoutRepeats = (groups: CandidateGroup[]): CandidateGroup[] =>
    groups.map((group) => group.filter(isFirst)).filter((group) => group.length > 0);
  return { shown: withoutRepeats(shown), further: withoutRepeats(further) };
}
