/**
 * Writes the answer to a question from its sweep, in which several designs were measured along one axis. Each question
 * chooses one of the `templates` at the end. A `line` holds the results of one design in the order of the axis. A
 * `Lead` compares two results: its `relation` says where `first` stands, and its `mean` by how much it is better.
 */

import { formatNumber } from '../../../engine/contract/format.ts';
import { writeBaseline } from './baselineHeadline.ts';
import { type Comparison, type Lead, measureLead, type Result, resultsOf, selectBest } from './comparison.ts';
import { formatRoughly, placeOthers, quoteChange, quoteFigures, quoteSpread } from './figures.ts';
import { axisPhrase, formatMetricValue, formatTick, inSentence, listDesigns } from './format.ts';
import {
  describeLead,
  findResult,
  type Headline,
  joinSentences,
  replyTo,
  type Subject,
} from './headlineParts.ts';
import { logLogSlope } from '../../statistics/scaling/sizes.ts';
import { writeWinner } from './winnerHeadline.ts';

/** A step is a threshold if it covers this share of the larger of its two values. */
const THRESHOLD_DROP = 1 / 3;
/** Exponential growth doubles the log-log slope with each doubling; a power law keeps it constant. */
const MAX_SLOPE_RATIO = 1.25;
const OPPOSITES: Partial<Record<Lead['relation'], Lead['relation']>> = { ahead: 'behind', behind: 'ahead' };
/** By the log-log slope, rounded to one decimal. */
const GROWTH_NAMES: Record<string, string> = { '1.0': 'linearly', '2.0': 'quadratically' };

/** The design that the title asks about against its reference, and any axis value that reverses their order. */
function writeContrast(comparison: Comparison, subject: Subject): Headline {
  const { axis, metric } = comparison.sweep;
  const leads = resultsOf(comparison, subject.design).flatMap((result) => {
    const reference = findResult(comparison, subject.reference, result.at);
    return reference ? [measureLead(metric, result, reference)] : [];
  });
  const lead = leads.find(({ first }) => first.at === subject.at);
  if (!lead) return writeWinner(comparison, subject);
  const { first, second, relation } = lead;
  const reversed = leads.findLast((other) => other.relation === OPPOSITES[relation]);
  const others = (subject.others ?? []).flatMap((design) => findResult(comparison, design, first.at) ?? []);
  const figures = relation === 'tied' ? { results: [first, second] } : { results: [first], rival: second };
  const details = joinSentences(
    quoteFigures(comparison.sweep, { ...figures, namesPlace: true }),
    reversed &&
      `With ${axisPhrase(axis, reversed.first.at)}, ${first.design.label} was ${reversed.relation} instead.`,
    ...placeOthers(metric, others, [first, second]),
  );
  return { answer: joinSentences(replyTo(metric, subject, lead), describeLead(metric, lead)), details };
}

/** The steepest loss of one design, or its whole range if it has no sharp threshold. */
function writeThreshold(comparison: Comparison, { design, reference }: Subject): Headline {
  const { axis, metric } = comparison.sweep;
  const line = resultsOf(comparison, design);
  // Each value against the next, so "ahead" means that the design gets worse over that step.
  const steps = line.slice(1).map((result, i) => measureLead(metric, line[i], result));
  // Scores come from separate seeds, so choosing the steepest step does not inflate the lead that is reported.
  const lossOf = ({ first, second }: Lead): number => first.score - second.score;
  const steepest = steps.reduce((worst, step) => (lossOf(step) > lossOf(worst) ? step : worst));
  const isSharp =
    steepest.relation === 'ahead' &&
    steepest.mean >= THRESHOLD_DROP * Math.max(steepest.first.mean, steepest.second.mean);
  const [from, to] = isSharp ? [steepest.first, steepest.second] : [line[0], line[line.length - 1]];
  const ends = `${formatTick(axis, from.at)} and ${formatTick(axis, to.at)}`;
  const where = `between ${axis.phrase.replace('#', ends)}`;
  const other = findResult(comparison, reference, to.at);
  const versus =
    other &&
    other !== to &&
    `With ${axisPhrase(axis, to.at)}, ${describeLead(metric, measureLead(metric, other, to))}`;
  return {
    answer: isSharp
      ? `${to.design.label} did sharply worse with ${axisPhrase(axis, to.at)}.`
      : `${to.design.label} had no sharp threshold.`,
    details: joinSentences(quoteChange(metric, from, to, where), versus),
    focus: to,
    range: isSharp ? [to.at, to.at] : undefined,
  };
}

