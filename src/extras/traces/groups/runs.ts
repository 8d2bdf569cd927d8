/** Reduces each trace to what a comparison needs: its name, task, score, time, tokens and cost. */
import { relativePaths } from '../../../input/paths.ts';
import { computeCost, computeOutputCost, type Pricing } from '../analysis/cost.ts';
import { type TraceRow, traceRow } from '../analysis/totals.ts';
import { findUncountedCalls, MIN_USAGE_SHARE } from '../build/usage.ts';
import type { Trace } from '../model.ts';
import { canonicalKey } from '../readers/attributes/collect.ts';
import { addKnown } from '../usage.ts';
import { asLabel } from '../values.ts';
import { type AgentGraph, agentGraph } from './graph.ts';
import {
  describeUnmatched,
  joinScores,
  type MatchedScores,
  parseScore,
  runKey,
  TABLE_SCORE,
  TABLE_SCORE_NAME,
  withoutExtension,
} from './scores.ts';

const SCORE_KEY = /^score\.|^(?:metadata\.|eval\.)?(?:score|reward|resolved|passed|correct)$/;
/** Scores that measure a fault or an expense, unless their name negates it, as in "hallucination_free". */
const FAULT_STEM =
  /hallucinat|toxic|harmful|unsafe|jailbreak|violation|violen|sexual|profan|decepti|injection|malicious|leak|vulnerab|ungrounded|incorrect|perplexity|latency/i;
/** More such names, which count only as whole words. CER and WER are the character and word error rates. */
const FAULT_WORD =
  /(?<![a-z])(?:harms?|hate(?:ful)?|pii|attack|risk|abuse|bias(?:ed)?|errors?|loss|cost|distance|refusal|fail(?:ed|ures?)|[cw]er|r?mse|mae)(?![a-z])/i;
const NEGATION = /(?<![a-z])(?:no|non|not|free|without|resistance)(?![a-z])|nontoxic/i;
const VERDICT = /^(?:pass|fail)(?:ed)?$/i;
const TASK_KEY =
  /^(?:metadata\.)?(?:task|task[._]id|instance_id|sample_id|question_id)$|experiment\.item\.id$/i;

/** A trace without its spans. */
export interface RunRow extends TraceRow, Pick<Trace, 'attributes'> {
  /** The id that the file gives. The page changes `id` where several traces share one. */
  recordedId: string;
  graph: AgentGraph;
  /** So many calls record no tokens that the run's totals cannot be compared with another's. */
  lacksUsage: boolean;
}

export const SCORE_DIRECTIONS = ['higher', 'lower'] as const;
export type ScoreDirection = (typeof SCORE_DIRECTIONS)[number];

export interface RunOptions {
  /** The attributes with the score and the task's id. Default: the usual names. */
  scoreKey?: string;
  taskKey?: string;
  /** Which scores are better. Default: higher, unless the score's name is that of a fault. */
  scoreDirection?: ScoreDirection;
  /** The user's files of scores, in the order in which they were added. */
  addedScores?: readonly MatchedScores[];
}

export interface Run {
  row: RunRow;
  /** The row's attributes with those from the table of scores. */
  attributes: Record<string, string>;
  label: string;
  /** The first folder in which the paths of the runs differ. */
  folder: string | null;
  task: string | null;
  score: number | null;
  /** It ended in an error, or scored 0 where higher is better. */
  failed: boolean;
  seconds: number | null;
  tokens: number | null;
  dollars: number | null;
  /** The part of `dollars` that pays for output tokens, if it is known. */
  outputDollars: number | null;
}

export function runRow(trace: Trace): RunRow {
  const row = traceRow(trace);
  const uncounted = findUncountedCalls(trace.spans).filter(({ error }) => !error);
  const lacksUsage = uncounted.length > (1 - MIN_USAGE_SHARE) * row.llmCalls;
  return { ...row, recordedId: trace.id, attributes: trace.attributes, graph: agentGraph(trace), lacksUsage };
}

export const hasCalls = ({ llmCalls, toolCalls, inputTokens }: Omit<TraceRow, 'bill'>): boolean =>
  Boolean(llmCalls || toolCalls || inputTokens);

/** The prefixes `metadata.` and `score.` may be left out of the key. A table's score also answers to its column's name. */
export function attributeOf(attributes: Record<string, string>, key: string): string | undefined {
  if (key === attributes[TABLE_SCORE_NAME]) return attributes[TABLE_SCORE];
  const found = [canonicalKey(key), `metadata.${key}`, `score.${key}`].find((name) =>
    Object.hasOwn(attributes, name),
  );
  return found && attributes[found];
}

function guessDirection(key: string): ScoreDirection {
  // Splits camelCase, so that "errorRate" has the whole word "error".
  const words = key.replaceAll(/(?<=[a-z])(?=[A-Z])/g, ' ');
  const namesFault = FAULT_STEM.test(words) || FAULT_WORD.test(words);
  return namesFault && !NEGATION.test(words) ? 'lower' : 'higher';
}

/** "pass" is the better result in either direction, whereas "true" says that the named fault occurred. */
function readScore(text: string | undefined, direction: ScoreDirection): number | null {
  const score = parseScore(text);
  return score !== null && direction === 'lower' && VERDICT.test(text ?? '') ? 1 - score : score;
}

function countBy<T>(items: readonly T[]): Map<T, number> {
  const counts = new Map<T, number>();
  for (const item of items) counts.set(item, (counts.get(item) ?? 0) + 1);
  return counts;
}

