/**
 * Precomputes every preset curve: `npm run answers -- [--changed | --missing | --print] [ID …]`.
 * --changed keeps points whose first seeds are unchanged, --missing keeps every existing curve,
 * and --print only lists the sentences that the files produce. The seed of the displayed run is chosen again
 * even if no curve changed. The id "overview" names the curves of the Overview, and "my-task" the advisor's runs.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { compareDesigns } from '../../analysis/studies/sweep/comparison.ts';
import { describeColumn } from '../../analysis/studies/sweep/summary.ts';
import type { Sample } from '../../analysis/studies/sweep/sweep.ts';
import { listShippedStudies } from '../../content/advisor/study.ts';
import { answerKey, questionHeadline } from '../../content/questions/answers.ts';
import { questions } from '../../content/questions/index.ts';
import type { Question } from '../../content/questions/question.ts';
import { presetSettings } from '../../content/questions/setting.ts';
import { questionStudy } from '../../content/questions/study.ts';
import { readAnswers, selectQuestions, writeAnswers } from './answerFiles.ts';
import { computeSamples } from './computeSamples.ts';
import { updateOverviewSamples } from './overviewSamples.ts';
import { typicalSeed } from './typical.ts';

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: { changed: { type: 'boolean' }, missing: { type: 'boolean' }, print: { type: 'boolean' } },
});

function print(question: Question): void {
  for (const [key, { samples }] of Object.entries(readAnswers(question).curves)) {
    const comparison = compareDesigns(question, samples);
    const headlines = question.designs
      .flatMap(({ id }) => questionHeadline(question, comparison, id) ?? [])
      .map(({ answer, details = '' }) => `${answer} ${details}`.trim());
    for (const text of new Set(headlines)) console.log(`${question.id}?${key}: ${text}`);
    for (const column of comparison.columns) console.log(`  ${describeColumn(question, column)}`);
  }
}

function compute(question: Question): void {
  const settings = new Map(
    presetSettings(question).map((setting) => [answerKey(question, setting), setting]),
  );
  const shipped = readAnswers(question);
  const curves = Object.fromEntries(Object.entries(shipped.curves).filter(([key]) => settings.has(key)));
  for (const [key, setting] of settings) {
    const previous = curves[key]?.samples ?? [];
    if (flags.missing && previous.length > 0) continue;
    const samples = computeSamples(
      questionStudy(question, setting),
      question.scenario.seed,
      flags.changed ? previous : [],
    );
    if (JSON.stringify(samples) === JSON.stringify(previous)) continue;
    curves[key] = { samples };
    writeAnswers(question, { seed: shipped.seed, curves });
    console.log(`Updated ${question.id}?${key}`);
  }
  writeAnswers(question, { seed: typicalSeed(question, curves), curves });
}

function computeAdvisor(): void {
  const file = 'src/content/advisor/samples.json';
  const previous: Sample[][] = flags.changed ? JSON.parse(readFileSync(file, 'utf8')) : [];
  const samples = listShippedStudies().map((study, index) => computeSamples(study, 1, previous[index]));
  writeFileSync(file, `${JSON.stringify(samples)}\n`);
  console.log('Updated my-task');
}

const questionIds = positionals.filter((id) => id !== 'overview' && id !== 'my-task');
const isAll = positionals.length === 0;
if (isAll || questionIds.length > 0)
  selectQuestions(questions, questionIds).forEach(flags.print ? print : compute);
if ((isAll || positionals.includes('overview')) && !flags.print && !flags.missing)
  updateOverviewSamples(flags.changed ?? false);
if ((isAll || positionals.includes('my-task')) && !flags.print && !flags.missing) computeAdvisor();
