import { HONEST, type Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixScene, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { agentRows } from '../../shared/agentRows.ts';
import { historyAt } from '../../shared/replicatedLog/history.ts';
import { isMalicious } from '../shared/adversary.ts';
import { byzantineQuorum } from '../shared/quorums.ts';
import type { Batch } from '../shared/requests.ts';
import { acceptedTally, primaryOfView, type Replica, type State } from './state.ts';

const SHOWN_ENTRIES = 5;
const MAX_SHOWN_REPLICAS = 50;

const GENUINE: SceneStyle = { label: 'Version A', colour: 'blue', glyph: 'A' };
const CONFLICTING: SceneStyle = { label: 'Version B', colour: 'cyan', glyph: 'B' };
const EMPTY: SceneStyle = { label: 'Null request', colour: 'grey', glyph: '–' };
const DISCARDED: SceneStyle = { label: 'Discarded at a checkpoint', colour: 'grey', pale: true };
const DONE: SceneStyle = { label: '', colour: 'blue', glyph: '✓' };

/** How far each replica has got with one batch. The next is shown once no running replica is just behind. */
function phasesScene({ replicas, history }: State, host: Host): MatrixScene {
  const quorum = byzantineQuorum(host.n);
  const isFinishing = replicas.some(
    ({ lastExecuted }, agent) => host.alive[agent] && lastExecuted === history.length - 1,
  );
  const sequence = isFinishing ? history.length : history.length + 1;
  const describeVotes = (count: number): MatrixCell | null => {
    if (count >= quorum) return { style: DONE };
    return count > 0
      ? { style: { ...DONE, glyph: undefined, pale: true }, text: `${count} of ${quorum}` }
      : null;
  };
  const listCells = (replica: Replica): (MatrixCell | null)[] => {
    if (replica.lastExecuted >= sequence) return [{ style: DONE }, { style: DONE }, { style: DONE }];
    const tally = acceptedTally(replica, sequence);
    if (!tally) return [];
    return [{ style: DONE }, describeVotes(tally.prepareCount), describeVotes(tally.commitCount)];
  };
  return {
    kind: 'matrix',
    label: `Phases of batch ${sequence}`,
    main: true,
    columns: ['Pre-prepare', 'Prepare', 'Commit'],
    rows: agentRows(host, (agent) => ({ cells: listCells(replicas[agent]) })),
  };
}

/** For the latest sequence numbers, what each honest replica was first proposed and what it has executed. */
function versionScenes({ replicas, history, fakeDigests }: State, host: Host): MatrixScene[] {
  const { n, byzantine } = host;
  const honest = [...replicas.keys()]
    .filter((agent) => byzantine[agent] === HONEST)
    .slice(0, MAX_SHOWN_REPLICAS);
  const last = Math.max(SHOWN_ENTRIES, history.length);
  const sequences = Array.from({ length: SHOWN_ENTRIES }, (_, i) => last - SHOWN_ENTRIES + 1 + i);
  const toCell = (batch?: Batch | null): MatrixCell | null => {
    if (!batch) return null;
    if (batch.requests.length === 0) return { style: EMPTY };
    return { style: fakeDigests.includes(batch.digest) ? CONFLICTING : GENUINE };
  };
  const toMatrix = (
    label: string,
    caption: string,
    read: (replica: Replica, sequence: number) => MatrixCell | null,
  ): MatrixScene => ({
    kind: 'matrix',
    label,
    caption,
    main: true,
    hidesColumns: true,
    columns: sequences.map((sequence) => `Batch ${sequence}`),
    rows: honest.map((agent) => ({
      label: `Agent ${agent}`,
      agent,
      cells: sequences.map((sequence) => read(replicas[agent], sequence)),
    })),
  });
  const readExecuted = ({ log, lastExecuted }: Replica, sequence: number): MatrixCell | null => {
    const agreed = historyAt(history, sequence - 1)?.batch;
    // Entries before the stable checkpoint have left the log.
    if (sequence <= lastExecuted) return toCell(log.get(sequence)?.commitCertificate?.batch ?? agreed);
    const style = toCell(agreed)?.style;
    return style ? { style: { ...style, label: 'Faint: still catching up', pale: true } } : null;
  };
  const readProposed = ({ log, stableCheckpoint }: Replica, sequence: number): MatrixCell | null =>
    sequence <= stableCheckpoint.sequence ? { style: DISCARDED } : toCell(log.get(sequence)?.firstBatch);
  const views = honest.flatMap((agent) => (replicas[agent].active ? replicas[agent].view : []));
  const primary = primaryOfView(n, Math.max(0, ...views));
  const role = isMalicious(host, primary) ? 'lies to the others' : 'has replaced the liar';
  const caption = views.length > 0 ? `Agent ${primary} ${role}` : 'the replicas are replacing it';
  return [
    toMatrix('What the primary proposed', caption, readProposed),
    toMatrix('What they agreed on', `only a version with ${byzantineQuorum(n)} of ${n} votes`, readExecuted),
  ];
}

/** Only a malicious primary can make versions differ. Until there has been one, the phases are shown. */
export function scenes(state: State, host: Host): Scene[] {
  const mayDiffer = state.replicas.some((_, agent) => agent <= state.highestView && isMalicious(host, agent));
  return mayDiffer ? versionScenes(state, host) : [phasesScene(state, host)];
}
