/**
 * Builds scenarios for the LLM team setups of the paper in `questions/architecture/paper.ts`, on tasks whose
 * difficulty is chosen to give a single agent a stated success rate.
 */
import { overlookProbability } from '../../engine/modules/architectures/teams/shared/coverage.ts';
import { teamParams } from '../../engine/modules/architectures/teams/shared/params.ts';
import { classifySteps } from '../../engine/modules/architectures/teams/shared/structure.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { pow } from '../../engine/math/index.ts';
import { mixedGraph } from '../../engine/modules/tasks/shapes.ts';
import { successProbability } from '../../engine/modules/tasks/success.ts';
import type { DesignId } from '../questions/architecture/comparison.ts';
import {
  type ArchitectureId,
  architectureLabels,
  type TaskProfile,
} from '../questions/architecture/paper.ts';

/** The three fitted constants of the team model. */
export interface TeamConstants {
  /** The probability that an agent fails to notice a parallel subtask. */
  overlook: number;
  /** The probability that a handoff loses the state of the task. */
  stateLoss: number;
  /** The skill that independent agents lose on sequential steps, for each halving of their share of the reasoning. */
  splitLoss: number;
}

/** The paper's single agent averages 7.2 turns: one to read the task, and six steps. */
const STEPS = 6;
/** What the most expensive team spends on a task, in thousands of tokens. */
export const TEAM_BUDGET = 31;
/** A task's difficulty lies within this distance of the mean. */
const SPREAD = 0.45;
/** Only skill minus difficulty matters. This value keeps difficulty within 0 to 1 for success rates of 10% to 90%. */
const SKILL = 0.9;
const DIFFICULTY_NODES = 40;

/**
 * The paper's team sizes (three workers, plus any orchestrator) and rounds. Its single and independent agents
 * have no check that could make them repeat a step. It sets no deadline and no separate token limit.
 */
const setups: Record<ArchitectureId, { agents: number; stopping: Record<string, string | number> }> = {
  single: { agents: 1, stopping: { tries: 'once' } },
  independent: { agents: 3, stopping: { tries: 'once' } },
  decentralized: { agents: 3, stopping: { attempts: 3 } },
  centralized: { agents: 4, stopping: { attempts: 5 } },
  hybrid: { agents: 4, stopping: { attempts: 5 } },
};

function countParallelSubtasks({ parallelShare }: TaskProfile): number {
  const graph = mixedGraph({ steps: STEPS, parallelShare }).map((needs) => ({ needs }));
  return classifySteps(graph).filter((role) => role === 'parallel').length;
}

/** The probability that one agent solves a task in one pass, if the mean difficulty of tasks is `mean`. */
function expectSuccess({ tools }: TaskProfile, subtasks: number, overlook: number, mean: number): number {
  // Averages over difficulties spread uniformly around the mean, by the midpoint rule.
  let allCorrect = 0;
  for (let i = 0; i < DIFFICULTY_NODES; i++) {
    const difficulty = Math.max(0, mean + SPREAD * ((2 * i + 1) / DIFFICULTY_NODES - 1));
    allCorrect += pow(successProbability({ difficulty, tools }, SKILL, 0), STEPS) / DIFFICULTY_NODES;
  }
  // The agent must also notice each of the parallel subtasks.
  const noticed = 1 - overlookProbability(overlook, { difficulty: mean, spread: SPREAD }, tools, SKILL);
  return allCorrect * pow(noticed, subtasks);
}

/** Finds by bisection the difficulty at which one agent has the profile's success rate. No team result enters it. */
function fitDifficulty(profile: TaskProfile, overlook: number): number {
  const subtasks = countParallelSubtasks(profile);
  let low = 0;
  let high = 1;
  while (high - low > 1e-4) {
    const middle = (low + high) / 2;
    if (expectSuccess(profile, subtasks, overlook, middle) > profile.singleSuccess) low = middle;
    else high = middle;
  }
  return Math.round(1000 * low) / 1000;
}

/** The constants that apply to a design. Independent agents have no handoffs at which to lose state. */
const constantsFor = (
  id: ArchitectureId,
  { overlook, stateLoss, splitLoss }: TeamConstants,
): Record<string, number> => (id === 'independent' ? { overlook, splitLoss } : { overlook, stateLoss });

/** One of the paper's five setups on an endless stream of tasks. Without `constants`, the engine's defaults apply. */
export function architectureScenario(
  profile: TaskProfile,
  id: ArchitectureId,
  constants?: TeamConstants,
): Scenario {
  return {
    version: 1,
    title: `${architectureLabels[id]}, ${Math.round(100 * profile.parallelShare)}% decomposable tasks`,
    seed: 1,
    agents: setups[id].agents,
    topology: { id: id === 'centralized' || id === 'independent' ? 'star' : 'complete' },
    network: { id: 'constant', meanSeconds: 0.2 },
    protocol: { id: 'flooding' },
    environment: {
      id: 'tasks',
      // The next task arrives when one ends.
      arrivals: 'one',
      shape: 'mixed',
      steps: STEPS,
      parallelShare: profile.parallelShare,
      tools: profile.tools,
      difficulty: fitDifficulty(profile, constants?.overlook ?? teamParams.overlook.default),
      spread: SPREAD,
    },
    population: { id: 'alike', skill: SKILL },
    architecture: {
      id,
      budget: 1000,
      tests: false,
      ...setups[id].stopping,
      ...(constants && constantsFor(id, constants)),
    },
  };
}

/** The second baseline: one agent that spends the team's budget on three fresh passes and votes, as three workers could. */
function retryingScenario(profile: TaskProfile): Scenario {
  const single = architectureScenario(profile, 'single');
  return {
    ...single,
    title: `${single.title}, full budget`,
    // `tries: 'all'` retries while tokens last, and `again` is the number of passes.
    architecture: { id: 'single', tests: false, tries: 'all', again: 3, budget: TEAM_BUDGET },
  };
}

export const designScenario = (profile: TaskProfile, id: DesignId): Scenario =>
  id === 'retrying' ? retryingScenario(profile) : architectureScenario(profile, id);
