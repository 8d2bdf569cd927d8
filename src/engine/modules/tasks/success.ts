/** How likely a simulated LLM agent is to get one step of a task right. */
import { exp, log1p, log2 } from '../../math/index.ts';
import type { Traits } from '../../contract/traits.ts';
import type { Step, Workload } from '../../contract/task.ts';

/** The slope of the logistic curve: 0.1 more skill raises a 50% success probability to 69%. */
const STEEPNESS = 8;
/** The difficulty added by each doubling of the tool count, and by a full context. */
const TOOL_BURDEN = 0.02;
const CONTEXT_BURDEN = 0.25;

const computeToolBurden = (tools: number): number => TOOL_BURDEN * log2(Math.max(1, tools));
/** The usual tool counts are tabulated, because every attempt and every bid needs the logarithm. */
const TOOL_BURDENS = Float64Array.from({ length: 65 }, (_, tools) => computeToolBurden(tools));
const toolBurden = (tools: number): number => TOOL_BURDENS[tools] ?? computeToolBurden(tools);

/**
 * The probability of getting a step right, given correct inputs: a logistic function of skill minus
 * difficulty (Rasch 1960). Tools and a crowded context (0 to 1) add to the difficulty.
 */
export function successProbability(
  { difficulty, tools }: Pick<Step, 'difficulty' | 'tools'>,
  skill: number,
  crowding: number,
): number {
  const burden = toolBurden(tools) + CONTEXT_BURDEN * crowding;
  return 1 / (1 + exp(-STEEPNESS * (skill - difficulty - burden)));
}

/** A skill type that the population lacks maps to its last one. */
export const agentSkill = ({ skill, skills }: Traits, agent: number, skillType: number): number =>
  skill[agent * skills + Math.min(skillType, skills - 1)];

/** An agent's step error rate with an empty context, averaged over the workload's range of difficulty. */
export function meanErrorRate({ difficulty, spread }: Workload, tools: number, skill: number): number {
  if (spread < 1e-6) return 1 - successProbability({ difficulty, tools }, skill, 0);
  // Difficulty is uniform within ± spread, and values below 0 are raised to 0.
  const netSkill = skill - toolBurden(tools);
  const errorAntiderivative = (upTo: number): number => log1p(exp(STEEPNESS * (upTo - netSkill))) / STEEPNESS;
  const easiest = Math.max(0, difficulty - spread);
  const hardest = difficulty + spread;
  // The part of the range below 0 has the error rate of difficulty 0 throughout.
  const belowZero = Math.max(0, spread - difficulty) / (1 + exp(STEEPNESS * netSkill));
  return (belowZero + errorAntiderivative(hardest) - errorAntiderivative(easiest)) / (2 * spread);
}
