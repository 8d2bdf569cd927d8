/**
 * Turns the attributes of a span into a span record: its kind (model call, tool call, agent or other), its agent,
 * tokens and cost. `interpretSpan`, at the end, is the entry point. Each framework names its attributes
 * differently, and names.ts maps those names to the keys that are read here. For example, `attributes.text('model')`
 * may come from "gen_ai.request.model", and `attributes.source('model')` is then that name.
 */
import { SPAN_NAME_SOURCE, type SpanKind, type SpanRecord } from '../../model.ts';
import {
  addKnown,
  createUsage,
  readUsageBuckets,
  reportsCacheBeside,
  setTier,
  withAudio,
  withTotal,
} from '../../usage.ts';
import { asNumber, asObject, asString, parseEmbedded, shorten } from '../../values.ts';
import { kindNamed, type SpanAttributes } from './collect.ts';
import { langGraphAgent, readGraphTask } from './langGraph.ts';
import {
  AGENT_EVENT,
  CLAUDE_CODE_KINDS,
  CLAUDE_CODE_PREFIX,
  CREWAI_TASK,
  SUBAGENT_TYPE_SOURCE,
  TOOL_BOOKKEEPING,
  TRANSFER_TOOL,
  WORK_KIND,
} from './names.ts';

export type SpanHeader = Pick<
  SpanRecord,
  'id' | 'parentId' | 'name' | 'start' | 'end' | 'error' | 'scope' | 'resource'
>;

/** The kind according to Claude Code's span name, the Vercel AI SDK's operation, or an attribute for the kind. */
function statedKind(name: string, attributes: SpanAttributes): SpanKind | undefined {
  if (name.startsWith(CLAUDE_CODE_PREFIX)) return CLAUDE_CODE_KINDS.get(name) ?? 'other';
  const operation = attributes.text('vercelOperation');
  if (operation) {
    if (/\.do(?:Generate|Stream)$/.test(operation)) return 'llm';
    if (operation === 'ai.toolCall') return 'tool';
    return /^ai\.(?:generate|stream)/.test(operation) && attributes.get('functionId') ? 'agent' : 'other';
  }
  const kind = attributes.get('kind');
  return kind === undefined ? undefined : (kindNamed(kind) ?? 'other');
}

/** The kind of a span that states none, from the attributes that it has. */
function guessKind(name: string, attributes: SpanAttributes): SpanKind {
  if (attributes.get('statedTool')) return 'tool';
  if (name.endsWith('.agent') || name.startsWith('invoke_agent')) return 'agent';
  // Two of a provider, a model and a token count indicate a call to a model.
  const clues = [
    attributes.get('system'),
    attributes.get('model'),
    attributes.get('inputTokens') ?? attributes.get('outputTokens'),
  ];
  if (clues.filter(Boolean).length >= 2) return /embed/i.test(name) ? 'other' : 'llm';
  const isNamed = attributes.get('agent') && !attributes.source('agent')?.startsWith('metadata.');
  return isNamed ? 'agent' : 'other';
}

function isEmbedding(name: string, attributes: SpanAttributes): boolean {
  const operation = attributes.text('vercelOperation');
  if (operation) return operation.endsWith('.doEmbed');
  const kind = attributes.text('kind');
  return kind ? /^embed/i.test(kind) : attributes.get('model') !== undefined && /embed/i.test(name);
}

function readUsage(span: SpanRecord, attributes: SpanAttributes): void {
  // Some formats give all token counts in one object, and the others give each in an attribute of its own.
  const buckets = attributes.get('usageBuckets');
  span.usage = buckets ? readUsageBuckets(buckets) : undefined;
  if (span.usage) return;
  const usage = createUsage(
    attributes.get('inputTokens'),
    attributes.get('outputTokens'),
    attributes.get('cacheRead'),
    attributes.get('cacheWrite'),
  );
  if (!usage) return;
  span.usage = withAudio(usage, attributes.get('audioInput'), attributes.get('audioOutput'));
  setTier(usage, attributes.get('tier'));
  const total = asNumber(attributes.get('totalTokens'));
  // Whether the input count leaves out the cached tokens, as Claude Code's always does.
  span.cacheBeside = span.name.startsWith(CLAUDE_CODE_PREFIX) || reportsCacheBeside(usage, total);
  // Gemini reports reasoning beside the output, which the total reveals.
  const reasoning = asNumber(attributes.get('reasoningTokens'));
  if (reasoning && !span.cacheBeside && total === (usage.input ?? 0) + (usage.output ?? 0) + reasoning)
    usage.output = addKnown(usage.output, reasoning);
  withTotal(usage, total);
}

