/** The table of steps: a process together with what the visitor entered that its parameters do not hold. */
import type { TableNotes } from '../../../../../content/schema/document.ts';
import {
  defaultStepName,
  isLogNormal,
  type Process,
  SECONDS_PER_HOUR,
  type Step,
  stepDefaults,
} from '../../../../../engine/contract/processSteps.ts';
import { formatAmount, formatPeriod, formatStepTime } from '../../../../../engine/contract/processText.ts';
import { upperBound } from '../../../limits.ts';
import { priceOfTokens, type TypedPrice } from './prices.ts';
import { parseLimit, type RangeOf, readBudget, type TypedTime } from './typing.ts';

/** A batch ends with its slowest task, which exponential times make far slower than real ones are. */
const ASSUMED_SPREAD = 0.5;
const FIRST_BATCH = 100;
/** A smaller number without a unit is no limit on tokens. */
const MIN_TOKEN_LIMIT = 1000;
/** The first guess at the arrivals is this share of what the agents could finish at most. */
const FIRST_LOAD = 0.6;

export type Work = 'endless' | 'arrivals' | 'batch';
export type Row = Step & NonNullable<TableNotes['rows']>[number];

export interface Table extends Process, Omit<TableNotes, 'rows'> {
  steps: Row[];
}

/** A note lapses once its value has been changed elsewhere, as under All parameters. */
export function joinTable(process: Process, { rows = [], ...notes }: TableNotes = {}): Table {
  const steps = process.steps.map((step, index): Row => {
    const { isAssumed, budget, laterBackTo = 0, tokenPrice } = rows.at(index) ?? {};
    const isDisplaced = step.backTo === index + 1 && laterBackTo > step.backTo;
    return {
      ...step,
      ...(isAssumed && step.spread === ASSUMED_SPREAD && step.p95Seconds === 0 && { isAssumed }),
      ...(budget && step.rate > 0 && { budget }),
      ...(isDisplaced && { laterBackTo }),
      ...(tokenPrice && priceOfTokens(tokenPrice) === step.price && { tokenPrice }),
    };
  });
  return { ...process, ...notes, steps };
}

export function splitTable(table: Table): { process: Process; notes?: TableNotes } {
  const { periodSeconds, lastArrivalsPerHour, lastTasks, ...process } = table;
  const rows = table.steps.map(({ isAssumed, budget, laterBackTo, tokenPrice }) => ({
    ...(budget && { budget }),
    ...(isAssumed && { isAssumed }),
    ...(laterBackTo && { laterBackTo }),
    ...(tokenPrice && { tokenPrice }),
  }));
  const notes = {
    ...(periodSeconds && { periodSeconds }),
    ...(lastArrivalsPerHour && { lastArrivalsPerHour }),
    ...(lastTasks && { lastTasks }),
    ...(rows.some((row) => Object.keys(row).length > 0) && { rows }),
  };
  return { process, notes: Object.keys(notes).length > 0 ? notes : undefined };
}

/** The table of a starting point, whose spreads are ours and not the visitor's. */
export const startTable = (process: Process): Table =>
  joinTable(process, { rows: process.steps.map(() => ({ isAssumed: process.tasks > 0 })) });

export function workOf({ tasks, arrivalsPerHour }: Process): Work {
  if (tasks > 0) return 'batch';
  return arrivalsPerHour > 0 ? 'arrivals' : 'endless';
}

export function withTime(row: Row, { spread, p95Seconds = 0, ...time }: TypedTime, work: Work): Row {
  const isAssumed = spread === undefined && p95Seconds === 0 && work === 'batch';
  return { ...row, ...time, p95Seconds, spread: spread ?? (isAssumed ? ASSUMED_SPREAD : 0), isAssumed };
}

export const hasTypedRange = ({ spread, p95Seconds, steady, isAssumed }: Row): boolean =>
  spread > 0 && p95Seconds === 0 && !steady && !isAssumed;

/** Whether a limit counts tokens, and those of a pass are still at their default. */
export const lacksTokens = ({ budget, uses }: Row): boolean => budget === 'tokens' && uses === 1;

/** The tokens of a pass, if its limit has them. A large rate that does not say what it counts may be one of tokens. */
export function tokensOfLimit({ rate, budget, uses }: Row): number | undefined {
  const countsTokens = budget ? budget === 'tokens' && rate > 0 : rate >= MIN_TOKEN_LIMIT;
  return countsTokens && uses > 1 ? uses : undefined;
}

/** A limit that still lacks the tokens of a pass takes those of the price, so that they are typed only once. */
export function shareTokens(row: Row): Row {
  const tokens = row.tokenPrice?.tokens ?? Infinity;
  return lacksTokens(row) && tokens <= row.rate ? { ...row, uses: tokens } : row;
}

export const withPrice = (row: Row, { price, tokenPrice }: TypedPrice): Row =>
  shareTokens({ ...row, price, tokenPrice });

