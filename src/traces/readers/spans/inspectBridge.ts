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

export class BridgedTools {
  /** The requests without an event or a result so far, by their id. */
  private readonly pending = new Map<unknown, { request: JsonObject; reply: SpanRecord; end?: number }>();

  addReply(reply: SpanRecord, message: JsonObject): void {
    for (const request of asObjects(message.tool_calls))
      if (asString(request.id)) this.pending.set(request.id, { request, reply });
  }

  /** Inspect ran this tool itself. */
  forget(id: unknown): void {
    this.pending.delete(id);
  }

  /** A tool is taken to last until the next model call beside it. If it runs a subagent, that call is the subagent's. */
  endAt(time: number, parentId?: string): void {
    for (const call of this.pending.values())
      if (call.reply.parentId === parentId && time >= call.reply.end) call.end ??= time;
  }

  /** Returns the calls whose results are among the messages, each only once. */
  takeAnswered(messages: readonly JsonObject[]): BridgedCall[] {
    return messages.flatMap((result) => {
      const call = this.pending.get(result.tool_call_id);
      if (!call) return [];
      this.forget(result.tool_call_id);
      const { request, reply, end = reply.end } = call;
      return { request, result, parentId: reply.parentId, start: reply.end, end };
    });
  }
}
