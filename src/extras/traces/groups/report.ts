/**
 * Groups runs, and summarizes and compares the groups. A `RunRow` is the totals of one trace. A `Run` adds what depends
 * on the options and prices (its label, task, score and cost), and keeps the totals as `row`.
 */
import { quantile } from 'd3';
import type { Pricing } from '../analysis/cost.ts';
import { asLabel, compareNames, getOrCreate } from '../values.ts';
import { type Comparison, compareGroups, type RunGroup } from './comparison.ts';
import { countedValue, estimateMean, type Mean, MIN_SAMPLE } from './estimates.ts';
import { mergeGraphs } from './graph.ts';
import {
  attributeOf,
  describeRuns,
  hasCalls,
  type Run,
  type RunOptions,
  type RunRow,
  SCORE_DIRECTIONS,
  type ScoreDirection,
} from './runs.ts';
import { parseScore } from './scores.ts';

export const RESOURCES = ['seconds', 'tokens', 'dollars'] as const;
export type Resource = (typeof RESOURCES)[number];

const MAX_OUTLIERS = 5;
/** An attribute with more values than this is an id, and is not offered for grouping. */
const MAX_OFFERED_GROUPS = 30;
const NO_VALUE = '(none)';

const nameSize = (agents: number): string => `${agents} agent${agents === 1 ? '' : 's'}`;

/** The keys to group by that are no attribute, each with a function that names a run's group. */
const BUILT_IN_KEYS = new Map<string, (run: Run) => string | null | undefined>([
  ['folder', ({ folder }) => folder],
  ['agents', ({ row }) => nameSize(row.agents)],
  [
    'model',
    ({ row }) =>
      row.models
        .map(({ model }) => model)
        .toSorted()
        .join(' + ') || undefined,
  ],
  ['file', ({ row }) => row.file && asLabel(row.file)],
]);

export interface GroupOptions extends RunOptions {
  /** `folder`, `agents`, `model`, `file` or an attribute. */
  groupBy?: string;
  /** The group that the others are compared with. Default: the one with the fewest agents. */
  baseline?: string;
}

/** The baseline's full name: among groups by size, "3" stands for "3 agents". */
const resolveBaseline = ({ groupBy, baseline }: GroupOptions): string | undefined =>
  groupBy === 'agents' && /^\d+$/.test(baseline ?? '') ? nameSize(Number(baseline)) : baseline;

/** Over the runs that record the value and did not end in an error. */
export interface Spread extends Mean {
  median: number;
  p95: number;
}

export interface GroupSummary extends Record<Resource, Spread | null> {
  name: string;
  runs: number;
  traceIds: string[];
  /** The median number of agents. */
  agents: number;
  score: Mean | null;
  /** The share of runs that ended in an error, or scored 0 where higher is better. */
  failureRate: number;
  /** `factor` is the run's value divided by the group's median. */
  outliers: { id: string; label: string; measure: Resource; value: number; factor: number }[];
  graph: ReturnType<typeof mergeGraphs>;
}

export interface GroupReport {
  /** One for each row, including those without calls, which are in no group. */
  runs: Run[];
  grouping: {
    by: string | null;
    /** The keys that would give several groups, and the attributes that hold a score. */
    keys: string[];
    scoreKeys: string[];
    scoreKey: string | null;
    /** The key, or the name of its column in a table of scores. */
    scoreName: string | null;
    scoreDirection: ScoreDirection;
    taskKey: string | null;
    /** All scores lie between 0 and 1 and higher is better, so their mean is a success rate. */
    scoreIsShare: boolean;
  };
  overall: GroupSummary | null;
  /** The baseline comes first. Empty unless the runs are grouped. */
  groups: GroupSummary[];
  comparisons: Comparison[];
  notes: string[];
}

const groupName = (run: Run, key: string): string | null | undefined =>
  BUILT_IN_KEYS.has(key) ? BUILT_IN_KEYS.get(key)?.(run) : attributeOf(run.attributes, key);

