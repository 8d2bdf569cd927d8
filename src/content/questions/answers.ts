/** A question's answer: the format of its precomputed curves, and the headline sentence that states their result. */
import type { Comparison } from '../../analysis/studies/sweep/comparison.ts';
import { inSentence } from '../../analysis/studies/sweep/format.ts';
import { answerGuess } from '../../analysis/studies/sweep/guessHeadline.ts';
import { writeHeadline } from '../../analysis/studies/sweep/headline.ts';
import { type Headline, joinSentences } from '../../analysis/studies/sweep/headlineParts.ts';
import type { Sample } from '../../analysis/studies/sweep/sweep.ts';
import type { Parameter, Question, Setting } from './question.ts';
import { isCustom } from './setting.ts';

/** How often the headline's main claim holds when the team model's constants vary over their plausible ranges. */
export interface Sensitivity {
  /** Design ids and the axis value of the claim. */
  winner: string;
  loser: string;
  at: number;
  /** The claim holds in `holds` of the `settings` combinations of constants that were tried. */
  holds: number;
  settings: number;
}

/** The contents of `public/answers/ID.json`, written by `npm run answers`. */
export interface ShippedAnswers {
  /** The seed of a typical run. */
  seed: number;
  /** By `answerKey`. */
  curves: Record<string, { samples: readonly Sample[]; sensitivity?: Sensitivity }>;
}

/** Names one combination of a question's parameter values: "work=1&bell=8". */
export function answerKey({ parameters }: Question, { values }: Setting): string {
  return parameters.map(({ id }) => `${id}=${String(values[id])}`).join('&');
}

/** What the whole curve shows. Templates that describe one design use `design`, unless the question names its own. */
export function curveHeadline(question: Question, comparison: Comparison, design: string): Headline | null {
  return writeHeadline(comparison, question.headline ?? 'winner', {
    design,
    at: question.guess.at,
    ...question.subject,
  });
}

/** The answer to the guess, whichever design is `selected`. Its details describe the whole curve. */
export function questionHeadline(
  question: Question,
  comparison: Comparison,
  selected: string,
): Headline | null {
  const { guess, designs, headline: template = 'winner' } = question;
  const design = guess.design ?? designs[0].id;
  const [curve, shown] = [design, selected].map((id) => curveHeadline(question, comparison, id));
  if (!curve || !shown || question.isNarrowed) return shown;
  const subject = { design, ...question.subject };
  const guessed = answerGuess(comparison, guess.kind, { ...guess, design, subject, curve, template });
  return {
    ...curve,
    ...guessed,
    details: joinSentences(shown.answer !== guessed.answer && shown.answer, shown.details),
    focus: guess.kind === 'axis' ? curve.focus : undefined,
  };
}

/** The question about one design and the first baseline. Its headline describes that design's own curve. */
export function narrowQuestion(question: Question, design: string): Question {
  const { designs, baselines, headline = 'winner', metric } = question;
  const comparesDesigns = ['winner', 'contrast', 'baseline'].includes(headline);
  const ownCurve = metric.better === 'more' ? 'optimum' : 'trend';
  return {
    ...question,
    designs: designs.filter(({ id }) => id === design),
    baselines: baselines?.slice(0, 1),
    headline: comparesDesigns ? ownCurve : headline,
    subject: { design },
    isNarrowed: true,
  };
}

/** The parameter that a headline must state, as in "Deadline: 8 turns". Undefined unless it has an offered value. */
function describeCondition(
  { parameters, condition }: Question,
  setting: Setting,
): { text: string; caveat?: string } | undefined {
  const parameter = parameters.find((one) => one.id === condition && !isCustom(setting, one));
  const option = parameter?.options.find(({ value }) => value === setting.values[parameter.id]);
  if (!parameter || !option) return undefined;
  return { text: `${parameter.label}: ${inSentence(option.label)}`, caveat: option.caveat };
}

/** Says which row of a Map by `parameter` the headline is about, unless `headlineScope` does. */
export function mapScope(question: Question, setting: Setting, parameter: Parameter): string {
  const row = describeCondition({ ...question, condition: parameter.id }, setting);
  if (!row) return `This is for your own value of “${parameter.label}”, which has no row.`;
  return question.condition === parameter.id ? '' : `This is for the row “${row.text}”.`;
}

/** The setting for which the headline holds, if it must state one: "Deadline: 8 turns." */
export function headlineScope(question: Question, setting: Setting): string {
  const condition = describeCondition(question, setting);
  if (!condition) return '';
  // A caveat describes the preset scenario and may not hold for an edited one.
  const isEdited = Object.keys(setting.changes ?? {}).length > 0;
  const caveat = condition.caveat && !isEdited ? `, ${condition.caveat}` : '';
  return `${condition.text}${caveat}.`;
}
