/**
 * `npm run laws`: simulates teams of several sizes and architectures, and fits the three laws of arXiv:2512.08296
 * to them: turns against team size, success against message density, and errors against a single agent's.
 */
import { Command } from 'commander';
import { linearRegression, linearRegressionLine, mean, rSquared } from 'simple-statistics';
import type { Row } from '../../analysis/studies/study.ts';
import { study } from '../package/study.ts';
import { round, runScript, type StudyFlags, withStudyFlags } from './legacy/script.ts';
import { teamScenario } from './legacy/teamScenario.ts';

const SIZES = [2, 3, 4, 6, 8, 12];
const ARCHITECTURES = ['independent', 'decentralized', 'centralized', 'hybrid'];
const SEEDS = 5;
const TASKS = 20;
const PARALLEL_SHARE = 0.5;
/** The largest budget, so that turns depend on the architecture alone. */
const BUDGET = 10_000;
/** Error amplification is reported for teams of this size. */
const TEAM_SIZE = 3;

function fitLine(points: number[][]): { intercept: number; slope: number; r2: number } {
  const line = linearRegression(points);
  const r2 = rSquared(points, linearRegressionLine(line));
  return { intercept: round(line.b, 3), slope: round(line.m, 3), r2: round(r2, 3) };
}

function meanOf(rows: readonly Row[], metric: string, design: string, agents: number): number {
  const runs = rows.filter((row) => row.design === design && row.values.agents === agents);
  return mean(runs.map((row) => row.measures[metric]));
}

const successPercent = (rows: readonly Row[], design: string, agents: number): number =>
  meanOf(rows, 'allRight', design, agents);

/** Fits turns = factor × (n + ½)^exponent, which is a line in logarithms. */
function reportTurns(rows: readonly Row[], architecture: string) {
  const means = SIZES.map((size) => round(meanOf(rows, 'agentTurns', architecture, size), 3));
  const { intercept, slope, r2 } = fitLine(
    SIZES.map((size, i) => [Math.log(size + 0.5), Math.log(means[i])]),
  );
  const factor = round(Math.exp(intercept), 3);
  console.log(`turns, ${architecture}: T = ${factor} (n + ½)^${slope}, R² ${r2}`);
  return { architecture, sizes: SIZES, turns: means, factor, exponent: slope, r2 };
}

/** Fits success against the logarithm of message density, over all teams that send messages. */
function reportDensity(rows: readonly Row[]) {
  const points = ARCHITECTURES.flatMap((id) =>
    SIZES.map((size) => [
      Math.log(meanOf(rows, 'messageDensity', id, size)),
      successPercent(rows, id, size) / 100,
    ]),
  ).filter(([logDensity]) => Number.isFinite(logDensity));
  const density = { ...fitLine(points), teams: points.length };
  console.log(
    `success = ${density.intercept} + ${density.slope} ln(density), R² ${density.r2}, ${density.teams} teams`,
  );
  return density;
}

function reportErrors(rows: readonly Row[], architecture: string) {
  const teamFailures = 100 - successPercent(rows, architecture, TEAM_SIZE);
  const singleFailures = 100 - successPercent(rows, 'single', 1);
  const amplification = round(teamFailures / singleFailures, 3);
  console.log(`errors, ${architecture}: ${amplification} × the single agent’s failure rate`);
  // `trace` is not measured, but programs that read the --json output expect the key.
  return { architecture, task: amplification, trace: null };
}

const program = new Command('laws').description(
  'Fits the laws of arXiv:2512.08296 for turns, message density and errors to simulated teams.',
);

await runScript(withStudyFlags(program, SEEDS), async () => {
  const { seeds, threads } = program.opts<StudyFlags>();
  const teams = Object.fromEntries(ARCHITECTURES.map((id) => [id, { 'architecture.id': id }]));
  const { rows } = await study({
    scenario: teamScenario(PARALLEL_SHARE, TASKS, BUDGET),
    designs: { single: { agents: 1 }, ...teams },
    vary: { agents: SIZES },
    measure: ['allRight', 'agentTurns', 'messageDensity'],
    seeds,
    threads,
  });
  const turns = ARCHITECTURES.map((id) => reportTurns(rows, id));
  const density = reportDensity(rows);
  const errors = ARCHITECTURES.map((id) => reportErrors(rows, id));
  console.error('Notice: the number of agents that carry an error ("trace") is no longer measured.');
  return { turns, density, errors };
});
