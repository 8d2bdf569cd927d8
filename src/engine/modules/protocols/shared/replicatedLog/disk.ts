// A simulated disk for persistent state. A server changes its state in memory at once and records how to undo
// the change. Until the write is synced, outgoing messages are held back and a crash rolls the change back.

import type { Host } from '../../../../contract/host.ts';
import { choice, number, percentage, type ValuesOf } from '../../../../contract/params.ts';

/** Disk parameters, shared by Raft and Multi-Paxos. */
export const diskParams = {
  diskSeconds: number({
    label: 'Disk write latency',
    help: 'Mean time to persist a write. A server replies only afterwards, and a crash loses unwritten data.',
    words: 'fsync, write-ahead log, WAL',
    default: 0,
    min: 0,
    max: 10,
    step: 0.001,
    unit: 's',
    live: true,
  }),
  diskLaw: choice({
    label: 'Disk latency distribution',
    help: 'Whether disk write latency is fixed or random.',
    default: 'constant',
    options: [
      { value: 'constant', label: 'Constant' },
      { value: 'exponential', label: 'Exponential' },
    ],
    live: true,
  }),
  diskCached: percentage({
    label: 'Cached writes',
    help: 'Percentage of writes that a durable cache completes instantly.',
    default: 0,
    live: true,
  }),
};

/** Index of the disk timer. It must be the same in every protocol that has a disk. */
const DISK_TIMER = 3;

/** A message that is held back until all earlier writes are synced. */
interface DeferredMessage {
  readonly to: number;
  readonly kind: number;
  readonly value: number;
  readonly payload: unknown;
  readonly bytes: number;
}

/** The unsynced writes of one server. With zero latency there are never any. */
export interface Disk<Undo> {
  /** Oldest first. Each has the undo record that a crash applies and the messages that wait for it. */
  pendingWrites: { readonly undo: Undo; readonly deferred: DeferredMessage[] }[];
  /** Number of writes in the current sync, or 0 if the disk is idle. Later writes share the next sync. */
  syncing: number;
  /** When the current sync started, in simulated seconds. */
  syncStartedAt: number;
}

export const createDisk = <Undo>(): Disk<Undo> => ({ pendingWrites: [], syncing: 0, syncStartedAt: -1 });

/** What the disk functions need from a protocol. */
export interface DiskContext<Undo> {
  readonly host: Host;
  readonly values: ValuesOf<typeof diskParams>;
  readonly state: { readonly servers: readonly { readonly disk: Disk<Undo> }[] };
  readonly rules: DiskRules;
  /** Delivers a message that a server sent to itself. */
  receive(protocol: this, to: number, from: number, kind: number, value: number, payload: unknown): void;
}

export interface DiskRules {
  /** Whether a kind of message waits until persistent state is on stable storage. */
  waitsForDisk(kind: number): boolean;
}

/** Call before changing persistent state. `createUndo` captures the values about to be replaced. */
export function beginWrite<Undo>(protocol: DiskContext<Undo>, agent: number, createUndo: () => Undo): void {
  const { host, values, state } = protocol;
  const { disk } = state.servers[agent];
  if (values.diskSeconds === 0 && disk.pendingWrites.length === 0) return;
  disk.pendingWrites.push({ undo: createUndo(), deferred: [] });
  if (disk.syncing === 0) startSync(protocol, agent);
  // Writes made at the same instant share one sync.
  else if (disk.syncStartedAt === host.now) disk.syncing += 1;
}

function startSync<Undo>({ host, values, state }: DiskContext<Undo>, agent: number): void {
  const { disk } = state.servers[agent];
  disk.syncing = disk.pendingWrites.length;
  disk.syncStartedAt = host.now;
  host.after(agent, DISK_TIMER, sampleSyncSeconds(host, values, agent));
}

function sampleSyncSeconds(host: Host, values: ValuesOf<typeof diskParams>, agent: number): number {
  const { diskSeconds, diskLaw, diskCached } = values;
  if (diskSeconds === 0) return 0;
  const chance = host.chance.at(agent);
  if (diskCached > 0 && chance.uniform() < diskCached) return 0;
  return diskLaw === 'constant' ? diskSeconds : chance.exponential(diskSeconds);
}

/**
 * Sends a message once the sender's pending writes are synced; a crash before then drops it. A server can
 * send to itself, bypassing the network, to learn that its writes are durable.
 */
export function sendAfterSync<Undo>(
  protocol: DiskContext<Undo>,
  from: number,
  to: number,
  kind: number,
  value: number,
  payload: unknown,
  bytes = 0,
): void {
  const { pendingWrites } = protocol.state.servers[from].disk;
  if (pendingWrites.length > 0 && (to === from || protocol.rules.waitsForDisk(kind)))
    pendingWrites[pendingWrites.length - 1].deferred.push({ to, kind, value, payload, bytes });
  else if (to === from) protocol.receive(protocol, to, from, kind, value, payload);
  else protocol.host.route(from, to, kind, value, payload, bytes);
}

/** Completes the current sync, starts the next and releases the messages that were waiting. */
export function onDiskSynced<Undo>(protocol: DiskContext<Undo>, agent: number): void {
  const { disk } = protocol.state.servers[agent];
  const syncedWrites = disk.pendingWrites.splice(0, disk.syncing);
  disk.syncing = 0;
  if (disk.pendingWrites.length > 0) startSync(protocol, agent);
  for (const { deferred } of syncedWrites)
    for (const { to, kind, value, payload, bytes } of deferred)
      if (to === agent) protocol.receive(protocol, to, agent, kind, value, payload);
      else protocol.host.route(agent, to, kind, value, payload, bytes);
}

/** Call on a crash. Returns the undo records of the unsynced writes, newest first. */
export function discardPendingWrites<Undo>({ host, state }: DiskContext<Undo>, agent: number): Undo[] {
  const { pendingWrites } = state.servers[agent].disk;
  if (pendingWrites.length > 0)
    host.note('lost write', `Agent ${agent} loses its unflushed disk writes.`, agent, 'bad');
  return pendingWrites.map(({ undo }) => undo).reverse();
}
