/**
 * Reads results of τ-bench and τ²-bench, in which an agent serves a user that another model plays. `traj` and
 * `messages` are lists of chat messages.
 *
 *   τ-bench   {"task_id": 3, "trial": 0, "reward": 1, "traj": […]}
 *   τ²-bench  {"simulations": [{"task_id": "3", "termination_reason": "…", "reward_info": {…}, "messages": […]}]}
 */
import type { TraceRecord } from '../../model.ts';
import { asObject, asObjects, asString, type JsonObject } from '../../values.ts';
import { readMessages } from './chat.ts';
import { matchingObjects, type Reader, toLabels } from '../reader.ts';

const SIMULATED_USER = 'The simulated user is a model too, but its calls are not counted.';

function readRun(
  run: JsonObject,
  messages: readonly JsonObject[],
  score: unknown,
  file: string,
): TraceRecord {
  const name = `Task ${asString(run.task_id) ?? '?'}, trial ${asString(run.trial) ?? 0}`;
  const reward = asString(score);
  const ending = asString(run.termination_reason);
  return {
    ...readMessages(messages, 'Simulated user').finish(name, reward ? `Reward ${reward}` : ending),
    file,
    failed: /error/.test(ending ?? ''),
    labels: toLabels({ task: run.task_id, trial: run.trial, 'score.reward': reward }),
  };
}

export const tauBench: Reader = {
  format: 'tau-bench',
  matches: (run) => Array.isArray(run.traj) && 'task_id' in run,
  *read(files, warnings) {
    warnings.add(SIMULATED_USER);
    for (const [run, { path }] of matchingObjects(files, tauBench, warnings))
      yield readRun(run, asObjects(run.traj), run.reward, path);
  },
};

const isSimulation = (value: JsonObject): boolean =>
  'task_id' in value && 'termination_reason' in value && 'reward_info' in value;

/** The agent's opening greeting is a fixed text, for which no model is called. */
const toChatMessages = (messages: unknown, model: unknown): JsonObject[] =>
  asObjects(messages)
    .flatMap((message) => asObjects(message.tool_messages ?? [message]))
    .map((message, index) => ({
      ...message,
      model,
      isScripted: index === 0 && !message.usage,
      tool_call_id: message.id,
      is_error: message.error,
    }));

export const tau2Bench: Reader = {
  format: 'tau2-bench',
  matches: (value) => isSimulation(value) || asObjects(value.simulations).some(isSimulation),
  *read(files, warnings) {
    warnings.add(SIMULATED_USER);
    for (const [results, { path }] of matchingObjects(files, tau2Bench, warnings)) {
      const model = asObject(asObject(results.info).agent_info).llm;
      for (const run of asObjects(results.simulations ?? [results])) {
        const trace = readRun(
          run,
          toChatMessages(run.messages, model),
          asObject(run.reward_info).reward,
          path,
        );
        if (trace.spans.length === 0)
          warnings.count('Simulations without messages, which are left out of all figures');
        yield { ...trace, id: asString(run.id) ?? trace.id };
      }
    }
  },
};
