/** What each vendor calls things. The rules that use these names are in interpret.ts and ../../build. */
import type { SpanKind } from '../../model.ts';

/** The values of the `kind` field, in lower case. */
export const KINDS = new Map<string, SpanKind>([
  ['chat', 'llm'],
  ['chat_model', 'llm'],
  ['completion', 'llm'],
  ['text_completion', 'llm'],
  ['generate_content', 'llm'],
  ['call_llm', 'llm'],
  ['responses', 'llm'],
  ['llm', 'llm'],
  ['generation', 'llm'],
  ['inference', 'llm'],
  ['execute_tool', 'tool'],
  ['tool', 'tool'],
  ['invoke_agent', 'agent'],
  ['agent', 'agent'],
]);

/** Values of the `kind` field for work that takes time without being a call. */
export const WORK_KIND = /retriev|embed|rerank|memory|guardrail/i;

/** Claude Code states the kind in the name of a span or event. Its other spans are neither calls nor agents. */
export const CLAUDE_CODE_PREFIX = 'claude_code.';
export const CLAUDE_CODE_KINDS = new Map<string, SpanKind>([
  ['claude_code.interaction', 'agent'],
  ['claude_code.llm_request', 'llm'],
  ['claude_code.api_request', 'llm'],
  ['claude_code.api_error', 'llm'],
  ['claude_code.tool', 'tool'],
  ['claude_code.tool_result', 'tool'],
]);

/** As an `agentSource`: Claude Code names the kind of a subagent, such as "Explore", but not which one it is. */
export const SUBAGENT_TYPE_SOURCE = 'subagent types';

/** Spans typed as tools although none ran: ADK's summary of parallel calls, and MCP tool listings. */
export const TOOL_BOOKKEEPING = /^(?:\(merged tools\)|mcp_tools|tools\/list|mcp[._ ]list[._ ]tools)$/i;

/** Spans typed as agents although they are numbered steps or events of one, such as BeeAI's "agent.react.start-2". */
export const AGENT_EVENT =
  /^(?:agent(?:\.\w+){2,}|(?:\w+\.)+(?:start|update|retry|success|error|finish)|iteration|step|turn)[-_ ]\d+$/i;

/** CrewAI names a task's span after this method, in newer versions with the agent's role in front. */
export const CREWAI_TASK = /^(.+)\._execute_core$/;

/** Tools that pass control to another agent. The group is the recipient, unless an argument names it. */
export const TRANSFER_TOOL = /^(?:handoff[ _]to[ _]|transfer_(?:back_)?to_)(.+)/;

/** The graph nodes of LangChain’s prebuilt agents, which are steps of one agent. */
export const MODEL_NODES = new Set(['agent', 'model', 'model_request']);
export const TOOL_NODE = 'tools';

/** Attributes whose value is a JSON object in a string. Its entries are read as `KEY.entry`. */
export const EMBEDDED_OBJECTS = new Set([
  'metadata',
  'mlflow.chat.tokenUsage',
  'mlflow.llm.cost',
  'langfuse.observation.cost_details',
]);

/** Attributes whose value is a string in JSON quotes. */
export const ENCODED_SCALARS = new Set(['mlflow.spanType', 'mlflow.llm.model', 'mlflow.llm.provider']);

/** Vendors' prefixes for the user's metadata. All are read as `metadata`. */
export const METADATA_PREFIX =
  /^(?:langfuse\.(?:observation|trace)\.metadata|langsmith\.metadata|traceloop\.association\.properties|ai\.telemetry\.metadata)(?=\.|$)/;

/** Message lists that were flattened into keys such as `gen_ai.prompt.0.content`. */
export const FLATTENED_INPUT = /^(?:llm\.input_messages|gen_ai\.prompt)\./;
export const FLATTENED_OUTPUT = /^(?:llm\.output_messages|gen_ai\.completion)\./;