/** Sets what a pass takes from the limit. A price of the same tokens follows it. */
export function withUses(row: Row, uses: number): Row {
  if (!row.tokenPrice || row.tokenPrice.tokens !== tokensOfLimit(row)) return { ...row, uses };
  const tokenPrice = { ...row.tokenPrice, tokens: uses };
  return { ...row, uses, tokenPrice, price: priceOfTokens(tokenPrice) };
}

/** A step's time as its field shows it. */
export function formatTime(row: Row): string {
  if (hasTypedRange(row)) return formatEnds(row).join('–');
  const usual = formatStepTime(row.seconds);
  return isLogNormal(row) ? `${usual}, p95 ${formatStepTime(row.p95Seconds)}` : usual;
}

/** The ends of a step's range of times. The first leaves out a unit that they share. */
export function formatEnds({ seconds, spread }: Step, digits?: number): [low: string, high: string] {
  const [low, high] = [1 - spread, 1 + spread].map((factor) =>
    formatStepTime(Number((seconds * factor).toPrecision(6)), digits),
  );
  const [number, unit] = low.split(' ');
  return [number === '0' || high.endsWith(` ${unit}`) ? number : low, high];
}

/** "1,000 tokens a min", for which the limit's own field is too narrow. */
export const formatAllowance = ({ rate, budget, rateSeconds }: Row): string =>
  [formatAmount(rate), budget, formatPeriod(rateSeconds)].filter(Boolean).join(' ');

/** The values that a typed limit sets. Allowances for over an hour usually reset, and shorter ones refill. */
export function readLimit(
  typed: string,
  step: Row,
  rangeOf: RangeOf,
): Pick<Row, 'limit' | 'rate' | 'rateSeconds' | 'uses' | 'resets' | 'budget'> {
  const limits = parseLimit(typed, step, rangeOf);
  const { rate, rateSeconds } = limits;
  const isNewPeriod = step.rate === 0 || rateSeconds !== step.rateSeconds;
  // A pass cannot use more than the limit holds, so a smaller limit is one of another kind.
  const isSameKind = rate >= (lacksTokens(step) ? MIN_TOKEN_LIMIT : step.uses);
  return {
    ...limits,
    budget: readBudget(typed, isSameKind ? step.budget : undefined),
    uses: rate >= step.uses ? step.uses : Math.min(1, rate || 1),
    resets: rate > 0 && (isNewPeriod ? rateSeconds > SECONDS_PER_HOUR : step.resets),
  };
}

/** A row for the place `index`, with the time of the last one. */
export function createRow(table: Table, index: number): Row {
  const { seconds } = table.steps[table.steps.length - 1];
  return withTime({ ...stepDefaults, name: defaultStepName(index) }, { seconds }, workOf(table));
}

/** Changes the kind of work. The arrivals or the batch come back as they last were. */
export function withWork(table: Table, work: Work, agents: number): Table {
  const arrivals = table.arrivalsPerHour || table.lastArrivalsPerHour;
  const tasks = table.tasks || table.lastTasks;
  const guess = Number((FIRST_LOAD * upperBound({ ...table, tasks: 0 }, agents)).toPrecision(1));
  return {
    ...table,
    steps: table.steps.map((row) =>
      (row.spread === 0 && row.p95Seconds === 0) || row.isAssumed
        ? withTime(row, { seconds: row.seconds }, work)
        : row,
    ),
    arrivalsPerHour: work === 'arrivals' ? (arrivals ?? guess) : 0,
    tasks: work === 'batch' ? (tasks ?? FIRST_BATCH) : 0,
    lastArrivalsPerHour: arrivals,
    lastTasks: tasks,
  };
}

/**
 * Moves a step, or removes it if `to` is null. Work goes back to the same step as before. While that one comes later,
 * the work repeats its own step instead.
 */
export function moveStep(table: Table, from: number, to: number | null): Table {
  const { steps, handOffAfter } = table;
  const others = steps.toSpliced(from, 1);
  const moved = to === null ? others : others.toSpliced(to, 0, steps[from]);
  /** The new number of a step. That of a removed one passes to the step after it. */
  const renumber = (number: number): number => moved.indexOf(steps[number - 1]) + 1 || number;
  function relink({ laterBackTo, ...row }: Row, index: number): Row {
    const target = steps[(laterBackTo ?? row.backTo) - 1];
    const backTo = renumber(laterBackTo ?? row.backTo);
    if (backTo <= index + 1) return { ...row, backTo };
    return { ...row, backTo: index + 1, ...(moved.includes(target) && { laterBackTo: backTo }) };
  }
  const losesHandOffStep = to === null && handOffAfter === from + 1;
  const lastHeld = losesHandOffStep ? from : handOffAfter && renumber(handOffAfter);
  // A hand-off after the last step does nothing, but returns if that step moves up again.
  const keepsHandOff = to !== null || lastHeld < moved.length;
  return { ...table, steps: moved.map(relink), handOffAfter: keepsHandOff ? lastHeld : 0 };
}
