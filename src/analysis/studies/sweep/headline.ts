import { formatNumber } from '../../format.ts';
import {
  type Comparison,
  isNarrowLead,
  type Lead,
  measureLead,
  type Result,
  resultsOf,
  selectBest,
  tieMargin,
  type Verdict,
} from './comparison.ts';
import { formatRoughly, placeOthers, quoteChange, quoteFigures, quoteSpread } from './figures.ts';
import { axisPhrase, formatMetricValue, formatTick, inSentence, listDesigns } from './format.ts';
import { logLogSlope } from '../../statistics/scaling/sizes.ts';
import { allDesigns, type SweepMetric } from './sweep.ts';

/** The answer in a few short sentences. Templates use the past tense, which fits singular and plural labels. */
export interface Headline {
  /** The result in one short sentence. */
  answer: string;
  /** The figures behind it, and any exceptions. It starts with the metric's label. */
  details?: string;
  /** If the answer is an axis value: the lowest and highest that count as right. */
  range?: readonly [number, number];
  /** The result that the text names, if it names one. */
  focus?: Result;
  /** The main claim, if it is that one result beats another. */
  claim?: Lead;
}

/** What a headline is about. */
export interface Subject {
  design: string;
  /** The axis value whose results are quoted, where the template has a choice. */
  at?: number;
  /** The design that `design` is compared with. */
  reference?: string;
  /** Further designs whose results a contrast quotes. */
  others?: readonly string[];
  /** For a yes-or-no title, what each measured relation of `design` to `reference` would mean. */
  replies?: Partial<Record<Lead['relation'], 'Yes' | 'No'>>;
}

/** Neighbouring axis values with the same verdict. */
interface Stretch {
  verdict: Verdict;
  values: number[];
}

const MAX_STRETCHES = 2;
/** A step is a threshold if it covers this share of the larger of its two values. */
const THRESHOLD_DROP = 1 / 3;
/** Exponential growth doubles the log-log slope with each doubling; a power law keeps it constant. */
const MAX_SLOPE_RATIO = 1.25;
const OPPOSITES: Partial<Record<Lead['relation'], Lead['relation']>> = { ahead: 'behind', behind: 'ahead' };
const RELATION_VERBS = { ahead: 'beat', behind: 'did worse than', tied: 'tied with' };
const GROWTH_NAMES: Record<string, string> = { '1.0': 'linearly', '2.0': 'quadratically' };

const joinSentences = (...sentences: (string | false | undefined)[]): string =>
  sentences.filter(Boolean).join(' ');

/** A narrow lead settles no yes-or-no question. */
function replyTo(metric: SweepMetric, { replies = {} }: Subject, lead: Lead): string {
  const reply = replies[lead.relation];
  return reply && !isNarrowLead(metric, lead) ? `${reply}.` : '';
}

/** A lead as a sentence, with `name` for its first result. */
function describeLead(metric: SweepMetric, lead: Lead, name = lead.first.design.label): string {
  const { relation, second } = lead;
  if (relation === 'unknown') return `${name} and ${second.design.label} were too close to call.`;
  const verb = isNarrowLead(metric, lead)
    ? `came ${relation === 'ahead' ? 'only slightly ahead of' : 'slightly behind'}`
    : RELATION_VERBS[relation];
  return `${name} ${verb} ${second.design.label}.`;
}

function findResult(comparison: Comparison, design?: string, at?: number): Result | undefined {
  return design === undefined ? undefined : resultsOf(comparison, design).find((result) => result.at === at);
}

function findStretches({ columns }: Comparison): Stretch[] {
  const stretches: Stretch[] = [];
  for (const { at, verdict } of columns) {
    if (!verdict) continue;
    const last = stretches.at(-1);
    if (last?.verdict.kind === verdict.kind && listDesigns(last.verdict.best) === listDesigns(verdict.best))
      last.values.push(at);
    else stretches.push({ verdict, values: [at] });
  }
  return stretches.filter(({ verdict }) => verdict.kind !== 'inconclusive');
}

