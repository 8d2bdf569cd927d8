/**
 * Converts the results of a few evaluation tools to plain rows, where the general JSON reader would misread them.
 * Each reader returns null for any other format.
 */

import { rollup } from 'd3';
import { isObject, type JsonObject } from '../../engine/contract/values.ts';
import { objectsIn } from '../tables/json.ts';
import { isErrorMark } from './marks.ts';

const objectAt = (value: unknown): JsonObject => (isObject(value) ? value : {});

/** promptfoo's value of `failureReason` if the provider failed. Its `error` also holds failed assertions. */
const PROVIDER_ERROR = 2;

/** promptfoo gives each repeat of a test a new index, so tasks are identified by their variables and assertions. */
function identifyPromptfooTask(row: JsonObject): string {
  const test = objectAt(row.testCase);
  const variables = Object.entries(objectAt(test.vars ?? row.vars));
  // Names such as "__expected" are promptfoo's own, not the test's inputs.
  const ownVariables = variables.filter(([name]) => !name.startsWith('__'));
  return JSON.stringify([test.description, ownVariables, test.assert, test.options]);
}

/** A row looks like `{"provider": {"id": "m"}, "vars": {"q": "2+2"}, "success": true, "response": {"output": "4"}}`. */
function readPromptfoo(json: unknown): JsonObject[] | null {
  // The rows are the document itself, its `results`, or its `results.results`.
  const { results } = objectAt(json);
  const rows = objectsIn([json, results, objectAt(results).results].find(Array.isArray));
  if (rows.length === 0 || !rows.every((row) => 'success' in row && 'vars' in row && 'provider' in row))
    return null;
  // A short name for each task, by its long identity.
  const tasks = new Map<string, string>();
  // promptfoo gives each pair of a provider and a prompt a `promptIdx`. Several indices under the same labels mean
  // that the settings differ, and the index is then kept as the column "setup".
  const labelsOf = ({ provider, prompt }: JsonObject): string =>
    JSON.stringify([objectAt(provider).label || objectAt(provider).id, objectAt(prompt).label]);
  const indexCounts = rollup(rows, (own) => new Set(own.map(({ promptIdx }) => promptIdx)).size, labelsOf);
  return rows.map((row) => {
    const provider = objectAt(row.provider);
    const response = objectAt(row.response);
    const prompt = objectAt(row.prompt);
    const identity = identifyPromptfooTask(row);
    if (!tasks.has(identity)) tasks.set(identity, `test ${tasks.size + 1}`);
    return {
      task: tasks.get(identity),
      model: provider.label || provider.id,
      prompt_label: prompt.label ?? prompt.display,
      setup: indexCounts.get(labelsOf(row)) === 1 ? undefined : row.promptIdx,
      success: row.success,
      output: isObject(response.output) ? JSON.stringify(response.output) : response.output,
      total_tokens: objectAt(response.tokenUsage).total,
      cost: row.cost || undefined,
      error: row.failureReason === PROVIDER_ERROR ? row.error : undefined,
    };
  });
}

/** SWE-bench's report lists ids by outcome. An empty patch and an error are unresolved. */
function readSweBenchReport(json: unknown): JsonObject[] | null {
  const { submitted_ids: submitted, resolved_ids: resolved, error_ids: errors } = objectAt(json);
  if (!Array.isArray(submitted) || !Array.isArray(resolved)) return null;
  const [solved, errored] = [resolved, errors].map((ids) => new Set([ids].flat()));
  return submitted.map((id) => ({
    instance_id: id,
    resolved: solved.has(id),
    error: errored.has(id) || undefined,
  }));
}

/**
 * OpenAI's evals log several events for each sample, of which one has the mark:
 * `{"type": "match", "run_id": "r", "event_id": 1, "sample_id": "s", "data": {"correct": true, "picked": "4"}}`.
 * Another line has the `spec` of the run, whose `completion_fns` names the model.
 */
function readEvalEvents(json: unknown): JsonObject[] | null {
  const events = objectsIn(json);
  const matches = events.filter(({ type, sample_id: id }) => type === 'match' && id !== undefined);
  if (matches.length === 0 || !matches.every((event) => 'event_id' in event)) return null;
  const specs = events.map(({ spec }) => objectAt(spec));
  const models = new Map(specs.map((spec) => [spec.run_id, spec.completion_fns]));
  return matches.map(({ run_id: run, sample_id: task, data }) => {
    const { correct, picked, sampled } = objectAt(data);
    return { task, model: models.get(run), correct, prediction: picked ?? sampled };
  });
}

/** EvalPlus's earlier layout has one list of `[status, details]` for each suite of tests. */
function listEvalPlusSamples(written: unknown): JsonObject[] {
  if (Array.isArray(written)) return objectsIn(written);
  const listStatuses = (suite: unknown): unknown[] => {
    if (!Array.isArray(suite)) return [];
    return suite.map((result) => (Array.isArray(result) ? result[0] : undefined));
  };
  const base = listStatuses(objectAt(written).base);
  const plus = listStatuses(objectAt(written).plus);
  return base.map((status, i) => ({ base_status: status, plus_status: plus[i] }));
}

/**
 * EvalPlus counts a sample as correct if it passes the base tests and, where they were run, the added ones:
 * `{"eval": {"HumanEval/0": [{"base_status": "pass", "plus_status": "fail"}]}}`.
 */
function readEvalPlus(json: unknown, warnings: string[]): JsonObject[] | null {
  const samples = Object.entries(objectAt(objectAt(json).eval)).flatMap(([task, written]) =>
    listEvalPlusSamples(written).map((sample): JsonObject => ({ task_id: task, ...sample })),
  );
  if (samples.length === 0 || !samples.every((sample) => typeof sample.base_status === 'string')) return null;
  const passes = (status: unknown): boolean => status === 'pass' || status === 'success';
  if (samples.some((sample) => typeof sample.plus_status === 'string'))
    warnings.push('A sample counts as correct if it passes both the base tests and the added ones.');
  return samples.map((sample) => ({
    ...sample,
    passed: passes(sample.base_status) && passes(sample.plus_status ?? 'pass'),
    error: [sample.base_status, sample.plus_status].find((status) => isErrorMark(String(status))),
  }));
}

export const rewriteKnownResults = (json: unknown, warnings: string[]): unknown =>
  readPromptfoo(json) ??
  readSweBenchReport(json) ??
  readEvalEvents(json) ??
  readEvalPlus(json, warnings) ??
  json;
