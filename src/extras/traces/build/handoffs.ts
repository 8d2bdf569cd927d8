/**
 * Finds the handoffs of a trace: delegations and their results between a caller and its helper, and messages between
 * participants that take turns. An invocation is one run of one participant. Its `caller` started it, and its `to`
 * is the recipient of a handoff that it recorded. A transfer passes control for good, and so has no result.
 */

import type { Handoff, Participant, Span } from '../model.ts';
import { addKnown } from '../usage.ts';
import type { Invocation } from './invocations.ts';
import { findPredecessors } from './sequence.ts';
import type { SpanTree } from './tree.ts';

/** The index of the invocation's last model call, or of its own span if it made none. */
const lastCall = (spans: readonly Span[], { turns, span }: Invocation): number =>
  turns.findLast((turn) => spans[turn].kind === 'llm') ?? span;

/** The index of the span that holds what the invocation produced. */
const outputSpan = (spans: readonly Span[], invocation: Invocation): number =>
  spans[invocation.span].output ? invocation.span : lastCall(spans, invocation);

/** The request that started an invocation and, unless it is a transfer or unfinished, the result that it returned. */
function delegations(spans: readonly Span[], invocation: Invocation): Handoff[] {
  const { caller, participant, start, end, tokens, inferred, span } = invocation;
  if (!caller) return [];
  const request: Handoff = {
    kind: 'delegation',
    from: caller.participant,
    to: participant,
    time: start,
    tokens,
    inferred,
    span,
  };
  if (invocation.isTransfer) return [{ ...request, kind: 'message', span: caller.transfer ?? span }];
  if (spans[span].unfinished) return [request];
  const output = spans[lastCall(spans, invocation)].usage?.output ?? null;
  return [
    request,
    {
      kind: 'result',
      from: participant,
      to: caller.participant,
      time: end,
      tokens: output,
      inferred,
      span: outputSpan(spans, invocation),
    },
  ];
}

const messageFrom = (spans: readonly Span[], sender: Invocation, to: number): Handoff => ({
  kind: 'message',
  from: sender.participant,
  to,
  time: sender.end,
  tokens: null,
  inferred: false,
  span: outputSpan(spans, sender),
});

/** Divides the tokens that a recipient used equally among the handoffs that led to its turn. */
function shareTokens(tokens: number | null, received: readonly Handoff[]): void {
  if (tokens === null) return;
  for (const handoff of received)
    handoff.tokens = addKnown(handoff.tokens, Math.round(tokens / received.length));
}

/** Handoffs between participants that take turns, neither inside the other. */
function turnTaking(
  { spans, records }: SpanTree,
  participants: readonly Participant[],
  peers: readonly Invocation[],
): Handoff[] {
  const participantById = new Map<string | undefined, number>(
    participants.map(({ id }, index) => [id, index]),
  );
  const namesRecipient = ({ to }: Invocation): boolean => participantById.has(to);
  const handoffs: Handoff[] = [];
  const agents = new Set(
    peers.map(({ participant }) => participant).filter((index) => !participants[index].human),
  );
  // With only one agent, there is no doubt who talks to whom.
  const hasOneAgent = agents.size === 1;
  // By participant, the latest handoffs to it. The tokens of the invocation that follows are attributed to them.
  const lastReceived = new Map<number, Handoff[]>();
  const predecessors = findPredecessors(peers);
  for (const [index, peer] of peers.entries()) {
    // An invocation that names its recipient has already sent its handoff, at the end of this loop.
    const senders = predecessors[index].filter(
      (sender) => sender.participant !== peer.participant && !namesRecipient(sender),
    );
    const statedSender = participantById.get(records[peer.span].from);
    const incoming = senders.map((sender) => {
      const inferred = !hasOneAgent && sender.participant !== statedSender;
      return { ...messageFrom(spans, sender, peer.participant), inferred };
    });
    for (const handoff of incoming) handoffs.push(handoff);

    const received = incoming.length > 0 ? incoming : (lastReceived.get(peer.participant) ?? []);
    shareTokens(peer.tokens, received);
    lastReceived.set(peer.participant, received.slice(-1));

    const recipient = participantById.get(peer.to);
    if (recipient === undefined || recipient === peer.participant) continue;
    const outgoing = messageFrom(spans, peer, recipient);
    handoffs.push(outgoing);
    lastReceived.set(recipient, [outgoing]);
  }
  return handoffs;
}

export function findHandoffs(
  tree: SpanTree,
  participants: readonly Participant[],
  invocations: readonly Invocation[],
): Handoff[] {
  // A silent span is a wait for a person that ended without a message.
  const peers = invocations.filter(({ caller, span }) => !caller && !tree.records[span].silent);
  return [
    ...invocations.flatMap((invocation) => delegations(tree.spans, invocation)),
    ...turnTaking(tree, participants, peers),
  ].toSorted((a, b) => a.time - b.time);
}
