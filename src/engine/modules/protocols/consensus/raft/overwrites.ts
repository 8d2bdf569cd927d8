// Observes the entries that followers delete (Figure 8), for the picture and a metric. No server reads this.

import { lastLogIndex, latestConfiguration, termAt } from './log.ts';
import { isQuorum, type Raft } from './rules.ts';

/** Call it before a follower replaces its entries from `index` onwards, the first with one of `newTerm`. */
export function recordOverwrite(raft: Raft, agent: number, index: number, newTerm: number): void {
  const { state } = raft;
  const { log } = state.servers[agent];
  // Whether a server has the same entry at index `at` as this follower has.
  const stores = (server: number, at: number): boolean =>
    termAt(state.servers[server].log, at) === termAt(log, at);

  const oldTerm = termAt(log, index);
  // Followers that replace the same entry share one record.
  if (state.lastOverwrite?.index !== index || state.lastOverwrite.oldTerm !== oldTerm) {
    const copies = state.servers.filter((_, server) => stores(server, index)).length;
    state.lastOverwrite = { index, oldTerm, newTerm, copies, servers: [] };
  }
  state.lastOverwrite.servers.push(agent);

  // An entry counts once, when it ceases to be on a majority.
  const configuration = latestConfiguration(log);
  for (let at = index; at <= lastLogIndex(log); at++) {
    const isOnMajority = isQuorum(raft, configuration, (voter) => stores(voter, at));
    if (!isOnMajority) return;
    const staysOnMajority = isQuorum(raft, configuration, (voter) => voter !== agent && stores(voter, at));
    if (!staysOnMajority) state.majorityOverwrites += 1;
  }
}
