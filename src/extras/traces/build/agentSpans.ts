/**
 * Gives each run of an agent a span, where the trace names the agent only on its steps.
 * `owners` has the agent of each span, by index. A turn is a model call, a tool call or a message.
 */
import type { Span, SpanRecord } from '../model.ts';
import type { Agents } from './owners.ts';
import { isTurn } from './participants.ts';
import { createSpan, type SpanTree } from './tree.ts';

/** Turns a span of kind "other" into an agent span if it has calls below it and another owner than its parent. */
function promoteWrappers(spans: readonly Span[], { owners }: Agents): void {
  const hasTurns = new Uint8Array(spans.length);
  for (let index = spans.length - 1; index >= 0; index--) {
    const span = spans[index];
    if (span.kind === 'other' && hasTurns[index] && owners[index] && owners[index] !== owners[span.parent])
      span.kind = 'agent';
    if (span.parent >= 0 && (hasTurns[index] || isTurn(span))) hasTurns[span.parent] = 1;
  }
}

/** For each call that runs directly in another agent's tool, that tool. Otherwise -1. */
function findHostTools(spans: readonly Span[], { owners }: Agents): Int32Array {
  // For each span, its nearest ancestor that is not of the kind 'other'.
  const nearest = new Int32Array(spans.length).fill(-1);
  const hosts = nearest.slice();
  for (const [index, span] of spans.entries()) {
    const { parent } = span;
    if (parent < 0) continue;
    nearest[index] = spans[parent].kind === 'other' ? nearest[parent] : parent;
    const host = nearest[index];
    const isHelper = isTurn(span) && owners[index] && owners[index] !== owners[host];
    if (isHelper && host >= 0 && spans[host].kind === 'tool') hosts[index] = host;
  }
  return hosts;
}

/**
 * Where an agent's calls run directly in another agent's tool, inserts an agent span around them; otherwise each call
 * would count as a delegation. Returns the new tree, and replaces `agents.owners` to match its indices.
 */
export function addAgentSpans(tree: SpanTree, agents: Agents): SpanTree {
  promoteWrappers(tree.spans, agents);
  const hosts = findHostTools(tree.spans, agents);
  if (hosts.every((host) => host < 0)) return tree;
  const { owners, names } = agents;
  const result: SpanTree = { spans: [], records: [] };
  agents.owners = [];
  const append = (span: Span, record: SpanRecord, owner?: string): number => {
    agents.owners.push(owner);
    result.records.push(record);
    return result.spans.push(span) - 1;
  };
  // By index in the old tree, the index in the new one.
  const positions: number[] = [];
  // By tool and agent, the index of the inserted span.
  const runs = new Map<string, number>();
  for (const [index, span] of tree.spans.entries()) {
    const host = hosts[index];
    const owner = owners[index];
    if (span.parent >= 0) span.parent = positions[span.parent];
    if (host >= 0 && owner) {
      const id = `${tree.spans[host].id} ${owner}`;
      const { start, end } = span;
      const record: SpanRecord = { id, name: names.get(owner) ?? owner, kind: 'agent', start, end };
      span.parent =
        runs.get(`${host} ${owner}`) ?? append(createSpan(record, positions[host]), record, owner);
      runs.set(`${host} ${owner}`, span.parent);
      const run = result.spans[span.parent];
      run.start = Math.min(run.start, start);
      run.end = Math.max(run.end, end);
    }
    positions.push(append(span, tree.records[index], owner));
  }
  return result;
}
