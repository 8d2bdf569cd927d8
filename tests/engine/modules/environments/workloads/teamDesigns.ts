/** Designs of the learning team, as the example's rows and switches make them. */
import { mean, range } from 'd3';
import { designATeamExamples, teamRows } from '../../../../../src/content/examples/designATeam.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import type { Values } from '../../../../../src/engine/modules/environments/workloads/learningTeam/params.ts';
import { openWorld } from '../../../../../src/engine/open.ts';

export interface Design extends Partial<Values> {
  agents?: number;
  /** The label of an option of the row Communication. */
  talk?: string;
  crashes?: boolean;
  liars?: boolean;
}

const [{ document: opening }] = designATeamExamples;
const { options } = teamRows.find(({ id }) => id === 'communication')!;

export const TALKS = options.map(({ label }) => label);
export const ROLES = ['generalists', 'specialists', 'orchestrator'] as const;
export const RULES = ['stick', 'switch', 'score'] as const;
export const MODELS = ['cheap', 'mixed', 'strong'] as const;
/** No parameter or goal was chosen on these. */
const FRESH_SEEDS = range(101, 113);

export function scenarioOf(design: Design, base: Scenario = opening.scenario): Scenario {
  const { agents = base.agents, talk, crashes, liars, ...values } = design;
  return {
    ...base,
    agents,
    ...options.find(({ label }) => label === talk)?.set,
    environment: { ...base.environment, ...values },
    faults: base.faults?.map((fault, i) => ({ ...fault, enabled: [crashes, liars][i] ?? fault.enabled })),
  };
}

/** The environment's metrics at the end of a run, by their own ids. */
export function measure(scenario: Scenario, seconds = 60): Record<string, number> {
  const world = openWorld(scenario);
  world.advance(seconds);
  const own = Object.entries(metricValues(world)).filter(([id]) => id.startsWith('environment.'));
  return Object.fromEntries(own.map(([id, value]) => [id.replace('environment.', ''), value]));
}

/** The means of those metrics over the fresh seeds. */
export function average(design: Design, base?: Scenario): Record<string, number> {
  const runs = FRESH_SEEDS.map((seed) => measure({ ...scenarioOf(design, base), seed }));
  return Object.fromEntries(Object.keys(runs[0]).map((id) => [id, mean(runs, (run) => run[id])!]));
}
