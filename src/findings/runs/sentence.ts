/**
 * Writes the result sentence. A statement is a template that reads the runs' results through one `Reading` per run.
 * This file chooses the statement, and passes over one that quotes a missing value.
 */
import { greatest } from 'd3';
import { exampleOf, originalOf } from '../../document/links/exampleLink.ts';
import { compareOutcomes, findImbalance } from '../../analysis/statistics/outcomes.ts';
import { asClause } from '../../analysis/studies/sweep/format.ts';
import type { PlaygroundDocument } from '../../content/schema/document.ts';
import type { Conclusion, Reading, ResultStatement } from '../../content/examples/answer.ts';
import { asSentence } from '../../content/examples/resultPhrases.ts';
import { comparisonStatements, environmentStatements } from '../../content/examples/results.ts';
import { formatNumber } from '../../engine/contract/format.ts';
import { formatReading, formatTime, keepTogether } from '../../document/format.ts';
import { countedNoun } from './chartMetric.ts';
import { changeTimes } from './lines.ts';
import { listAddedFaults, nameSharedFaults } from '../../document/addedFaults.ts';
import { hasAssumedKinds, hasContextWindow, isRatedWorkflow } from '../../document/customWorkflow.ts';
import { runsOf } from '../../document/designs.ts';
import { changesBeyondControls } from '../../document/differences.ts';
import { settingsOf } from '../../document/givenLabels.ts';
import { type Catalog, withLiveValues } from '../../document/parameters.ts';
import { chartOfRun, chartsOf, mainFigureOf, showsCurve } from '../../document/presentation.ts';
import { lineupOf } from '../../document/lineup.ts';
import type { Scores } from '../scores.ts';
import { stateMetric } from './anyMetric.ts';
import type { Figure } from './figure.ts';
import { leftOutIn, noResults, type SeedResults, SAFETY_VIOLATED } from './results.ts';
import { type Quote, scoreQuotes } from './scores.ts';
import type { Snapshot } from './snapshot.ts';
import {
  describeLeftOut,
  markBound,
  percentLeftOut,
  type Served,
} from '../../analysis/statistics/leftOut.ts';

interface Evidence {
  catalog: Catalog;
  document: PlaygroundDocument;
  results: readonly SeedResults[];
  seconds: number;
  seeds: number;
  /** Names the playhead, if the runs are read there and not at their end. */
  moment?: string;
}

/** A statement's sentence is all facts. */
const asConclusion = (stated: Conclusion | string): Conclusion =>
  typeof stated === 'string' ? { facts: stated.slice(0, -1) } : stated;

/** "Yes: with crashes, the facts." */
function wordConclusion({ verdict, facts }: Conclusion, condition?: string): string {
  const clause = condition ? `${condition}, ${asClause(facts)}` : facts;
  return asSentence(verdict ? `${verdict}: ${clause}` : clause);
}

/** The wording for any scenario in this environment: one table describes a single run, and one compares several. */
export const findEnvironmentStatement = ({
  scenario,
  pinned,
}: PlaygroundDocument): ResultStatement | undefined =>
  (pinned.length === 0 ? environmentStatements : comparisonStatements)[scenario.environment.id];

/** Whether the visitor has added a fault, or chosen another network or measure, as a workflow's first accuracy does. Any other new module ends the example. */
export function isRebuilt(catalog: Catalog, document: PlaygroundDocument): boolean {
  const original = originalOf(document) ?? document;
  const networks = runsOf(original).map(({ scenario }) => scenario.network.id);
  return (
    document.view.scaling?.measure !== original.view.scaling?.measure ||
    isRatedWorkflow(document.scenario) ||
    runsOf(document).some(({ scenario }) => hasContextWindow(scenario)) ||
    !networks.includes(document.scenario.network.id) ||
    listAddedFaults(catalog, document, document).length > 0
  );
}

/**
 * Whether the headline is the finding of the scaling curve. Otherwise it is the sentence that an example or an
 * environment has for the runs that it was written for, or there is no curve beside them.
 */
export function readsCurves(catalog: Catalog, document: PlaygroundDocument): boolean {
  const { answer } = lineupOf(catalog, document);
  if (answer ? answer.word : document.display?.sliderStops) return true;
  const hasSentence = Boolean(answer ?? (document.pinned.length === 0 && findEnvironmentStatement(document)));
  return showsCurve(document) && (!hasSentence || isRebuilt(catalog, document));
}

/** States one metric of any runs. */
function stateAnyMetric(
  { catalog, document, results, moment, seeds }: Evidence,
  id: string,
): ResultStatement {
  const metric = results[0].describe(id);
  const sizes = results.map((run) => run.read('world.alive').value);
  const { roles, names } = lineupOf(catalog, document);
  const isUnnamed = names[0].standIn === 'current';
  return (...runs) =>
    metric &&
    stateMetric({ ...metric, id }, runs, { moment, isJudged: seeds > 1 && !moment, sizes, roles, isUnnamed });
}

