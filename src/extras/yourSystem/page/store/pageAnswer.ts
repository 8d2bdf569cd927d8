/** Turns what is known about a process into the answer that Run, Scaling and Present show. */
import { max, nice } from 'd3';
import { estimate } from '../../../../analysis/statistics/interval.ts';
import { formatNumber } from '../../../../engine/contract/format.ts';
import { formatStepTime } from '../../../../engine/contract/processText.ts';
import type { Line } from '../../curve.ts';
import { estimateBetween, type MeasuredPoint } from '../../measured.ts';
import { isBorneOut, RANGE_LABEL, RANGE_NOTE, wordComparison } from '../../measuredWording.ts';
import { bold, formatEstimate, type Period, periodOf, periodOfArrivals, wordProcess } from '../../wording.ts';
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import { say } from '../../../../content/examples/finding.ts';
import type {
  AnswerCurve,
  AnswerHeadline,
  CurveDot,
  CurveLayer,
  CurveLine,
  LayerPoint,
  PageAnswer,
} from '../../../../findings/answer.ts';
import { runColour } from '../../../../document/runColour.ts';
import { type ProcessAnswer, type Curve, hasSameMeasure, isSameProcess } from './answerFeed.ts';
import { readDuration } from './steps/phrases.ts';
import { joinTable, lacksTokens, type Row } from './steps/table.ts';
import { unitOfTime } from './steps/typing.ts';

/** The axis covers other lines, and a batch's first sizes, up to this multiple of the visitor's own values. */
export const MAX_REACH = 2.5;
const MIN_END = 8;
export const HEADROOM = 1.1;
/** Values are kept per hour, and further digits would show the rounding of that: 97 a day must stay 97. */
const PLOTTED_DIGITS = 10;
const QUARTERS = [0.25, 0.5, 0.75, 1];

export type DesignLine = Curve['lines'][number];

/** Empty if the line stops short of its own size. */
const valueAtSize = ({ sizes, values, agents }: DesignLine): number[] =>
  values.filter((_, i) => sizes[i] === agents);

/** The lines that hold for the present steps. A change of the size alone leaves them true while its point is simulated. */
export function listValidLines(answer: ProcessAnswer): DesignLine[] {
  const { curve, system, stale } = answer;
  if (!curve || showsOnlyMeasured(answer)) return [];
  return !stale.includes('curve') || isSameProcess(curve.lines[0].process, system.process) ? curve.lines : [];
}

/** Like the lines, it outlasts a change of the size alone. */
const validComparison = ({ comparison, measured, system }: ProcessAnswer): ProcessAnswer['comparison'] =>
  measured && comparison && isSameProcess(comparison.process, system.process) ? comparison : undefined;

/** Steps that have no part in the answer are not drawn, unless they are compared with a kept run. */
export const showsOnlyMeasured = (answer: ProcessAnswer): boolean =>
  validComparison(answer)?.standsAlone === true &&
  (answer.curve?.hasFix || (answer.curve?.lines.length ?? 1) === 1);

function estimateOwn(answer: ProcessAnswer): MeasuredPoint | undefined {
  const comparison = validComparison(answer);
  return comparison && estimateBetween(comparison, answer.system.agents);
}

/** The visitor's own period, or else one that suits the curve. */
export function periodOfAnswer(answer: ProcessAnswer): Period {
  const { process, periodSeconds } = answer.system;
  if (periodSeconds || process.arrivalsPerHour > 0)
    return periodOfArrivals(process.arrivalsPerHour, periodSeconds);
  return periodOf(max(listValidLines(answer).at(0)?.values ?? []) ?? (findTop(answer, []) || 1));
}

function findTop(answer: ProcessAnswer, lines: readonly DesignLine[]): number {
  const { system, own, earlier, measured = [] } = answer;
  const { tasks, arrivalsPerHour } = system.process;
  const ownValues = [own ?? 0, arrivalsPerHour, ...(tasks > 0 ? [] : (lines.at(0)?.values ?? []))];
  const measuredValues = [
    ...measured.map(({ value }) => value),
    validComparison(answer)?.forecast?.high ?? 0,
  ];
  // Steps that promise far more than was measured must not flatten the measurements.
  const comparison = validComparison(answer);
  const isOverruled = comparison?.turn && comparison.ratio < 1 && !comparison.agrees;
  const stepValues =
    isOverruled || showsOnlyMeasured(answer) ? [] : [...ownValues, ...lines.flatMap(valueAtSize)];
  const needed = Math.max(...stepValues, ...measuredValues);
  const others = [...lines, ...(earlier ? [earlier] : [])].flatMap(({ values }) => values);
  return HEADROOM * Math.max(needed, Math.min(max(others) ?? 0, MAX_REACH * needed));
}

