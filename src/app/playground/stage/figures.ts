/**
 * A run's score and cost on the stage, which is the animated picture of a team, each with the parts that its bar
 * shows.
 */
import { range, sort, sum } from 'd3';
import { formatNumber, formatQuantity, formatReading } from '../../common/format.ts';
import type { Figure } from '../result/store/figure.ts';
import type { Snapshot } from '../result/store/snapshot.ts';

/** A relay's score: the share of items that arrive intact. Its bar has no causes of failure. */
const INTACT = 'architecture.intact';
const PLAIN_ERROR = 'architecture.failedByError';

interface FailureKind {
  metric: string;
  label: string;
  /** It leaves a part missing instead of wrong. */
  isMissing?: boolean;
}

const teamFailures: readonly FailureKind[] = [
  { metric: PLAIN_ERROR, label: 'wrong part' },
  { metric: 'architecture.failedByStateLost', label: 'state lost' },
  { metric: 'architecture.failedByOverlooked', label: 'overlooked', isMissing: true },
  { metric: 'architecture.failedByDeadline', label: 'out of time', isMissing: true },
  { metric: 'architecture.failedByBudget', label: 'out of tokens', isMissing: true },
  { metric: 'architecture.failedByCrash', label: 'crash', isMissing: true },
];

/** The scores that count solved tasks, with the disjoint ways in which the other tasks fail. */
const FAILURES: Readonly<Record<string, readonly FailureKind[] | undefined>> = {
  'environment.allRight': teamFailures,
  'environment.success': [
    { metric: 'environment.notChosen', label: 'not chosen' },
    { metric: 'environment.notFound', label: 'none right' },
  ],
};
const MAX_CAUSES = 2;
const TOKENS = 'environment.tokens';
const TOKEN_PARTS = [
  { kind: 'work', metrics: ['architecture.tokensFirstAttempts', 'architecture.tokensUnderstanding'] },
  { kind: 'messages', metrics: ['architecture.tokensListening'] },
  { kind: 'redo', metrics: ['architecture.tokensRework'] },
] as const;

export interface BarPart {
  kind: 'right' | 'wrong' | 'missing' | 'work' | 'messages' | 'redo' | 'cost';
  /** From 0 to 1. */
  share: number;
  /** Why the tasks of this part failed, if that is more than a plain error. */
  cause?: string;
}

export interface StageFigure {
  value: string;
  /** Follows the value: "solved", "a task". */
  noun: string;
  /** "± 3 points", for a percentage whose 95% interval is known. */
  margin?: string;
  /** It differs from another run's by no more than chance, so its margin is written out. */
  isTied: boolean;
  help: string;
  isStale: boolean;
  parts: BarPart[];
  /** Why the other tasks failed, for a score that counts tasks. */
  failures: string[];
}

function splitPercentage(read: (id: string) => number, id: string, isBetterHigh: boolean): BarPart[] {
  const share = read(id) / 100;
  const failures = id === INTACT ? [] : FAILURES[id];
  if (!failures) return [{ kind: isBetterHigh ? 'right' : 'cost', share }];
  // Only a team's bar is divided by cause. Any other score is simply right or wrong.
  if (failures !== teamFailures)
    return [
      { kind: 'right', share },
      { kind: 'wrong', share: 1 - share },
    ];
  return [
    { kind: 'right', share },
    ...failures.map(
      ({ metric, label, isMissing }): BarPart => ({
        kind: isMissing ? 'missing' : 'wrong',
        share: read(metric) / 100,
        cause: metric === PLAIN_ERROR ? undefined : label,
      }),
    ),
  ];
}

/** The most common reasons first, as shares of all tasks: "18% not chosen", "14% none right". */
function describeFailures(read: (id: string) => number, id: string): string[] {
  if (id === INTACT) return [`${formatReading(100 - read(id), '%')} lost`];
  // A reason that would round to 0% is left out.
  const present = (FAILURES[id] ?? []).filter(({ metric }) => read(metric) >= 0.5);
  return sort(present, ({ metric }) => -read(metric))
    .slice(0, MAX_CAUSES)
    .map(({ metric, label }) => `${Math.round(read(metric))}% ${label}`);
}

function formatValue(id: string, value: number, unit: string): string {
  if (unit === '%') return formatReading(value, unit);
  return id === TOKENS ? formatNumber(Number(value.toPrecision(3))) : formatQuantity(value, unit, 2);
}

/** The parts of the bar of an amount, as shares of the `largest` in any run. Only tokens have parts, and so a bar. */
function splitAmount(read: (id: string) => number, id: string, largest: number): BarPart[] {
  if (id !== TOKENS) return [];
  return TOKEN_PARTS.map(({ kind, metrics }) => ({ kind, share: sum(metrics, read) / largest }));
}

function nounOf(id: string, label: string, short: string): string {
  if (FAILURES[id]) return 'solved';
  const isPerTask = /^(Tokens|Cost|Time) per task$/.test(label);
  if (!isPerTask) return short.toLowerCase();
  return id === TOKENS ? 'tokens a task' : 'a task';
}

const areTied = (a: Figure, b: Figure): boolean =>
  Math.abs(a.value - b.value) <= Math.hypot(a.margin, b.margin);

/** The text and bar of the metric `id` in one run. Bars of amounts share one scale across the first `runs` runs. */
export function readFigure(
  snapshot: Snapshot,
  run: number,
  runs: number,
  id: string,
): StageFigure | undefined {
  const metric = snapshot.describe(run, id) ?? snapshot.describe(0, id);
  if (!metric) return undefined;
  const { unit, label, short = label, help, better } = metric;
  const figure = snapshot.read(run, id);
  const { value, margin, isStale } = figure;
  const others = range(runs)
    .filter((other) => other !== run)
    .map((other) => snapshot.read(other, id));
  const read = (other: string): number => snapshot.read(run, other).value;
  const largest = Math.max(...[figure, ...others].map((one) => one.value || 0));
  const parts = unit === '%' ? splitPercentage(read, id, better === 'more') : splitAmount(read, id, largest);
  const points = Math.max(1, Math.round(margin));
  return {
    value: formatValue(id, value, unit),
    noun: nounOf(id, label, short),
    margin: unit === '%' && margin > 0 ? `± ${points} ${points === 1 ? 'point' : 'points'}` : undefined,
    isTied: others.some((other) => areTied(figure, other)),
    help,
    isStale,
    failures: describeFailures(read, id),
    parts: parts.filter(({ share }) => share > 1e-6),
  };
}

/** What the figures are counted over. */
export function describeSample(snapshot: Snapshot | undefined, id: string): string {
  const { seeds = 1, span } = snapshot?.read(0, id) ?? {};
  const recent = span?.seconds
    ? `Tasks of the last ${formatQuantity(span.seconds, 's', 2)}`
    : 'All tasks so far';
  return `${span?.restarted ? 'Since your change' : recent}${seeds > 1 ? `, ${seeds} seeds` : ''}`;
}
