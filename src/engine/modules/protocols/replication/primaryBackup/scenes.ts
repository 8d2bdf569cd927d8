import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { agentRows, latestIndices } from '../../shared/agentRows.ts';
import { historyAt } from '../../shared/replicatedLog/history.ts';
import { logLength, type State } from './state.ts';

const SHOWN_WRITES = 7;

const STORED: SceneStyle = { label: 'Stored', colour: 'blue', pale: true };
const ACKNOWLEDGED: SceneStyle = { label: 'Acknowledged', colour: 'blue', glyph: '✓' };
const STRANDED: SceneStyle = { label: 'Not on the new primary', colour: 'wrong', glyph: '×' };

/** The ids of write `last` and its ancestors, by position, back to position `first`. */
function listWrites({ history }: State, last: number, first: number): Map<number, number> {
  const ids = new Map<number, number>();
  for (let id = last; id >= 0; ) {
    const write = historyAt(history, id);
    if (!write || write.position < first) break;
    ids.set(write.position, id);
    id = write.previous;
  }
  return ids;
}

/** The end of each replica's log, compared with that of the latest primary. */
export function scenes(state: State, host: Host): Scene[] {
  const { replicas, history, view } = state;
  const lengths = replicas.map(({ lastStored }) => logLength(history, lastStored));
  const positions = latestIndices(Math.max(...lengths), SHOWN_WRITES);
  const primaryWrites = listWrites(state, replicas[view % host.n].lastStored, positions[0]);
  return [
    {
      kind: 'matrix',
      label: 'Logs',
      main: true,
      rowTitle: 'Write',
      columns: positions.map((position) => String(position + 1)),
      rows: agentRows(host, (agent) => {
        const replica = replicas[agent];
        const stored = listWrites(state, replica.lastStored, positions[0]);
        const cells = positions.map((position): MatrixCell | null => {
          const id = stored.get(position);
          if (id === undefined) return null;
          if (replica.view < view && id !== primaryWrites.get(position)) return { style: STRANDED };
          return { style: id <= replica.lastAcknowledged ? ACKNOWLEDGED : STORED };
        });
        return { cells, note: replica.primary ? 'primary' : undefined };
      }),
    },
  ];
}
