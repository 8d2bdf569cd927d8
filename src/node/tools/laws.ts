/**
 * `npm run laws`: simulates teams of several sizes and architectures, and fits the three laws of arXiv:2512.08296
 * to them: turns against team size, success against message density, and errors against a single agent's.
 */
import { Command } from 'commander';
import { linearRegression, linearRegressionLine, mean, rSquared } from 'simple-statistics';
import { study } from '../package/study.ts';
import { round, runScript, type StudyFlags, withStudyFlags } from './legacy/script.ts';
import { teamScenario } from './legacy/teamScenario.ts';

const SIZES = [2, 3, 4, 6, 8, 12];
const ARCHITECTURES = ['independent', 'decentralized', 'centralized', 'hybrid'];
const SEEDS = 5;
const TASKS = 20;
/** The largest budget, so that turns depend on the architecture alone. */
const BUDGET = 10_000;
/** Error amplification is reported for teams of this size. */
const TEAM_SIZE = 3;

function fitLine(points: number[][]): { intercept: number; slope: number; r2: number } {
  const line = linearRegression(points);
  const r2 = rSquared(points, linearRegressionLine(line));
  return { intercept: round(line.b, 3), slope: round(line.m, 3), r2: round(r2, 3) };
}

const program = new Command('laws').description(
  'Fits the laws of arXiv:2512.08296 for turns, message density and errors to simulated teams.',
);

await runScript(withStudyFlags(program, SEEDS), async () => {
  const { seeds, threads } = program.opts<StudyFlags>();
  const teams = Object.fromEntries(ARCHITECTURES.map((id) => [id, { 'architecture.id': id }]));
  const { rows } = await study({
    scenario: teamScenario(0.5, TASKS, BUDGET),
    designs: { single: { agents: 1 }, ...teams },
    vary: { agents: SIZES },
    measure: ['allRight', 'agentTurns', 'messageDensity'],
    seeds,
    threads,
  });
  const meanOf = (metric: string, design: string, agents: number): number =>
    mean(
      rows
        .filter((row) => row.design === design && row.values.agents === agents)
        .map((row) => row.measures[metric]),
    );

  const turns = ARCHITECTURES.map((architecture) => {
    const means = SIZES.map((size) => round(meanOf('agentTurns', architecture, size), 3));
    const { intercept, slope, r2 } = fitLine(
      SIZES.map((size, i) => [Math.log(size + 0.5), Math.log(means[i])]),
    );
    const factor = round(Math.exp(intercept), 3);
    console.log(`turns, ${architecture}: T = ${factor} (n + ½)^${slope}, R² ${r2}`);
    return { architecture, sizes: SIZES, turns: means, factor, exponent: slope, r2 };
  });

  const points = ARCHITECTURES.flatMap((id) =>
    SIZES.map((size) => [Math.log(meanOf('messageDensity', id, size)), meanOf('allRight', id, size) / 100]),
  ).filter(([logDensity]) => Number.isFinite(logDensity));
  const density = { ...fitLine(points), teams: points.length };
  console.log(
    `success = ${density.intercept} + ${density.slope} ln(density), R² ${density.r2}, ${density.teams} teams`,
  );

  const errors = ARCHITECTURES.map((architecture) => {
    const task = round(
      (100 - meanOf('allRight', architecture, TEAM_SIZE)) / (100 - meanOf('allRight', 'single', 1)),
      3,
    );
    console.log(`errors, ${architecture}: ${task} × the single agent’s failure rate`);
    return { architecture, task, trace: null };
  });
  console.error('Notice: the number of agents that carry an error ("trace") is no longer measured.');
  return { turns, density, errors };
});
