import { HONEST, type Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixScene, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { agentRows } from '../../shared/agentRows.ts';
import { historyAt } from '../../shared/replicatedLog/history.ts';
import { isMalicious } from '../shared/adversary.ts';
import { hasAgent } from '../shared/agentSet.ts';
import { byzantineQuorum } from '../shared/quorums.ts';
import { NULL_BATCH } from '../shared/requests.ts';
import { acceptedTally, primaryOfView, type Replica, type State } from './state.ts';

const SHOWN_ENTRIES = 4;
const MAX_SHOWN_REPLICAS = 50;

const GENUINE: SceneStyle = { label: 'Version A', colour: 'blue', glyph: 'A' };
const CONFLICTING: SceneStyle = { label: 'Version B', colour: 'cyan', glyph: 'B' };
const EMPTY: SceneStyle = { label: 'Null request', colour: 'grey', glyph: '–' };
const OUTVOTED: SceneStyle = { label: 'Outvoted', colour: 'grey', pale: true };
const BOTH: SceneStyle = { label: 'Both versions', colour: 'wrong' };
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

/** The digests for which an agent has voted. An honest one votes for the first that it is told. */
function listVotes(honest: readonly Replica[], replica: Replica, agent: number, sequence: number): number[] {
  if (honest.includes(replica)) {
    const batch = replica.log.get(sequence)?.firstBatch;
    return batch ? [batch.digest] : [];
  }
  return honest
    .flatMap(({ log }) => log.get(sequence)?.tallies ?? [])
    .filter(({ prepares, commits }) => hasAgent(prepares, agent) || hasAgent(commits, agent))
    .map(({ digest }) => digest);
}

/** One sequence number: a cell for each replica's vote, and one for what the honest replicas executed. */
function describeBatch({ replicas, history, fakeDigests }: State, host: Host, sequence: number) {
  const honest = replicas.filter((_, agent) => host.byzantine[agent] === HONEST);
  const styleOf = (digest: number): SceneStyle => {
    if (digest === NULL_BATCH.digest) return EMPTY;
    return fakeDigests.includes(digest) ? CONFLICTING : GENUINE;
  };
  const toVersions = (digests: number[]): SceneStyle[] => [...new Set(digests.map(styleOf))];
  // Entries before the stable checkpoint have left the log.
  const agreed = historyAt(history, sequence - 1)?.batch;
  const executed = toVersions(
    honest
      .filter(({ lastExecuted }) => sequence <= lastExecuted)
      .flatMap(({ log }) => (log.get(sequence)?.commitCertificate?.batch ?? agreed)?.digest ?? []),
  );
  const votes = replicas.map((replica, agent) => toVersions(listVotes(honest, replica, agent, sequence)));
  const cells = votes.map(([version, other], agent): MatrixCell | null => {
    if (other) return { style: BOTH, text: 'A and B' };
    if (!version) return sequence <= replicas[agent].stableCheckpoint.sequence ? { style: DISCARDED } : null;
    const isOutvoted = executed.length > 0 && !executed.includes(version);
    const style = isOutvoted ? OUTVOTED : version;
    return { style, text: `${host.byzantine[agent] === HONEST ? 'told' : 'votes'} ${version.glyph}` };
  });
  const [winner, rival] = executed;
  if (rival) return { cells, outcome: { style: BOTH, text: 'A and B' } };
  if (!winner) return { cells, outcome: null };
  // The votes of a later view are not shown, so they are not counted.
  const count = votes.filter((versions) => versions.includes(winner)).length;
  const text = count >= byzantineQuorum(host.n) ? `${winner.glyph}: ${count} votes` : undefined;
  return { cells, outcome: { style: winner, text } };
}

/** The votes on the latest sequence numbers, above their outcomes. */
function votesScene(state: State, host: Host): MatrixScene {
  const { replicas, history } = state;
  const { n, byzantine } = host;
  const last = Math.max(SHOWN_ENTRIES, history.length);
  const sequences = Array.from({ length: SHOWN_ENTRIES }, (_, i) => last - SHOWN_ENTRIES + 1 + i);
  const batches = sequences.map((sequence) => describeBatch(state, host, sequence));
  const views = replicas.flatMap(({ active, view }, agent) =>
    active && byzantine[agent] === HONEST ? view : [],
  );
  const primary = primaryOfView(n, Math.max(0, ...views));
  const role = isMalicious(host, primary) ? 'lies to the others' : 'has replaced the liar';
  return {
    kind: 'matrix',
    label: `A version needs ${byzantineQuorum(n)} of ${n} votes`,
    caption: views.length > 0 ? `Agent ${primary} ${role}` : 'the replicas are replacing the primary',
    main: true,
    columns: sequences.map((sequence) => `Batch ${sequence}`),
    rows: [
      ...replicas.slice(0, MAX_SHOWN_REPLICAS).map((_, agent) => ({
        label: `${isMalicious(host, agent) ? 'Liar' : 'Agent'} ${agent}`,
        agent,
        cells: batches.map(({ cells }) => cells[agent]),
      })),
      { label: 'Agreed', isSummary: true, startsGroup: true, cells: batches.map(({ outcome }) => outcome) },
    ],
  };
}

/** Only a malicious primary can make versions differ. Until there has been one, the phases are shown. */
export function scenes(state: State, host: Host): Scene[] {
  const mayDiffer = state.replicas.some((_, agent) => agent <= state.highestView && isMalicious(host, agent));
  return [mayDiffer ? votesScene(state, host) : phasesScene(state, host)];
}
