import { isObject, type JsonObject, rejectValue } from '../../engine/contract/values.ts';
import { expectList, expectObject, expectText } from '../json.ts';

/** Limits on a step's work relative to the median, so that one long job does not hide all the others. */
const MIN_WORK = 0.01;
const MAX_WORK = 1000;

interface Job {
  id: string;
  name: unknown;
  parents: unknown[];
  /** Null if the file has none. Many jobs are recorded with 0 s, which is a runtime like any other. */
  runtime: number | null;
}

function readJobs(workflow: JsonObject): Job[] {
  // From schema 1.5 on, runtimes are stored apart from the task graph.
  const executions = isObject(workflow.execution)
    ? expectList(workflow.execution.tasks ?? [], 'workflow.execution.tasks')
    : [];
  const runtimes = new Map(executions.filter(isObject).map((job) => [job.id, job.runtimeInSeconds]));
  const specification = expectObject(workflow.specification ?? workflow, 'workflow.specification');
  const listPath = workflow.specification ? 'workflow.specification.tasks' : 'workflow.tasks';
  return expectList(specification.tasks ?? specification.jobs, listPath).map((value, i) => {
    const path = `${listPath}[${i}]`;
    const job = expectObject(value, path);
    const id = expectText(job.id ?? job.name, `${path}.id`);
    const runtime = runtimes.get(id) ?? job.runtimeInSeconds ?? job.runtime ?? null;
    if (runtime !== null && (typeof runtime !== 'number' || runtime < 0))
      rejectValue(`${path}.runtimeInSeconds`, runtime, 'a number of at least 0');
    return { id, name: job.name, parents: expectList(job.parents ?? [], `${path}.parents`), runtime };
  });
}

/**
 * Converts a WfCommons workflow (Coleman et al., 2022; WfFormat 1.3 to 1.6) to one task.
 * Each job is a step that depends on its parents, and its work is its runtime divided by the median of those above 0.
 */
export function readWfCommons(file: JsonObject): JsonObject {
  const jobs = readJobs(expectObject(file.workflow, 'workflow'));
  const byId = new Map<unknown, number>(jobs.map(({ id }, i) => [id, i]));
  // Older schemas refer to parents by name.
  const byName = new Map(jobs.map(({ name }, i) => [name, i]));
  const duplicate = jobs.find(({ id }, i) => byId.get(id) !== i);
  if (duplicate) rejectValue('duplicate job id', duplicate.id, 'unique ids');
  const runtimes = jobs
    .map(({ runtime }) => runtime ?? 0)
    .filter((runtime) => runtime > 0)
    .sort((a, b) => a - b);
  const median = runtimes.at(runtimes.length >> 1);
  // If no job took any time, the file records no runtimes, and all jobs count alike.
  const workOf = (runtime: number | null): number =>
    runtime === null || median === undefined ? 1 : Math.min(MAX_WORK, Math.max(MIN_WORK, runtime / median));
  return {
    name: typeof file.name === 'string' ? file.name : 'workflow',
    steps: jobs.map(({ id, parents, runtime }) => ({
      needs: parents.map(
        (parent) =>
          byId.get(parent) ??
          byName.get(parent) ??
          rejectValue(`job ${id}: parents`, parent, 'the id of a job in the file'),
      ),
      work: workOf(runtime),
    })),
  };
}