/** Without a clear best design, there may still be one that is behind from some axis value on. */
function describeLosers({ sweep, columns }: Comparison): string {
  const contests = columns.filter(({ verdict }) => verdict);
  for (const [start, { at, results }] of contests.entries()) {
    const losers = results.filter(
      ({ design }) =>
        !design.unranked &&
        contests
          .slice(start)
          .every(({ verdict }) => verdict?.best.every((result) => result.design !== design)),
    );
    const range = axisPhrase(sweep.axis, at, contests.at(-1)?.at);
    if (losers.length > 0)
      return `With ${range}, ${listDesigns(losers)} fell behind, and the others were too close to call.`;
  }
  return 'Not enough data to name a best design.';
}

/** The best results of a stretch against the closest one behind them, at `wanted` or else at its end. */
function quoteStretch({ sweep, columns }: Comparison, { values }: Stretch, wanted?: number): string {
  const quoted = values.find((at) => at === wanted) ?? values.at(-1);
  const [{ results, verdict }] = columns.filter((column) => column.at === quoted);
  if (!verdict) return '';
  const [next] = results
    .filter((result) => !result.design.unranked && !verdict.best.includes(result))
    .map((result) => measureLead(sweep.metric, verdict.leader, result))
    .toSorted((a, b) => a.mean - b.mean);
  return quoteFigures(sweep, {
    results: verdict.best,
    rival: next?.second,
    namesRival: true,
    namesPlace: values.length > 1,
  });
}

/** Reads out the longest stretches of the winner row, with figures for the main one. */
function winner(comparison: Comparison, { at }: Subject): Headline {
  const { sweep } = comparison;
  const stretches = findStretches(comparison);
  const longest = stretches
    .toSorted((a, b) => b.values.length - a.values.length || a.verdict.best.length - b.verdict.best.length)
    .filter(
      (one, i, all) =>
        i === all.findIndex(({ verdict }) => listDesigns(verdict.best) === listDesigns(one.verdict.best)),
    )

    // A tie among many designs adds little to a longer stretch.
    .filter(({ verdict }, rank) => rank === 0 || verdict.best.length <= 2)
    .slice(0, MAX_STRETCHES);
  const scope = sweep.baselines?.some(({ unranked }) => unranked) ? ' among the teams' : '';
  const longestWin = longest.find(({ verdict }) => verdict.kind === 'winner');
  const outcome = ({ values, verdict: { kind, best } }: Stretch): string => {
    const isNarrow = comparison.columns.every(
      (column) =>
        !values.includes(column.at) || (column.verdict && isNarrowLead(sweep.metric, column.verdict.lead)),
    );
    if (kind === 'winner' && isNarrow) return `${listDesigns(best)} came only slightly ahead${scope}`;
    if (kind === 'winner') return `${listDesigns(best)} did best${scope}`;
    if (best.length < allDesigns(sweep).length) return `${listDesigns(best)} tied for best${scope}`;
    return `${best.length > 2 ? 'all designs' : listDesigns(best)} tied`;
  };
  const contests = comparison.columns.filter(({ verdict }) => verdict).length;
  const describe = (stretch: Stretch): string =>
    stretch.values.length === contests
      ? `${outcome(stretch).replace(/^all/, 'All')} throughout.`
      : `With ${axisPhrase(sweep.axis, stretch.values[0], stretch.values.at(-1))}, ${outcome(stretch)}.`;
  const main = longestWin ?? longest.at(0);
  if (!main) return { answer: describeLosers(comparison), details: quoteSpread(comparison, at) };
  const others = longest.filter((stretch) => stretch !== main).map(describe);
  return {
    answer: describe(main),
    details: joinSentences(quoteStretch(comparison, main, at), ...others),
    claim: longestWin?.verdict.lead,
  };
}

