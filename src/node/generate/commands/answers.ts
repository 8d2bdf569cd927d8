/**
 * Precomputes every preset curve: `npm run answers -- [--changed | --missing | --print] [ID …]`.
 * --changed keeps points whose first seeds are unchanged, --missing keeps every existing curve,
 * and --print only lists the sentences that the files produce. The seed of the displayed run is chosen again
 * even if no curve changed. The id "overview" names the curves of the Overview, and "my-task" the advisor's runs.
 */
import { parseArgs } from 'node:util';
import { compareDesigns } from '../../../findings/sweep/comparison.ts';
import { describeColumn } from '../../../findings/sweep/summary.ts';
import { wordQuestion } from '../../../findings/sweep/headline.ts';
import { plainText } from '../../../content/examples/finding.ts';
import { questions } from '../../../content/questions/index.ts';
import type { Question } from '../../../content/questions/question.ts';
import { readAnswers } from '../answerFiles.ts';
import { selectById } from '../select.ts';
import { updateAdvisor, updateAnswers, updateOverview } from '../answers.ts';

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: { changed: { type: 'boolean' }, missing: { type: 'boolean' }, print: { type: 'boolean' } },
});

function print(question: Question): void {
  for (const [key, { samples }] of Object.entries(readAnswers(question).curves)) {
    const comparison = compareDesigns(question, samples);
    const headline = wordQuestion(question, comparison, question.guess.at)?.wording ?? [];
    console.log(`${question.id}?${key}: ${plainText(headline)}`);
    for (const column of comparison.columns) console.log(`  ${describeColumn(question, column)}`);
  }
}

const questionIds = positionals.filter((id) => id !== 'overview' && id !== 'my-task');
const isAll = positionals.length === 0;
if (isAll || questionIds.length > 0)
  selectById('question', questions, questionIds).forEach(
    flags.print ? print : (question) => updateAnswers(question, flags),
  );
if ((isAll || positionals.includes('overview')) && !flags.print && !flags.missing) updateOverview(flags);
if ((isAll || positionals.includes('my-task')) && !flags.print && !flags.missing) updateAdvisor(flags);
