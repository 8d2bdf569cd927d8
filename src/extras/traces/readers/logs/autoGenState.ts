/** What AutoGen's `save_state()` writes for a team or a single agent. */
import { asObject, asObjects, type JsonObject } from '../../values.ts';

/** These managers call a model to choose each speaker, and the state leaves those calls out. */
const CALLING_MANAGERS = new Set<unknown>(['SelectorManagerState', 'MagenticOneOrchestratorState']);

const membersOf = (state: JsonObject): JsonObject[] => asObjects(Object.values(asObject(state.agent_states)));

export const omitsManagerCalls = (state: JsonObject): boolean =>
  membersOf(state).some(({ type }) => CALLING_MANAGERS.has(type));

/** Rewrites a message of an agent's model context as chat messages. */
function fromContext({ type, source, content }: JsonObject): JsonObject[] {
  if (type === 'FunctionExecutionResultMessage')
    return asObjects(content).map((result) => ({ ...result, role: 'tool', tool_call_id: result.call_id }));
  if (type === 'UserMessage') return [{ role: 'user', name: source, content }];
  if (type !== 'AssistantMessage') return [];
  return [
    { role: 'assistant', name: source, ...(Array.isArray(content) ? { tool_calls: content } : { content }) },
  ];
}

/** A team's conversation is its manager's thread; the members' contexts repeat it. Undefined for any other value. */
export function savedMessages(state: JsonObject): unknown {
  if (state.llm_context) return asObjects(asObject(state.llm_context).messages).flatMap(fromContext);
  return state.agent_states && membersOf(state).find((member) => member.message_thread)?.message_thread;
}
