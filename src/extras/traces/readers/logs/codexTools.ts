/** What the requests and results of Codex's tools say about waiting and failure. */
import { ALL_AGENTS, MAIN_AGENT, type SpanRecord } from '../../model.ts';
import { asNumber, asObject, asString, type JsonObject, parseEmbedded } from '../../values.ts';
import { type Thread, WAIT_SPAN_NAME } from './threads.ts';

/** Tools whose output states their time without the approval. That of a script or an MCP tool includes it. */
const TIMED_TOOL = /^(?:shell|shell_command|local_shell|exec_command|write_stdin|apply_patch)$/;
/** Tools that poll a running command, and the tools that start it. */
const POLLED_TOOLS = new Map([
  ['write_stdin', 'exec_command'],
  ['wait', 'exec'],
]);
const WALL_TIME = /^Wall time: ([\d.]+) seconds|"duration_seconds":\s*([\d.]+)/m;
/** A tool's stated time may overlap the review before it by this many seconds, since both are rounded. */
const MAX_REVIEW_OVERLAP = 1;

export function describeRequest(tool: SpanRecord, approvalPolicy: unknown): void {
  const { name, input } = tool;
  const { ids, targets = ids } = asObject(parseEmbedded(input));
  // Earlier versions call it `wait`.
  if (name === 'wait_agent' || (name === 'wait' && targets)) {
    tool.awaits = Array.isArray(targets) ? targets.map(String) : [ALL_AGENTS];
    return;
  }
  tool.continues = POLLED_TOOLS.get(name);
  // The user's rules can require approval of any command, so its arguments do not rule that out.
  tool.mayNeedApproval = approvalPolicy !== 'never' && name !== 'write_stdin';
}

/** The error in an event that ends a tool call, if any. */
export function findError({ status, result, aggregated_output }: JsonObject): string | undefined {
  if (status === 'failed' || status === 'declined')
    return asString(aggregated_output) || `The call's status is ${status}`;
  const { Ok, Err } = asObject(result);
  return asObject(Ok).isError ? 'The tool reported an error' : asString(Err);
}

/** The event that ends an MCP call has its duration since the approval. */
export function describeEnd(tool: SpanRecord, { type, duration }: JsonObject): void {
  if (type !== 'mcp_tool_call_end' && type !== 'McpToolCall') return;
  const { secs, nanos } = asObject(duration);
  if (typeof secs === 'number') tool.workSeconds = secs + (asNumber(nanos) ?? 0) / 1e9;
}

export function describeResult(tool: SpanRecord, output: string): void {
  if (tool.awaits) {
    // A wait ends with the first of its targets. One that timed out names none.
    const finished = Object.keys(asObject(asObject(parseEmbedded(output)).status));
    if (finished.length > 0) tool.awaits = finished;
    return;
  }
  const stated = TIMED_TOOL.test(tool.name) && WALL_TIME.exec(output);
  // The time of an aborted call runs from its request.
  if (stated && !output.includes('aborted by user')) tool.workSeconds = Number(stated[1] ?? stated[2]) || 0;
}

/** A tool that a model reviewed for approval, in a thread of its own, waited for that thread and not for a person. */
export function waitForReviews({ conversation }: Thread, reviewer: Thread): void {
  const reviews = reviewer.conversation.modelCalls();
  for (const tool of conversation.toolCalls()) {
    if (!tool.mayNeedApproval) continue;
    const startedBy = Math.min(tool.end, tool.end - (tool.workSeconds ?? 0) + MAX_REVIEW_OVERLAP);
    const review = reviews.findLast(({ start, end }) => start >= tool.start && end <= startedBy);
    if (!review) continue;
    const wait = conversation.add({
      kind: 'other',
      name: WAIT_SPAN_NAME,
      agent: MAIN_AGENT,
      awaits: [reviewer.id],
    });
    wait.start = tool.start;
    wait.end = review.end;
    tool.start = review.end;
    tool.mayNeedApproval = false;
  }
}
