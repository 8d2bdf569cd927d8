/**
 * Runs the cases of cases.json on the team architectures of arXiv:2512.08296. A case is a reference figure, with
 * its experiment described in the source's own terms.
 */
import { withTasks } from '../paper/runTasks.ts';
import { BENCHMARK_RUNS, TASKS_PER_RUN } from '../../../content/questions/architecture/comparison.ts';
import {
  type ArchitectureId,
  architectureIds,
  benchmarks,
} from '../../../content/questions/architecture/paper.ts';
import { runBenchmark } from '../paper/validate.ts';
import { architectureComplexity, overheadPercent } from '../theory/teamComplexity.ts';
import bundled from '../cases.json';
import { meanOf, textOf } from '../summary.ts';
import type { Case, Effort, Outcome, Translator } from '../types.ts';

/** Cases from arXiv:2512.08296: each architecture's complexity, and its rank in turns and overhead. */
export const architectureCases: Translator = (testCase, effort) => {
  if (testCase.family !== 'tasks') return null;
  const { scenario: fields } = testCase;
  if (Array.isArray(fields.turns)) {
    // The first entry is that of the single agent.
    const turns = fields.turns as number[];
    return { value: turns.map((count) => overheadPercent(count, turns[0])), reps: 1 };
  }
  if (!(textOf(fields.architecture) in architectureComplexity)) return null;
  return 'iterations_per_agent' in fields
    ? evaluateComplexity(testCase)
    : compareWithPublished(testCase, effort);
};

/** Evaluates the formulas of the paper's table 1. */
function evaluateComplexity({ scenario: fields }: Case): Outcome {
  const number = (key: string, fallback: number) => Number(fields[key] ?? fallback);
  const { calls, depth, messages } = architectureComplexity[textOf(fields.architecture)]({
    n: number('n_agents', 3),
    k: number('iterations_per_agent', 10),
    r: number('orchestrator_rounds', 5),
    d: number('debate_rounds', 3),
    p: number('peer_rounds', 3),
    m: number('peer_requests', 3),
  });
  return { value: [calls, depth, messages], reps: 1 };
}

/** Largest accepted difference in success rate. */
const SUCCESS_TOLERANCE = 0.05;

/** Means over the four benchmarks. */
function simulate(id: ArchitectureId, seed: number): { turns: number; tokens: number; success: number } {
  const mean = (metric: string): number =>
    meanOf(benchmarks.map((benchmark) => runBenchmark(benchmark, id, seed).result.metrics[metric])).value;
  return {
    turns: mean('architecture.agentTurns'),
    tokens: mean('environment.tokens'),
    success: mean('environment.allRight') / 100,
  };
}

/** Indices into a row of figures: [turns, overhead, error amplification, successes per 1000 tokens, success]. */
const TURNS = 0;
const OVERHEAD = 1;
const SUCCESS = 4;

/** One row of figures per architecture, in the order of the paper's. */
function simulateRows(seed: number): number[][] {
  const results = architectureIds.map((id) => simulate(id, seed));
  const [single] = results;
  return results.map(({ turns, tokens, success }) => {
    const errorAmplification = (1 - success) / (1 - single.success);
    const successesPer1000Tokens = (1000 * success) / tokens;
    return [turns, overheadPercent(turns, single.turns), errorAmplification, successesPer1000Tokens, success];
  });
}

/** The number of rows that have a lower value in a column than the row at `index`. */
const rankOf = (rows: readonly number[][], index: number, column: number): number =>
  rows.filter((row) => row[column] < rows[index][column]).length;

/** Compares an architecture's success rate, and its rank in turns and overhead, with the published ones. */
function compareWithPublished({ scenario: fields, expected }: Case, { seed }: Effort): Outcome {
  const index = architectureIds.findIndex((id) => id === fields.architecture);
  const published = architectureIds.map((id, i) => (i === index ? toNumbers(expected) : publishedRow(id)));
  const simulated = simulateRows(seed);
  const inOrder = [TURNS, OVERHEAD].every(
    (column) => rankOf(published, index, column) === rankOf(simulated, index, column),
  );
  const successGap = Math.abs(simulated[index][SUCCESS] - published[index][SUCCESS]);
  return {
    value: simulated[index],
    reps: BENCHMARK_RUNS,
    inOrder: inOrder && successGap <= SUCCESS_TOLERANCE,
    criteria: ['Rank only', 'Rank only', 'Not compared', 'Not compared', `Within ${SUCCESS_TOLERANCE}`],
    scenario: withTasks(
      runBenchmark(benchmarks[0], architectureIds[index], seed).result.scenario,
      TASKS_PER_RUN,
      seed,
    ),
    reading: `A match needs the published rank in turns and overhead (${inOrder ? 'met' : 'not met'}) and a success rate within ${100 * SUCCESS_TOLERANCE} points (off by ${(100 * successGap).toFixed(1)}). Success is fitted; team turns are not. Error amplification and token efficiency are defined differently and are not compared.`,
  };
}

const toNumbers = (expected: unknown): number[] => (Array.isArray(expected) ? expected.map(Number) : []);

function publishedRow(architecture: string): number[] {
  const found = (bundled as unknown as Case[]).find(
    ({ how, scenario: fields }) => how === 'order' && fields.architecture === architecture,
  );
  return toNumbers(found?.expected);
}
