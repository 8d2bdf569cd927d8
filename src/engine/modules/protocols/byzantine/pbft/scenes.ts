import { HONEST, type Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixScene, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { historyAt } from '../../shared/replicatedLog/history.ts';
import type { Batch } from '../shared/requests.ts';
import type { Replica, State } from './state.ts';

const SHOWN_ENTRIES = 12;
const MAX_SHOWN_REPLICAS = 50;

/** A genuine batch has the colour of the requests in it. Blue is the primary's. */
const GENUINE: SceneStyle = { label: 'Version A', colour: 'ink', glyph: 'A' };
const CONFLICTING: SceneStyle = { label: 'Version B', colour: 'wrong', glyph: 'B' };
const EMPTY: SceneStyle = { label: 'Null request', colour: 'grey', glyph: '–' };

/** For the latest sequence numbers, what each honest replica was first proposed and what it has executed. */
export function scenes({ replicas, history, fakeDigests }: State, { byzantine }: Host): Scene[] {
  const honest = [...replicas.keys()]
    .filter((agent) => byzantine[agent] === HONEST)
    .slice(0, MAX_SHOWN_REPLICAS);
  const last = Math.max(SHOWN_ENTRIES, history.length + 1);
  const sequences = Array.from({ length: SHOWN_ENTRIES }, (_, i) => last - SHOWN_ENTRIES + 1 + i);
  const toCell = (batch?: Batch | null): MatrixCell | null => {
    if (!batch) return null;
    if (batch.requests.length === 0) return { style: EMPTY };
    return { style: fakeDigests.includes(batch.digest) ? CONFLICTING : GENUINE };
  };
  const toMatrix = (
    label: string,
    read: (replica: Replica, sequence: number) => Batch | null | undefined,
  ): MatrixScene => ({
    kind: 'matrix',
    label,
    main: true,
    columns: sequences.map(String),
    rows: honest.map((agent) => ({
      label: `Agent ${agent}`,
      agent,
      cells: sequences.map((sequence) => toCell(read(replicas[agent], sequence))),
    })),
  });
  return [
    toMatrix('Batches proposed to each replica', ({ log }, sequence) => log.get(sequence)?.firstBatch),
    toMatrix('Batches executed, after a quorum', ({ log, lastExecuted }, sequence) => {
      if (sequence > lastExecuted) return null;
      // Entries before the stable checkpoint have left the log.
      return log.get(sequence)?.commitCertificate?.batch ?? historyAt(history, sequence - 1)?.batch;
    }),
  ];
}
