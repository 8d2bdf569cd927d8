import type { Play } from '../../../contract/play.ts';
import type { JointTransition } from '../shared/algorithm.ts';

/**
 * The teams that act in this step: pairs if the environment has partners, otherwise all agents together.
 * Members are in ascending order. A pair's id is its lower agent id, and the single team's id is 0.
 *
 * Frozen members are included because their actions affect the team's reward, so callers must not update
 * them. Teams whose members are all frozen are skipped.
 */
export function* activeTeams(
  play: Play,
  { action }: Pick<JointTransition, 'action'>,
  frozen: Uint8Array,
): Generator<{ members: readonly number[]; team: number }> {
  const acts = (agent: number): boolean => action[agent] >= 0;
  const canLearn = (agent: number): boolean => !frozen[agent];
  if (play.partner === null) {
    const all: number[] = [];
    for (let agent = 0; agent < action.length; agent++) if (acts(agent)) all.push(agent);
    if (all.some(canLearn)) yield { members: all, team: 0 };
    return;
  }
  for (let agent = 0; agent < action.length; agent++) {
    if (!acts(agent)) continue;
    const partner = play.partner(agent);
    const team = partner < 0 ? agent : Math.min(agent, partner);
    const actsAlone = partner < 0 || !acts(partner);
    // A pair is listed once, at its lower id.
    if (!actsAlone && agent >= partner) continue;
    const members = actsAlone ? [agent] : [agent, partner];
    if (members.some(canLearn)) yield { members, team };
  }
}

/** Upper bounds on the size of a team and on team ids. */
export const teamSize = (play: Play, n: number): number => (play.partner === null ? n : 2);
export const teamCount = (play: Play, n: number): number => (play.partner === null ? 1 : n);

/** The agent's id in the single team, or 0 or 1 in a pair. */
export function positionInTeam(play: Play, team: number, agent: number): number {
  if (play.partner === null) return agent;
  return agent === team ? 0 : 1;
}

/** The mean of the members' rewards, which equals their reward in a common-payoff game. */
export function teamReward(members: readonly number[], reward: Float64Array): number {
  let sum = 0;
  for (const agent of members) sum += reward[agent];
  return sum / members.length;
}
