/** Larger joint spaces are hashed (Sutton & Barto 2018, section 9.5.4). */
const MAX_ENTRIES = 65_536;

/**
 * COMA's centralized critic: a value table over a team's joint observations and actions. An entry is found by
 * a joint key, which combines one `memberKey` per member.
 *
 * If the table fits (`exact`), the key is a number in base states × actions + 1 with one digit per member.
 * Otherwise it is the XOR of the members' hashes, and colliding keys share a value.
 */
export interface Critic {
  states: number;
  actions: number;
  exact: boolean;
  /** Entries per team; 0 if hashed. */
  span: number;
  value: Float64Array;
}

/** An action-value critic, or a state-value critic if `actions` is 1. */
export function createCritic(states: number, actions: number, teams: number, members: number): Critic {
  let span = 1;
  for (let i = 0; i < members && span <= MAX_ENTRIES; i++) span *= states * actions + 1;
  const exact = span * teams <= MAX_ENTRIES;
  return {
    states,
    actions,
    exact,
    span: exact ? span : 0,
    value: new Float64Array(exact ? span * teams : MAX_ENTRIES),
  };
}

/**
 * A 32-bit hash of a member’s identity, observation and action, by rounds of xorshift and multiplication with
 * large odd constants.
 */
function hashMember(team: number, position: number, state: number, action: number): number {
  let x = Math.imul(team + 1, 0x9e3779b1) ^ Math.imul(position + 1, 0x85ebca6b);
  x = Math.imul(x ^ (x >>> 15) ^ (state + 1), 0x2c1b3c6d);
  x = Math.imul(x ^ (x >>> 13) ^ (action + 1), 0x297a2d39);
  return x ^ (x >>> 16);
}

/** One member’s contribution to the joint key. Swapping it for another takes constant time. */
export function memberKey(
  critic: Critic,
  team: number,
  position: number,
  state: number,
  action: number,
): number {
  if (!critic.exact) return hashMember(team, position, state, action);
  // The digit 0 is reserved for an absent member.
  let part = state * critic.actions + action + 1;
  for (let i = 0; i < position; i++) part *= critic.states * critic.actions + 1;
  return part;
}

/** Adds a `memberKey` to a joint key, which starts at 0. `removeKey` undoes it. */
export const addKey = (critic: Critic, key: number, part: number): number =>
  critic.exact ? key + part : key ^ part;

export const removeKey = (critic: Critic, key: number, part: number): number =>
  critic.exact ? key - part : key ^ part;

/** Where a team's joint key is stored in `value`. */
export const valueIndex = (critic: Critic, team: number, key: number): number =>
  critic.exact ? team * critic.span + key : (key >>> 0) % MAX_ENTRIES;
