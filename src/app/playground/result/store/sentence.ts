/**
 * Writes the Playground's result sentence. A statement is a template that reads the runs' figures through one `Reading`
 * per run. This file chooses the statement, and withholds its sentence if a figure that it read is missing or stale.
 */
import type { PlaygroundDocument, RunSpec } from '../../../../content/documents/document.ts';
import {
  areFarApart,
  endWithTie,
  inRuns,
  isWithinNoise,
  type Reading,
  type ResultStatement,
} from '../../../../content/examples/resultPhrases.ts';
import {
  comparisonStatements,
  environmentStatements,
  resultStatements,
  unorderedStatements,
} from '../../../../content/examples/results.ts';
import type { MetricInfo } from '../../../../engine/contract/frame.ts';
import { formatCount, formatNumber, formatReading, formatTime } from '../../../common/format.ts';
import { defaultWindow } from '../../../session/trailingWindow.ts';
import { changeTimes, countedNoun } from '../../store/curves.ts';
import { settingsOf } from '../../store/givenLabels.ts';
import { runLabels } from '../../store/runLabels.ts';
import { changesBeyondControls } from '../../store/differences.ts';
import { type Catalog, withLiveValues } from '../../store/parameters.ts';
import { chartsOf, exampleOf, findExampleRuns, mainFigureOf } from '../../store/presentation.ts';
import type { Figure } from './figure.ts';
import type { Snapshot } from './snapshot.ts';

/** A metric that is 100 (%) once a safety property has been violated. */
const SAFETY_VIOLATED = 'world.broken';

/** Keeps a number and its unit on one line. */
const keepTogether = (quantity: string): string => quantity.replace(' ', '\u00a0');

/** The example's own wording, as long as the runs are still those that it names. */
function findExampleStatement(catalog: Catalog, document: PlaygroundDocument): ResultStatement | undefined {
  const example = exampleOf(document);
  if (!example || !document.pinned.every(({ linked }) => linked)) return undefined;
  // `resultStatements` take the runs in the example's own order. An example without one may have an entry in
  // `unorderedStatements`, which compare the runs in any order.
  const statement = resultStatements[example.id];
  if (!statement) return document.pinned.length > 0 ? unorderedStatements[example.id] : undefined;
  // Where each of the example's runs is in the document, or -1. Editing a pinned run makes it the first.
  const order = findExampleRuns(catalog, document);
  if (order.length !== 1 + document.pinned.length || order.includes(-1)) return undefined;
  return (...runs) => statement(...order.map((index) => runs[index]));
}

/** Which of several runs is best, if it leads by a tenth and by more than the noise. */
function describeBest({ id, label, better }: MetricInfo, runs: readonly Reading[]): string | undefined {
  if (!better) return undefined;
  const sign = better === 'more' ? -1 : 1;
  const [best, next] = runs.toSorted((a, b) => sign * (a.value(id) - b.value(id)));
  return areFarApart(best.value(id), next.value(id)) && !isWithinNoise(id, best, next)
    ? `${label}: “${best.label}” now does best.`
    : `${label}: no run is clearly best now.`;
}

/**
 * States one metric: its value in one or two runs, or which of more is best. Its label need not be a noun.
 * The value is "at" a moment, since "after" would suggest that a trailing window covers the whole run.
 */
function createGenericStatement(metric: MetricInfo, counter?: MetricInfo): ResultStatement {
  const { id, label } = metric;
  const noun = counter && countedNoun(counter);
  const describeMoment = (run: Reading): string =>
    noun ? keepTogether(`${noun} ${formatNumber(Math.floor(run.value(counter.id)))}`) : run.time;
  return (...runs) => {
    const short = runs.filter((run) => run.shortage(id));
    if (short.length > 0)
      return `${label}: too little has completed lately${inRuns(short, runs)} for a result.`;
    const [first, second] = runs;
    if (runs.length === 1) return `${label}: ${first.text(id)} at ${describeMoment(first)}.`;
    if (runs.length > 2) return describeBest(metric, runs);
    if (first.text(id) === second.text(id)) return `${label}: ${first.text(id)} in both runs.`;
    const values = runs.map((run) => `${run.text(id)} for “${run.label}”`);
    return `${label}: ${values.join(', and ')}${endWithTie(id, first, second)}`;
  };
}

/** Says that a run has stopped, since its figures then no longer compare with those of the others. */
function describeStop(snapshot: Snapshot, labels: readonly string[]): string | undefined {
  const isAlone = labels.length === 1;
  for (const [run, label] of labels.entries()) {
    const { value, isStale } = snapshot.read(run, SAFETY_VIOLATED);
    if (value === 100 && !isStale)
      return `Safety was violated${isAlone ? '' : ` in “${label}”`}, which stopped the run.`;
    if (snapshot.runs[run].error)
      return isAlone ? 'The run stopped early.' : `“${label}” stopped early, so the runs cannot be compared.`;
  }
  return undefined;
}

/** How a statement gets at the figures. `draftSentence` explains the difference. */
interface FigureAccess {
  consult(run: number, chart: string): Figure;
  quote(run: number, chart: string): number;
}

