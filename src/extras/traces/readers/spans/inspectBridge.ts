/**
 * Finds the tool calls for which Inspect writes no event, because an agent behind `agent_bridge()` runs its own tools.
 * The request is in a model's reply, and the result is among later messages. A request without a result may not have run.
 */
import type { SpanRecord } from '../../model.ts';
import { asObjects, asString, type JsonObject } from '../../values.ts';

export interface BridgedCall {
  request: JsonObject;
  result: JsonObject;
  parentId?: string;
  start: number;
  end: number;
}

interface PendingCall {
  request: JsonObject;
  reply: SpanRecord;
  /** The start of the next model call beside it, which stands in if no call shows its end. */
  nextCallAt?: number;
  end?: number;
}

export class BridgedTools {
  /** The requests without an event or a result so far, by their id. */
  private readonly pending = new Map<unknown, PendingCall>();

  addReply(reply: SpanRecord, message: JsonObject): void {
    for (const request of asObjects(message.tool_calls))
      if (asString(request.id)) this.pending.set(request.id, { request, reply });
  }

  /** Inspect ran this tool itself. */
  forget(id: unknown): void {
    this.pending.delete(id);
  }

  /**
   * A tool lasts until a model call beside it is given its result, or opens a conversation, as a subagent that the
   * tool runs does. A call that continues another conversation says nothing about it.
   */
  addModelCall(time: number, input: readonly JsonObject[], parentId?: string): void {
    if (this.pending.size === 0) return;
    const opensConversation = !input.some(({ role }) => role === 'assistant' || role === 'tool');
    const answered = new Set(input.map((message) => message.tool_call_id));
    for (const [id, call] of this.pending) {
      const isLaterBeside = call.reply.parentId === parentId && time >= call.reply.end;
      if (!isLaterBeside) continue;
      call.nextCallAt ??= time;
      if (opensConversation || answered.has(id)) call.end ??= time;
    }
  }

  /** Returns the calls whose results are among the messages, each only once. */
  takeAnswered(messages: readonly JsonObject[]): BridgedCall[] {
    return messages.flatMap((result) => {
      const call = this.pending.get(result.tool_call_id);
      if (!call) return [];
      this.forget(result.tool_call_id);
      const { request, reply, nextCallAt = reply.end, end = nextCallAt } = call;
      return { request, result, parentId: reply.parentId, start: reply.end, end };
    });
  }
}