/** What the answer leaves out of the run on screen, if anything. */
function describeLeftOut({ scenario, commands }: PlaygroundDocument): string | undefined {
  if (commands.some((command) => command.do !== 'set')) return 'without your actions';
  return scenario.faults?.length || scenario.population ? 'for identical agents without faults' : undefined;
}

export function nameMethod(lines: readonly Line[]): string {
  const calculated = lines.filter(({ isCalculated }) => isCalculated).length;
  if (calculated === lines.length) return 'Calculated';
  return calculated > 0 ? 'Calculated and simulated' : 'Simulated';
}

/** Says whether the lines are calculated or simulated, and what they assume. */
function describeBasis(answer: ProcessAnswer, leftOut?: string): string | undefined {
  const { curve, system, error } = answer;
  if (!curve || error || showsOnlyMeasured(answer)) return undefined;
  const varies = system.process.steps.every(({ steady }) => !steady);
  return [nameMethod(curve.lines), leftOut ?? (varies && 'for times that vary at random')]
    .filter(Boolean)
    .join(', ');
}

/** The intervals and numbers of runs of a line's simulated points. Points that were calculated or filled in have none. */
export function describeRuns(
  { sizes, values, outcomes }: Line,
  scale: (value: number) => number,
): Pick<CurveLine, 'undrawn' | 'runs'> {
  if (!sizes.some((size) => outcomes[size])) return {};
  const halves = sizes.map((size) => (outcomes[size] ? estimate(outcomes[size]).half : NaN));
  return {
    undrawn: {
      low: values.map((value, i) => scale(Math.max(0, value - halves[i]))),
      high: values.map((value, i) => scale(value + halves[i])),
    },
    runs: sizes.map((size) => outcomes[size]?.length ?? NaN),
  };
}

function listLayers(
  answer: ProcessAnswer,
  scale: (value: number) => number,
  format: (value: number) => string,
): CurveLayer[] {
  const { arrivalsPerHour } = answer.system.process;
  if (arrivalsPerHour > 0) return [{ kind: 'level', y: scale(arrivalsPerHour), label: 'Demand' }];
  const { measured = [] } = answer;
  const largest = measured.at(-1);
  if (!largest) return [];
  const place = ({ agents, value }: MeasuredPoint): LayerPoint => ({ x: agents, y: scale(value) });
  const points = measured
    .map(place)
    .with(measured.length - 1, { ...place(largest), readout: format(largest.value) });
  const label = measured.length > 1 ? 'Measured' : `Measured with ${formatNumber(largest.agents)}`;
  const dots: CurveLayer = { kind: 'measured', label, symbol: 'circle', points };
  const own = estimateOwn(answer);
  const below = own && measured.findLast(({ agents }) => agents < own.agents);
  if (below) {
    const to = { ...place(own), readout: `about ${format(own.value)}` };
    return [dots, { kind: 'forecast', label: 'Interpolated', from: place(below), to }];
  }
  const forecast = validComparison(answer)?.forecast;
  if (!forecast) return [dots];
  const { value, low, high } = forecast;
  const to = { ...place(forecast), low: scale(low), high: scale(high), readout: `about ${format(value)}` };
  return [dots, { kind: 'forecast', from: place(largest), to, note: RANGE_NOTE, intervalLabel: RANGE_LABEL }];
}

const findStepLackingTokens = ({ system }: ProcessAnswer, { view }: PlaygroundDocument): Row | undefined =>
  joinTable(system.process, view.table).steps.find(lacksTokens);

