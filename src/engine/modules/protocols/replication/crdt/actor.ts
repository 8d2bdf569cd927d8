/**
 * An actor is one incarnation of an agent. An agent that loses its disk rejoins as a new actor. Under its old
 * identity it would count from zero again, and a merge would hide its new updates behind its old ones.
 */

/** 2³², which exceeds every agent's index. An actor is agent + wipes × INCARNATION_STRIDE. */
export const INCARNATION_STRIDE = 4_294_967_296;

/** The identity under which an agent rejoins after losing its disk. */
export const nextIncarnation = (actor: number): number => actor + INCARNATION_STRIDE;

/** The agent's index, with the number of wipes if there were any. */
export function formatActor(actor: number): string {
  const wipes = Math.floor(actor / INCARNATION_STRIDE);
  return wipes === 0 ? String(actor) : `${actor % INCARNATION_STRIDE} (after wipe ${wipes})`;
}
