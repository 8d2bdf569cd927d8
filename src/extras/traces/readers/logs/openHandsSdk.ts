/**
 * Rewrites the events of the OpenHands SDK as those of earlier versions. An event names its `kind`, and has no usage:
 * that is in the conversation's metrics, by the id of the response.
 *
 *   {"kind": "ActionEvent", "source": "agent", "tool_name": "terminal", "tool_call_id": "c1", "llm_response_id": "r1", …}
 *   {"kind": "ObservationEvent", "source": "environment", "tool_call_id": "c1", "observation": {"content": […]}, …}
 */
import { asObject, asObjects, contentText, type JsonObject } from '../../values.ts';

export const isSdkEvent = (value: JsonObject): boolean =>
  typeof value.kind === 'string' && 'source' in value && 'timestamp' in value && 'id' in value;

/** A conversation adds the metrics of its subagents under these names. They have logs of their own. */
export const SUBAGENT_METRICS = /^(?:task|delegate):/;

/** The metrics by their use, such as "agent" or "condenser": from the saved state, or else the last event with any. */
export function findMetrics(events: readonly JsonObject[], state: JsonObject): JsonObject {
  const stats = state.stats ?? events.findLast(({ key }) => key === 'stats')?.value;
  return asObject(asObject(stats).usage_to_metrics ?? (state.metrics && { agent: state.metrics }));
}

/** With the names of OpenAI's API. */
export const toProviderUsage = (counts: JsonObject): JsonObject => ({
  ...counts,
  cache_read_input_tokens: counts.cache_read_tokens,
  cache_creation_input_tokens: counts.cache_write_tokens,
});

/** `state` is the conversation's `base_state.json`, or its result in an evaluation. Events without work are left out. */
export function convertSdkEvents(events: readonly JsonObject[], state: JsonObject): JsonObject[] {
  const usages = Object.values(findMetrics(events, state)).flatMap((one) =>
    asObjects(asObject(one).token_usages),
  );
  const usageOf = new Map(usages.map((usage) => [usage.response_id, usage]));
  const mayConfirm = (asObject(state.confirmation_policy).kind ?? 'NeverConfirm') !== 'NeverConfirm';
  const convert = (event: JsonObject): JsonObject | undefined => {
    if (!isSdkEvent(event)) return event;
    const { id, timestamp, source, tool_call_id: cause, llm_response_id: responseId } = event;
    const usage = asObject(usageOf.get(responseId));
    const model_response = { id: responseId, model: usage.model, usage: toProviderUsage(usage) };
    const reply = { id, timestamp, source, action: 'message', tool_call_metadata: { model_response } };
    const failure = { id, timestamp, cause, observation: 'error' };
    switch (event.kind) {
      case 'MessageEvent':
        return { ...reply, message: contentText(asObject(event.llm_message).content) };
      case 'Condensation':
        return { ...reply, source: 'agent', message: event.summary };
      case 'ActionEvent':
        return {
          ...reply,
          id: cause,
          args: {
            ...asObject(event.action),
            thought: contentText(event.thought),
            ...(mayConfirm && { confirmation_state: 'unknown' }),
          },
          tool_call_metadata: { model_response, function_name: event.tool_name },
        };
      case 'ObservationEvent': {
        const { content, is_error, exit_code } = asObject(event.observation);
        return {
          id,
          timestamp,
          cause,
          observation: is_error ? 'error' : 'run',
          content,
          extras: { exit_code },
        };
      }
      case 'UserRejectObservation':
      case 'AgentErrorEvent':
      case 'ConversationErrorEvent':
        return { ...failure, content: event.rejection_reason ?? event.error ?? event.detail };
      default:
        return undefined;
    }
  };
  return asObjects(events.map(convert));
}
