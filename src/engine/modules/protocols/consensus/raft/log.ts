/** Kinds of log entry. */
export const COMMAND_ENTRY = 0;
export const NO_OP_ENTRY = 1;
export const CONFIGURATION_ENTRY = 2;

/** A log entry. Immutable, and shared by all servers that store it. */
export interface Entry {
  readonly term: number;
  readonly kind: number;
  /** A client command, or a Configuration. */
  readonly command: unknown;
  /** The client session and sequence number, which detect duplicates (dissertation, section 6.3). */
  readonly client: number;
  readonly sequence: number;
  /** The agent where the command was submitted. */
  readonly via: number;
  /** In simulated seconds. */
  readonly submittedAt: number;
  readonly bytes: number;
}

/**
 * The voting servers. During joint consensus `newVoters` is not empty, and both sets must agree (section 6).
 */
export interface Configuration {
  readonly voters: readonly number[];
  readonly newVoters: readonly number[];
}

/** Indices start at 1. Entries up to `baseIndex` have been compacted into a snapshot. */
export interface Log {
  baseIndex: number;
  baseTerm: number;
  entries: Entry[];
  /** Configuration entries in ascending order. The first may precede `baseIndex`. */
  configurations: { index: number; configuration: Configuration }[];
  /** The lowest index written since the last invariant check, or Infinity. */
  firstUncheckedIndex: number;
}

export const createLog = (configuration: Configuration): Log => ({
  baseIndex: 0,
  baseTerm: 0,
  entries: [],
  configurations: [{ index: 0, configuration }],
  firstUncheckedIndex: Infinity,
});

export const lastLogIndex = (log: Log): number => log.baseIndex + log.entries.length;

export const lastLogTerm = (log: Log): number =>
  log.entries.length === 0 ? log.baseTerm : log.entries[log.entries.length - 1].term;

/** The term of an entry, or -1 if the index is before `baseIndex` or past the end. */
export function termAt(log: Log, index: number): number {
  if (index === log.baseIndex) return log.baseTerm;
  const offset = index - log.baseIndex - 1;
  return offset >= 0 && offset < log.entries.length ? log.entries[offset].term : -1;
}

/** The entry at an index after `baseIndex`, or undefined. */
export const entryAt = (log: Log, index: number): Entry | undefined =>
  index > log.baseIndex ? log.entries[index - log.baseIndex - 1] : undefined;

/**
 * The last index up to which the log already contains `entries`, which follow `prevLogIndex`. Compacted
 * entries count as matching.
 */
export function lastMatchingIndex(log: Log, prevLogIndex: number, entries: readonly Entry[]): number {
  let index = prevLogIndex;
  for (const { term } of entries) {
    if (index + 1 > log.baseIndex && termAt(log, index + 1) !== term) break;
    index += 1;
  }
  return index;
}

export function append(log: Log, entry: Entry): void {
  log.entries.push(entry);
  const index = lastLogIndex(log);
  if (index < log.firstUncheckedIndex) log.firstUncheckedIndex = index;
  if (entry.kind === CONFIGURATION_ENTRY)
    log.configurations.push({ index, configuration: entry.command as Configuration });
}

/** Deletes all entries after `index`. */
export function truncate(log: Log, index: number): void {
  if (index >= lastLogIndex(log)) return;
  log.entries.length = Math.max(0, index - log.baseIndex);
  if (index + 1 < log.firstUncheckedIndex) log.firstUncheckedIndex = index + 1;
  const { configurations } = log;
  // Deleting a configuration entry restores the configuration before it.
  while (configurations.length > 1 && configurations[configurations.length - 1].index > index)
    configurations.pop();
}

/** Discards the entries up to `index`, which a snapshot covers. */
export function compact(log: Log, index: number): void {
  if (index <= log.baseIndex) return;
  log.baseTerm = termAt(log, index);
  log.entries.splice(0, index - log.baseIndex);
  log.baseIndex = index;
  const { configurations } = log;
  // The last compacted configuration is kept, because it is still in effect at `index`.
  while (configurations.length > 1 && configurations[1].index <= index) configurations.shift();
}

/** A server always uses the latest configuration in its log, whether or not it is committed (section 6). */
export const latestConfiguration = (log: Log): Configuration =>
  log.configurations[log.configurations.length - 1].configuration;

export const isVoter = ({ voters, newVoters }: Configuration, agent: number): boolean =>
  voters.includes(agent) || newVoters.includes(agent);

/** The configuration in effect at `index`. */
export function configurationAt({ configurations }: Log, index: number): Configuration {
  let i = configurations.length - 1;
  while (i > 0 && configurations[i].index > index) i -= 1;
  return configurations[i].configuration;
}
