/**
 * Each request of a monolith ends with a write, of which the other agents must hear. The lock holder either updates
 * them all, or sends a few random peers one bundle each, with every write that it knows and they lack. Writes then
 * spread as in push gossip, and copies are stale meanwhile. A bundle counts as delivered when the lock is taken.
 */
import type { Host } from '../../../contract/host.ts';
import { UPDATE } from './messages.ts';
import type { Copies, Copy, Deployment } from './state.ts';

/** With more agents, the writes of an even sample of them stand for all, which keeps the state linear in size. */
const MAX_WRITERS = 64;

const agentsPerWriter = (n: number): number => Math.ceil(n / MAX_WRITERS);
const countWriters = (n: number): number => Math.ceil(n / agentsPerWriter(n));
const countOthers = ({ n, down }: Host): number => n - down - 1;

/** Tells other agents of a write, from the time `from` on. Returns the seconds that this takes. */
export function sendUpdates(
  deployment: Deployment,
  holder: number,
  from: number,
  secondsEach: number,
): number {
  const { state, host, values, isPooled } = deployment;
  if (secondsEach === 0 || countOthers(host) <= 0) return 0;
  if (values.peers === 0) return updateAll(deployment, holder, from, secondsEach);
  // The workers of a pool are not told apart, so any instance may have made the write.
  const sender = isPooled ? drawLiveAgent(host, []) : holder;
  const peers = drawPeers(host, sender, values.peers);
  addWrite(state.copies, host, sender);
  let carried = 0;
  for (const peer of peers) carried += deliverBundle(state.copies, host, sender, peer);
  const seconds = secondsEach * ((1 - values.entryShare) * peers.length + values.entryShare * carried);
  if (!isPooled)
    for (const peer of peers) host.log?.recordMessage(sender, peer, from, from + seconds, UPDATE);
  return seconds;
}

function updateAll(
  { state, host, isPooled }: Deployment,
  holder: number,
  from: number,
  secondsEach: number,
): number {
  const seconds = secondsEach * countOthers(host);
  state.copies.deliveries += countOthers(host);
  if (host.log && !isPooled)
    for (let agent = 0; agent < host.n; agent++)
      if (agent !== holder && host.alive[agent])
        host.log.recordMessage(holder, agent, from, from + seconds, UPDATE);
  return seconds;
}

function drawLiveAgent(host: Host, excluded: readonly number[]): number {
  for (;;) {
    const agent = host.moduleRandom.below(host.n);
    if (host.alive[agent] && !excluded.includes(agent)) return agent;
  }
}

function drawPeers(host: Host, sender: number, wanted: number): number[] {
  const chosen = [sender];
  for (let i = 0; i < Math.min(wanted, countOthers(host)); i++) chosen.push(drawLiveAgent(host, chosen));
  return chosen.slice(1);
}

function copyOf({ byAgent }: Copies, n: number, agent: number): Copy {
  let copy = byAgent.get(agent);
  if (!copy) {
    copy = { counts: new Float64Array(countWriters(n)), timeSums: new Float64Array(countWriters(n)) };
    byAgent.set(agent, copy);
  }
  return copy;
}

function addWrite(copies: Copies, { n, now }: Host, agent: number): void {
  const writer = agent / agentsPerWriter(n);
  if (!Number.isInteger(writer)) return;
  const { counts, timeSums } = copyOf(copies, n, agent);
  counts[writer] += 1;
  timeSums[writer] += now;
  copies.writes += 1;
}

/** Merges the sender's copy into the peer's. Returns the number of writes that were new to the peer. */
function deliverBundle(copies: Copies, { n, now }: Host, sender: number, peer: number): number {
  const source = copyOf(copies, n, sender);
  const target = copyOf(copies, n, peer);
  let carried = 0;
  for (let writer = 0; writer < source.counts.length; writer++) {
    const news = source.counts[writer] - target.counts[writer];
    if (news <= 0) continue;
    carried += news;
    copies.delaySeconds += Math.max(0, news * now - (source.timeSums[writer] - target.timeSums[writer]));
    target.counts[writer] = source.counts[writer];
    target.timeSums[writer] = source.timeSums[writer];
  }
  copies.deliveries += carried;
  return (carried * n) / countWriters(n);
}

export function countMissingWrites({ byAgent, writes }: Copies, n: number, agent: number): number {
  const known = byAgent.get(agent)?.counts.reduce((sum, count) => sum + count, 0) ?? 0;
  return Math.round(((writes - known) * n) / countWriters(n));
}
