/** The headline that names the best designs along a sweep's axis. Other templates fall back on it. */

import { type Comparison, isNarrowLead, measureLead, type Verdict } from './comparison.ts';
import { quoteFigures, quoteSpread } from './figures.ts';
import { axisPhrase, listDesigns } from './format.ts';
import { type Headline, joinSentences, type Subject } from './headlineParts.ts';
import { allDesigns } from './sweep.ts';

const MAX_STRETCHES = 2;
/** Neighbouring axis values with the same verdict. */
interface Stretch {
  verdict: Verdict;
  values: number[];
}

/** Says which designs did best over the longest stretches of the axis, with figures for the main stretch. */
export function writeWinner(comparison: Comparison, { at }: Subject): Headline {
  const stretches = selectStretches(comparison);
  const longestWin = stretches.find(({ verdict }) => verdict.kind === 'winner');
  const main = longestWin ?? stretches.at(0);
  if (!main) return { answer: describeLosers(comparison), details: quoteSpread(comparison, at) };
  const others = stretches
    .filter((stretch) => stretch !== main)
    .map((stretch) => describeStretch(comparison, stretch));
  return {
    answer: describeStretch(comparison, main),
    details: joinSentences(quoteStretch(comparison, main, at), ...others),
    claim: longestWin?.verdict.lead,
  };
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

/** The longest stretches, each with different best designs. */
function selectStretches(comparison: Comparison): Stretch[] {
  const longestFirst = findStretches(comparison).toSorted(
    (a, b) => b.values.length - a.values.length || a.verdict.best.length - b.verdict.best.length,
  );
  const names = longestFirst.map(({ verdict }) => listDesigns(verdict.best));
  const distinct = longestFirst.filter((_, i) => names.indexOf(names[i]) === i);
  // A tie among many designs adds little to a longer stretch.
  return distinct
    .filter(({ verdict }, rank) => rank === 0 || verdict.best.length <= 2)
    .slice(0, MAX_STRETCHES);
}

function describeStretch(comparison: Comparison, stretch: Stretch): string {
  const { values } = stretch;
  const outcome = describeOutcome(comparison, stretch);
  const coversAxis = values.length === comparison.columns.filter(({ verdict }) => verdict).length;
  if (coversAxis) return `${outcome.replace(/^all/, 'All')} throughout.`;
  return `With ${axisPhrase(comparison.sweep.axis, values[0], values.at(-1))}, ${outcome}.`;
}

/** Who did best over a stretch, as a clause. */
function describeOutcome(
  { sweep, columns }: Comparison,
  { values, verdict: { kind, best } }: Stretch,
): string {
  // An unranked baseline is drawn but does not compete, so the claim must not seem to cover it.
  const scope = sweep.baselines?.some(({ unranked }) => unranked) ? ' among the teams' : '';
  if (kind === 'winner') {
    const isNarrow = columns
      .filter(({ at }) => values.includes(at))
      .every(({ verdict }) => verdict && isNarrowLead(sweep.metric, verdict.lead));
    return `${listDesigns(best)} ${isNarrow ? 'came only slightly ahead' : 'did best'}${scope}`;
  }
  if (best.length < allDesigns(sweep).length) return `${listDesigns(best)} tied for best${scope}`;
  return `${best.length > 2 ? 'all designs' : listDesigns(best)} tied`;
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

/** Without a clear best design, there may still be one that is behind from some axis value on. */
function describeLosers({ sweep, columns }: Comparison): string {
  const contests = columns.filter(({ verdict }) => verdict);
  for (const [start, { at, results }] of contests.entries()) {
    const later = contests.slice(start);
    const losers = results.filter(({ design }) => {
      const isEverBest = later.some(({ verdict }) => verdict?.best.some((best) => best.design === design));
      return !design.unranked && !isEverBest;
    });
    const range = axisPhrase(sweep.axis, at, contests.at(-1)?.at);
    if (losers.length > 0)
      return `With ${range}, ${listDesigns(losers)} fell behind, and the others were too close to call.`;
  }
  return 'Not enough data to name a best design.';
}
