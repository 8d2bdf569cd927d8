/**
 * Converts scored traces to attempts (a task, a model and whether it succeeded), the form that `input/attempts` reads
 * from tables.
 */

import type { Doubt } from '../../input/attempts/finder.ts';
import { type AttemptColumns, NO_COLUMN } from '../../input/attempts/names.ts';
import {
  type Attempt,
  type AttemptSet,
  describeCountedErrors,
  describePartialCredit,
} from '../../input/attempts/read.ts';
import { quote } from '../../input/report.ts';
import { type GroupReport, splitRuns } from './report.ts';
import { attributeOf, type Run } from './runs.ts';
import { parseScore } from './scores.ts';

/** The attributes of an Inspect log that define a system. Runs that differ in one are not repeats of each other. */
const SETTING =
  /^inspect\.(?:model|task|solver)$|^(?:task|solver)_args\.(?!.*(?:seed|epochs|limit)$)|^generate_config\.(?:temperature|top_[pk]|max_tokens|reasoning_\w+|effort|system_message)$/;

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
  const keys = new Set(
    runs.flatMap(({ attributes }) => Object.keys(attributes).filter((key) => SETTING.test(key))),
  );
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
  // The score as recorded. `run.score` differs, because it is 0 for a run that crashed before it was scored.
  const scoreOf = (run: Run, key = scoreKey): number | null => parseScore(attributeOf(run.attributes, key));
  const hasCrashed = (run: Run): boolean => run.row.failed && scoreOf(run) === null;
  // Inspect leaves a sample that ended in an error out of its metrics.
  const finished = report.runs.filter((run) => !(isInspect(run) && hasCrashed(run)));
  const scored = finished.filter(({ task, score }) => task !== null && score !== null);
  const runs = dropRetriedCopies(scored);
  const isPooled = chosen.group === NO_COLUMN;
  const models = isPooled ? new Map<Run, string>() : nameGroups({ ...report, runs });
  const settings = by === null && !isPooled ? separateSettings(runs, models) : [];
  const answerKey = chosen.answer ?? findAnswerKey(runs, scoreKey);
  // In Inspect, a "task" is a whole evaluation, and our task is one of its samples.
  const hasSeveralEvaluations =
    taskKey === 'task' && new Set(runs.map(({ attributes }) => attributes['inspect.task'])).size > 1;
  const attempts = runs.map((run): Attempt => {
    const { task, score, attributes, tokens, dollars } = run;
    // The samples of a data set without a name are numbered from 1 in every evaluation.
    const isAmbiguous = hasSeveralEvaluations && isInspect(run) && !attributes['inspect.dataset'];
    return {
      task: isAmbiguous ? `${attributes['inspect.task']} ${task}` : (task ?? ''),
      correct: score === 1,
      answer: attributeOf(attributes, answerKey),
      model: models.get(run),
      tokens: chosen.tokens === NO_COLUMN ? undefined : (tokens ?? undefined),
      cost: chosen.cost === NO_COLUMN ? undefined : (dollars ?? undefined),
    };
  });
  const counts = {
    'Attempts that ended in an error, which are left out as in Inspect’s own metrics':
      report.runs.length - finished.length,
    'Runs without a task or a score, which are left out': finished.length - scored.length,
    'Samples that a retry of the evaluation holds again, which count once': scored.length - runs.length,
  };
  const marksDifferently = (run: Run, key: string): boolean => {
    const other = scoreOf(run, key);
    return (other === 0 || other === 1) && other !== run.score;
  };
  const rivals = scoreKeys.filter((key) => runs.some((run) => marksDifferently(run, key)));
  const doubts = listDoubts(settings, scoreKey, chosen.correct === undefined ? rivals : []);
  return {
    attempts,
    columns: { task: taskKey, correct: scoreKey, group: by ?? chosen.group ?? ['model', ...settings].join() },
    doubts,
    warnings: [
      ...Object.entries(counts).flatMap(([what, count]) => (count > 0 ? `${what}: ${count}.` : [])),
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