/** Says that a run has stopped, since its figures then no longer compare with those of the others. */
export function describeStop({
  catalog,
  document,
  results,
  seeds,
}: Omit<Evidence, 'seconds'>): string | undefined {
  const isAlone = document.pinned.length === 0;
  for (const [run, label] of lineupOf(catalog, document).labels.entries()) {
    const violations = Math.round((seeds * results[run].read(SAFETY_VIOLATED).value) / 100);
    // The engine stops a model that diverges as it stops a protocol that is unsafe.
    const event = runsOf(document)[run].scenario.learner ? 'The model diverged' : 'Safety was violated';
    if (violations > 0)
      return seeds > 1
        ? `${event} in ${violations} of ${seeds} runs${isAlone ? '' : ` of “${label}”`}.`
        : `${event}${isAlone ? '' : ` in “${label}”`}, which stopped the run.`;
    if (results[run].hasFailed)
      return isAlone ? 'The run stopped early.' : `“${label}” stopped early, so the runs cannot be compared.`;
  }
  return undefined;
}

/** A figure that a statement has read. Only one that it has written has a `source`. */
type QuotedFigure = Figure & Served & { run: number; chart: string; source?: Quote };

/** `value` and `text` add their figure to `quoted`, since a template does not declare which it needs. */
function createReading(evidence: Evidence, run: number, quoted: QuotedFigure[]): Reading {
  const { catalog, document, seconds } = evidence;
  const [spec, results] = [runsOf(document)[run], evidence.results[run]];
  const read = (chart: string): Figure => results.read(chartOfRun(document, run, chart));
  const unit = (chart: string): string | undefined =>
    results.describe(chartOfRun(document, run, chart))?.unit;
  const leftOut = (chart: string): Served['leftOut'] => leftOutIn(results, chartOfRun(document, run, chart));
  function quote(chart: string, source?: Quote): number {
    const figure = read(chart);
    quoted.push({ ...figure, run, chart, source, leftOut: leftOut(chart) });
    return figure.value;
  }
  return {
    label: lineupOf(catalog, document).labels[run],
    time: keepTogether(formatTime(seconds, seconds, 2)),
    setting: settingsOf(catalog, spec),
    get hasOtherSettings() {
      const scenario = withLiveValues(spec.scenario, spec.commands);
      return changesBeyondControls(catalog, originalOf(document), scenario).length > 0;
    },
    has: (chart) => Number.isFinite(read(chart).value),
    isCharted: (chart) => chartsOf(catalog, document).includes(chart),
    value: (chart) => quote(chart),
    bySeed: (chart) => read(chart).bySeed ?? [],
    leftOut,
    compare: (chart, other, better) =>
      compareOutcomes(
        { outcomes: read(chart).bySeed ?? [], leftOut: leftOut(chart) },
        { outcomes: other.bySeed(chart), leftOut: other.leftOut(chart) },
        { better, isPercent: unit(chart) === '%' },
      ),
    shortage(chart) {
      // `count` is the number of samples, or NaN for a metric that does not count them.
      const { value, count } = read(chart);
      if (!Number.isNaN(value) || Number.isNaN(count)) return undefined;
      return count === 0 ? 'none' : 'few';
    },
    text: (chart) =>
      markBound(keepTogether(formatReading(quote(chart, { run, chart }), unit(chart))), {
        leftOut: leftOut(chart),
      }),
  };
}

/**
 * The work that a statement's figures leave out, as a sentence, and whether their runs serve unequal shares. A statement
 * that quotes the share itself needs no such sentence.
 */
function readFailures(
  { catalog, document, results }: Evidence,
  quoted: readonly QuotedFigure[],
): { text?: string; areUnequal: boolean } {
  const { chart } = greatest(quoted, percentLeftOut) ?? {};
  if (chart === undefined) return { areUnequal: false };
  const { labels } = lineupOf(catalog, document);
  const figures = [
    ...new Map(quoted.filter((one) => one.chart === chart).map((one) => [one.run, one])).values(),
  ];
  const named = figures.map(({ run, leftOut }) => ({ leftOut, name: `“${labels[run]}”` }));
  const share = results[0].describe(chart)?.leavesOut?.metric;
  const clause = quoted.some((one) => one.chart === share) ? undefined : describeLeftOut(named);
  return { text: clause && `${clause}.`, areUnequal: findImbalance(...figures) === 'unequal' };
}

/**
 * The result in one sentence, or an empty text if there is nothing sound to say. `own` is the example's wording. Means of
 * finished runs also give the scores that it quotes.
 */
