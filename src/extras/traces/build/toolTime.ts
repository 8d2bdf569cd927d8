/** Separates the time in which a tool worked from the time in which it waited for a person or another agent. */
import { ALL_AGENTS, type Span, type SpanRecord, type Step } from '../model.ts';
import { asObject, parseEmbedded } from '../values.ts';

/** A step before its dependencies are known. */
export type Period = Omit<Step, 'needs'> & Pick<SpanRecord, 'awaits'>;

/** Spreading the period would give each step a shape of its own, which slows every later pass over them. */
export const createStep = (period: Period, needs: Step['needs']): Step =>
  Object.assign({}, period, { needs });

/** Tools whose duration is a person's response time. */
const HUMAN_TOOL =
  /^(?:AskUserQuestion|(?:Enter|Exit)PlanMode|exit_plan_mode|ask_(?:user|human)|(?:request_)?(?:user|human)_input|request_permissions|human)$/;
/** Coding agents' tools that read or write one file, which never takes `MAX_FILE_SECONDS`. */
const FILE_TOOL = /^(?:Read|Write|(?:Multi|Notebook)?Edit|apply_patch|(?:read|write)_file|replace)$/;
const MAX_FILE_SECONDS = 30;
/** Nobody reads and approves a request more quickly. */
const MIN_APPROVAL_SECONDS = 2;
/** A command is a wait if it sleeps for this share of its time. */
const MIN_SLEEP_SHARE = 0.8;

function isSleep({ name, input }: Span, seconds: number): boolean {
  if (seconds < 1) return false;
  if (/^sleep$/i.test(name)) return true;
  // Most inputs need not be parsed.
  if (typeof input === 'string' && !input.includes('sleep')) return false;
  const { command, cmd = command } = asObject(parseEmbedded(input));
  const script: unknown = Array.isArray(cmd) ? cmd.at(-1) : cmd;
  const slept = typeof script === 'string' && /(?:^|[;&\n] ?)sleep (\d+)/.exec(script)?.[1];
  return Number(slept) >= MIN_SLEEP_SHARE * seconds;
}

/** Splits the period of a tool call into its wait, if any, and its work. */
export function splitToolTime(period: Period, tool: Span, record: SpanRecord): Period[] {
  const { start, end } = period;
  const { awaits, mayNeedApproval, workSeconds, continues } = record;
  if (HUMAN_TOOL.test(tool.name)) return [{ ...period, kind: 'human' }];
  if (awaits || isSleep(tool, end - start))
    return [{ ...period, kind: 'waiting', awaits: awaits ?? [ALL_AGENTS] }];
  const work = continues ? { ...period, name: continues } : period;
  if (!mayNeedApproval || end - start < MIN_APPROVAL_SECONDS) return [work];
  const isHeldUp = FILE_TOOL.test(tool.name) && end - start > MAX_FILE_SECONDS;
  if (workSeconds === undefined && !isHeldUp) return [{ ...work, mayIncludeWait: true }];
  const approvedAt = Math.min(end, tool.end - (workSeconds ?? 0));
  if (approvedAt - start < MIN_APPROVAL_SECONDS) return [work];
  return [
    { ...period, kind: 'human', end: approvedAt },
    { ...work, start: approvedAt },
  ];
}
