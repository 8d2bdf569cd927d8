/**
 * Reads Claude Code's session logs. Resumed and forked sessions repeat earlier lines, so those are dropped before
 * `claudeSession.ts` turns the rest into spans.
 */

import { asObject, asString, asTime, getOrCreate, type JsonObject } from '../../values.ts';
import type { Warnings } from '../../warnings.ts';
import { matchingObjects, type Reader } from '../reader.ts';
import { Session } from './claudeSession.ts';

/** The id of a side question or a compaction. Its log may begin with a copy of the conversation. */
const FORK_ID = /^(?:aside_question|acompact)-/;

/** Identifies a model's reply across sessions. Without a request id, as behind a proxy, message ids may repeat. */
function replyKey({ type, message, requestId, timestamp }: JsonObject): string | undefined {
  const id = type === 'assistant' && asString(asObject(message).id);
  return id ? `${id} ${asString(requestId ?? timestamp)}` : undefined;
}

/** A continued or forked session copies earlier lines under new ids. They count for the session that ended first. */
function dropCopiedHistory(lines: readonly JsonObject[], warnings: Warnings): JsonObject[] {
  // The lines are in order of time, so a session's end is the index of its last line.
  const lastLines = new Map(lines.map(({ sessionId }, index) => [sessionId, index]));
  const endOf = ({ sessionId }: JsonObject): number => lastLines.get(sessionId) ?? 0;
  const keys = lines.map(replyKey);
  // By reply, the end of the session that it counts for.
  const earliestEnds = new Map<string, number>();
  for (const [index, key] of keys.entries())
    if (key) earliestEnds.set(key, Math.min(endOf(lines[index]), earliestEnds.get(key) ?? Infinity));
  const isCopy = keys.map((key, index) => key !== undefined && earliestEnds.get(key) !== endOf(lines[index]));
  const lastCopies = new Map<unknown, number>();
  for (const [index, { sessionId }] of lines.entries()) if (isCopy[index]) lastCopies.set(sessionId, index);
  warnings.count('Sessions that repeat the history of another, which is counted once', lastCopies.size);
  return lines.filter(({ sessionId, isSidechain }, index) => {
    if (keys[index] || isSidechain) return !isCopy[index];
    // Other lines have no key, and count as copies up to the session's last copied reply.
    return index > (lastCopies.get(sessionId) ?? -1);
  });
}

const isFork = ({ agentId }: JsonObject): boolean => FORK_ID.test(asString(agentId) ?? '');

/** Drops a fork's lines up to its last copy of a reply, which keeps its message id but not its other ids. */
function dropForkedHistory(lines: readonly JsonObject[]): JsonObject[] {
  const replyOf = ({ type, message }: JsonObject): unknown => type === 'assistant' && asObject(message).id;
  const replies = new Set(lines.filter((line) => !isFork(line)).map(replyOf));
  const lastCopies = new Map<unknown, number>();
  for (const [index, line] of lines.entries())
    if (isFork(line) && replyOf(line) && replies.has(replyOf(line))) lastCopies.set(line.agentId, index);
  return lines.filter(({ agentId }, index) => index > (lastCopies.get(agentId) ?? -1));
}

/** A line without a timestamp takes that of the line before it. */
function sortByTime(lines: Iterable<JsonObject>): JsonObject[] {
  let previous = 0;
  const timed = Array.from(lines, (line) => {
    previous = asTime(line.timestamp) || previous;
    return { line, time: previous };
  });
  return timed.toSorted((a, b) => a.time - b.time).map(({ line }) => line);
}

export const claudeCode: Reader = {
  format: 'claude-code',
  matches: (line) => typeof line.sessionId === 'string' && typeof line.uuid === 'string' && 'type' in line,
  *read(files, warnings) {
    // A resumed session repeats the lines of the one it continues.
    const lines = new Map<unknown, JsonObject>();
    const paths = new Map<unknown, string>();
    for (const [line, { path }] of matchingObjects(files, claudeCode)) {
      // A fork's copy never replaces the original line, and a subagent's file (a sidechain) never the main file.
      if (!isFork(line) || !lines.has(line.uuid)) lines.set(line.uuid, line);
      if (!line.isSidechain || !paths.has(line.sessionId)) paths.set(line.sessionId, path);
    }

    const sessions = new Map<string, Session>();
    const ordered = sortByTime(lines.values());
    for (const line of dropCopiedHistory(dropForkedHistory(ordered), warnings))
      getOrCreate(sessions, String(line.sessionId), () => new Session()).add(line);
    for (const [id, session] of sessions) yield { ...session.finish(id, warnings), file: paths.get(id) };
  },
};
