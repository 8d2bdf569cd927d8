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
  const [activeSize, passiveSize] = [values.active, values.passive].map((size) =>
    Math.min(size, MAX_SHOWN_MEMBERS),
  );
  const listCells = (
    members: number[],
    length: number,
    style: SceneStyle,
    asked = -1,
  ): (MatrixCell | null)[] =>
    Array.from({ length }, (_, i) => {
      const member = members.at(i);
      if (member === undefined) return null;
      const mark = member === asked ? 'Asked' : undefined;
      return {
        style: host.alive[member] ? style : { ...CRASHED, pale: style.pale },
        text: String(member),
        mark,
      };
    });
  return [
    {
      kind: 'matrix',
      label: 'Active and passive views',
      main: true,
      columns: Array.from({ length: activeSize + passiveSize }, () => ''),
      rows: agentRows(host, (agent) => ({
        cells: [
          ...listCells(active[agent], activeSize, ACTIVE),
          ...listCells(passive[agent], passiveSize, PASSIVE, pendingPeer[agent]),
        ],
      })),
    },
  ];
}
