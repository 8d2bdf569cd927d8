/** Sharing of observations: an agent tells the others what it sees (a sighting), which extends what they observe. */
import type { Host } from '../../../contract/host.ts';
import type { Play } from '../../../contract/play.ts';
import { SHARING_RULES } from './rules.ts';
import { shouldLie } from './lies.ts';
import { sendItem, type SendWindow } from './sendWindow.ts';

/** A peer's sighting is ignored once it is older than this many steps. */
const MAX_SIGHTING_AGE = 2;
const SIGHTING_BYTES = 8;
/** A sighting is a number from the environment (see `Sights`), such as the cell of a prey, or else this. */
const NO_SIGHTING = -1;

/** The latest sighting that each agent has received from a peer. */
export interface PeerSightings {
  sighting: Int32Array;
  /** The step of each sighting, or -Infinity if there is none. */
  step: Float64Array;
}

export type Sighting = Readonly<{ sighting: number; step: number }>;

export const createPeerSightings = (n: number): PeerSightings => ({
  sighting: new Int32Array(n).fill(NO_SIGHTING),
  step: new Float64Array(n).fill(-Infinity),
});

/** The agent's observation, combined with a recent peer sighting if the environment supports that. */
export function observe(sightings: PeerSightings | null, play: Play, agent: number, time: number): number {
  if (sightings === null || play.sights === null) return play.observe(agent);
  const isFresh = time - sightings.step[agent] <= MAX_SIGHTING_AGE;
  return play.sights.senseWith(agent, isFresh ? sightings.sighting[agent] : NO_SIGHTING);
}

/** Shares what the agent sees, if anything (Tan 1993, case 1). A lying agent reports a random sighting. */
export function shareSighting(window: SendWindow, host: Host, play: Play, agent: number, time: number): void {
  if (play.sights === null) return;
  const actual = play.sights.sighting(agent);
  if (actual < 0) return;
  const sighting = shouldLie(host, agent) ? host.chance.at(agent).below(play.sights.count()) : actual;
  host.log?.followed(agent, SHARING_RULES.sendSighting);
  sendItem(window, host, agent, { sighting, step: time }, SIGHTING_BYTES);
}

/** Stores a sighting unless the agent has a newer one. Returns whether it was stored. */
export function acceptSighting(
  sightings: PeerSightings,
  agent: number,
  { sighting, step }: Sighting,
): boolean {
  if (step < sightings.step[agent]) return false;
  sightings.sighting[agent] = sighting;
  sightings.step[agent] = step;
  return true;
}

/** Called when an episode ends, because its sightings do not apply to the next one. */
export function clearSighting(sightings: PeerSightings, agent: number): void {
  sightings.sighting[agent] = NO_SIGHTING;
  sightings.step[agent] = -Infinity;
}
