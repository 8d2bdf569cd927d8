import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { agentRows, latestIndices } from '../../shared/agentRows.ts';
import { historyAt } from '../../shared/replicatedLog/history.ts';
import { logLength, NO_WRITE, primaryOf, type State } from './state.ts';

const SHOWN_WRITES = 7;

const STORED: SceneStyle = { label: 'Stored', colour: 'blue', pale: true };
const ACKNOWLEDGED: SceneStyle = { label: 'Acknowledged', colour: 'blue', glyph: '✓' };
const STRANDED: SceneStyle = { label: 'Not on the new primary', colour: 'wrong', glyph: '×' };

/**
 * A log is a chain of writes, each of which names the previous one. This follows it back from the write `last` to
 * position `first`, and returns the ids by position.
 */
function listWrites({ history }: State, last: number, first: number): Map<number, number> {
  const ids = new Map<number, number>();
  for (let id = last; id !== NO_WRITE;) {
    const write = historyAt(history, id);
    if (!write || write.position < first) break;
    ids.set(write.position, id);
    id = write.previous;
  }
  return ids;
}

/**
 * A replica's cell for the write `id`. `primaryId` is the write at the same position in the log of the latest
 * primary. Either is undefined if that log is shorter.
 */
function describeWrite(
  state: State,
  agent: number,
  id: number | undefined,
  primaryId: number | undefined,
): MatrixCell | null {
  if (id === undefined) return null;
  const replica = state.replicas[agent];
  const missedFailover = replica.view < state.latestView;
  if (missedFailover && id !== primaryId) return { style: STRANDED };
  return { style: id <= replica.lastAcknowledged ? ACKNOWLEDGED : STORED };
}

/** The end of each replica's log, compared with that of the latest primary. */
export function scenes(state: State, host: Host): Scene[] {
  const { replicas, history, latestView } = state;
  const lengths = replicas.map(({ lastStored }) => logLength(history, lastStored));
  const positions = latestIndices(Math.max(...lengths), SHOWN_WRITES);
  const primary = replicas[primaryOf(latestView, host.n)];
  const primaryWrites = listWrites(state, primary.lastStored, positions[0]);
  const rows = agentRows(host, (agent) => {
    const stored = listWrites(state, replicas[agent].lastStored, positions[0]);
    return {
      cells: positions.map((at) => describeWrite(state, agent, stored.get(at), primaryWrites.get(at))),
      note: replicas[agent].primary ? 'primary' : undefined,
    };
  });
  const columns = positions.map((position) => String(position + 1));
  return [{ kind: 'matrix', label: 'Logs', main: true, rowTitle: 'Write', columns, rows }];
}
