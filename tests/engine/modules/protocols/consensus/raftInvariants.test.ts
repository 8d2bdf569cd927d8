import { expect, it } from 'vitest';
import {
  append,
  type Entry,
  truncate,
} from '../../../../../src/engine/modules/protocols/consensus/raft/log.ts';
import {
  LEADER,
  markForCheck,
  type Server,
  type State,
} from '../../../../../src/engine/modules/protocols/consensus/raft/state.ts';
import { Script } from '../script.ts';

// Leader 0 has two entries, of which it has committed the first. Server 1 has only stored that one, and server 2 none.
it.each<[invariant: string, fault: string, agent: number, (server: Server, first: Entry) => unknown]>([
  ['Election safety', 'a second leader', 1, (server) => Object.assign(server, { role: LEADER })],
  [
    'Leader completeness',
    'a leader without a committed entry',
    2,
    (server) => Object.assign(server, { role: LEADER, currentTerm: 2 }),
  ],
  ['Leader append-only', 'a removed entry', 0, ({ log }) => truncate(log, 1)],
  ['Leader append-only', 'a replaced entry', 0, ({ log }, first) => log.entries.fill(first)],
  ['Log matching', 'another client’s command', 2, ({ log }, first) => append(log, { ...first, client: 9 })],
  ['Log matching', 'a falling term', 1, ({ log }, first) => append(log, { ...first, term: 0 })],
  ['Durability', 'a commit by one server', 0, (server) => Object.assign(server, { commitIndex: 2 })],
  ['State machine safety', 'a commit taken back', 0, (server) => Object.assign(server, { commitIndex: 0 })],
  [
    'State machine safety',
    'a commit beyond the log',
    1,
    (server) => Object.assign(server, { commitIndex: 2 }),
  ],
  [
    'State machine safety',
    'an entry applied early',
    0,
    (server) => Object.assign(server, { lastApplied: 2 }),
  ],
])('%s alone is violated by %s', (invariant, _fault, agent, corrupt) => {
  const raft = new Script<State>({ id: 'raft', leaderAtStart: 0, diskSeconds: 0 }, 3);
  raft.submit(0);
  raft.flush(0, [2]);
  raft.submit(0, 1);
  const { servers } = raft.state;
  corrupt(servers[agent], servers[0].log.entries[0]);
  expect(raft.step(() => markForCheck(raft.state, agent))).toBe(`violates ${invariant}`);
});
