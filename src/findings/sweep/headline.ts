/** A question's headline in two short sentences: figures that its curve shows at the visitor's size, and one remark. */
import { least } from 'd3';
import { isLead, type Relation } from '../../analysis/statistics/relation.ts';
import { conjugate } from '../../analysis/studies/scaling/findings.ts';
import { axisPhrase, inSentence } from '../../analysis/studies/sweep/format.ts';
import type { DesignLabel } from '../../analysis/studies/sweep/sweep.ts';
import { named, plainText, say, type Wording } from '../../content/examples/finding.ts';
import { clauses } from '../../content/questions/clauses.ts';
import type { Question } from '../../content/questions/question.ts';
import { askedPairs, replies } from '../../content/questions/replies.ts';
import { appendRemark } from '../brief.ts';
import { listCauses } from '../causes.ts';
import { formatPlotted } from '../format.ts';
import { compareOutcomes } from '../judge.ts';
import { differSlightly, lookAlike, wordAgainst, wordLittleEffect } from '../phrases.ts';
import {
  type Column,
  type Comparison,
  findResult,
  rankResults,
  type Result,
  rulesFor,
} from './comparison.ts';
import { findDuel, promptedDesign, readQuestionFinding } from './question.ts';
import { listTrends, listTurns } from './trend.ts';

/** The result of a run that the visitor has kept, at the settings that it had then. */
export interface KeptResult {
  /** The id of the design that it is a copy of. */
  design: string;
  at: number;
  mean: number;
  /** By seed. */
  outcomes: readonly number[];
  colourIndex: number;
  /** The names of what has changed since, apart from the axis. */
  changes?: readonly string[];
}

export interface AddedFaults {
  /** "crashes" or "these faults". */
  name: string;
  /** They act only between agents. */
  spareSingleAgent?: boolean;
  /** The same study without them, as far as it is known. */
  without?: Comparison;
}

/** What the page shows besides the curve. */
export interface Circumstances {
  /** The ids of the designs on screen, whose colours their names take. */
  runs?: readonly (string | undefined)[];
  faults?: AddedFaults;
  kept?: KeptResult;
  /** What holds the single agent back at these settings: "short of time". */
  caveat?: string;
  /** More seeds are to come, so the figures get no verdict. */
  isProvisional?: boolean;
}

interface Context extends Circumstances {
  question: Question;
  comparison: Comparison;
  column: Column;
}

/** One or two results, and why those: the title names them, they are the best team and agent, or all others lie between. */
interface Quote {
  kind: 'pair' | 'duel' | 'range';
  results: readonly Result[];
}

/** In characters: two lines, with two or three names in bold. */
const MAX_LENGTH = 120;

const hasValue = ({ unfinished }: Result): boolean => unfinished === 0;
const isBaseline = ({ baselines = [] }: Question, { id }: DesignLabel): boolean =>
  baselines.some((one) => one.id === id);
const format = ({ question }: Context, { mean }: { mean: number }): string =>
  formatPlotted(mean, question.metric.unit);

function chooseQuote({ question, comparison, column }: Context): Quote {
  const finished = column.results.filter(hasValue);
  const pick = (ids: readonly string[] = []): Result[] =>
    ids.flatMap((id) => finished.filter(({ design }) => design.id === id));
  const duel = pick(findDuel(question, comparison, column.at)?.map(({ id }) => id));
  if (duel.length > 0) return { kind: 'duel', results: duel };
  const asked = pick(askedPairs[question.id]);
  if (asked.length > 0) return { kind: 'pair', results: asked };
  const competing = finished.filter(({ design }) => !design.unranked);
  const ranked = rankResults(question.metric, competing).filter(
    ({ design }, place) => place === 0 || !isBaseline(question, design),
  );
  if (ranked.length <= 2) return { kind: 'pair', results: ranked };
  return { kind: 'range', results: [ranked[0], ranked[ranked.length - 1]] };
}

