import type { Channel } from '../../../contract/channel.ts';
import type { Entry } from '../../../contract/entry.ts';
import { type Host, NO_AGENT } from '../../../contract/host.ts';

/** Saved scenarios can target a role by a former name. Each maps to its current names. */
const RENAMED_ROLES = new Map<string, readonly string[]>([
  ['infective', ['infected', 'informed']],
  ['removed', ['recovered']],
  ['leans to 0', ['prefers 0']],
  ['leans to 1', ['prefers 1']],
  ['traitor', ['Byzantine']],
  ['has not heard', ['uninformed']],
  ['has heard', ['informed']],
  ['behind', ['stale']],
  ['complete', ['up to date']],
  ['down, unnoticed', ['down, undetected']],
  ['susceptible', ['uninformed']],
  ['traitorous leader', ['Byzantine leader']],
  ['none yet', ['undecided']],
  ['has the latest write', ['up to date']],
  ['traitorous primary', ['Byzantine primary']],
  ['outside', ['detached']],
  ['inner', ['internal']],
  ['falsely held dead', ['falsely declared dead']],
  ['at work', ['computing']],
  ['learns', ['learning']],
  ['learns no more', ['frozen']],
  ['explores no more', ['greedy']],
  ['neither learns nor explores', ['frozen and greedy']],
  ['just heard', ['newly informed']],
  ['knows', ['informed']],
  ['free', ['idle']],
  ['reviews an honest payment', ['reviewing legitimate']],
  ['reviews a fraud', ['reviewing fraud']],
  ['on its way', ['en route']],
  ['works', ['busy']],
  ['waits for its plan’s job', ['waiting for scheduled job']],
  ['sits out', ['unpaired']],
  ['reviews a harmless item', ['reviewing benign item']],
  ['reviews a harmful item', ['reviewing harmful item']],
  ['reviews what is gone', ['reviewing expired item']],
  ['first, scores on the left', ['player 1 (scores left)']],
  ['second, scores on the right', ['player 2 (scores right)']],
  ['without', ['no ball']],
  ['gives an opinion', ['consulting']],
  ['chooses the game', ['player 1 (chooses)']],
  ['follows', ['player 2']],
  ['serves', ['serving']],
  ['takes part', ['active']],
  ['left out', ['quarantined']],
  ['does nothing', ['no action']],
  ['a later action', ['other action']],
]);

/** What systems call the agent that directs the others. */
export const LEADING_ROLES = ['leader', 'orchestrator', 'primary', 'coordinator', 'commander', 'server'];

const withCurrentNames = (roles: readonly string[]): string[] =>
  roles.flatMap((role) => [role, ...(RENAMED_ROLES.get(role) ?? [])]);

/** Whether any agent can ever have one of these roles. */
export function hasRole(
  modules: readonly (Entry & { channels?: readonly Pick<Channel, 'categories'>[] })[],
  roles: readonly string[],
): boolean {
  const known = modules.flatMap(({ channels = [] }) => channels.flatMap(({ categories = [] }) => categories));
  return withCurrentNames(roles).some((name) => known.includes(name));
}

/** The agents that currently have the first of these roles that any has. A role may go by a former name. */
export function agentsInRole(host: Host, roles: readonly string[]): number[] {
  for (const name of withCurrentNames(roles)) {
    const agents = host.inRole(name);
    if (agents.length > 0) return agents;
  }
  return [];
}

/** Whether the run has one of these roles, but no agent holds any of them now, as during an election. */
export const isVacant = (host: Host, roles: readonly string[]): boolean =>
  withCurrentNames(roles).some((name) => host.knowsRole?.(name)) && agentsInRole(host, roles).length === 0;

const MIN_CHECK_SECONDS = 0.001;
/** Checks become rarer as a wait grows, so that a role that is never filled costs little work. */
const CHECK_SHARE_OF_WAIT = 0.02;

/**
 * Sets the timer at which a fault checks a vacant role again. At first that is after half a message's latency.
 * The timer's value is the time waited by then, to pass back as `waitedSeconds`.
 */
export function awaitRole(host: Host, timer: number, waitedSeconds: number): void {
  const seconds = Math.max(
    MIN_CHECK_SECONDS,
    host.expectedLatencySeconds / 2,
    CHECK_SHARE_OF_WAIT * waitedSeconds,
  );
  host.after(NO_AGENT, timer, seconds, waitedSeconds + seconds);
}