export function writeSentence(evidence: Evidence, own?: ResultStatement): { text: string; scores?: Scores } {
  const { catalog, document, results, seeds, seconds, moment } = evidence;
  const stop = describeStop(evidence);
  if (stop) return { text: stop };
  const leading = chartsOf(catalog, document).find((chart) => results[0].describe(chart));
  const general = [document.pinned.length > 0 ? mainFigureOf(document) : undefined, leading]
    .filter((id) => id !== undefined)
    .map((id) => stateAnyMetric(evidence, id));
  const faults = nameSharedFaults(catalog, document);
  const wasChanged = changeTimes(document).some((time) => time < seconds);
  for (const statement of [own, findEnvironmentStatement(document), ...general]) {
    const quoted: QuotedFigure[] = [];
    const said = statement?.(...results.map((_, run) => createReading(evidence, run, quoted)));
    if (!said || !quoted.every(({ value }) => Number.isFinite(value))) continue;
    const { verdict: claimed, facts: stem } = asConclusion(said);
    const failures = readFailures(evidence, quoted);
    const verdict = failures.areUnequal ? undefined : claimed;
    const word = (conclusion: Conclusion, condition?: string): string =>
      [failures.text, wordConclusion(conclusion, condition)].filter(Boolean).join(' ');
    const facts = hasAssumedKinds(document.scenario) ? `${stem} (assumed)` : stem;
    // A figure without a span, such as a total, carries on through a change. Most means start again.
    const isMixed = wasChanged && quoted.some(({ span, spansChange }) => spansChange || !span);
    if (!isMixed && moment) return { text: word({ verdict, facts }) };
    if (!isMixed && seeds > 1) {
      const sources = quoted.flatMap(({ source }) => source ?? []);
      return {
        text: word({ verdict, facts }, faults && `with ${faults}`),
        scores: scoreQuotes(evidence, sources),
      };
    }
    // A script's answer tells what happens in the course of the run, and not its state at the end.
    const isScripted = statement === own && exampleOf(document)?.answer.isScripted;
    const readsEnd = seeds === 1 && !moment && quoted.length > 0 && !isScripted;
    const scope = isMixed ? 'Including the time before the change' : 'In this run';
    // The panes may not have got as far as the figures, so the sentence gets a deadline.
    return { text: word({ facts }, readsEnd ? 'By the end of this run' : scope) };
  }
  return { text: '' };
}

function evidenceAt(catalog: Catalog, snapshot: Snapshot): Evidence {
  const { document, time, horizon } = snapshot;
  const results = snapshot.runs.map(
    ({ error }, run): SeedResults => ({
      read(chart) {
        const figure = snapshot.read(run, chart);
        return figure.isStale ? noResults.read(chart) : figure;
      },
      describe: (chart) => snapshot.describe(run, chart),
      hasFailed: Boolean(error),
    }),
  );
  const counter = snapshot.describe(0, document.view.xAxis ?? '');
  const noun = counter && countedNoun(counter);
  const counts = noun ? results.map((_, run) => Math.floor(snapshot.read(run, counter.id).value)) : [];
  // Runs share the clock, but one may be many episodes ahead of another.
  const moment = keepTogether(
    new Set(counts).size === 1 ? `${noun} ${formatNumber(counts[0])}` : formatTime(time, horizon, 2),
  );
  const seeds = Math.max(1, snapshot.read(0, SAFETY_VIOLATED).seeds);
  return { catalog, document, results, seconds: time, seeds, moment };
}

/** The figures at the playhead. Empty while they are being computed. */
export function statePlayhead(catalog: Catalog, snapshot: Snapshot): string {
  if (snapshot.time === 0 || snapshot.runs.some(({ isRecomputing }) => isRecomputing)) return '';
  return writeSentence(evidenceAt(catalog, snapshot)).text;
}

function describeStall(catalog: Catalog, { document, runs }: Snapshot): string {
  const run = runs.findIndex(({ stall }) => stall !== undefined);
  if (run < 0) return '';
  const name = runs.length === 1 ? 'The run' : `“${lineupOf(catalog, document).labels[run]}”`;
  return `${name} has stalled. ${runs[run].stall}`;
}

/** That a fault which the user added has stalled a run on screen, or else an empty text. */
export const stateStallByFault = (catalog: Catalog, snapshot: Snapshot): string =>
  listAddedFaults(catalog, snapshot.document, snapshot.document).length > 0
    ? describeStall(catalog, snapshot)
    : '';

/** That a run on screen has stopped, violated a safety property or stalled, or else an empty text. */
export const stateStop = (catalog: Catalog, snapshot: Snapshot): string =>
  describeStop(evidenceAt(catalog, snapshot)) ?? describeStall(catalog, snapshot);
