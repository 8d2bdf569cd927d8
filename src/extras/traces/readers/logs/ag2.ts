/** AG2's `ChatResult`. It is saved from the initiator's side: "assistant" is the initiator and "user" the other agent. */
import type { TraceRecord, Usage } from '../../model.ts';
import { addUsage, emptyUsage, readProviderUsage } from '../../usage.ts';
import { asNumber, asObject, asObjects, asString, type JsonObject } from '../../values.ts';
import { isHumanName } from './conversation.ts';

/** Gives each message the role of its speaker. */
export function restoreRoles(messages: readonly JsonObject[]): JsonObject[] {
  if (messages[0]?.role !== 'assistant') return [...messages];
  const initiator = asString(messages[0].name) ?? 'user_proxy';
  const other = messages.find(({ role, name }) => role === 'user' && name)?.name ?? 'assistant';
  return messages.flatMap((message, index): JsonObject[] => {
    if (message.role === 'tool' || message.role === 'function')
      return message.tool_responses ? asObjects(message.tool_responses) : [message];
    // A request for tools has the role "assistant" on both sides.
    const isInitiator = message.role === 'assistant' && !message.tool_calls && !message.function_call;
    const name = asString(message.name ?? (isInitiator ? initiator : other)) ?? initiator;
    if (isHumanName(name)) return [{ ...message, name, role: 'user' }];
    // The opening message is given to the initiator, which calls no model for it.
    return [{ ...message, name, role: 'assistant', isScripted: index === 0 }];
  });
}

/** The usage of the whole chat, without responses that came from AG2's own cache. */
export function readChatCost(log: JsonObject): { usage?: Usage; model?: string } & Pick<TraceRecord, 'cost'> {
  const summary = asObject(log.cost);
  const { total_cost: cost, ...models } = asObject(
    summary.usage_excluding_cached_inference ?? summary.usage_including_cached_inference,
  );
  const usages = Object.values(models).flatMap((counts) => readProviderUsage(counts) ?? []);
  const usage = emptyUsage();
  for (const part of usages) addUsage(usage, part);
  return {
    usage: usages.length > 0 ? usage : undefined,
    model: usages.length === 1 ? Object.keys(models)[0] : undefined,
    cost: asNumber(cost) || undefined,
  };
}