const nameDesign = ({ runs = [] }: Context, { id, label }: DesignLabel, text = label): Wording =>
  named({ label, colourIndex: runs.indexOf(id) }, text);

/** "with Gossip", "with the best team" or "with one agent". */
function wordDesign(context: Context, kind: Quote['kind'], { design }: Result): Wording {
  const { question, caveat } = context;
  if (isBaseline(question, design))
    return say`with ${nameDesign(context, design, 'one agent')}${caveat && ` ${caveat}`}`;
  if (kind === 'duel' && question.designs.length > 1)
    return say`with the ${nameDesign(context, design, 'best team')}`;
  return say`with ${nameDesign(context, design, design.label.replace(/^No /, 'no '))}`;
}

/** "82% of steps are right". */
function wordClause(context: Context, result: Result): string {
  const { label } = context.question.metric;
  return (clauses[label] ?? `${inSentence(label)} is #`).replace('#', format(context, result));
}

/** "82% of steps are right with A, and 60% with B". */
function wordFigures(context: Context, { kind, results }: Quote): Wording {
  const { label } = context.question.metric;
  const ordered = kind === 'range' ? results.toSorted((a, b) => a.mean - b.mean) : results;
  const [value, other] = ordered.map((result) => format(context, result));
  const [first, second] = ordered.map((result) => wordDesign(context, kind, result));
  const clause = wordClause(context, ordered[0]);
  if (results.length === 1) return say`${clause} ${first}`;
  if (kind !== 'range')
    return value === other
      ? say`${clause} both ${first} and ${second}`
      : say`${clause} ${first}, and ${other} ${second}`;
  if (value === other && context.column.results.every(hasValue)) return say`${clause} with every design`;
  return say`${inSentence(label)} ${conjugate(label, 'range')} from ${value} ${first} to ${other} ${second}`;
}

/** "At 8 nodes" or "Under crashes at 8 nodes". */
function wordSetting({ question: { axis }, column: { at }, faults }: Context): string {
  if (at === axis.baselineAt) return faults ? `Under ${faults.name}` : 'Without a team';
  // "Byzantine agents at 6 agents" would be hard to follow.
  const opening = faults ? `Under ${faults.name.replace(/ agents$/, ' faults')} at` : 'At';
  return `${opening} ${axisPhrase(axis, at)}`;
}

const wordResult = (context: Context, quote: Quote): Wording =>
  say`${wordSetting(context)}, ${wordFigures(context, quote)}.`;

const fits = (wording: Wording): boolean => plainText(wording).length <= MAX_LENGTH;

/** The quoted figures and a remark that they need. If that is too long, only the first figure is given. */
function withRemark(context: Context, quote: Quote, remark: Wording): Wording {
  const full = say`${wordResult(context, quote)} ${remark}`;
  return fits(full)
    ? full
    : say`${wordResult(context, { ...quote, results: quote.results.slice(0, 1) })} ${remark}`;
}

/** Whether some results are known to be about the same without the added faults. */
const areUnmoved = ({ faults }: Context, results: readonly Result[]): boolean =>
  results.every(({ design, at, mean }) => {
    const before = faults?.without && findResult(faults.without, design.id, at);
    return before !== undefined && differSlightly(mean, before.mean);
  });

/** A point of the curve may have stopped early, so the two are compared on the seeds that both have. */
function relateToKept({ metric }: Question, own: Result, { outcomes }: KeptResult): Relation {
  const seeds = Math.min(own.outcomes.length, outcomes.length);
  return compareOutcomes(own.outcomes.slice(0, seeds), outcomes.slice(0, seeds), rulesFor(metric));
}

/**
 * Faults that seem to improve a result have a price elsewhere, as false suspicions make a detector look quick. This
 * names the detail that they raise most, if any.
 */
