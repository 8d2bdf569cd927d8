/**
 * Adds a sensitivity analysis to the team questions' answers.
 * Each headline's main claim is retested on new seeds, with the model's constants drawn from `plausible.json`.
 * Existing results are kept, so an interrupted run resumes.
 */
import { Chance } from '../../engine/math/chance.ts';
import { meanOf } from '../../analysis/statistics/interval.ts';
import { settingsWithin } from '../../analysis/studies/findings/settings.ts';
import type { ByPath } from '../../analysis/studies/study.ts';
import type { Sample } from '../../analysis/studies/sweep/sweep.ts';
import { compareDesigns, rankResults } from '../../findings/sweep/comparison.ts';
import { readQuestionFinding } from '../../findings/sweep/question.ts';
import { answerKey, type Sensitivity } from '../../content/questions/answers.ts';
import type { Question, Setting } from '../../content/questions/question.ts';
import { presetSettings } from '../../content/questions/setting.ts';
import { questionStudy } from '../../content/questions/study.ts';
import { readAnswers, writeAnswers } from './answerFiles.ts';
import { computeSamples } from '../tools/computeSamples.ts';
import { rangesOf } from './ranges.ts';

/** The number of random settings of the constants, and the runs of each design in each. */
const SETTINGS = 50;
const SEEDS = 2;
const FIRST_SEED = 100_001;

type Claim = Pick<Sensitivity, 'winner' | 'loser' | 'at'>;

/** The headline's winner against the next best: at the size of the guess, or else where its last lead ends. */
function findClaim(question: Question, samples: readonly Sample[]): Claim | undefined {
  const comparison = compareDesigns(question, samples);
  const contest = readQuestionFinding(question, comparison, question.guess.at)?.contest;
  const at = contest?.winner ? contest.at : contest?.leads.at(-1)?.to;
  const column = comparison.columns.find((one) => one.at === at);
  if (!contest || !column) return undefined;
  const competing = column.results.filter(({ design }) =>
    contest.designs.some(({ label }) => label === design.label),
  );
  const [winner, loser] = rankResults(question.metric, competing).map(({ design }) => design.id);
  return { winner, loser, at: column.at };
}

/** Counts the random settings of the constants in which the winner stays ahead of the loser. */
function analyse(question: Question, setting: Setting, { winner, loser, at }: Claim): Sensitivity {
  const study = questionStudy(question, setting);
  const ranges = rangesOf(question, study);
  const random = new Chance(1, 'settings');
  const designs = { winner: study.designs[winner], loser: study.designs[loser] };
  // By how much the winner is ahead with these constants, at the axis value of the claim.
  const leadAt = (point: ByPath, seed: number): number => {
    const points = [{ ...point, [question.axis.path]: at }];
    const trial = { ...study, vary: {}, points, designs, seeds: SEEDS, measure: [question.metric.id] };
    const [winnerMean, loserMean] = computeSamples(trial, seed).map(({ outcomes }) =>
      meanOf(outcomes.map(Number)),
    );
    return question.metric.better === 'more' ? winnerMean - loserMean : loserMean - winnerMean;
  };
  const holds = settingsWithin(ranges, SETTINGS, random).filter(
    (point, i) => leadAt(point, FIRST_SEED + i * SEEDS) > 0,
  ).length;
  return { winner, loser, at, holds, settings: SETTINGS };
}

// The other task questions hinge on constants without a sourced range, such as the cost of effort.
export const hasSensitivity = ({ id, scenario }: Question): boolean =>
  scenario.environment.id === 'tasks' && !['pay', 'save', 'turned'].includes(id);

export function updateSensitivity(question: Question): void {
  const answers = readAnswers(question);
  for (const setting of presetSettings(question)) {
    const key = answerKey(question, setting);
    const curve = answers.curves[key];
    if (!curve || curve.sensitivity) continue;
    const claim = findClaim(question, curve.samples);
    if (!claim) continue;
    curve.sensitivity = analyse(question, setting, claim);
    writeAnswers(question, answers);
    console.log(`${question.id}?${key}: holds in ${curve.sensitivity.holds} of ${SETTINGS} settings`);
  }
}
