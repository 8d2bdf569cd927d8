/** The format of a question's precomputed curves, and the settings that its headline must state. */
import { inSentence } from '../../analysis/studies/sweep/format.ts';
import type { Sample } from '../../analysis/studies/sweep/sweep.ts';
import type { Parameter, Question, Setting } from './question.ts';
import { hasChanges, isCustom } from './setting.ts';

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

/** The question about one design and the first baseline. */
export const narrowQuestion = (question: Question, design: string): Question => ({
  ...question,
  designs: question.designs.filter(({ id }) => id === design),
  baselines: question.baselines?.slice(0, 1),
});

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
  return condition ? `${condition.text}.` : '';
}

/** A caveat describes the preset scenario and may not hold for an edited one. */
export const findCaveat = (question: Question, setting: Setting): string | undefined =>
  hasChanges(setting) ? undefined : describeCondition(question, setting)?.caveat;
