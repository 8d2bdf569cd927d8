/**
 * Reads Claude Code's session logs. Before `claudeSession.ts` makes spans, three kinds of copy are dropped:
 * - A resumed session repeats lines with the same `uuid`.
 * - A side question or a compaction (an aside) copies the conversation under an `agentId` of its own.
 * - A continued or forked session copies it under a new `sessionId`.
 * A line with `isSidechain` belongs to a subagent. `claudeTeams.ts` moves teammates' sessions into their lead's.
 */

import { asObject, asString, asTime, getOrCreate, type JsonObject } from '../../values.ts';
import type { Warnings } from '../../warnings.ts';
import { matchingObjects, type Reader } from '../reader.ts';
import { Session } from './claudeSession.ts';
import { joinTeams } from './claudeTeams.ts';

/** Matches the `agentId` of an aside. */
const ASIDE_ID = /^(?:aside_question|acompact)-/;

/** Identifies a model's reply across sessions. Without a request id, as behind a proxy, message ids may repeat. */
function replyKey({ type, message, requestId, timestamp }: JsonObject): string | undefined {
  const id = type === 'assistant' && asString(asObject(message).id);
  return id ? `${id} ${asString(requestId ?? timestamp)}` : undefined;
}

/** A reply that occurs in several sessions is kept only in the one that ended first. */
function dropCopiesAcrossSessions(lines: readonly JsonObject[], warnings: Warnings): JsonObject[] {
  // The lines are in order of time, so a session's end is the index of its last line.
  const lastLines = new Map(lines.map(({ sessionId }, index) => [sessionId, index]));
  const endOf = ({ sessionId }: JsonObject): number => lastLines.get(sessionId) ?? 0;
  const keys = lines.map(replyKey);
  // By reply, the end of the session that it counts for.
  const earliestEnds = new Map<string, number>();
  for (const [index, key] of keys.entries())
    if (key) earliestEnds.set(key, Math.min(endOf(lines[index]), earliestEnds.get(key) ?? Infinity));
  const isCopy = keys.map((key, index) => key !== undefined && earliestEnds.get(key) !== endOf(lines[index]));
  const lastCopyIndex = new Map<unknown, number>();
  for (const [index, { sessionId }] of lines.entries())
    if (isCopy[index]) lastCopyIndex.set(sessionId, index);
  warnings.count('Sessions that repeat the history of another, which is counted once', lastCopyIndex.size);
  return lines.filter(({ sessionId, isSidechain }, index) => {
    if (keys[index] || isSidechain) return !isCopy[index];
    // Other lines have no key, and count as copies up to the session's last copied reply.
    return index > (lastCopyIndex.get(sessionId) ?? -1);
  });
}

const isAside = ({ agentId }: JsonObject): boolean => ASIDE_ID.test(asString(agentId) ?? '');

/** Drops an aside's lines up to its last copy of a reply, which keeps its message id but not its other ids. */
function dropCopiesInAsides(lines: readonly JsonObject[]): JsonObject[] {
  const replyIdOf = ({ type, message }: JsonObject): unknown => type === 'assistant' && asObject(message).id;
  const replies = new Set(lines.filter((line) => !isAside(line)).map(replyIdOf));
  const lastCopyIndex = new Map<unknown, number>();
  for (const [index, line] of lines.entries())
    if (isAside(line) && replyIdOf(line) && replies.has(replyIdOf(line)))
      lastCopyIndex.set(line.agentId, index);
  return lines.filter(({ agentId }, index) => index > (lastCopyIndex.get(agentId) ?? -1));
}

/**
 * A line without a timestamp takes that of the line before it. At equal times, subagents and teammates come first, so
 * that a report is sent before it is received.
 */
function sortByTime(lines: Iterable<JsonObject>): JsonObject[] {
  let previous = 0;
  const timed = Array.from(lines, (line) => {
    previous = asTime(line.timestamp) || previous;
    const isMain = !line.isSidechain && !line.agentId && !line.agentName;
    return { line, time: previous, rank: Number(isMain) };
  });
  return timed.toSorted((a, b) => a.time - b.time || a.rank - b.rank).map(({ line }) => line);
}

export const claudeCode: Reader = {
  format: 'claude-code',
  matches: (line) => typeof line.sessionId === 'string' && typeof line.uuid === 'string' && 'type' in line,
  *read(files, warnings) {
    const linesByUuid = new Map<unknown, JsonObject>();
    const paths = new Map<unknown, string>();
    for (const [line, { path }] of matchingObjects(files, claudeCode)) {
      // An aside's copy never replaces the original line, and a subagent's file (a sidechain) never the main file.
      if (!isAside(line) || !linesByUuid.has(line.uuid)) linesByUuid.set(line.uuid, line);
      if (!line.isSidechain || !paths.has(line.sessionId)) paths.set(line.sessionId, path);
    }

    const sessions = new Map<string, Session>();
    const ordered = sortByTime(linesByUuid.values());
    const originals = dropCopiesAcrossSessions(dropCopiesInAsides(ordered), warnings);
    for (const line of joinTeams(originals, warnings))
      getOrCreate(sessions, String(line.sessionId), () => new Session()).add(line);
    for (const [id, session] of sessions) yield { ...session.finish(id, warnings), file: paths.get(id) };
  },
};