const percentile = (runs: readonly Run[], measure: Resource, share: number): number =>
  quantile(runs, share, (run) => countedValue(run, measure)) ?? 0;

function spread(runs: readonly Run[], measure: Resource): Spread | null {
  const mean = estimateMean(runs, measure);
  return mean && { ...mean, median: percentile(runs, measure, 0.5), p95: percentile(runs, measure, 0.95) };
}

/**
 * The runs above both Tukey's upper fence and 1.5 times the median, each listed under its most extreme measure.
 */
function findOutliers(runs: readonly Run[]): GroupSummary['outliers'] {
  if (runs.length < MIN_SAMPLE) return [];
  const found = RESOURCES.flatMap((measure) => {
    const [lower, median, upper] = [0.25, 0.5, 0.75].map((share) => percentile(runs, measure, share));
    const fence = Math.max(upper + 1.5 * (upper - lower), 1.5 * median);
    return runs.flatMap(({ row, label, [measure]: value }) =>
      value !== null && median > 0 && value > fence
        ? { id: row.id, label, measure, value, factor: value / median }
        : [],
    );
  });
  const seen = new Set<string>();
  return found
    .toSorted((a, b) => b.factor - a.factor)
    .filter(({ id }) => !seen.has(id) && seen.add(id))
    .slice(0, MAX_OUTLIERS);
}

const medianAgents = (runs: readonly Run[]): number => quantile(runs, 0.5, ({ row }) => row.agents) ?? 0;

const summarizeGroup = ({ name, runs }: RunGroup): GroupSummary => ({
  name,
  runs: runs.length,
  traceIds: runs.map(({ row }) => row.id),
  agents: medianAgents(runs),
  score: estimateMean(runs, 'score'),
  failureRate: runs.filter(({ failed }) => failed).length / runs.length,
  seconds: spread(runs, 'seconds'),
  tokens: spread(runs, 'tokens'),
  dollars: spread(runs, 'dollars'),
  outliers: findOutliers(runs),
  graph: mergeGraphs(runs.map(({ row }) => row.graph)),
});

/** The keys that are worth grouping by: those with several values, but too few to be an id. */
function findGroupKeys(runs: readonly Run[]): string[] {
  const values = new Map<string, Set<unknown>>();
  for (const [key, read] of BUILT_IN_KEYS) values.set(key, new Set(runs.map(read)));
  for (const { attributes } of runs)
    for (const [key, value] of Object.entries(attributes))
      if (!BUILT_IN_KEYS.has(key) && !key.startsWith('score'))
        getOrCreate(values, key, () => new Set()).add(value);
  // A key with another value for every run is an id too, unless there are only two runs.
  const limit = Math.min(MAX_OFFERED_GROUPS, Math.max(2, runs.length - 1));
  return [...values].flatMap(([key, { size }]) => (size > 1 && size <= limit ? key : []));
}

/**
 * Groups the runs by `key`. The baseline comes first, the runs without a value last, and the rest are sorted by
 * their median number of agents.
 */
export function splitRuns(runs: readonly Run[], key: string, baseline?: string): RunGroup[] {
  const members = new Map<string, Run[]>();
  for (const run of runs) getOrCreate(members, groupName(run, key) ?? NO_VALUE, () => []).push(run);
  const rank = (name: string): number => {
    if (name === baseline) return 0;
    return name === NO_VALUE ? 2 : 1;
  };
  return Array.from(members, ([name, list]) => ({ name, runs: list, size: medianAgents(list) })).toSorted(
    (a, b) => rank(a.name) - rank(b.name) || a.size - b.size || compareNames(a.name, b.name),
  );
}

/** A crash counts as 0 beside scored runs. In a group whose other runs all lack a score, it would be the whole result. */
function unscoreCrashes({ runs }: RunGroup, scoreKey: string): void {
  const hasScores = runs.some(({ attributes }) => parseScore(attributeOf(attributes, scoreKey)) !== null);
  if (!hasScores && runs.some(({ score }) => score === null)) for (const run of runs) run.score = null;
}

