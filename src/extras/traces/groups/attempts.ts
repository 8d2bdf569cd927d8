/**
 * Converts scored traces to attempts (a task, a model and whether it succeeded), the form that `input/attempts` reads
 * from tables. Inspect is an evaluation framework, whose logs get special handling.
 */

import type { Doubt } from '../../../input/attempts/finder.ts';
import { type AttemptColumns, NO_COLUMN } from '../../../input/attempts/names.ts';
import {
  type Attempt,
  type AttemptSet,
  describeCountedErrors,
  describePartialCredit,
} from '../../../input/attempts/read.ts';
import { quote } from '../../../input/report.ts';
import { type GroupReport, splitRuns } from './report.ts';
import { attributeOf, type Run } from './runs.ts';
import { parseScore } from './scores.ts';

/** The attributes of an Inspect log that define a system. Runs that differ in one are not repeats of each other. */
const SETTING_KEYS = [
  /^inspect\.(?:model|task|solver)$/,
  // Any argument, except those that only select or repeat samples.
  /^(?:task|solver)_args\.(?!.*(?:seed|epochs|limit)$)/,
  /^generate_config\.(?:temperature|top_[pk]|max_tokens|reasoning_\w+|effort|system_message)$/,
];

const isSetting = (key: string): boolean => SETTING_KEYS.some((pattern) => pattern.test(key));

/** `run.score` differs from this, because it is 0 for a run that crashed before it was scored. */
const recordedScore = (run: Run, key: string): number | null => parseScore(attributeOf(run.attributes, key));

/**
 * The name of each run's group, which becomes the attempt's model. Ungrouped runs are separated by the models that
 * they call.
 */
function nameGroups({ runs, grouping }: GroupReport): Map<Run, string> {
  const called = runs.filter(({ row }) => row.models.length > 0);
  const byModel = splitRuns(called, 'model');
  // A run that crashed before its first call still counts against the only model.
  if (grouping.by === null && byModel.length <= 1)
    return new Map(runs.map((run) => [run, byModel.at(0)?.name ?? 'unnamed']));
  const groups = splitRuns(runs, grouping.by ?? 'model');
  return new Map(groups.flatMap(({ name, runs: own }) => own.map((run) => [run, name])));
}

const isInspect = ({ row }: Run): boolean => row.format === 'inspect';

/** `inspect eval-retry` copies the finished samples to a new log, under the same id of the task. */
function dropRetriedCopies(runs: readonly Run[]): Run[] {
  const latest = new Map<unknown, Run>();
  for (const run of runs) {
    const { 'inspect.task_id': id, task, epoch } = run.attributes;
    // A run that is not from Inspect is its own key, and so is always kept.
    latest.set(id === undefined ? run : `${id}\n${task}\n${epoch}`, run);
  }
  return [...latest.values()];
}

/** Adds to the names of the groups each setting that differs within one, and returns those settings. */
function separateSettings(runs: readonly Run[], names: Map<Run, string>): string[] {
  const keys = new Set(runs.flatMap(({ attributes }) => Object.keys(attributes).filter(isSetting)));
  const separated: string[] = [];
  for (const key of keys) {
    const longerNames = runs.map((run) => {
      const value = run.attributes[key] ?? 'default';
      return `${names.get(run)}, ${key.startsWith('inspect.') ? value : `${key.split('.').at(-1)} = ${value}`}`;
    });
    const groupCount = new Set(runs.map((run) => names.get(run))).size;
    const splitsGroup = new Set(longerNames).size !== groupCount;
    if (!splitsGroup) continue;
    for (const [i, run] of runs.entries()) names.set(run, longerNames[i]);
    separated.push(key);
  }
  return separated;
}

/** In Inspect, each scorer extracts an answer of its own. */
function findAnswerKey(runs: readonly Run[], scoreKey: string): string {
  const has = (prefix: string): boolean =>
    runs.some(({ attributes }) => Object.keys(attributes).some((key) => key.startsWith(prefix)));
  if (has('inspect.answer.')) return `inspect.answer.${scoreKey.replace(/^score\./, '')}`;
  return has('inspect.answer') ? 'inspect.answer' : 'answer';
}

/**
 * In Inspect, a "task" is a whole evaluation, and our task is one of its samples. The samples of a data set without a name
 * are numbered from 1 in every evaluation, so they are prefixed with the evaluation's name if there are several.
 */
