/**
 * Converts a variant of the Agent Trajectory Interchange Format (ATIF) to the standard form. It has a bare version
 * number, other field names, and tool results in steps of their own.
 */
import { asObject, asObjects, asString, type JsonObject } from '../../values.ts';

export const isAtifVariant = ({ schema_version: version, agent, steps }: JsonObject): boolean =>
  /^v?1\.\d/.test(asString(version) ?? '') &&
  'name' in asObject(agent) &&
  asObjects(steps).some((step) => 'step_id' in step && 'source' in step);

const callIdOf = (call: JsonObject): unknown => call.tool_call_id ?? call.id;

/** Gives the fields their standard names, and moves each tool result to the step with its call. */
export function toStandardAtif(json: JsonObject): JsonObject {
  const agent = asObject(json.agent);
  const results = new Map<unknown, JsonObject>();
  const steps: JsonObject[] = [];
  for (const step of asObjects(json.steps)) {
    const { content, result } = asObject(step.observation);
    // Only the message names the call, which may be in a later step.
    const id = /^Tool result for (\S+)$/.exec(asString(step.message) ?? '')?.[1];
    if (step.source === 'system' && id)
      results.set(id, {
        source_call_id: id,
        content,
        success: asObject(result).success,
        timestamp: step.timestamp,
      });
    else steps.push(step);
  }
  return {
    ...json,
    agent: { model_name: agent.model, ...agent },
    steps: steps.map((step) => {
      const calls = asObjects(step.tool_calls);
      const moved = calls.flatMap((call) => results.get(callIdOf(call)) ?? []);
      return {
        ...step,
        tool_calls: calls.map((call) => ({ tool_call_id: call.id, function_name: call.name, ...call })),
        observation: { results: [...asObjects(asObject(step.observation).results), ...moved] },
      };
    }),
  };
}