/** Fields that can tell agents or runs apart, with their alternative names in order of preference. */
export const LABEL_FIELDS = {
  agent: ['gen_ai.agent.name', 'agent.name', 'agent_name', 'metadata.lc_agent_name'],
  agentId: ['gen_ai.agent.id', 'agent_id'],
  agentSpan: ['graph.node.id', 'traceloop.entity.name', 'ai.telemetry.functionId'],
  functionId: ['ai.telemetry.functionId'],
  graphNode: ['metadata.langgraph_node'],
  graphStep: ['metadata.langgraph_step'],
  provider: [
    'gen_ai.provider.name',
    'llm.provider',
    'ai.model.provider',
    'mlflow.llm.provider',
    'metadata.ls_provider',
    'gen_ai.system',
    'llm.system',
  ],
  server: ['server.address', 'gen_ai.openai.api_base'],
  session: ['session.id', 'gen_ai.conversation.id'],
  model: [
    'gen_ai.request.model',
    'gen_ai.response.model',
    'llm.model_name',
    'ai.model.id',
    'langfuse.observation.model.name',
    'mlflow.llm.model',
    'metadata.ls_model_name',
    'model',
  ],
};

/** Fields that describe one call. */
export const CALL_FIELDS = {
  kind: [
    'gen_ai.operation.name',
    'openinference.span.kind',
    'llm.request.type',
    'traceloop.span.kind',
    'langfuse.observation.type',
    'langsmith.span.kind',
    'mlflow.spanType',
  ],
  vercelOperation: ['ai.operationId'],
  /** LangSmith's exporter renames the Vercel AI SDK's spans, and gives them kinds of its own. */
  exportedOperation: ['metadata.ai.operationId'],
  mcpMethod: ['mcp.method.name'],
  system: ['gen_ai.system'],
  port: ['server.port'],
  responseModel: ['gen_ai.response.model', 'ai.response.model'],
  callId: ['gen_ai.tool.call.id', 'tool_use_id', 'request_id', 'gen_ai.response.id'],
  graphPath: ['metadata.langgraph_checkpoint_ns'],
  graphTriggers: ['metadata.langgraph_triggers'],
  sender: ['graph.node.parent_id'],
  recipient: ['gen_ai.handoff.to_agent'],
  tool: ['gen_ai.tool.name', 'tool.name', 'ai.toolCall.name', 'traceloop.entity.name', 'tool_name'],
  statedTool: ['gen_ai.tool.name'],
  toolRequest: [
    'llm.output_messages.0.message.tool_calls.0.tool_call.function.name',
    'gen_ai.completion.0.tool_calls.0.name',
    'ai.response.toolCalls',
  ],
  finishReason: [
    'gen_ai.response.finish_reasons',
    'llm.finish_reason',
    'gen_ai.completion.0.finish_reason',
    'ai.response.finishReason',
    'stop_reason',
  ],
  errorType: ['error.type'],
  errorMessage: ['langfuse.observation.status_message', 'error'],
  level: ['langfuse.observation.level'],
  success: ['success'],
  durationMs: ['duration_ms'],
  inputTokens: [
    'gen_ai.usage.input_tokens',
    'gen_ai.usage.prompt_tokens',
    'llm.token_count.prompt',
    'ai.usage.inputTokens',
    'ai.usage.promptTokens',
    'mlflow.chat.tokenUsage.input_tokens',
    'ai.usage.tokens',
    'input_tokens',
  ],
  outputTokens: [
    'gen_ai.usage.output_tokens',
    'gen_ai.usage.completion_tokens',
    'llm.token_count.completion',
    'ai.usage.outputTokens',
    'ai.usage.completionTokens',
    'mlflow.chat.tokenUsage.output_tokens',
    'output_tokens',
  ],
  totalTokens: [
    'gen_ai.usage.total_tokens',
    'llm.usage.total_tokens',
    'llm.token_count.total',
    'ai.usage.totalTokens',
    'mlflow.chat.tokenUsage.total_tokens',
  ],
  reasoningTokens: [
    'gen_ai.usage.reasoning.output_tokens',
    'gen_ai.usage.reasoning_tokens',
    'llm.token_count.completion_details.reasoning',
    'ai.usage.reasoningTokens',
  ],
  cacheRead: [
    'gen_ai.usage.cache_read.input_tokens',
    'gen_ai.usage.cache_read_input_tokens',
    'gen_ai.usage.details.cache_read_tokens',
    'llm.token_count.prompt_details.cache_read',
    'ai.usage.inputTokenDetails.cacheReadTokens',
    'ai.usage.cachedInputTokens',
    'mlflow.chat.tokenUsage.cache_read_input_tokens',
    'cache_read_tokens',
  ],
  cacheWrite: [
    'gen_ai.usage.cache_write.input_tokens',
    'gen_ai.usage.cache_creation.input_tokens',
    'gen_ai.usage.cache_creation_input_tokens',
    'gen_ai.usage.cache_write_input_tokens',
    'gen_ai.usage.details.cache_write_tokens',
    'llm.token_count.prompt_details.cache_write',
    'ai.usage.inputTokenDetails.cacheWriteTokens',
    'mlflow.chat.tokenUsage.cache_creation_input_tokens',
    'cache_creation_tokens',
  ],
  audioInput: [
    'gen_ai.usage.audio.input_tokens',
    'gen_ai.usage.details.input_audio_tokens',
    'llm.token_count.prompt_details.audio',
  ],
  audioOutput: [
    'gen_ai.usage.audio.output_tokens',
    'gen_ai.usage.details.output_audio_tokens',
    'llm.token_count.completion_details.audio',
  ],
  isCached: ['gen_ai.response.cached'],
  tier: [
    'gen_ai.response.service_tier',
    'openai.response.service_tier',
    'gen_ai.openai.response.service_tier',
    'gen_ai.request.service_tier',
    'openai.request.service_tier',
  ],
  usageBuckets: ['langfuse.observation.usage_details'],
  cost: [
    'gen_ai.usage.cost',
    'gen_ai.cost.total_cost',
    'llm.cost.total',
    'operation.cost',
    'langfuse.observation.cost_details.total',
    'mlflow.llm.cost.total_cost',
    'cost_usd',
  ],
  inputCost: ['gen_ai.usage.input_cost', 'llm.cost.prompt', 'langfuse.observation.cost_details.input'],
  outputCost: ['gen_ai.usage.output_cost', 'llm.cost.completion', 'langfuse.observation.cost_details.output'],
  scoreName: ['gen_ai.evaluation.name'],
  score: ['gen_ai.evaluation.score.value', 'gen_ai.evaluation.score.label'],
  input: [
    'gen_ai.tool.call.arguments',
    'gen_ai.tool.args',
    'gen_ai.input.messages',
    'input.value',
    'traceloop.entity.input',
    'ai.toolCall.args',
    'ai.prompt.messages',
    'ai.prompt',
    'gen_ai.prompt',
    'tool_arguments',
    'langfuse.observation.input',
    'mlflow.spanInputs',
    'gcp.vertex.agent.tool_call_args',
    'tool_input',
    'full_command',
    'file_path',
    'user_prompt',
  ],
  output: [
    'gen_ai.tool.call.result',
    'gen_ai.output.messages',
    'gen_ai.output',
    'llm.output_messages.0.message.content',
    'output.value',
    'traceloop.entity.output',
    'ai.toolCall.result',
    'ai.response.text',
    'ai.response.toolCalls',
    'gen_ai.completion',
    'tool_response',
    'final_result',
    'langfuse.observation.output',
    'mlflow.spanOutputs',
    'gcp.vertex.agent.tool_response',
    'gcp.vertex.agent.llm_response',
  ],
};

export type Field = keyof typeof LABEL_FIELDS | keyof typeof CALL_FIELDS;
