/**
 * The one sentence that answers what the reader was asked to guess: a value, the best design or a point on the axis.
 * It names its own design and axis value, so it holds whichever point is selected.
 */
import {
  type Comparison,
  isNarrowLead,
  measureLead,
  type Result,
  resultsOf,
  selectBest,
  type Verdict,
} from './comparison.ts';
import { describeMissing, formatPair, formatRoughly } from './figures.ts';
import { axisPhrase, inSentence, listDesigns } from './format.ts';
import type { HeadlineKind } from './headline.ts';
import { findResult, type Headline, replyTo, type Subject } from './headlineParts.ts';
import type { Sweep, SweepMetric } from './sweep.ts';

export interface Asked {
  /** The design and axis value of the guess. */
  design: string;
  at: number;
  /** The design to compare it with. */
  known?: string;
  /** What the title asks about. */
  subject: Subject;
  /** What the whole curve shows about `design`, and the template that wrote it. */
  curve: Headline;
  template: HeadlineKind;
}

const fillPhrase = ({ phrase = 'scored #' }: SweepMetric, figure: string): string =>
  phrase.replace('#', () => figure);

/** A design as the subject or object of a sentence. */
function nameDesign({ designPhrase }: Sweep, { design: { label, noun, lacks }, isBaseline }: Result): string {
  if (lacks) return `the design with no ${lacks}`;
  if (noun || isBaseline) return noun ?? label;
  return designPhrase?.replace('#', () => inSentence(label)) ?? label;
}

function describeBreakdown({ breakdown }: SweepMetric, result: Result): string {
  if (!breakdown) return describeMissing(result);
  return `${breakdown} in ${result.unfinished === result.values.length ? 'every run' : 'some runs'}`;
}

/** "got 81% of steps right, against 42% for one agent". The rival may be the same design at another axis value. */
export function quoteResult({ sweep }: Comparison, result: Result, rival?: Result): string {
  const { axis, metric } = sweep;
  if (result.unfinished > 0) return describeBreakdown(metric, result);
  const alone = fillPhrase(metric, formatRoughly(metric, result.mean));
  if (!rival) return alone;
  const isSameDesign = rival.design === result.design;
  if (rival.unfinished > 0)
    return isSameDesign
      ? alone
      : `${alone}, while ${nameDesign(sweep, rival)} ${describeBreakdown(metric, rival)}`;
  const { lacks } = rival.design;
  const otherDesign = lacks ? `with no ${lacks}` : `for ${nameDesign(sweep, rival)}`;
  const name = isSameDesign ? `with ${axisPhrase(axis, rival.at)}` : otherDesign;
  const [own, other] = formatPair(metric, result.mean, rival.mean);
  const links = {
    ahead: 'against',
    behind: 'against',
    tied: 'a tie with',
    unknown: 'too close to call against',
  };
  return `${fillPhrase(metric, own)}, ${links[measureLead(metric, result, rival).relation]} ${other} ${name}`;
}

function findStrongestBaseline({ columns }: Comparison): Result | undefined {
  const baselines = columns[0].results.filter(({ isBaseline, design }) => isBaseline && !design.unranked);
  return baselines.length > 0 ? selectBest(baselines) : undefined;
}

/** The two results that the title compares, where they are among those that the sentence names. */
function findTitlePair(
  { template, subject }: Asked,
  named: readonly Result[],
): readonly (Result | undefined)[] {
  if (template === 'trend') return named;
  if (template === 'baseline')
    return [named.find((one) => !one.isBaseline), named.find((one) => one.isBaseline)];
  return [subject.design, subject.reference].map((id) => named.find(({ design }) => design.id === id));
}

/** Opens with the axis value, after the law of growth or the `reply` to the title, if there is one. */
function writeSentence(
  { sweep }: Comparison,
  asked: Asked,
  subject: Result,
  clause: string,
  reply?: string,
): Headline {
  const opening = asked.curve.law ?? reply?.replace('.', '');
  const preposition = subject.isBaseline ? 'Beside teams of' : 'With';
  const sentence = `${preposition} ${axisPhrase(sweep.axis, asked.at)}, ${clause}.`;
  return { answer: opening ? `${opening}: ${inSentence(sentence)}` : sentence };
}

function answerValue(comparison: Comparison, asked: Asked): Headline | undefined {
  const { design, at, known, subject, template } = asked;
  const result = findResult(comparison, design, at);
  if (!result) return undefined;
  const other = [subject.reference, known, subject.design].find((id) => id !== undefined && id !== design);
  const rival =
    template === 'trend'
      ? resultsOf(comparison, design)[0]
      : (findResult(comparison, other, at) ?? findStrongestBaseline(comparison));
  const { metric } = comparison.sweep;
  const [first, second] = findTitlePair(asked, rival ? [result, rival] : [result]);
  return writeSentence(
    comparison,
    asked,
    result,
    `${nameDesign(comparison.sweep, result)} ${quoteResult(comparison, result, rival)}`,
    first && second && replyTo(metric, subject, measureLead(metric, first, second)),
  );
}