/** One design at the end of the axis against itself at the start, and then against its reference. */
function writeTrend(comparison: Comparison, subject: Subject): Headline {
  const { axis, metric } = comparison.sweep;
  const line = resultsOf(comparison, subject.design);
  const [from, to] = [line[0], line[line.length - 1]];
  const lead = measureLead(metric, to, from);
  const [start, end] = [from, to].map(({ at }) => axisPhrase(axis, at));
  const change = { ahead: 'better', behind: 'worse', tied: 'no better', unknown: 'not clearly better' };
  const other = findResult(comparison, subject.reference, to.at);
  const answer = `${to.design.label} did ${change[lead.relation]} with ${end} than with ${start}.`;
  const versus = other && `With ${end}, ${describeLead(metric, measureLead(metric, other, to))}`;
  return {
    answer: joinSentences(replyTo(metric, subject, lead), answer),
    details: joinSentences(quoteChange(metric, from, to, 'over that range'), versus),
  };
}

/** How far along the axis each design keeps a failure metric at exactly zero. */
function writeZero(comparison: Comparison, subject: Subject): Headline {
  const { axis, metric, designs } = comparison.sweep;
  const limits = designs.flatMap(({ id }) => {
    const line = resultsOf(comparison, id);
    const failure = line.findIndex(({ sample }) => sample.outcomes.some((outcome) => outcome !== 0));
    const beforeFailure = failure < 0 ? line : line.slice(0, failure);
    return beforeFailure.at(-1) ?? [];
  });
  if (limits.length === 0) return writeWinner(comparison, subject);
  const clauses = [...new Set(limits.map(({ at }) => at))].map(
    (at) => `up to ${axisPhrase(axis, at)} for ${listDesigns(limits.filter((limit) => limit.at === at))}`,
  );
  const answer = `${metric.label} stayed at ${formatMetricValue(metric, 0)} ${clauses.join(', and ')}.`;
  return { answer, details: quoteSpread(comparison, subject.at) };
}

/** The best axis value of one design, with the neighbours that it does not clearly beat. */
function writeOptimum(comparison: Comparison, { design }: Subject): Headline {
  const { axis, metric } = comparison.sweep;
  const line = resultsOf(comparison, design);
  const focus = selectBest(line);
  const close = line.filter((result) => measureLead(metric, focus, result).relation !== 'ahead');
  const range = axisPhrase(axis, close[0].at, close.at(-1)?.at);
  const verb =
    close.length === line.length
      ? 'showed no clear optimum'
      : `peaked at ${formatRoughly(metric, focus.mean)}`;
  return {
    answer: `For ${focus.design.label}, ${inSentence(metric.label)} ${verb} with ${range}.`,
    focus,
    range: [close[0].at, close[close.length - 1].at],
  };
}

const slopeOf = (line: readonly Result[]): number =>
  logLogSlope(line.map(({ at, mean }) => ({ n: at, mean }))).slope;

/** The factor per doubling, from a power law fitted to the upper half of the axis. */
function writeGrowth(comparison: Comparison, subject: Subject): Headline {
  const { axis, metric } = comparison.sweep;
  const line = resultsOf(comparison, subject.design);
  const upper = line.slice(Math.floor(line.length / 2));
  const slope = slopeOf(upper);
  // The slope is NaN if a mean is missing or not positive.
  if (!(slope > 0)) return writeWinner(comparison, subject);
  const lastSlope = slopeOf(line.slice(-2));
  const previousSlope = slopeOf(line.slice(-3, -1));
  const isPowerLaw = lastSlope <= MAX_SLOPE_RATIO * previousSlope;
  const law = isPowerLaw ? ` ${GROWTH_NAMES[slope.toFixed(1)] ?? 'polynomially'}, not exponentially` : '';
  const factor = formatNumber(Number((2 ** slope).toPrecision(2)));
  const range = axisPhrase(axis, upper[0].at, upper.at(-1)?.at);
  return {
    answer: `For ${line[0].design.label}, ${inSentence(metric.label)} grew${law && `${law}:`} ${factor}× per doubling from ${range}.`,
    law: isPowerLaw ? `It grew${law}` : undefined,
  };
}

const templates = {
  winner: writeWinner,
  contrast: writeContrast,
  baseline: writeBaseline,
  threshold: writeThreshold,
  trend: writeTrend,
  zero: writeZero,
  optimum: writeOptimum,
  growth: writeGrowth,
};
export type HeadlineKind = keyof typeof templates;

/** Null until every design has been measured. */
export function writeHeadline(comparison: Comparison, kind: HeadlineKind, subject: Subject): Headline | null {
  if (!comparison.columns.every(({ isComplete }) => isComplete)) return null;
  return templates[kind](comparison, subject);
}
