/** Reports the effect of context compaction on each design of the team questions: `npm run notes -- [ID …]`. */
import { difference } from '../../../analysis/statistics/interval.ts';
import { axisPhrase, formatDifference } from '../../../analysis/studies/sweep/format.ts';
import { allDesigns } from '../../../analysis/studies/sweep/sweep.ts';
import { questions } from '../../../content/questions/index.ts';
import { defaultSetting } from '../../../content/questions/setting.ts';
import { questionStudy } from '../../../content/questions/study.ts';
import { selectById } from '../select.ts';
import { computeSamples } from '../../tools/computeSamples.ts';

/** Far from the seeds of the shipped answers. */
const FIRST_SEED = 100_001;
const SEEDS = 8;

const teamQuestions = questions.filter(({ scenario }) => scenario.environment.id === 'tasks');

for (const question of selectById('question', teamQuestions, process.argv.slice(2))) {
  const { axis, guess, metric } = question;
  const study = questionStudy(question, defaultSetting(question));
  console.log(
    `${question.id} with ${axisPhrase(axis, guess.at)}: change in “${metric.label}” with architecture.notes on`,
  );
  for (const { id, label } of allDesigns(question)) {
    const withNotes = (notes: boolean) => ({ ...study.designs[id], 'architecture.notes': notes });
    const trial = {
      ...study,
      vary: { [axis.path]: [guess.at] },
      designs: { on: withNotes(true), off: withNotes(false) },
      measure: [metric.id],
      seeds: SEEDS,
    };
    const [on, off] = computeSamples(trial, FIRST_SEED).map(({ outcomes }) => outcomes.map(Number));
    const { mean, half } = difference(on, off);
    console.log(`  ${label}: ${formatDifference(metric, mean)} ± ${half.toFixed(1)}`);
  }
}