/** Several designs that share the first place. */
function describeEquals(metric: SweepMetric, { kind, best }: Verdict, hasLosers: boolean): string {
  const names = best.length > 2 && !hasLosers ? `all ${best.length} designs` : listDesigns(best);
  if (best.every(({ unfinished }) => unfinished > 0)) return 'no design had a result in every run';
  if (kind !== 'tie') {
    const figures = new Intl.ListFormat('en-GB').format(best.map(({ mean }) => formatRoughly(metric, mean)));
    const isQuoted = best.length === 2 && best.every(({ unfinished }) => unfinished === 0);
    return `${names} ${hasLosers ? 'led, and ' : ''}were too close to call${isQuoted ? ` at ${figures}` : ''}`;
  }
  const means = best.map(({ mean }) => mean);
  const [low, high] = [Math.min(...means), Math.max(...means)].map((mean) => formatRoughly(metric, mean));
  const figure = low === high ? low : `${low} to ${high}`;
  return `${names} tied${hasLosers ? ' for best' : ''} and ${fillPhrase(metric, figure)}`;
}

function answerDesign(comparison: Comparison, asked: Asked): Headline | undefined {
  const { metric } = comparison.sweep;
  const column = comparison.columns.find(({ at }) => at === asked.at);
  if (!column?.verdict) return undefined;
  const { verdict, results } = column;
  const { leader, best, lead } = verdict;
  const losers = results.filter((one) => !one.design.unranked && !best.includes(one));
  // The loser that the title asks about, if there is one.
  const { design, reference } = asked.subject;
  const wanted =
    asked.template === 'baseline'
      ? [findStrongestBaseline(comparison)?.design.id]
      : [reference && design, reference];
  const rival = losers.find((one) => wanted.includes(one.design.id));
  if (verdict.kind !== 'winner') {
    const isBehindAll = rival && best.every((one) => measureLead(metric, one, rival).relation === 'ahead');
    if (!isBehindAll)
      return writeSentence(comparison, asked, best[0], describeEquals(metric, verdict, losers.length > 0));
    const closeness = verdict.kind === 'tie' ? 'tied for best' : 'were too close to call';
    return writeSentence(
      comparison,
      asked,
      best[0],
      `${listDesigns(best)} ${closeness}, ahead of ${nameDesign(comparison.sweep, rival)}`,
    );
  }
  const isNarrow = isNarrowLead(metric, lead);
  const quoted = rival && !isNarrow ? rival : lead.second;
  // An unranked baseline is drawn but does not compete, so the claim must not seem to cover it.
  const win = results.some((one) => one.design.unranked) ? 'led the teams' : 'did best';
  const place = isNarrow ? `narrowly ${win}` : win;
  // Between two designs, the figures say which did best.
  const rank = results.length > 2 || isNarrow ? `${place} and ` : '';
  return writeSentence(
    comparison,
    asked,
    leader,
    `${nameDesign(comparison.sweep, leader)} ${rank}${quoteResult(comparison, leader, quoted)}`,
  );
}

function answerTeamSize(comparison: Comparison, team: Result, single: Result, isSmallest: boolean): string {
  const { axis, metric } = comparison.sweep;
  const size = axisPhrase(axis, team.at);
  const figures = quoteResult(comparison, team, single);
  if (measureLead(metric, team, single).relation !== 'ahead')
    return `No team size clearly helped: the best team ${figures}.`;
  return isSmallest && team.at !== axis.values.at(-1)
    ? `Teams gained little beyond ${size}, where the best ${figures}.`
    : `The best team had ${size} and ${figures}.`;
}

function answerAxis(
  comparison: Comparison,
  { template, curve: { focus, range } }: Asked,
): Headline | undefined {
  const single = findStrongestBaseline(comparison);
  if (!focus) return undefined;
  if (template === 'baseline' && single)
    return { answer: answerTeamSize(comparison, focus, single, range !== undefined) };
  if (template !== 'threshold' || !range) return undefined;
  const before = resultsOf(comparison, focus.design.id).findLast(({ at }) => at < focus.at);
  const { sweep } = comparison;
  const answer = `With ${axisPhrase(sweep.axis, focus.at)}, ${nameDesign(sweep, focus)} ${quoteResult(comparison, focus, before)}.`;
  return { answer };
}

const writers = { value: answerValue, design: answerDesign, axis: answerAxis };

export function answerGuess(comparison: Comparison, kind: keyof typeof writers, asked: Asked): Headline {
  return writers[kind](comparison, asked) ?? asked.curve;
}
