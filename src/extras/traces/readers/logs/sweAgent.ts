/**
 * Reads the trajectories of SWE-agent. Each step is a model call and the command that it ran. They have no times, and
 * tokens only for the whole run. `history` holds the same run as chat messages.
 *
 *   {"trajectory": [{"response": "…", "action": "ls", "observation": "…"}], "history": […],
 *    "info": {"exit_status": "submitted", "model_stats": {"api_calls": 1, "tokens_sent": 900, …}}}
 */
import type { TraceRecord } from '../../model.ts';
import { createUsage } from '../../usage.ts';
import { asNumber, asObject, asObjects, asString, type JsonObject } from '../../values.ts';
import { addRunUsage, Conversation } from './conversation.ts';
import { matchingObjects, type JsonFile, type Reader, toLabels } from '../reader.ts';

/** What SWE-agent and mini-swe-agent both record about a whole run. */
export function describeSweRun(run: JsonObject, { path }: JsonFile): Partial<TraceRecord> {
  const info = asObject(run.info);
  const outcome = asString(info.exit_status);
  return {
    file: path,
    outcome,
    failed: outcome !== undefined && !/^submitted/i.test(outcome),
    cost: asNumber(asObject(info.model_stats).instance_cost) || undefined,
    labels: toLabels({ task: run.instance_id, 'score.resolved': info.resolved }),
  };
}

function readRun(run: JsonObject, name: string): TraceRecord {
  const info = asObject(run.info);
  const stats = asObject(info.model_stats);
  const steps = asObjects(run.trajectory);
  const history = asObjects(run.history).filter((message) => !message.is_demo);
  const replies = history.filter(({ role }) => role === 'assistant');
  const task = history.find(({ role }) => role === 'user')?.content;
  const main = asString(history[0]?.agent) ?? 'main';
  // Retried calls have no step, and a forced submission has no call.
  const calls = asNumber(stats.api_calls) || steps.length;
  const conversation = new Conversation();
  for (let index = 0; index < Math.max(calls, steps.length); index++) {
    const step = steps.at(index);
    const agent = asString(replies[index]?.agent) ?? main;
    if (index < calls)
      conversation.add({
        kind: 'llm',
        name: step ? 'Model call' : 'Model call without a step',
        agent,
        input: index === 0 ? task : undefined,
        output: step?.response ?? step?.thought,
      });
    if (!step) continue;
    const command = asString(step.action)?.trim().split(/\s/, 1)[0];
    conversation.add({
      kind: 'tool',
      name: command || 'action',
      agent,
      input: step.action,
      output: step.observation,
    });
  }
  const trace = conversation.finish(name);
  const usage = createUsage(stats.tokens_sent, stats.tokens_received);
  if (calls > 0) addRunUsage(trace, { agent: main, usage, input: task, output: info.submission });
  return trace;
}

export const sweAgent: Reader = {
  format: 'swe-agent',
  matches: (run) => Array.isArray(run.trajectory) && ('history' in run || 'info' in run),
  *read(files, warnings) {
    for (const [run, file] of matchingObjects(files, sweAgent, warnings))
      yield { ...readRun(run, file.name), ...describeSweRun(run, file) };
  },
};
