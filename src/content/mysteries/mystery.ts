/** A mystery is a system that does badly for a hidden reason. A seed makes one case of it. */
import { patchScenario } from '../../analysis/studies/patchScenario.ts';
import type { ByPath, Study } from '../../analysis/studies/study.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { Chance } from '../../engine/math/chance.ts';
import { pow } from '../../engine/math/power.ts';
import type { DisplaySettings } from '../schema/display.ts';
import type { ViewName, ViewSettings } from '../schema/document.ts';

export interface Cause {
  /** Stored in students' results. */
  id: string;
  label: string;
  /** The range from which a case draws the strength. */
  strength: readonly [min: number, max: number];
  /** How many agents the student must name. Default: none. */
  guilty?: number;
  /** The values that break the healthy scenario. `named` lists the guilty agents, as in "0, 3". */
  patch(strength: number, named: string): ByPath;
  repair: { label: string; set: ByPath };
  /** How the page showed the cause. */
  evidence: string;
}

export interface Mystery {
  /** Names it in the lesson editor. */
  label: string;
  /** The title and text of a new step. */
  question: string;
  brief: string;
  /** What its agents are called. */
  agentsLabel: string;
  /** The healthy system. Every suspect is present in it, so that merely seeing one proves nothing. */
  scenario: Scenario;
  /** As in a document's display. */
  labels?: DisplaySettings['labels'];
  view: ViewSettings;
  views: readonly ViewName[];
  /** The result of the system: the mean of a metric over finished runs. A repair must bring it to the goal. */
  figure: {
    metric: string;
    label: string;
    unit: string;
    seconds: number;
    seeds: number;
    goal: number;
    /** The limits of its chart. They are the same for every cause. */
    range: readonly [min: number, max: number];
  };
  /** The numbers of agents that the student may try, in ascending order. */
  sizes: readonly number[];
  /** Stored seeds depend on their order. */
  causes: readonly Cause[];
}

export interface Case {
  mystery: Mystery;
  cause: Cause;
  strength: number;
  /** In ascending order. They exist at every size. */
  guilty: readonly number[];
  runSeed: number;
}

/** What a student names: the id of a cause, and its guilty agents. */
export interface Diagnosis {
  cause: string;
  agents: readonly number[];
}

const RUN_SEEDS = 1_000_000;

/** Grading draws each student's case again, so the case of a seed must never change. */
export function drawCase(mystery: Mystery, seed: number): Case {
  const chance = new Chance(seed, 'mystery');
  const cause = mystery.causes[chance.below(mystery.causes.length)];
  const [min, max] = cause.strength;
  const strength = Number((min * pow(max / min, chance.uniform())).toPrecision(3));
  const runSeed = chance.below(RUN_SEEDS);
  const guilty = [...chance.sample(mystery.sizes[0], cause.guilty ?? 0).sort()];
  return { mystery, cause, strength, guilty, runSeed };
}

export const isRightDiagnosis = ({ cause, guilty }: Case, { cause: id, agents }: Diagnosis): boolean =>
  id === cause.id && agents.length === guilty.length && guilty.every((agent) => agents.includes(agent));

const withValues = (scenario: Scenario, values: ByPath): Scenario =>
  // No parameter of a replaced module is kept.
  patchScenario(scenario, values, () => ({})) as unknown as Scenario;

/** The system as it really is, at a size, after the repair of any of the mystery's causes. */
export function scenarioOfCase(
  { mystery, cause, strength, guilty, runSeed }: Case,
  agents = mystery.scenario.agents,
  repaired?: Cause,
): Scenario {
  const broken = withValues(
    { ...mystery.scenario, seed: runSeed, agents },
    cause.patch(strength, guilty.join(', ')),
  );
  return withValues(broken, repaired?.repair.set ?? {});
}

/** A case's scenario, with its modules sealed inside the healthy ones. */
export function sealInside(healthy: Scenario, { version, seed, agents, ...sealed }: Scenario): Scenario {
  return { ...healthy, version, seed, agents, sealed };
}

/** The finished runs behind a scenario's figure, at its own size or at several. */
export function figureStudy(
  { figure }: Mystery,
  scenario: Scenario,
  sizes: readonly number[] = [scenario.agents],
): Study {
  const { metric, seconds, seeds } = figure;
  return { scenario, vary: { agents: sizes }, designs: { system: {} }, measure: [metric], seconds, seeds };
}

/** The healthy system at every size. It is the same for all cases, so its points ship with the lessons. */
export const healthyStudy = (mystery: Mystery): Study =>
  figureStudy(mystery, mystery.scenario, mystery.sizes);
