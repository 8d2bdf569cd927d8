// Tools for Byzantine behaviour. Byzantine agents collude and can sign for each other and for one client of
// their own. They cannot forge the signature of an honest agent or of any other client.

import { EQUIVOCATING, HONEST, type Host, LYING } from '../../../../contract/host.ts';
import { type Batch, createBatch } from './requests.ts';

/** The probability that an equivocating agent sends both versions of a message to every honest agent. */
const BOTH_TO_ALL_PROBABILITY = 0.3;
const FAKE_REQUEST_BYTES = 64;
/** A false result is too large by this offset, plus a random number below the spread. */
const FALSE_RESULT_OFFSET = 1_000_000;
const FALSE_RESULT_SPREAD = 100;

/**
 * Whether the protocol must simulate the agent's misbehaviour. The kernel handles silent and delaying agents.
 */
export const isMalicious = ({ byzantine }: Host, agent: number): boolean =>
  byzantine[agent] === EQUIVOCATING || byzantine[agent] === LYING;

/** The id of the adversary's client, which no real client has. */
export const adversaryClient = ({ n }: Host): number => -1 - n;

/**
 * A batch that no real client submitted. It is either signed by the adversary's own client (`authentic`) or
 * forged.
 */
export function createFakeBatch(host: Host, serial: number, agent: number, authentic: boolean): Batch {
  return createBatch([
    Object.freeze({
      client: adversaryClient(host),
      sequence: serial,
      command: `invented by agent ${agent}`,
      via: agent,
      submittedAt: host.now,
      bytes: FAKE_REQUEST_BYTES,
      authentic,
    }),
  ]);
}

/** Assigns each honest agent to half 0 or 1 at random. The halves differ in size by at most one. */
export function randomSplit({ n, chance, byzantine }: Host, agent: number): Uint8Array {
  const side = new Uint8Array(n);
  let count = 0;
  for (const other of chance.at(agent).permutation(n))
    if (byzantine[other] === HONEST) side[other] = count++ % 2;
  return side;
}

/**
 * Equivocates by calling `send` for each other agent and each version, 0 or 1, that it gets. An honest agent
 * gets the version of its `side`, and a Byzantine agent gets both. Sometimes everyone gets both.
 */
export function sendTwoVersions(
  host: Host,
  agent: number,
  side: Uint8Array,
  send: (to: number, version: number) => void,
): void {
  const sendsBothToAll = host.chance.at(agent).flip(BOTH_TO_ALL_PROBABILITY);
  for (let to = 0; to < host.n; to++) {
    if (to === agent) continue;
    if (host.byzantine[to] === HONEST && !sendsBothToAll) send(to, side[to]);
    else {
      send(to, 0);
      send(to, 1);
    }
  }
}

/** Like `randomSplit` but always the same, so that all Byzantine agents push each half the same way. */
export function fixedSplit({ n, byzantine }: Host): Uint8Array {
  const side = new Uint8Array(n);
  let count = 0;
  for (let agent = 0; agent < n; agent++) if (byzantine[agent] === HONEST) side[agent] = count++ % 2;
  return side;
}

/** The result that a replica reports to a client. A Byzantine replica reports a false one. */
export const corruptResult = (host: Host, agent: number, result: number): number =>
  isMalicious(host, agent)
    ? result + FALSE_RESULT_OFFSET + host.chance.at(agent).below(FALSE_RESULT_SPREAD)
    : result;
