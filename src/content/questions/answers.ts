import type { Comparison } from '../../analysis/studies/sweep/comparison.ts';
import { inSentence } from '../../analysis/studies/sweep/format.ts';
import { writeHeadline } from '../../analysis/studies/sweep/headline.ts';
import type { Headline } from '../../analysis/studies/sweep/headlineParts.ts';
import type { Sample } from '../../analysis/studies/sweep/sweep.ts';
import type { Parameter, ParameterOption, Question, Setting } from './question.ts';
import { isCustom } from './setting.ts';

/** How often the headline's main claim holds when the team model's constants vary over their plausible ranges. */
export interface Sensitivity {
  /** Design ids and the axis value of the claim. */
  winner: string;
  loser: string;
  at: number;
  holds: number;
  settings: number;
  /** Scenario path of the constant with the largest effect on the lead. */
  strongest?: string;
}

/** The contents of `public/answers/ID.json`, written by `npm run answers`. */
export interface ShippedAnswers {
  /** The seed of a typical run. */
  seed: number;
  /** By `answerKey`. */
  curves: Record<string, { samples: readonly Sample[]; sensitivity?: Sensitivity }>;
}

export function answerKey({ parameters }: Question, { values }: Setting): string {
  return parameters.map(({ id }) => `${id}=${String(values[id])}`).join('&');
}

export function questionHeadline(
  question: Question,
  comparison: Comparison,
  design: string,
): Headline | null {
  return writeHeadline(comparison, question.headline ?? 'winner', {
    design,
    at: question.guess.at,
    ...question.subject,
  });
}

/** The question about one design and the first baseline. Its headline describes that design's own curve. */
export function narrowQuestion(question: Question, design: string): Question {
  const { designs, baselines, headline = 'winner', metric } = question;
  const comparesDesigns = ['winner', 'contrast', 'baseline'].includes(headline);
  const shape = metric.better === 'more' ? 'optimum' : 'trend';
  return {
    ...question,
    designs: designs.filter(({ id }) => id === design),
    baselines: baselines?.slice(0, 1),
    headline: comparesDesigns ? shape : headline,
    subject: { design },
  };
}

function findCondition(
  { parameters, condition }: Question,
  setting: Setting,
): { parameter?: Parameter; option?: ParameterOption } {
  const parameter = parameters.find((one) => one.id === condition && !isCustom(setting, one));
  return {
    parameter,
    option: parameter?.options.find(({ value }) => value === setting.values[parameter.id]),
  };
}

/** A Map covers many settings, so a headline above it names the one that it is about. */
export function withCondition(question: Question, setting: Setting, headline: Headline): Headline {
  const { parameter, option } = findCondition(question, setting);
  if (!parameter || !option) return headline;
  const condition = `${inSentence(parameter.label)}: ${inSentence(option.label)}`;
  return { ...headline, answer: headline.answer.replace(/\.$/, () => ` (${condition}).`) };
}

/** Introduces the headline: "In this model (deadline: 8 turns)". */
export function headlineScope(question: Question, setting: Setting): string {
  const { changes = {} } = setting;
  const { parameter, option } = findCondition(question, setting);
  if (!parameter || !option) return 'In this model';
  // A caveat describes the preset scenario and may not hold for an edited one.
  const caveat = option.caveat && Object.keys(changes).length === 0 ? `, ${option.caveat}` : '';
  return `In this model (${inSentence(parameter.label)}: ${inSentence(option.label)}${caveat})`;
}
