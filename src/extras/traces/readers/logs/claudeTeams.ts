/**
 * Joins a Claude Code team whose members ran in panes of their own. Such a teammate writes a top-level session, which
 * only its name, and in most logs that of its team, connect with the lead's:
 *
 *   {"sessionId": "lead", "toolUseResult": {"status": "teammate_spawned", "name": "scout", "team_name": "atlas"}, …}
 *   {"sessionId": "own", "agentName": "scout", "teamName": "atlas", …}
 */
import { group, least } from 'd3';
import { asObject, asObjects, asString, asTime, type JsonObject } from '../../values.ts';
import type { Warnings } from '../../warnings.ts';
import { TEAM_LEAD } from './claudeLinks.ts';

const isSpawn = ({ toolUseResult }: JsonObject): boolean =>
  asObject(toolUseResult).status === 'teammate_spawned';

const isTeammateLine = ({ agentName, isSidechain }: JsonObject): boolean =>
  Boolean(agentName) && agentName !== TEAM_LEAD && !isSidechain;

const secondsBetween = (a: JsonObject, b: JsonObject): number =>
  Math.abs(asTime(a.timestamp) - asTime(b.timestamp));

/** A user can name any session. Without a team's name, it is a teammate's only if it starts this soon after a launch. */
const MAX_LAUNCH_SECONDS = 600;

/** Whether a spawn of the right name started the session whose first line is `first`. */
function isSpawnOf(spawn: JsonObject, first: JsonObject): boolean {
  const { team_name: team = spawn.teamName } = asObject(spawn.toolUseResult);
  return team && first.teamName
    ? team === first.teamName
    : secondsBetween(spawn, first) <= MAX_LAUNCH_SECONDS;
}

/** By the id of a teammate's session, the lead's line that confirms its launch. */
function findSpawns(lines: readonly JsonObject[], warnings: Warnings): Map<unknown, JsonObject> {
  const spawnLines = lines.filter(isSpawn);
  const leads = new Set(spawnLines.map(({ sessionId }) => sessionId));
  const byName = group(spawnLines, ({ toolUseResult }) => asObject(toolUseResult).name);
  const spawns = new Map<unknown, JsonObject>();
  for (const [id, [first]] of group(lines.filter(isTeammateLine), ({ sessionId }) => sessionId)) {
    if (leads.has(id)) continue;
    const candidates = (byName.get(first.agentName) ?? []).filter((line) => isSpawnOf(line, first));
    // Another run may use the same names.
    const spawn = least(candidates, (line) => secondsBetween(line, first));
    if (spawn) spawns.set(id, spawn);
    else if (first.teamName)
      warnings.count('Teammates read as runs of their own because their lead’s log is missing');
  }
  return spawns;
}

/** Rewrites each teammate's lines as those of a subagent of its lead, with the id of the tool call that started it. */
export function joinTeams(lines: readonly JsonObject[], warnings: Warnings): JsonObject[] {
  const spawns = findSpawns(lines, warnings);
  return lines.map((line) => {
    const spawn = spawns.get(line.sessionId);
    if (!spawn) return line;
    const launchId = asString(asObjects(asObject(spawn.message).content).at(0)?.tool_use_id);
    // A teammate's own subagents keep their ids.
    const agentId = line.isSidechain ? line.agentId : (launchId ?? line.sessionId);
    return { ...line, sessionId: spawn.sessionId, agentId };
  });
}
