import { type TeamId, teamIds } from '../../../content/questions/architecture/paper.ts';

/** The layout of the paper's repository: benchmark → architecture → LLM → share of tasks solved. */
export type Rates = Record<string, { success: Record<string, Record<string, number>> }>;

/** One architecture of one model on one benchmark. */
export interface Cell {
  benchmark: string;
  team: TeamId;
  model: string;
  /** The team's success rate, from 0 to 1. */
  rate: number;
  /** The LLM's single-agent success rate on the same benchmark. */
  single: number;
  /** Its single-agent success rate on short tasks, as a measure of single-step skill. */
  skill: number;
}

/**
 * The benchmark with the shortest tasks (arXiv:2512.08296, section 4.1: "short business tasks, clear
 * boundaries"). Team members work on short steps in every benchmark, so it serves as the measure of skill.
 */
const STEP_BENCHMARK = 'workbench';

/** Falls back on the LLM's mean single-agent rate if the table lacks that benchmark. */
export function singleStepSkill(rates: Rates, model: string): number {
  const stepRate = rates[STEP_BENCHMARK]?.success.single?.[model];
  if (stepRate !== undefined) return stepRate;
  const singleRates = Object.values(rates).flatMap(({ success }) => success.single?.[model] ?? []);
  return singleRates.reduce((sum, rate) => sum + rate, 0) / singleRates.length;
}

/** Lists the team cells in a fixed order. Throws a RangeError that names any invalid rate. */
export function listCells(rates: Rates): Cell[] {
  const cells: Cell[] = [];
  for (const [benchmark, { success }] of Object.entries(rates))
    for (const team of teamIds)
      for (const [model, rate] of Object.entries(success[team] ?? {})) {
        const single = success.single?.[model];
        for (const [name, value] of [[team, rate] as const, ['single', single] as const])
          if (typeof value !== 'number' || !(value >= 0 && value <= 1))
            throw new RangeError(
              `${benchmark}.success.${name}.${model}: ${String(value)}; expected a share from 0 to 1`,
            );
        cells.push({ benchmark, team, model, rate, single, skill: singleStepSkill(rates, model) });
      }
  return cells;
}
