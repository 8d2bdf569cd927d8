import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixScene, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { agentRows } from '../../shared/agentRows.ts';
import { isMalicious } from '../shared/adversary.ts';
import { byzantineQuorum } from '../shared/quorums.ts';
import { acceptedTally, type Replica, type State } from './state.ts';
import { trafficScene } from './trafficScene.ts';
import { versionsScene } from './versionsScene.ts';

const DONE: SceneStyle = { label: '', colour: 'blue', glyph: '✓' };
const IN_PROGRESS: SceneStyle = { label: '', colour: 'blue', pale: true };

/**
 * How far each replica has got with one batch: the latest executed one while a running replica has yet to
 * execute it, and otherwise the next.
 */
function phasesScene({ replicas, history }: State, host: Host): MatrixScene {
  const quorum = byzantineQuorum(host.n);
  // Sequence numbers start at 1, so `history.length` is that of the latest batch that any replica has executed.
  const isFinishing = replicas.some(
    ({ lastExecuted }, agent) => host.alive[agent] && lastExecuted === history.length - 1,
  );
  const sequence = isFinishing ? history.length : history.length + 1;
  const describeVotes = (count: number): MatrixCell | null => {
    if (count >= quorum) return { style: DONE };
    return count > 0 ? { style: IN_PROGRESS, text: `${count} of ${quorum}` } : null;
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

/**
 * Shows the two versions of a batch once a malicious replica has been primary, because only then can they
 * differ. Until then, shows the phases of a batch.
 */
export function scenes(state: State, host: Host): Scene[] {
  // Agent i first becomes primary in view i.
  const mayDiffer = state.replicas.some((_, agent) => agent <= state.highestView && isMalicious(host, agent));
  return [mayDiffer ? versionsScene(state, host) : phasesScene(state, host), trafficScene(state)];
}