/** The design that the title asks about against its reference, and any axis value that reverses their order. */
function contrast(comparison: Comparison, subject: Subject): Headline {
  const { axis, metric } = comparison.sweep;
  const leads = resultsOf(comparison, subject.design).flatMap((result) => {
    const reference = findResult(comparison, subject.reference, result.at);
    return reference ? [measureLead(metric, result, reference)] : [];
  });
  const lead = leads.find(({ first }) => first.at === subject.at);
  if (!lead) return winner(comparison, subject);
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

/** The first result that is practically as good as the best on the selection seeds. */
function selectSmallest(metric: SweepMetric, results: readonly Result[]): Result {
  const best = selectBest(results);
  return results.find(({ score }) => best.score - score <= tieMargin(metric, best.score, score) / 2) ?? best;
}

/** The team of a lead, and the teams of its size that it does not beat. */
function findEqualTeams({ sweep: { metric }, columns }: Comparison, { first }: Lead): Result[] {
  const results = columns.find(({ at }) => at === first.at)?.results ?? [];
  return results.filter(
    (team) => team === first || (!team.isBaseline && measureLead(metric, first, team).relation !== 'ahead'),
  );
}

/** Names a team's design only together with all that equal it, and only if the lead holds for each of them. */
function nameTeams(comparison: Comparison, lead: Lead): string {
  const { axis, metric, designs } = comparison.sweep;
  const equal = findEqualTeams(comparison, lead);
  const size = axisPhrase(axis, lead.first.at);
  if (equal.some((team) => measureLead(metric, team, lead.second).relation !== lead.relation))
    return `The best teams of ${size}`;
  return `${equal.length > 1 && equal.length === designs.length ? 'Every team design' : listDesigns(equal)} with ${size}`;
}

/** What happens beyond the smallest team that is as good as any. */
function describeLargerTeams(comparison: Comparison, claim: Lead, teams: readonly Result[]): string {
  const { axis, metric } = comparison.sweep;
  const equal = findEqualTeams(comparison, claim);
  const declined = equal.flatMap((team) => {
    const largest = findResult(comparison, team.design.id, axis.values.at(-1));
    return largest && measureLead(metric, team, largest).relation === 'ahead' ? [largest] : [];
  });
  if (declined.length > 0) {
    const who = declined.length > 1 && declined.length === equal.length ? 'they' : listDesigns(declined);
    return `With ${axisPhrase(axis, declined[0].at)}, ${who} got worse.`;
  }
  const larger = teams
    .filter(({ at }) => at > claim.first.at)
    .map((team) => measureLead(metric, claim.first, team).relation);
  const levelsOff =
    larger.length > 0 && larger.every((relation) => relation === 'tied' || relation === 'ahead');
  return levelsOff ? 'Larger teams added little.' : '';
}

/** The best team against the strongest baseline. */
function baseline(comparison: Comparison, subject: Subject): Headline {
  const { sweep, columns } = comparison;
  const { metric } = sweep;
  const teams = columns
    .filter(({ verdict }) => verdict)
    .map(({ results }) => selectBest(results.filter(({ isBaseline }) => !isBaseline)));
  const baselines = columns[0].results.filter(({ isBaseline }) => isBaseline);
  const strongest = selectBest(baselines);
  const figures = (lead: Lead, namesPlace: boolean): string => {
    const results = findEqualTeams(comparison, lead).filter(
      (team) => measureLead(metric, team, strongest).relation === lead.relation,
    );
    return quoteFigures(sweep, { results, rival: strongest, namesPlace });
  };

  const claim = measureLead(metric, selectSmallest(metric, teams), strongest);
  if (claim.relation === 'ahead')
    return {
      answer: joinSentences(
        replyTo(metric, subject, claim),
        describeLead(metric, claim, nameTeams(comparison, claim)),
      ),
      details: joinSentences(figures(claim, false), describeLargerTeams(comparison, claim, teams)),
      range: [claim.first.at, claim.first.at],
      focus: claim.first,
      claim,
    };

  const focus = selectBest(teams);
  const lead = measureLead(metric, focus, strongest);
  const isAhead = lead.relation === 'ahead';
  const beaten = baselines
    .map((other) => measureLead(metric, focus, other))
    .find(({ relation }) => relation === 'ahead');
  return {
    answer: joinSentences(
      replyTo(metric, subject, lead),
      describeLead(metric, lead, isAhead ? nameTeams(comparison, lead) : 'The best team'),
    ),
    details: joinSentences(figures(lead, !isAhead), beaten && !isAhead && describeLead(metric, beaten, 'It')),
    focus,
    claim: lead.relation === 'behind' ? measureLead(metric, strongest, focus) : beaten,
  };
}

/** The steepest loss of one design, or its whole range if it has no sharp threshold. */
function threshold(comparison: Comparison, { design, reference }: Subject): Headline {
  const { axis, metric } = comparison.sweep;
  const line = resultsOf(comparison, design);
  const steepest = line
    .slice(1)
    .map((result, i) => measureLead(metric, line[i], result))
    .reduce((a, b) => (b.first.score - b.second.score > a.first.score - a.second.score ? b : a));
  const isSharp =
    steepest.relation === 'ahead' &&
    steepest.mean >= THRESHOLD_DROP * Math.max(steepest.first.mean, steepest.second.mean);
  const [from, to] = isSharp ? [steepest.first, steepest.second] : [line[0], line[line.length - 1]];
  const where = `between ${axis.phrase.replace('#', `${formatTick(axis, from.at)} and ${formatTick(axis, to.at)}`)}`;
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
function trend(comparison: Comparison, subject: Subject): Headline {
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
function zero(comparison: Comparison, subject: Subject): Headline {
  const { axis, metric, designs } = comparison.sweep;
  const limits = designs.flatMap(({ id }) => {
    const line = resultsOf(comparison, id);
    const failure = line.findIndex(({ sample }) => sample.outcomes.some((outcome) => outcome !== 0));
    return (failure < 0 ? line : line.slice(0, failure)).slice(-1);
  });
  if (limits.length === 0) return winner(comparison, subject);
  const clauses = [...new Set(limits.map(({ at }) => at))].map(
    (at) => `up to ${axisPhrase(axis, at)} for ${listDesigns(limits.filter((limit) => limit.at === at))}`,
  );
  const answer = `${metric.label} stayed at ${formatMetricValue(metric, 0)} ${clauses.join(', and ')}.`;
  return { answer, details: quoteSpread(comparison, subject.at) };
}

/** The best axis value of one design, with the neighbours that it does not clearly beat. */
function optimum(comparison: Comparison, { design }: Subject): Headline {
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
function growth(comparison: Comparison, subject: Subject): Headline {
  const { axis, metric } = comparison.sweep;
  const line = resultsOf(comparison, subject.design);
  const upper = line.slice(Math.floor(line.length / 2));
  const slope = slopeOf(upper);
  if (!(slope > 0)) return winner(comparison, subject);
  const isPowerLaw = slopeOf(line.slice(-2)) <= MAX_SLOPE_RATIO * slopeOf(line.slice(-3, -1));
  const law = isPowerLaw ? ` ${GROWTH_NAMES[slope.toFixed(1)] ?? 'polynomially'}, not exponentially:` : '';
  const factor = formatNumber(Number((2 ** slope).toPrecision(2)));
  const range = axisPhrase(axis, upper[0].at, upper.at(-1)?.at);
  return {
    answer: `For ${line[0].design.label}, ${inSentence(metric.label)} grew${law} ${factor}× per doubling from ${range}.`,
  };
}

const templates = { winner, contrast, baseline, threshold, trend, zero, optimum, growth };
export type HeadlineKind = keyof typeof templates;

/** Null until every design has been measured. */
export function writeHeadline(comparison: Comparison, kind: HeadlineKind, subject: Subject): Headline | null {
  if (!comparison.columns.every(({ isComplete }) => isComplete)) return null;
  return templates[kind](comparison, subject);
}
