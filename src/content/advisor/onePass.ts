/** The arithmetic behind the advisor's success rates, so that none of them comes as a surprise. */
import { formatNumber } from '../../engine/contract/format.ts';
import { overlookProbability } from '../../engine/modules/architectures/teams/shared/coverage.ts';
import { teamParams } from '../../engine/modules/architectures/teams/shared/params.ts';
import { classifySteps } from '../../engine/modules/architectures/teams/shared/structure.ts';
import { mixedGraph } from '../../engine/modules/tasks/shapes.ts';
import { successProbability } from '../../engine/modules/tasks/success.ts';
import type { AdvisorInputs } from '../questions/advisor/inputs.ts';
import { fitAccuracy, TOOLS } from './question.ts';

const DIFFICULTY_NODES = 400;

/** One agent's task success in one pass without limits, in %. Each figure includes the effects before it. */
export interface OnePass {
  independent: number;
  withSpread: number;
  withOverlooked: number;
}

export function expectOnePass(inputs: AdvisorInputs): OnePass {
  const { steps, accuracy, parallel } = inputs;
  const { skill, ...workload } = fitAccuracy(inputs);
  // Averages over difficulties spread uniformly around the mean, by the midpoint rule.
  let withSpread = 0;
  for (let i = 0; i < DIFFICULTY_NODES; i++) {
    const offset = workload.spread * ((2 * i + 1) / DIFFICULTY_NODES - 1);
    const step = { difficulty: Math.max(0, workload.difficulty + offset), tools: TOOLS };
    withSpread += (100 * successProbability(step, skill, 0) ** steps) / DIFFICULTY_NODES;
  }
  const graph = mixedGraph({ steps, parallelShare: parallel / 100 }).map((needs) => ({ needs }));
  const subtasks = classifySteps(graph).filter((role) => role === 'parallel').length;
  const noticed = 1 - overlookProbability(teamParams.overlook.default, workload, TOOLS, skill);
  return {
    independent: 100 * (accuracy / 100) ** steps,
    withSpread,
    withOverlooked: withSpread * noticed ** subtasks,
  };
}

function describePercent(percent: number): string {
  if (percent < 0.1) return 'under 0.1%';
  const decimals = percent < 10 || percent > 99 ? 1 : 0;
  return `${formatNumber(Number(percent.toFixed(decimals)))}%`;
}

/** Explains one pass's success rate: it starts with independent errors, and adds each effect that changes the figure. */
export function describeOnePass(inputs: AdvisorInputs): string {
  const { steps, accuracy } = inputs;
  const expected = expectOnePass(inputs);
  const independent = describePercent(expected.independent);
  const withSpread = inputs.spread > 0 ? describePercent(expected.withSpread) : independent;
  const withOverlooked = describePercent(expected.withOverlooked);
  const sentences = [
    `With independent errors, one pass over ${steps} ${steps === 1 ? 'step' : 'steps'} at ${accuracy}% solves ${independent} of tasks.`,
  ];
  if (withSpread !== independent)
    sentences.push(`The difficulty spread puts the errors into the hard tasks, which gives ${withSpread}.`);
  if (expected.withOverlooked < expected.withSpread && withOverlooked !== withSpread)
    sentences.push(`Overlooked subtasks, a fitted assumption, lower that to ${withOverlooked}.`);
  return `${sentences.join(' ')} The designs add retries, any tests and your limits.`;
}
