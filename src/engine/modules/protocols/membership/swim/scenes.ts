import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { agentRows } from '../../shared/agentRows.ts';
import { newsScenes } from './newsScene.ts';
import { DEAD, type SwimState } from './state.ts';

const WAITING: SceneStyle = { label: 'No Ack yet', colour: 'grey' };
const ACKED: SceneStyle = { label: 'Acked', colour: 'blue', pale: true };
const INDIRECT: SceneStyle = { label: '', colour: 'green' };
const OWN_SUSPICION: SceneStyle = { label: 'Own probe', colour: 'blue' };
const HEARD_SUSPICION: SceneStyle = { label: 'Told', colour: 'blue', pale: true };
const DECLARED_DEAD: SceneStyle = { label: '', colour: 'blue' };

/** The agent's oldest suspicion, or else a member that it has marked dead. */
function describeBelief({ suspicions, status }: SwimState, { n }: Host, agent: number): MatrixCell | null {
  const oldest = suspicions[agent].at(0);
  if (oldest) {
    const style = oldest.suspectors[0] === agent ? OWN_SUSPICION : HEARD_SUSPICION;
    return { style, text: `${oldest.member} suspect` };
  }
  const dead = status.subarray(agent * n, (agent + 1) * n).indexOf(DEAD);
  return dead < 0 ? null : { style: DECLARED_DEAD, text: `${dead} dead` };
}

function listCells(state: SwimState, host: Host, agent: number): (MatrixCell | null)[] {
  const belief = describeBelief(state, host, agent);
  const target = state.target[agent];
  const isProbing = target >= 0;
  if (!isProbing) return [null, null, belief];
  const relays = state.relays[agent];
  const ping = { style: state.acked[agent] ? ACKED : WAITING, text: String(target) };
  const indirectPing = relays.length === 0 ? null : { style: INDIRECT, text: relays.join(', ') };
  return [ping, indirectPing, belief];
}

/** Each agent's probe in its current period, and what it believes. */
export const scenes = (state: SwimState, host: Host): Scene[] => [
  {
    kind: 'matrix',
    label: 'Probes',
    main: true,
    columns: ['Latest Ping', 'Ping-req via', 'Belief'],
    rows: agentRows(host, (agent) => ({ cells: host.alive[agent] ? listCells(state, host, agent) : [] })),
  },
  ...newsScenes(state, host),
];