function wordPrice({ question, faults }: Context, own: Result): Wording | undefined {
  const before = faults?.without && findResult(faults.without, own.design.id, own.at);
  const { metric, details } = question;
  if (!before || !hasValue(before) || lookAlike(own.mean, before.mean)) return undefined;
  if (own.mean > before.mean !== (metric.better === 'more')) return undefined;
  const raised = details
    .map((detail) => ({ ...detail, from: before.sample.means[detail.id], to: own.sample.means[detail.id] }))
    .filter(({ from, to }) => to > from && !lookAlike(from, to));
  const most = least(raised, ({ from, to }) => from / to);
  if (!most) return undefined;
  const [from, to] = [most.from, most.to].map((value) => formatPlotted(value, most.unit));
  return say`But faults raise ${inSentence(most.label)} from ${from} to ${to}.`;
}

/** The figures of a design now and as it was kept, and what their gap comes from. */
function wordWithKept(context: Context): Wording | undefined {
  const { question, comparison, column, faults, kept } = context;
  const own = column.results.filter(hasValue).find(({ design }) => design.id === kept?.design);
  if (!kept || !own) return undefined;
  const { axis, metric } = question;
  const meanIn = (study: Comparison | undefined, at: number): number | undefined =>
    study && findResult(study, kept.design, at)?.mean;
  const trials = (kept.changes ?? []).map((change) => ({
    name: change,
    mean: change === faults?.name ? meanIn(faults.without, column.at) : undefined,
  }));
  const size = kept.at !== column.at && ` at ${axisPhrase(axis, kept.at)}`;
  const name = axis.path === 'agents' ? 'the group size' : `“${axis.label}”`;
  if (size) trials.unshift({ name, mean: meanIn(comparison, kept.at) });
  const relation = relateToKept(question, own, kept);
  const causes = listCauses({ now: own.mean, kept: kept.mean, unit: metric.unit, relation }, trials);
  // The name of the design would pass for the difference, and so would faults at the start.
  const setting = wordSetting({ ...context, faults: undefined });
  const now = say`${wordClause(context, own)} ${nameDesign(context, own.design, 'now')}`;
  const before = say`${wordAgainst(format(context, own), format(context, kept))} in the ${named({ ...kept, label: 'kept' })} run${size}`;
  const there = size && trials.length > 1 ? findResult(comparison, kept.design, kept.at) : undefined;
  // Another size can hide what the other changes do.
  if (there && hasValue(there) && !isLead(relation))
    causes.unshift(say`There, the present settings give ${format(context, there)}.`);
  const price = wordPrice(context, own);
  return appendRemark([say`${setting}, ${now}, ${before}.`], price ? [price] : causes);
}

/** Says why a design that would have been quoted has no figure. The curve marks the others. */
function wordFailure(context: Context): Wording | undefined {
  const { question, column } = context;
  const failed = column.results.filter(
    (one) => !hasValue(one) && (askedPairs[question.id]?.includes(one.design.id) ?? !one.design.unranked),
  );
  if (failed.length === 0) return undefined;
  if (failed.length > 1) return say`${failed.length} designs do not always give a result.`;
  const [{ design, unfinished, sample }] = failed;
  return say`${nameDesign(context, design)} ${conjugate(design.label, 'give')} no result in ${unfinished} of ${sample.outcomes.length} runs.`;
}

/** Where the faults leave the quoted figures as they were, or cannot reach one of them. */
function wordIdleFaults(context: Context, quote: Quote): Wording | undefined {
  const { question, faults } = context;
  if (!faults) return undefined;
  const { name, spareSingleAgent } = faults;
  if (areUnmoved(context, quote.results)) {
    const result = wordResult({ ...context, faults: undefined }, quote);
    return appendRemark([result], [wordLittleEffect(name), wordLittleEffect('the faults')]);
  }
  const single = quote.results.find(({ design }) => isBaseline(question, design));
  const teams = quote.results.filter((one) => one !== single);
  if (!spareSingleAgent || !single || teams.length === 0) return undefined;
  const remark = say`A ${nameDesign(context, single.design, 'single agent')} is spared, and has ${format(context, single)}.`;
  return withRemark(context, { ...quote, results: teams }, remark);
}

