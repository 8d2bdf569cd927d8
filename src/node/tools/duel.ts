/** `npm run duel`: compares a single agent with a team at equal budget, on parallel and on sequential tasks. */
import { Command } from 'commander';
import type { Estimate } from '../../analysis/statistics/interval.ts';
import { compare } from '../package/compare.ts';
import { round, runScript, type StudyFlags, withStudyFlags } from './legacy/script.ts';
import { teamScenario } from './legacy/teamScenario.ts';

const SEEDS = 20;
const TASKS = 10;
const BUDGET = 50;
const PARALLEL_SHARES = { 'Independent parts': 1, 'Step by step': 0 };

const toInterval = ({ mean, half }: Estimate) => ({ mean, low: mean - half, high: mean + half });

const program = new Command('duel').description(
  'Compares a single agent with a Decentralized team of 6 at equal budget, with ablations.',
);

await runScript(withStudyFlags(program, SEEDS), async () => {
  const { seeds, threads } = program.opts<StudyFlags>();
  const answers = [];
  for (const [position, parallelShare] of Object.entries(PARALLEL_SHARES)) {
    let runs = 0;
    const { means, difference, parts } = await compare({
      scenario: teamScenario(parallelShare, TASKS, BUDGET),
      designs: { single: { agents: 1 }, team: { agents: 6, 'architecture.id': 'decentralized' } },
      measure: 'environment.allRight',
      seeds,
      threads,
      onProgress(done) {
        runs = done;
      },
    });
    const answer = {
      position,
      single: toInterval(means.single),
      team: toInterval(means.team),
      difference: toInterval(difference),
      parts,
      runs,
      seeds,
      tasks: seeds * TASKS,
    };
    console.log(
      `${position}: single agent ${round(means.single.mean, 1)}%, team ${round(means.team.mean, 1)}%`,
    );
    for (const { label, mean, low, high } of [{ label: 'difference', ...answer.difference }, ...parts]) {
      console.log(`  ${label}: ${round(mean, 1)} [${round(low, 1)}, ${round(high, 1)}]`);
    }
    answers.push(answer);
  }
  return answers;
});
