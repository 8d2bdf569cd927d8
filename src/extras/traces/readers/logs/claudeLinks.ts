/** Reads from a Claude Code session which tool launched each subagent, and what its tools and prompts waited for. */
import { MAIN_AGENT, type SpanRecord } from '../../model.ts';
import { asNumber, asObject, asString, getOrCreate, type JsonObject } from '../../values.ts';

/** The ids of the agents that compact a conversation begin with this. It also stands for all of them. */
export const COMPACTION = 'acompact';
export const PROMPT_SUGGESTION = 'aprompt_suggestion';
/** The names of the agents that no tool launches, by the start of their ids. */
const BUILT_IN_AGENTS = new Map([
  [COMPACTION, 'Compaction'],
  [PROMPT_SUGGESTION, 'Prompt suggestion'],
  ['aside_question', 'Side question'],
]);
export const TEAM_LEAD = 'team-lead';
const LAUNCH_TOOL = /^(?:Task|Agent)$/;
const OUTPUT_TOOL = /^(?:TaskOutput|AgentOutputTool|BashOutput)$/;
const CONCURRENT_TOOL = /^(?:Task|Agent|TaskOutput|WebFetch|WebSearch|mcp__.*)$/;
const MODES_WITHOUT_PROMPTS = new Set<unknown>(['bypassPermissions', 'dontAsk']);
const REJECTION = "The user doesn't want to";
const SENDER = /^<task-notification>\s*<task-id>([^<]*)|^<teammate-message teammate_id="([^"]*)/gm;
const TEAMMATE_TAGS = /^<teammate-message[^>]*>|<\/teammate-message>/g;

export const nameBuiltInAgent = (id: string): string | undefined => BUILT_IN_AGENTS.get(id.split('-')[0]);

/** The background tasks, subagents, teammates or other sessions from which a prompt comes, if any. */
export function findSenders(text: string, { kind, senderTaskId, from }: JsonObject): string[] | undefined {
  const senders = Array.from(text.matchAll(SENDER), ([, task, teammate]) => task ?? teammate);
  const peer = asString(senderTaskId ?? (kind === 'peer' && from));
  if (peer) senders.push(peer);
  return senders.length > 0 ? senders : undefined;
}

export class ClaudeLinks {
  private permissionMode: unknown;
  /** When each command began to run, by the id of its tool call. */
  private readonly commandStarts = new Map<unknown, number>();
  /** The tool calls that started subagents, by the subagent's id and by its prompt. */
  private readonly launchById = new Map<string, SpanRecord>();
  private readonly launchesByPrompt = new Map<unknown, SpanRecord[]>();
  private readonly workflows: SpanRecord[] = [];
  /** The tool calls whose result confirms a launch, with the name that later messages use. */
  private readonly confirmed = new Map<SpanRecord, string>();
  private readonly agentsByName = new Map([[TEAM_LEAD, [MAIN_AGENT]]]);

  addLine({ permissionMode, data, parentToolUseID }: JsonObject, time: number): void {
    this.permissionMode = permissionMode ?? this.permissionMode;
    const elapsed = asNumber(asObject(data).elapsedTimeSeconds);
    if (elapsed !== null) getOrCreate(this.commandStarts, parentToolUseID, () => time - elapsed);
  }

  addRequest(tool: SpanRecord): void {
    const { prompt, task_id, agentId, bash_id } = asObject(tool.input);
    tool.mayNeedApproval = !MODES_WITHOUT_PROMPTS.has(this.permissionMode);
    tool.isConcurrent = CONCURRENT_TOOL.test(tool.name);
    // Streamed output has no agent ids, so `claudeStream.ts` gives a subagent the id of its tool call.
    this.launchById.set(tool.id, tool);
    if (OUTPUT_TOOL.test(tool.name)) tool.awaits = [asString(task_id ?? agentId ?? bash_id) ?? ''];
    if (!LAUNCH_TOOL.test(tool.name)) return;
    tool.awaits = [];
    getOrCreate(this.launchesByPrompt, asString(prompt)?.trim(), () => []).push(tool);
  }

  addResult(tool: SpanRecord, result: JsonObject): void {
    const startedAt = this.commandStarts.get(tool.id);
    const milliseconds = asNumber(result.durationMs);
    if (startedAt) tool.workSeconds = Math.max(0, tool.end - startedAt);
    else if (tool.error?.startsWith(REJECTION)) tool.workSeconds = 0;
    else if (milliseconds !== null) tool.workSeconds = milliseconds / 1000;
    else tool.workSeconds = asNumber(result.durationSeconds) ?? undefined;

    const agentId = asString(result.agentId);
    if (result.status === 'teammate_spawned') {
      // Its launch does not wait for it, and its messages come by its name, even if it has an id.
      const name = asString(result.name ?? asObject(tool.input).name);
      this.confirmed.set(tool, name ?? agentId ?? tool.id);
      if (agentId) this.launchById.set(agentId, tool);
    } else if (agentId) {
      tool.awaits = [agentId];
      // A later call with the same id resumes the agent.
      const launch = getOrCreate(this.launchById, agentId, () => tool);
      getOrCreate(this.confirmed, launch, () => agentId);
    } else if (tool.name === 'Workflow' && !tool.error) {
      this.workflows.push(tool);
      this.confirmed.set(tool, asString(result.taskId) ?? tool.id);
    }
  }

  private findLaunch(id: string, { input, start }: SpanRecord): SpanRecord | undefined {
    if (nameBuiltInAgent(id)) return undefined;
    const prompt = asString(input)?.replace(TEAMMATE_TAGS, '').trim();
    return (
      this.launchById.get(id) ??
      this.launchesByPrompt.get(prompt)?.shift() ??
      this.workflows.findLast((workflow) => workflow.start <= start)
    );
  }

  /** Notes that a subagent's log is at hand, once all lines are added. Returns the tool call that started it. */
  addSubagent(id: string, span: SpanRecord): SpanRecord | undefined {
    const launch = this.findLaunch(id, span);
    const name = id.startsWith(COMPACTION) ? COMPACTION : launch && this.confirmed.get(launch);
    getOrCreate(this.agentsByName, name ?? id, () => []).push(id);
    return launch;
  }

  /** Turns the names of teammates and workflows into the ids of their agents. */
  resolve(names: readonly string[]): string[] {
    return names.flatMap((name) => this.agentsByName.get(name) ?? name);
  }

  countMissing(): number {
    return [...this.confirmed.values()].filter((name) => !this.agentsByName.has(name)).length;
  }
}