/** One `Reading` per run. Its `value`, `text` and counted `time` quote a figure, and the rest only consult one. */
function createReadings(
  catalog: Catalog,
  snapshot: Snapshot,
  counter: MetricInfo | undefined,
  { consult, quote }: FigureAccess,
): Reading[] {
  const { document, time, horizon } = snapshot;
  const labels = runLabels(catalog, document);
  const noun = counter && countedNoun(counter);
  return [document, ...document.pinned].map((spec, run): Reading => {
    const moment = noun
      ? formatCount(Math.floor(quote(run, counter.id)), noun)
      : formatTime(time, horizon, 2);
    const commands = spec.commands.filter((one) => one.time <= time);
    return {
      label: labels[run],
      time: keepTogether(moment),
      setting: settingsOf(catalog, { ...spec, commands }),
      get hasOtherSettings() {
        const scenario = withLiveValues(spec.scenario, commands);
        return changesBeyondControls(catalog, exampleOf(document), scenario).length > 0;
      },
      architecture: spec.scenario.architecture?.id,
      scenes: snapshot.runs[run].scenes ?? [],
      has: (chart) => Number.isFinite(consult(run, chart).value),
      isCharted: (chart) => chartsOf(catalog, document).includes(chart),
      value: (chart) => quote(run, chart),
      margin: (chart) => consult(run, chart).margin,
      bySeed: (chart) => consult(run, chart).bySeed ?? [],
      shortage(chart) {
        const figure = consult(run, chart);
        // `count` is the number of samples in the trailing window, or NaN for a metric that does not count them.
        const lacksSamples = Number.isNaN(figure.value) && !Number.isNaN(figure.count);
        // Before the first window is full, too few samples are to be expected.
        if (!lacksSamples || time < defaultWindow(horizon)) return undefined;
        return figure.count === 0 ? 'none' : 'few';
      },
      text: (chart) => keepTogether(formatReading(quote(run, chart), snapshot.describe(run, chart)?.unit)),
    };
  });
}

/** A sentence that has yet to be checked against the figures behind it. */
interface Draft {
  sentence: string | undefined;
  /** Every figure that the statement looked at. None may be stale, since any could have decided the wording. */
  consulted: Figure[];
  /** Those whose value it took. Each must have one, whereas `has` or `margin` may well find none. */
  quoted: Figure[];
}

/** Runs a statement and records the figures that it reads, since a template does not declare which it needs. */
function draftSentence(
  catalog: Catalog,
  snapshot: Snapshot,
  counter: MetricInfo | undefined,
  statement: ResultStatement | undefined,
): Draft {
  const consulted: Figure[] = [];
  const quoted: Figure[] = [];
  function consult(run: number, chart: string): Figure {
    const figure = snapshot.read(run, chart);
    consulted.push(figure);
    return figure;
  }
  function quote(run: number, chart: string): number {
    const figure = consult(run, chart);
    quoted.push(figure);
    return figure.value;
  }
  const readings = createReadings(catalog, snapshot, counter, { consult, quote });
  return { sentence: statement?.(...readings), consulted, quoted };
}

/** Whether a change during playback has given a run another name than the one that it started under. */
function isRenamed(catalog: Catalog, { document, time }: Snapshot): boolean {
  const atStart = <Run extends RunSpec>(run: Run): Run => ({
    ...run,
    commands: run.commands.filter((command) => command.do !== 'set' || command.time === 0),
  });
  if (document.pinned.length === 0 || !changeTimes(document).some((change) => change < time)) return false;
  const before = runLabels(catalog, { ...atStart(document), pinned: document.pinned.map(atStart) });
  return runLabels(catalog, document).some((label, run) => label !== before[run]);
}

/** Whether a figure partly reflects the settings before a change during playback. */
function includesTimeBeforeChange(catalog: Catalog, snapshot: Snapshot, figure: Figure): boolean {
  // `spansChange` marks a mean since the start that could not be restarted at the change.
  if (figure.spansChange) return true;
  // `span` is the period that a windowed figure covers. A figure without one, such as a total, carries on through the
  // change, which misleads if the run is named after the new setting.
  return !figure.span && isRenamed(catalog, snapshot);
}

/** The wording for any scenario in this environment: one table describes a single run, and one compares several. */
function findEnvironmentStatement({ document, runs }: Snapshot): ResultStatement | undefined {
  const { id } = document.scenario.environment;
  return runs.length === 1 ? environmentStatements[id] : comparisonStatements[id];
}

/**
 * The result in one sentence. It is empty if there is nothing sound to say, and null while a figure in it is stale.
 * `preferred` is tried before any other wording.
 */
export function stateResult(
  catalog: Catalog,
  snapshot: Snapshot,
  preferred?: ResultStatement,
): string | null {
  const { document, runs } = snapshot;
  if (snapshot.time === 0) return '';
  if (runs[0].isRecomputing) return null;
  const stop = describeStop(snapshot, runLabels(catalog, document));
  if (stop) return stop;
  const leading = chartsOf(catalog, document)
    .flatMap((chart) => snapshot.describe(0, chart) ?? [])
    .at(0);
  const mainFigure = runs.length > 1 ? snapshot.describe(0, mainFigureOf(document) ?? '') : undefined;
  // A counter, such as episodes, names the moment of a single run only, as several runs reach different counts.
  const counter = runs.length === 1 ? snapshot.describe(0, document.view.xAxis ?? '') : undefined;
  // From the most specific wording to the most general. The first whose figures all have values is used.
  const statements = [
    preferred,
    findExampleStatement(catalog, document),
    findEnvironmentStatement(snapshot),
    mainFigure && createGenericStatement(mainFigure),
    leading && createGenericStatement(leading, counter),
  ];
  for (const statement of statements) {
    const { sentence, consulted, quoted } = draftSentence(catalog, snapshot, counter, statement);
    if (consulted.some(({ isStale }) => isStale)) return null;
    if (!sentence || !quoted.every(({ value }) => Number.isFinite(value))) continue;
    return quoted.some((figure) => includesTimeBeforeChange(catalog, snapshot, figure))
      ? `${sentence} This includes the time before your change.`
      : sentence;
  }
  return '';
}
