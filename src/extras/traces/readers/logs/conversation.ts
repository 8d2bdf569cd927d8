/** The readers of chat logs and session logs use this to turn a sequence of messages into spans. */
import { checkSpanCount } from '../../../../input/traceLimits.ts';
import type { SpanRecord, TraceRecord } from '../../model.ts';
import { transferRecipient } from '../attributes/interpret.ts';

export const isHumanName = (name: string): boolean => /^(?:human|user)$|user[_ ]?proxy/i.test(name);

/** Builds a trace from turns that follow one another. Unless all turns have a time, each takes one step. */
export class Conversation {
  private readonly spans: SpanRecord[] = [];
  private readonly openTools = new Map<unknown, SpanRecord>();
  /** The completion times of the previous message and of the current one. NaN if the log has none. */
  private previous = Number.NaN;
  private now = Number.NaN;
  /** Stands in for the input of the next model call, which logs do not repeat. */
  private lastOutput: unknown;
  private lastReply?: string;
  private readonly idPrefix: string;

  /** `idPrefix` keeps span ids distinct where several conversations form one trace. */
  constructor(idPrefix = '') {
    this.idPrefix = idPrefix;
  }

  /** Moves on to a message that was completed at `time`. */
  advance(time: number): void {
    if (Number.isFinite(this.now)) this.previous = this.now;
    this.now = time;
  }

  /** A model call or a person's turn lasts from the previous message to this one. A tool starts at this one. */
  add(turn: Omit<SpanRecord, 'id' | 'start' | 'end'>): SpanRecord {
    const start = turn.kind !== 'tool' && this.previous < this.now ? this.previous : this.now;
    const span: SpanRecord = { id: this.idPrefix + this.spans.length, start, end: this.now, ...turn };
    if (turn.kind === 'llm') {
      span.input ??= this.lastOutput;
      this.lastReply = span.id;
    }
    this.lastOutput = turn.output;
    checkSpanCount(this.spans.push(span));
    return span;
  }

  startTool(callId: unknown, agent: string, name: string | undefined, input: unknown): SpanRecord {
    const to = transferRecipient(name ?? '', input);
    const tool = this.add({
      kind: 'tool',
      name: name ?? 'tool',
      agent,
      input,
      to,
      requestedBy: this.lastReply,
    });
    this.openTools.set(callId ?? name, tool);
    return tool;
  }

  toolCalls(): SpanRecord[] {
    return this.spans.filter(({ kind }) => kind === 'tool');
  }

  modelCalls(): SpanRecord[] {
    return this.spans.filter(({ kind }) => kind === 'llm');
  }

  finishTool(callId: unknown, output: string, failed: boolean): void {
    this.lastOutput = output;
    const tool = this.openTools.get(callId);
    if (!tool) return;
    tool.output = output;
    if (this.now > tool.end) tool.end = this.now;
    if (failed) tool.error = output || 'Error';
  }

  finish(name: string, outcome?: string): TraceRecord {
    const { spans } = this;
    const untimed = spans.some(({ end }) => Number.isNaN(end));
    if (untimed)
      for (const [step, span] of spans.entries()) {
        span.start = step;
        span.end = step + 1;
      }
    return { id: name, name, spans, untimed, outcome };
  }
}

/** Puts an agent's span around a trace, to hold what the log records only for the whole run. */
export function addRunUsage(trace: TraceRecord, run: Partial<SpanRecord> & { agent: string }): void {
  const turns = trace.spans.filter(({ kind, parentId }) => kind !== 'human' && !parentId);
  if (turns.length === 0) return;
  for (const span of turns) span.parentId = 'run';
  const end = turns.reduce((latest, span) => Math.max(latest, span.end), turns[0].start);
  trace.spans.push({ id: 'run', kind: 'agent', name: run.agent, start: turns[0].start, end, ...run });
}