export function curveOf(given: ProcessAnswer, document: PlaygroundDocument): AnswerCurve {
  const isOnlyMeasured = showsOnlyMeasured(given);
  const answer = isOnlyMeasured ? { ...given, earlier: undefined } : given;
  const { system, own, finding, curve, earlier, stale } = answer;
  const { tasks } = system.process;
  const isDoubted = validComparison(answer)?.agrees === false;
  const lines = listValidLines(answer);
  const top = findTop(answer, lines) || 1;
  const period = periodOfAnswer(answer);
  // A batch's axis has the unit of the visitor's own time, and keeps it while the next one is simulated.
  const ownSeconds = isOnlyMeasured ? answer.measured?.at(-1)?.value : own;
  const timeUnit = unitOfTime(ownSeconds ?? (finding?.work === 'batch' ? finding.seconds : top));
  const unitSeconds = readDuration('1', timeUnit);
  const scale = (value: number): number =>
    Number((tasks > 0 ? value / unitSeconds : value * period.hours).toPrecision(PLOTTED_DIGITS));
  const format = (value: number): string =>
    tasks > 0 ? formatStepTime(value, 2) : formatEstimate(scale(value), scale(value) < 10 ? 2 : 3);
  const end = Math.max(curve?.end ?? 0, system.agents, MIN_END);
  const toLine = (line: DesignLine): CurveLine => ({
    label: line.label,
    colour: runColour(line.colourIndex),
    x: line.sizes,
    y: line.values.map(scale),
    ...describeRuns(line, scale),
  });
  const toDot = (
    { label, colourIndex, agents }: Pick<DesignLine, 'label' | 'colourIndex' | 'agents'>,
    value: number,
  ): CurveDot => ({
    label,
    colour: runColour(colourIndex),
    x: agents,
    y: scale(value),
    readout: format(value),
  });
  // A kept run that differs only in size is one more dot on the same line.
  const distinct = lines.filter(
    ({ process }, index) => index === 0 || !isSameProcess(process, lines[0].process),
  );
  const ownLabel = lines.at(0)?.label ?? 'Your system';
  const dots = [
    ...(own === undefined || isDoubted || estimateOwn(answer)
      ? []
      : [toDot({ label: ownLabel, colourIndex: 0, agents: system.agents }, own)]),
    ...(stale.includes('curve')
      ? []
      : lines.slice(1).flatMap((line) => valueAtSize(line).map((value) => toDot(line, value)))),
  ];
  const isNamed = finding && !isDoubted && !stale.includes('finding') && finding.size <= end;
  const comparison = validComparison(answer);
  const turn = comparison && finding && isBorneOut(comparison, finding) ? undefined : comparison?.turn;
  const named = turn?.agents ?? (isNamed ? finding.size : undefined);
  return {
    x: {
      label: 'Agents',
      domain: [1, end],
      ticks: [1, ...QUARTERS.map((share) => Math.round(share * end))],
    },
    y:
      tasks > 0
        ? { label: `Time to finish (${timeUnit})`, domain: [0, scale(top)] }
        : { label: `Tasks ${period.name}`, domain: [0, nice(0, scale(top), 5)[1]] },
    lines: distinct.map((line, index) => ({ ...toLine(line), isFaded: isDoubted && index === 0 })),
    dots,
    layers: listLayers(answer, scale, format),
    earlier:
      earlier && hasSameMeasure(earlier.process, system.process)
        ? {
            label: 'Before your change',
            lines: [{ ...toLine(earlier), successor: lines.length > 0 ? 0 : -1 }],
          }
        : undefined,
    setting: system.agents,
    named: findStepLackingTokens(answer, document) ? undefined : named,
    prompt: 'More agents →',
    better: tasks > 0 ? 'less' : 'more',
    basis: describeBasis(answer, describeLeftOut(document)),
    isStale: stale.includes('curve') && !answer.error,
  };
}

function headlineOf(answer: ProcessAnswer, document: PlaygroundDocument): AnswerHeadline {
  const { finding, comparison, stale, error } = answer;
  if (error) return { wording: say`There is no answer for these steps. ${error}`, isStale: false };
  const lacking = findStepLackingTokens(answer, document);
  if (lacking)
    return {
      wording: say`How many tokens does ${bold(lacking.name)} use each time?\nType them in its row to see how many agents help.`,
      isStale: false,
    };
  const bySteps = finding ? wordProcess(finding, document.pinned.length === 0) : [];
  return {
    wording: comparison ? wordComparison(comparison, periodOfAnswer(answer), finding) : bySteps,
    basis: comparison?.standsAlone ? undefined : describeLeftOut(document),
    isStale: stale.includes('finding'),
  };
}

export const pageAnswerOf = (answer: ProcessAnswer, document: PlaygroundDocument): PageAnswer => ({
  headline: headlineOf(answer, document),
  curve: curveOf(answer, document),
});