function readCost(attributes: SpanAttributes): number | undefined {
  const parts = addKnown(asNumber(attributes.get('inputCost')), asNumber(attributes.get('outputCost')));
  return asNumber(attributes.get('cost')) || parts || undefined;
}

function readServer(attributes: SpanAttributes): string | undefined {
  const address = attributes.text('server');
  const port = attributes.text('port');
  return address && port && port !== '443' ? `${address}:${port}` : address;
}

function readError(attributes: SpanAttributes): string | undefined {
  const success = attributes.get('success');
  const failed = attributes.get('level') === 'ERROR' || success === false || success === 'false';
  return failed ? (attributes.text('errorMessage') ?? 'Error') : attributes.text('errorType');
}

/** The "writer" of "invoke_agent writer", "writer.agent" or "agent_run [writer]". */
const agentInSpanName = (name: string): string =>
  name.replace(/^(?:invoke_agent|agent_run) |\.agent$/g, '').replace(/^\[(.+)\]$/, '$1');

/** CrewAI names a task's span after the agent's role. Older versions have it only in the input, as role='…'. */
function crewAiRole(name: string, input: unknown): string | undefined {
  const owner = CREWAI_TASK.exec(name)?.[1];
  if (owner !== 'Task') return owner;
  const agent = asString(asObject(parseEmbedded(input)).agent) ?? '';
  return /\brole=(['"])(.+?)(?:\\n)?\1/.exec(agent)?.[2].trim();
}

/** Only a subagent's spans have an agent id or, for a model call, at least its type. Others are the main agent's. */
function readClaudeCodeAgent(span: SpanRecord, attributes: SpanAttributes): void {
  const id = attributes.text('agentId');
  const type = !id && span.kind === 'llm' ? attributes.text('agent') : undefined;
  span.agent = id ?? type ?? (span.kind === 'agent' ? 'main' : undefined);
  span.agentName = id && (attributes.text('agent') ?? `Subagent ${shorten(id, 20)}`);
  span.fallbackAgent = 'main';
  span.agentSource = type ? SUBAGENT_TYPE_SOURCE : 'agent_id';
}

/** An agent's own span always gives a name, if only by the span's name. */
function completeAgentSpan(span: SpanRecord, name: string, attributes: SpanAttributes): void {
  span.agent ??=
    attributes.text('agentSpan') ?? span.agentId ?? crewAiRole(name, span.input) ?? agentInSpanName(name);
  span.agentSource ??= attributes.source('agentSpan') ?? attributes.source('agentId') ?? SPAN_NAME_SOURCE;
  span.from = attributes.text('sender');
  // The OpenAI Agents SDK gives this name to a whole run.
  if (span.agent === 'Agent workflow') span.agent = undefined;
}

/** Weaker clues for a span that names no agent. They count only if no span above it names one. */
function readFallbackAgent(span: SpanRecord, attributes: SpanAttributes): void {
  const isCall = span.kind === 'llm';
  const id = isCall ? (span.agentId ?? attributes.text('functionId')) : undefined;
  span.fallbackAgent = id ?? langGraphAgent(attributes, isCall);
  span.agentSource = id
    ? (attributes.source('agentId') ?? attributes.source('functionId'))
    : 'LangGraph nodes';
}

/**
 * Sets the span's `agent`, which owns it and the spans below it, and `agentSource`, the attribute that named it.
 * `agentId` tells apart agents of one name. A span that is typed as an agent without being one gets the kind 'other'.
 */
function readAgent(span: SpanRecord, name: string, attributes: SpanAttributes): void {
  if (name.startsWith(CLAUDE_CODE_PREFIX)) return readClaudeCodeAgent(span, attributes);
  span.agent = attributes.text('agent');
  span.agentId = attributes.text('agentId');
  span.agentSource = attributes.source('agent');
  // Langfuse types every graph node with "agent" in its name as an agent.
  if (span.kind === 'agent' && name === attributes.get('graphNode')) span.kind = 'other';
  if (span.kind === 'agent' && !span.agent && AGENT_EVENT.test(name)) span.kind = 'other';
  if (span.kind === 'other') return;
  if (span.kind === 'agent') completeAgentSpan(span, name, attributes);
  else if (!span.agent) readFallbackAgent(span, attributes);
  // A named call may repeat the name of an outer agent, which `build/owners.ts` detects by its graph node.
  else if (span.kind === 'llm') span.fallbackAgent = langGraphAgent(attributes, true);
}

/** The recipient of a transfer. ADK has one tool for all recipients and names them in its argument. */
export function transferRecipient(name: string, input: unknown): string | undefined {
  const recipient = TRANSFER_TOOL.exec(name)?.[1];
  if (recipient !== 'agent') return recipient;
  const args = asObject(parseEmbedded(input));
  return asString(args.agent_name ?? args.agentName) ?? recipient;
}

/** Whether a model's reply asks for a tool to be called. */
function requestsTool(attributes: SpanAttributes): boolean {
  if (attributes.get('toolRequest') !== undefined) return true;
  const reasons = attributes.get('finishReason');
  return reasons !== undefined && /tool.(?:call|use)/.test(JSON.stringify(reasons));
}

/** `containerKind` is the kind that the file gives outside the attributes, if any. */
export function interpretSpan(
  header: SpanHeader,
  attributes: SpanAttributes,
  containerKind?: SpanKind,
): SpanRecord {
  const typed = statedKind(header.name, attributes) ?? containerKind ?? guessKind(header.name, attributes);
  // A reply from a cache takes time, but no model ran.
  const isCached = typed === 'llm' && String(attributes.get('isCached')) === 'true';
  const kind = isCached ? 'other' : typed;
  const method = attributes.get('mcpMethod');
  // Every field is listed so that all records have one shape, which keeps later passes fast.
  const span: SpanRecord = {
    id: header.id,
    parentId: header.parentId,
    name: (kind === 'tool' && attributes.text('tool')) || header.name,
    kind,
    start: header.start,
    end: header.end,
    scope: header.scope,
    resource: header.resource,
    // A copy has no spare capacity, which adds up over many spans.
    labels: attributes.labels.length > 0 ? attributes.labels.slice() : undefined,
    error: header.error ?? readError(attributes),
    model: attributes.text('model'),
    responseModel: attributes.text('responseModel'),
    provider: attributes.text('provider'),
    server: readServer(attributes),
    cost: readCost(attributes),
    callId: attributes.text('callId'),
    input: attributes.get('input') ?? (attributes.texts?.input.join('\n\n') || undefined),
    output: attributes.get('output') ?? (attributes.texts?.output.join('\n\n') || undefined),
    // The Vercel AI SDK keeps a streamed call's span open while the tools that it requested run.
    awaitsTools: /\.doStream\b/.test(
      attributes.text('vercelOperation') ?? attributes.text('exportedOperation') ?? header.name,
    ),
    isEmbedding: kind === 'other' && isEmbedding(header.name, attributes),
    isFetch: attributes.get('kind') === 'fetch_response',
    isWork:
      isCached ||
      (kind === 'other' &&
        WORK_KIND.test(attributes.text('kind') ?? attributes.text('vercelOperation') ?? '')),
    isMcp: method !== undefined,
    graphTask: readGraphTask(attributes),
    requestsTool: false,
    usage: undefined,
    cacheBeside: false,
    agent: undefined,
    agentId: undefined,
    agentName: undefined,
    agentSource: undefined,
    fallbackAgent: undefined,
    from: undefined,
    to: undefined,
  };
  readUsage(span, attributes);
  // The Model Context Protocol also has requests that call no tool, such as one that lists the tools.
  const isOtherMcpRequest = method && method !== 'tools/call';
  if (kind === 'tool' && (TOOL_BOOKKEEPING.test(span.name) || isOtherMcpRequest)) span.kind = 'other';
  readAgent(span, header.name, attributes);
  if (kind === 'llm') span.requestsTool = requestsTool(attributes);
  else if (kind !== 'agent')
    span.to = attributes.text('recipient') ?? transferRecipient(span.name, span.input);
  return span;
}
