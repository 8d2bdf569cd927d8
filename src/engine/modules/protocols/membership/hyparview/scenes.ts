import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { agentRows } from '../../shared/agentRows.ts';
import type { Values } from './params.ts';
import type { HyParViewState } from './state.ts';

const MAX_SHOWN_MEMBERS = 8;

const ACTIVE: SceneStyle = { label: 'Active', colour: 'green' };
const PASSIVE: SceneStyle = { label: 'Passive', colour: 'blue', pale: true };
const CRASHED: SceneStyle = { label: 'Down', colour: 'wrong' };

/** The first members of each agent's two views. */
export function scenes(
  { active, passive, pendingPeer }: HyParViewState,
  host: Host,
  values: Values,
): Scene[] {
  const activeSize = Math.min(values.active, MAX_SHOWN_MEMBERS);
  const passiveSize = Math.min(values.passive, MAX_SHOWN_MEMBERS);
  return [
    {
      kind: 'matrix',
      label: 'Active and passive views',
      main: true,
      columns: Array.from({ length: activeSize + passiveSize }, () => ''),
      rows: agentRows(host, (agent) => {
        const neighbours = active[agent].map((member) => drawMember(host, member, ACTIVE));
        const spares = passive[agent].map((member) => ({
          ...drawMember(host, member, PASSIVE),
          mark: member === pendingPeer[agent] ? 'Asked' : undefined,
        }));
        return { cells: [...fitToLength(neighbours, activeSize), ...fitToLength(spares, passiveSize)] };
      }),
    },
  ];
}

const drawMember = ({ alive }: Host, member: number, style: SceneStyle): MatrixCell => ({
  style: alive[member] ? style : { ...CRASHED, pale: style.pale },
  text: String(member),
});

/** Truncates the list, or pads it with empty cells. */
const fitToLength = (cells: readonly MatrixCell[], length: number): (MatrixCell | null)[] =>
  Array.from({ length }, (_, i) => cells.at(i) ?? null);