/** Notes on what the figures leave out. `runs` are those of `all` that have calls. */
function describeGaps(all: readonly Run[], runs: readonly Run[], groupBy?: string): string[] {
  const notes: string[] = [];
  if (runs.length > 0 && runs.length < all.length)
    notes.push(`Traces without calls, which are left out: ${all.length - runs.length}.`);
  const crashes = runs.filter(({ row }) => row.failed).length;
  if (crashes > 0)
    notes.push(`Runs that ended in an error, which are left out of times, tokens and costs: ${crashes}.`);
  const measures = { score: 'a score', seconds: 'times', tokens: 'token counts', dollars: 'a known cost' };
  for (const measure of ['score', ...RESOURCES] as const) {
    const missing = runs.filter((run) => run[measure] === null).length;
    if (missing > 0 && missing < runs.length)
      notes.push(`Runs without ${measures[measure]}, which are left out of that figure: ${missing}.`);
  }
  if (groupBy === 'agents')
    notes.push('If the system chose its own size, larger groups may simply have had harder tasks.');
  return notes;
}

export function reportGroups(
  rows: readonly RunRow[],
  pricing: Pricing,
  options: GroupOptions = {},
): GroupReport {
  const { runs: all, notes, ...keys } = describeRuns(rows, pricing, options);
  const runs = all.filter(({ row }) => hasCalls(row));
  const { groupBy } = options;
  const groups = groupBy === undefined ? [] : splitRuns(runs, groupBy, resolveBaseline(options));
  const { scoreKey, scoreDirection } = keys;
  if (scoreKey !== null) for (const group of groups) unscoreCrashes(group, scoreKey);
  const scoreIsShare =
    scoreDirection === 'higher' && runs.every(({ score }) => score === null || (score >= 0 && score <= 1));
  return {
    runs: all,
    grouping: { by: groupBy ?? null, keys: findGroupKeys(runs), ...keys, scoreIsShare },
    overall: runs.length > 0 ? summarizeGroup({ name: 'All runs', runs }) : null,
    groups: groups.map(summarizeGroup),
    comparisons: groups
      .slice(1)
      .map((group) => compareGroups(group, groups[0], scoreIsShare, scoreDirection, groups.length - 1)),
    notes: [...notes, ...describeGaps(all, runs, groupBy)],
  };
}

/** Throws a RangeError if an option names an attribute or group that no run has. */
export function checkGroupOptions(rows: readonly RunRow[], pricing: Pricing, options: GroupOptions): void {
  const { groupBy, scoreKey, scoreDirection, taskKey } = options;
  if (scoreDirection !== undefined && !SCORE_DIRECTIONS.includes(scoreDirection))
    throw new RangeError(`score direction: "${asLabel(scoreDirection)}"; expected higher or lower`);
  const baseline = resolveBaseline(options);
  if ([groupBy, baseline, scoreKey, taskKey].every((value) => value === undefined)) return;
  const { runs, scoreKeys } = describeRuns(rows, pricing, options);
  const refuse = (field: string, value: string, known: readonly string[]): never => {
    const examples =
      known.length > 0
        ? `one of ${known.slice(0, MAX_OFFERED_GROUPS).join(', ')}`
        : 'one that the traces have';
    throw new RangeError(`${field}: "${asLabel(value)}"; expected ${examples}`);
  };
  const lacks = (key: string): boolean =>
    runs.every(({ attributes }) => attributeOf(attributes, key) === undefined);
  if (groupBy !== undefined && !BUILT_IN_KEYS.has(groupBy) && lacks(groupBy))
    refuse('group by', groupBy, [...new Set([...BUILT_IN_KEYS.keys(), ...findGroupKeys(runs)])]);
  if (scoreKey !== undefined && lacks(scoreKey)) refuse('score', scoreKey, scoreKeys);
  if (taskKey !== undefined && lacks(taskKey)) refuse('task', taskKey, []);
  const names = groupBy === undefined ? [] : splitRuns(runs, groupBy).map(({ name }) => name);
  if (baseline !== undefined && !names.includes(baseline)) refuse('baseline', baseline, names);
}
