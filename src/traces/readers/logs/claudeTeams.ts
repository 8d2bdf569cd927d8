/**
 * Joins a Claude Code team whose members ran in panes of their own. Such a teammate writes a top-level session, which
 * only its name and that of its team connect with the lead's:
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

const isTeammateLine = ({ agentName, teamName, isSidechain }: JsonObject): boolean =>
  Boolean(agentName && teamName) && agentName !== TEAM_LEAD && !isSidechain;

const memberKey = (name: unknown, team: unknown): string => JSON.stringify([name, team]);

/** By the id of a teammate's session, the lead's line that confirms its launch. */
function findSpawns(lines: readonly JsonObject[], warnings: Warnings): Map<unknown, JsonObject> {
  const spawnLines = lines.filter(isSpawn);
  const leads = new Set(spawnLines.map(({ sessionId }) => sessionId));
  const byMember = group(spawnLines, ({ toolUseResult, teamName }) => {
    const { name, team_name = teamName } = asObject(toolUseResult);
    return memberKey(name, team_name);
  });
  const spawns = new Map<unknown, JsonObject>();
  for (const [id, [first]] of group(lines.filter(isTeammateLine), ({ sessionId }) => sessionId)) {
    if (leads.has(id)) continue;
    const candidates = byMember.get(memberKey(first.agentName, first.teamName)) ?? [];
    // Another run may use the same names.
    const spawn = least(candidates, ({ timestamp }) => Math.abs(asTime(timestamp) - asTime(first.timestamp)));
    if (spawn) spawns.set(id, spawn);
    else warnings.count('Teammates read as runs of their own because their lead’s log is missing');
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
