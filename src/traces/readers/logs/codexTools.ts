/** What the requests and results of Codex's tools say about waiting. */
import { ALL_AGENTS, type SpanRecord } from '../../model.ts';
import { asObject, parseEmbedded } from '../../values.ts';

const SHELL_TOOL = /^(?:shell|shell_command|local_shell|exec|exec_command)$/;
/** Tools that poll a running command, and the tools that start it. */
const POLLED_TOOLS = new Map([
  ['write_stdin', 'exec_command'],
  ['wait', 'exec'],
]);
/** A script's "Wall time" has no colon, and includes the approvals of its commands. */
const WALL_TIME = /^Wall time: ([\d.]+) seconds|"duration_seconds":\s*([\d.]+)/m;

export function describeRequest(tool: SpanRecord, approvalPolicy: unknown): void {
  const { name, input } = tool;
  const { ids, targets = ids } = asObject(parseEmbedded(input));
  // Earlier versions call it `wait`.
  if (name === 'wait_agent' || (name === 'wait' && targets)) {
    tool.awaits = Array.isArray(targets) ? targets.map(String) : [ALL_AGENTS];
    return;
  }
  tool.continues = POLLED_TOOLS.get(name);
  const staysInSandbox =
    approvalPolicy === 'on-request' &&
    SHELL_TOOL.test(name) &&
    !/escalated|additional_permissions|apply_patch/.test(JSON.stringify(input));
  tool.mayNeedApproval = approvalPolicy !== 'never' && !staysInSandbox && name !== 'write_stdin';
}

export function describeResult(tool: SpanRecord, output: string): void {
  if (tool.awaits) {
    // A wait ends with the first of its targets. One that timed out names none.
    const finished = Object.keys(asObject(asObject(parseEmbedded(output)).status));
    if (finished.length > 0) tool.awaits = finished;
    return;
  }
  const stated = WALL_TIME.exec(output);
  // The time of an aborted call runs from its request.
  if (stated && !output.includes('aborted by user')) tool.workSeconds = Number(stated[1] ?? stated[2]) || 0;
}