/** The keys of the accepted attributes, those of the most runs first. */
function findKeys(
  all: readonly Record<string, string>[],
  accepts: (key: string, value: string) => boolean,
): string[] {
  const keys = all.flatMap((attributes) =>
    Object.keys(attributes).filter((key) => accepts(key, attributes[key])),
  );
  return [...countBy(keys)].toSorted((a, b) => b[1] - a[1]).map(([key]) => key);
}

export interface RunSet {
  runs: Run[];
  /** The attributes that hold a score. The first is in use, unless another was chosen. */
  scoreKeys: string[];
  scoreKey: string | null;
  /** What the user calls that score: the key, or the columns of their tables. */
  scoreName: string | null;
  scoreDirection: ScoreDirection;
  /** The attribute that gave the tasks, or "file name". */
  taskKey: string | null;
  notes: string[];
}

/** Which attribute holds the score, and which way it points. Keys for which higher is better are preferred. */
function chooseScoring(
  attributesOfRuns: readonly Record<string, string>[],
  options: RunOptions,
): Pick<RunSet, 'scoreKeys' | 'scoreKey' | 'scoreName' | 'scoreDirection'> {
  const rank = (key: string): number => SCORE_DIRECTIONS.indexOf(guessDirection(key));
  const isScore = (key: string, value: string): boolean => SCORE_KEY.test(key) && parseScore(value) !== null;
  const scoreKeys = findKeys(attributesOfRuns, isScore).toSorted((a, b) => rank(a) - rank(b));
  const usualKey =
    options.addedScores?.length && scoreKeys.includes(TABLE_SCORE) ? TABLE_SCORE : scoreKeys.at(0);
  const scoreKey = options.scoreKey ?? usualKey ?? null;
  const columns = new Set(attributesOfRuns.flatMap((attributes) => attributes[TABLE_SCORE_NAME] ?? []));
  const scoreName = scoreKey === TABLE_SCORE && columns.size > 0 ? [...columns].join(' and ') : scoreKey;
  const scoreDirection = options.scoreDirection ?? guessDirection(scoreName ?? '');
  return { scoreKeys, scoreKey, scoreName, scoreDirection };
}

function scoreRun(
  { failed }: RunRow,
  attributes: Record<string, string>,
  { scoreKey, scoreDirection }: Pick<RunSet, 'scoreKey' | 'scoreDirection'>,
): Pick<Run, 'score' | 'failed'> {
  if (scoreKey === null) return { score: null, failed };
  const recorded = readScore(attributeOf(attributes, scoreKey), scoreDirection);
  if (scoreDirection !== 'higher') return { score: recorded, failed };
  // Leaving out the runs that crashed before they were scored would flatter a system.
  const score = recorded ?? (failed ? 0 : null);
  return { score, failed: failed || score === 0 };
}

/** The path below a system's folder, which is the same for each system's run of one task. */
const taskFromPath = (path?: readonly string[]): string | null =>
  path && path.length > 1 ? withoutExtension(path.slice(1).join('/')) : null;

function makeLabelsUnique(runs: readonly Run[]): void {
  const namesakes = countBy(runs.map(({ label }) => label));
  for (const run of runs)
    if (namesakes.get(run.label) !== 1) run.label += ` (${asLabel(run.row.id.slice(-6))})`;
}

/** The entry point: gives each run its label, task, score and totals. */
export function describeRuns(rows: readonly RunRow[], pricing: Pricing, options: RunOptions): RunSet {
  const { addedScores = [] } = options;
  // Each path is a list of segments, without the folders that all the files share.
  const paths = relativePaths(rows.map(({ file }) => file ?? undefined));
  const table = joinScores(addedScores);
  const attributesOfRuns = rows.map((row) => ({ ...row.attributes, ...table.get(runKey(row)) }));
  const scoring = chooseScoring(attributesOfRuns, options);
  const taskKey = options.taskKey ?? findKeys(attributesOfRuns, (key) => TASK_KEY.test(key)).at(0);
  const tracesPerFile = countBy(rows.filter(hasCalls).map(({ file }) => file));
  const runs = rows.map((row, index): Run => {
    const attributes = attributesOfRuns[index];
    const path = paths[index];
    // A file's path can name a run only if the file holds no other run.
    const ownFile = path && tracesPerFile.get(row.file) === 1 ? path : undefined;
    const task = taskKey === undefined ? undefined : attributeOf(attributes, taskKey);
    const folder = path && path.length > 1 ? path[0] : row.file?.split('/').at(-2);
    const name = task && !row.name.includes(task) ? `Task ${task}` : row.name;
    const lacksCost = row.lacksUsage && row.bill.recordedDollars === null;
    return {
      row,
      attributes,
      label: asLabel(ownFile && rows.length > 1 ? withoutExtension(ownFile.join('/')) : name),
      folder: folder ? asLabel(folder) : null,
      task: task ?? (taskKey ? null : taskFromPath(ownFile)),
      ...scoreRun(row, attributes, scoring),
      seconds: row.durationSeconds,
      tokens: row.lacksUsage ? null : addKnown(row.inputTokens, row.outputTokens),
      dollars: lacksCost ? null : computeCost(row.bill, pricing).dollars,
      outputDollars: lacksCost ? null : computeOutputCost(row.bill, pricing),
    };
  });
  makeLabelsUnique(runs);
  const notes = describeUnmatched(addedScores);
  if (scoring.scoreDirection === 'lower' && options.scoreDirection === undefined)
    notes.push(`Judging by its name, less is better for ${scoring.scoreName}, so it is no success rate.`);
  return {
    runs,
    ...scoring,
    taskKey: taskKey ?? (runs.some(({ task }) => task) ? 'file name' : null),
    notes,
  };
}
