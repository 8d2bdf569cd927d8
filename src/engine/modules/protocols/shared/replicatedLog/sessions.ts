// Client sessions, which make a retried command take effect only once (Ongaro's dissertation, section 6.3).

/** The sequence numbers that have been applied for one client. */
interface Session {
  /** All sequence numbers below this one have been applied. */
  appliedBelow: number;
  /** Those that have been applied after a gap. */
  appliedOutOfOrder: number[];
}

export type Sessions = Map<number, Session>;

/** A client command that has been submitted for ordering. Immutable. */
export interface ClientRequest {
  readonly command: unknown;
  /** The pair (client, sequence) identifies the command across retries. */
  readonly client: number;
  readonly sequence: number;
  /** The agent where the command was submitted, and the time in simulated seconds. */
  readonly via: number;
  readonly submittedAt: number;
  readonly bytes: number;
}

const DEFAULT_COMMAND_BYTES = 64;

/**
 * Wraps a command in a request. A command without `client` and `sequence` fields joins the submitting agent's
 * default session.
 */
export function createRequest(
  command: unknown,
  agent: number,
  now: number,
  nextSequence: Float64Array,
): ClientRequest {
  const declared: { client?: unknown; sequence?: unknown; bytes?: unknown } =
    typeof command === 'object' && command !== null ? command : {};
  const bytes = typeof declared.bytes === 'number' ? declared.bytes : DEFAULT_COMMAND_BYTES;
  // Default sessions have negative client ids, which cannot collide with declared ones.
  const { client, sequence } =
    typeof declared.client === 'number' && typeof declared.sequence === 'number'
      ? { client: declared.client, sequence: declared.sequence }
      : { client: -1 - agent, sequence: nextSequence[agent]++ };
  return Object.freeze({ command, client, sequence, via: agent, submittedAt: now, bytes });
}

/** 2³², which exceeds every sequence number. */
const SEQUENCE_RANGE = 4_294_967_296;

/** Packs (client, sequence) into one number, for use as a map key. */
export const requestKey = (client: number, sequence: number): number => client * SEQUENCE_RANGE + sequence;

export function wasApplied(
  sessions: ReadonlyMap<number, Session>,
  client: number,
  sequence: number,
): boolean {
  const session = sessions.get(client);
  return (
    session !== undefined && (sequence < session.appliedBelow || session.appliedOutOfOrder.includes(sequence))
  );
}

export function countApplied(sessions: Sessions, client: number): number {
  const session = sessions.get(client);
  return session ? session.appliedBelow + session.appliedOutOfOrder.length : 0;
}

/** Records a command as applied. Returns false for a duplicate. */
export function markApplied(sessions: Sessions, client: number, sequence: number): boolean {
  let session = sessions.get(client);
  if (session === undefined) {
    session = { appliedBelow: 0, appliedOutOfOrder: [] };
    sessions.set(client, session);
  }
  if (sequence < session.appliedBelow || session.appliedOutOfOrder.includes(sequence)) return false;
  if (sequence > session.appliedBelow) {
    session.appliedOutOfOrder.push(sequence);
    return true;
  }
  session.appliedBelow += 1;
  while (session.appliedOutOfOrder.length > 0) {
    const position = session.appliedOutOfOrder.indexOf(session.appliedBelow);
    if (position < 0) break;
    session.appliedOutOfOrder.splice(position, 1);
    session.appliedBelow += 1;
  }
  return true;
}

export function copySessions(sessions: Sessions): Sessions {
  const copy: Sessions = new Map();
  for (const [client, { appliedBelow, appliedOutOfOrder }] of sessions)
    copy.set(client, { appliedBelow, appliedOutOfOrder: appliedOutOfOrder.slice() });
  return copy;
}
