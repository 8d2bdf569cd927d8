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
import type { Catalog } from '../../store/parameters.ts';
import { chartsOf, exampleOf, findExampleRuns } from '../../store/presentation.ts';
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
  // A result statement takes the runs in the example's own order, and an unordered one in any order.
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

/** The figures that a statement has looked at, and those among them whose values its sentence depends on. */
interface UsedFigures {
  seen: Figure[];
  quoted: Figure[];
}

/** One `Reading` per run. They add every figure that is read through them to `used`. */
function createReadings(
  catalog: Catalog,
  snapshot: Snapshot,
  counter: MetricInfo | undefined,
  used: UsedFigures,
): Reading[] {
  const { document, time, horizon } = snapshot;
  const labels = runLabels(catalog, document);
  const noun = counter && countedNoun(counter);
  return [document, ...document.pinned].map((spec, run): Reading => {
    function read(chart: string): Figure {
      const figure = snapshot.read(run, chart);
      used.seen.push(figure);
      return figure;
    }
    function value(chart: string): number {
      const figure = read(chart);
      used.quoted.push(figure);
      return figure.value;
    }
    const moment = noun ? formatCount(Math.floor(value(counter.id)), noun) : formatTime(time, horizon, 2);
    return {
      label: labels[run],
      time: keepTogether(moment),
      setting: settingsOf(catalog, { ...spec, commands: spec.commands.filter((one) => one.time <= time) }),
      architecture: spec.scenario.architecture?.id,
      scenes: snapshot.runs[run].scenes ?? [],
      has: (chart) => Number.isFinite(read(chart).value),
      isCharted: (chart) => chartsOf(catalog, document).includes(chart),
      value,
      margin: (chart) => read(chart).margin,
      bySeed: (chart) => read(chart).bySeed ?? [],
      shortage(chart) {
        const figure = read(chart);
        // `count` is the number of samples in the trailing window, or NaN for a metric that does not count them.
        const lacksSamples = Number.isNaN(figure.value) && !Number.isNaN(figure.count);
        // Before the first window is full, too few samples are to be expected.
        if (!lacksSamples || time < defaultWindow(horizon)) return undefined;
        return figure.count === 0 ? 'none' : 'few';
      },
      text: (chart) => keepTogether(formatReading(value(chart), snapshot.describe(run, chart)?.unit)),
    };
  });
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
  // A counter, such as episodes, names the moment of a single run only, as several runs reach different counts.
  const counter = runs.length === 1 ? snapshot.describe(0, document.view.xAxis ?? '') : undefined;
  // From the most specific wording to the most general. The first whose figures all have values is used.
  const statements = [
    preferred,
    findExampleStatement(catalog, document),
    (runs.length === 1 ? environmentStatements : comparisonStatements)[document.scenario.environment.id],
    leading && createGenericStatement(leading, counter),
  ];
  for (const statement of statements) {
    const used: UsedFigures = { seen: [], quoted: [] };
    const readings = createReadings(catalog, snapshot, counter, used);
    const sentence = statement?.(...readings);
    if (used.seen.some(({ isStale }) => isStale)) return null;
    if (!sentence || !used.quoted.every(({ value }) => Number.isFinite(value))) continue;
    // A metric without a trailing window still reflects the old setting, although the run is named after the new one.
    const predatesChange = ({ span, spansChange }: Figure): boolean =>
      spansChange || (!span && isRenamed(catalog, snapshot));
    return used.quoted.some(predatesChange)
      ? `${sentence} This includes the time before your change.`
      : sentence;
  }
  return '';
}