function createTaskNamer(runs: readonly Run[], taskKey: string): (run: Run) => string {
  const evaluationOf = ({ attributes }: Run): string => attributes['inspect.task'];
  const hasSeveralEvaluations = taskKey === 'task' && new Set(runs.map(evaluationOf)).size > 1;
  return (run) => {
    const isAmbiguous = hasSeveralEvaluations && isInspect(run) && !run.attributes['inspect.dataset'];
    return isAmbiguous ? `${evaluationOf(run)} ${run.task}` : (run.task ?? '');
  };
}

function marksDifferently(run: Run, otherKey: string): boolean {
  const other = recordedScore(run, otherKey);
  return (other === 0 || other === 1) && other !== run.score;
}

/** The other choices that the user may prefer: pooling the separated `settings`, or one of the `rivalScores`. */
function listDoubts(settings: readonly string[], scoreKey: string, rivalScores: string[]): Doubt[] {
  const doubts: Doubt[] = [];
  if (settings.length > 0)
    doubts.push({
      role: 'group',
      reason: `Attempts that differ in ${settings.map(quote).join(' or ')} were kept apart.`,
      alternatives: ['model'],
    });
  if (rivalScores.length > 0)
    doubts.push({
      role: 'correct',
      reason: `${quote(scoreKey)} was read as the mark, but other scores mark the attempts differently.`,
      alternatives: rivalScores,
    });
  return doubts;
}

/**
 * `chosen` holds the attributes that the user chose beyond the report's options, where `NO_COLUMN` means "use none".
 * Throws a RangeError unless the runs have tasks and scores from 0 to 1.
 */
export function attemptsOfRuns(report: GroupReport, chosen: AttemptColumns = {}): AttemptSet {
  const { taskKey, scoreKey, scoreKeys, scoreIsShare, by } = report.grouping;
  if (taskKey === null)
    throw new RangeError('task: the traces name no tasks; expected an attribute such as task_id');
  if (scoreKey === null || !scoreIsShare)
    throw new RangeError(
      `correct: ${scoreKey ?? 'the traces have no score'}; expected a score of 1 for success and 0 for failure`,
    );

  const hasCrashed = (run: Run): boolean => run.row.failed && recordedScore(run, scoreKey) === null;
  // Inspect leaves a sample that ended in an error out of its metrics.
  const finished = report.runs.filter((run) => !(isInspect(run) && hasCrashed(run)));
  const scored = finished.filter(({ task, score }) => task !== null && score !== null);
  const runs = dropRetriedCopies(scored);

  const isPooled = chosen.group === NO_COLUMN;
  const models = isPooled ? new Map<Run, string>() : nameGroups({ ...report, runs });
  const settings = by === null && !isPooled ? separateSettings(runs, models) : [];
  const answerKey = chosen.answer ?? findAnswerKey(runs, scoreKey);
  const nameTask = createTaskNamer(runs, taskKey);
  const attempts = runs.map(
    (run): Attempt => ({
      task: nameTask(run),
      correct: run.score === 1,
      answer: attributeOf(run.attributes, answerKey),
      model: models.get(run),
      tokens: chosen.tokens === NO_COLUMN ? undefined : (run.tokens ?? undefined),
      cost: chosen.cost === NO_COLUMN ? undefined : (run.dollars ?? undefined),
    }),
  );

  const leftOutCounts = {
    'Attempts that ended in an error, which are left out as in Inspect’s own metrics':
      report.runs.length - finished.length,
    'Runs without a task or a score, which are left out': finished.length - scored.length,
    'Samples that a retry of the evaluation holds again, which count once': scored.length - runs.length,
  };
  const rivals = scoreKeys.filter((key) => runs.some((run) => marksDifferently(run, key)));
  const doubts = listDoubts(settings, scoreKey, chosen.correct === undefined ? rivals : []);
  return {
    attempts,
    columns: { task: taskKey, correct: scoreKey, group: by ?? chosen.group ?? ['model', ...settings].join() },
    doubts,
    warnings: [
      ...Object.entries(leftOutCounts).flatMap(([what, count]) => (count > 0 ? `${what}: ${count}.` : [])),
      ...describeCountedErrors(runs.filter(hasCrashed).length),
      ...describePartialCredit(runs.filter(({ score }) => score !== null && score > 0 && score < 1).length),
    ],
  };
}

/** Whether some model or group has several scored runs of one task. */
export function repeatsTasks(report: GroupReport): boolean {
  const { taskKey, scoreKey, scoreIsShare } = report.grouping;
  if (taskKey === null || scoreKey === null || !scoreIsShare) return false;
  const { attempts } = attemptsOfRuns(report);
  return new Set(attempts.map(({ model, task }) => `${model}\n${task}`)).size < attempts.length;
}