/** Where the first of two quoted designs stands at a value of the axis, with "ahead" for better. */
function relateQuoted(
  { question: { metric }, comparison }: Context,
  { results }: Quote,
  at: number,
): Relation {
  const [first = [], second = []] = results.map(
    ({ design }) => findResult(comparison, design.id, at)?.outcomes,
  );
  const rules = rulesFor(metric);
  return metric.better === 'more'
    ? compareOutcomes(first, second, rules)
    : compareOutcomes(second, first, rules);
}

/** The reply to the title, the figures, and what the lines do if there is room. */
function wordAnswer(context: Context, quote: Quote): Wording {
  const { question, comparison, column, runs, faults } = context;
  const reading = readQuestionFinding(question, comparison, column.at, runs);
  const result = wordResult(context, quote);
  if (!reading) return result;
  const { line } = reading;
  const relate = (at = column.at): Relation => relateQuoted(context, quote, at);
  // The title does not ask about the visitor's faults.
  const reply = !faults && replies[question.id]?.({ line, relate });
  const first = say`${reply && `${reply} `}${result}`;
  const asked = line(promptedDesign(question));
  const lines = quote.results.flatMap(({ design }) => line(design.id) ?? []);
  const looksEqual = new Set(quote.results.map((one) => format(context, one))).size === 1;
  // "With every design" names no two lines to describe.
  if (looksEqual && quote.kind === 'range') return first;
  const isOpen = !looksEqual && relate() === 'unknown';
  const turns = question.guess.kind === 'axis' && asked ? listTurns(question, [asked]) : [];
  const seconds = [
    ...turns,
    ...(isOpen ? [say`The gap may be chance.`] : []),
    ...listTrends(question, lines.length === 0 && asked ? [asked] : lines),
  ];
  const full = seconds.map((second) => say`${first} ${second}`).find(fits);
  if (full) return full;
  // The turn answers the title, so it is worth more than a second figure.
  if (turns.length > 0) return withRemark(context, quote, turns[turns.length - 1]);
  return fits(first) ? first : result;
}

function wordQuote(context: Context, quote: Quote): Wording {
  if (quote.results.length === 0)
    return say`${wordSetting(context)}, every design has runs in which ${context.question.metric.missing ?? 'there is no result'}.`;
  if (context.isProvisional) return withRemark(context, quote, say`Still measuring…`);
  const [first] = quote.results;
  const failure = wordFailure(context);
  const price = wordPrice(context, first);
  return (
    wordWithKept(context) ??
    (failure && withRemark(context, quote, failure)) ??
    (price && withRemark(context, { ...quote, results: [first] }, price)) ??
    wordIdleFaults(context, quote) ??
    wordAnswer(context, quote)
  );
}

export interface QuestionHeadline {
  wording: Wording;
  /** The ids of the designs that it compares, which the curve must show. */
  quoted: readonly string[];
}

/** Undefined until every design has been measured at the value of the axis that is nearest to `present`. */
export function wordQuestion(
  question: Question,
  comparison: Comparison,
  present: number,
  circumstances: Circumstances = {},
): QuestionHeadline | undefined {
  const column = least(comparison.columns, ({ at }) => Math.abs(at - present));
  if (!column?.isComplete) return undefined;
  const context = { ...circumstances, question, comparison, column };
  const quote = chooseQuote(context);
  const { faults } = context;
  const full = wordQuote(context, quote);
  const wording =
    faults && !fits(full) ? wordQuote({ ...context, faults: { ...faults, name: 'faults' } }, quote) : full;
  return { wording, quoted: quote.results.map(({ design }) => design.id) };
}
