/**
 * Lists the participants of a trace, its agents and people, and gives each span one. `owners.ts` has found the
 * agent that the trace names for each span, if any. `byStart` holds the indices of the spans in order of their
 * start.
 */
import type { Participant, Span } from '../model.ts';
import { asLabel } from '../values.ts';
import type { Warnings } from '../warnings.ts';
import { type Agents, findEnclosingTools, type Owners } from './owners.ts';
import type { SpanTree } from './tree.ts';

export const UNNAMED = 'Unnamed agent';
/** What `findEnclosingTools` gives for a span that is in no tool. */
const TOP_LEVEL = -1;

/** A turn is something that a participant does itself, such as a model call, a tool call or a message. */
export const isTurn = ({ kind }: Span): boolean => kind !== 'agent' && kind !== 'other';

/**
 * A tool outside any agent, as in LangGraph's tool node, belongs to the model call that requested it: the latest
 * one that ran within the same enclosing tool. A model call without an agent belongs to the tool that made it.
 */
function adoptUnownedCalls(spans: readonly Span[], byStart: readonly number[], owners: Owners): void {
  const enclosingTool = findEnclosingTools(spans);
  const calls = byStart.filter((index) => spans[index].kind === 'llm' && enclosingTool[index] === TOP_LEVEL);
  // Only if every top-level model call has an agent can the latest call tell who requested a tool.
  const allNamed = calls.length > 0 && calls.every((index) => owners[index]);
  // By enclosing tool, the owner of the latest model call in it.
  const callers = new Map([[TOP_LEVEL, allNamed ? owners[calls[0]] : UNNAMED]]);
  for (const index of byStart) {
    const tool = enclosingTool[index];
    if (isTurn(spans[index]) || spans[index].usage)
      owners[index] ??= callers.get(tool) ?? owners[tool] ?? callers.get(TOP_LEVEL);
    if (allNamed && spans[index].kind === 'llm') callers.set(tool, owners[index]);
  }
}

/**
 * The spans whose owners become participants: turns and spans with usage or, without any turns, the innermost agents.
 */
function activeSpans(spans: readonly Span[], byStart: readonly number[], owners: Owners): number[] {
  if (spans.some(isTurn)) return byStart.filter((index) => isTurn(spans[index]) || spans[index].usage);
  // The spans with an agent span below them.
  const wrappers = new Set<number>();
  for (let index = spans.length - 1; index >= 0; index--)
    if (spans[index].kind === 'agent' || wrappers.has(index)) wrappers.add(spans[index].parent);
  return byStart.filter(
    (index) => spans[index].usage || (spans[index].kind === 'agent' && owners[index] && !wrappers.has(index)),
  );
}

/** Lists participants in order of appearance and sets each span's. An agent without calls of its own is left out. */
export function assignParticipants(
  { spans, records }: SpanTree,
  byStart: readonly number[],
  { owners, names }: Agents,
  warnings: Warnings,
): Participant[] {
  adoptUnownedCalls(spans, byStart, owners);
  const participants: Participant[] = [];
  const indexOf = new Map<string | undefined, number>();
  const auxiliaries = new Set(records.filter(({ isAuxiliary }) => isAuxiliary).map(({ agent }) => agent));
  const namesakes = new Map<string, number>();
  for (const index of activeSpans(spans, byStart, owners)) {
    const id = owners[index] ?? UNNAMED;
    if (indexOf.has(id)) continue;
    const name = asLabel(names.get(id) ?? id);
    const count = (namesakes.get(name) ?? 0) + 1;
    namesakes.set(name, count);
    indexOf.set(id, participants.length);
    participants.push({
      id,
      name: count > 1 ? `${name} (${count})` : name,
      human: spans[index].kind === 'human',
      ...(auxiliaries.has(id) && { isAuxiliary: true }),
    });
  }
  for (const [index, span] of spans.entries())
    span.participant = indexOf.get(owners[index]) ?? (span.parent < 0 ? -1 : spans[span.parent].participant);
  if (indexOf.has(UNNAMED)) warnings.add(`Calls that name no agent are grouped as "${UNNAMED}".`);
  if (participants.length === 0) warnings.count('Traces without model, tool or agent spans');
  return participants;
}
