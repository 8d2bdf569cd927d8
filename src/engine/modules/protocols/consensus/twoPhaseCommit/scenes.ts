import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { agentRows, latestIndices } from '../../shared/agentRows.ts';
import { timelineScenes } from '../../shared/replicatedLog/timeline.ts';
import type { Values } from './params.ts';
import { phasesScenes } from './phasesScene.ts';
import { COORDINATOR, nameAgent, type State } from './state.ts';

const SHOWN_TRANSACTIONS = 4;

const PREPARED: SceneStyle = { label: 'Phase 1: vote', colour: 'paleBlue' };
const COMMITTED: SceneStyle = { label: 'Phase 2: decision', colour: 'blue' };
const ABORTED: SceneStyle = { label: '', colour: 'grey' };
const BLOCKED: SceneStyle = { label: '', colour: 'wrong' };

function describeProgress(
  state: State,
  { alive }: Host,
  agent: number,
  transaction: number,
): MatrixCell | null {
  const { prepared, finished } = state.participants[agent];
  if (prepared.has(transaction))
    return alive[agent] && !alive[COORDINATOR]
      ? { style: BLOCKED, text: 'Blocked' }
      : { style: PREPARED, text: 'Yes' };
  if (!finished.has(transaction)) return null;
  return state.outcomes.get(transaction) === 'commit'
    ? { style: COMMITTED, text: 'Commit' }
    : { style: ABORTED, text: 'Abort' };
}

const describeRule = ({ n, alive }: Host): string =>
  alive[COORDINATOR] ? `a commit needs every vote: ${n} of ${n}` : 'only the coordinator may commit or abort';

/** How far each participant has got with the latest transactions. */
export function scenes(state: State, host: Host, values: Values): Scene[] {
  const transactions = latestIndices(state.nextTransaction, SHOWN_TRANSACTIONS);
  return [
    {
      kind: 'matrix',
      label: 'Transactions',
      main: true,
      columns: transactions.map((transaction) => `No. ${transaction}`),
      rows: agentRows(host, (agent) => ({
        cells: transactions.map((transaction) => describeProgress(state, host, agent, transaction)),
      })),
    },
    ...timelineScenes(state.timeline, host, describeRule(host), nameAgent),
    ...phasesScenes(state, host, values),
  ];
}
