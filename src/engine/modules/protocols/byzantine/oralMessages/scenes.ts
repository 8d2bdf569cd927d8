import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { agentRows, listShownAgents } from '../../shared/agentRows.ts';
import { COMMANDER, type State } from './state.ts';

/** Indexed by order. */
const ORDERS: readonly SceneStyle[] = [
  { label: 'Retreat', colour: 'ochre', glyph: 'R' },
  { label: 'Attack', colour: 'blue', glyph: 'A' },
];

/** The orders that each lieutenant has from the commander and from one relay, and its decision. */
export function scenes({ received, decided }: State, host: Host): Scene[] {
  // `received` is keyed by a code for the path that an order took (paths.ts). With at most one relay, that code is
  // the number of the sender. A decision of -1 means none yet.
  const senders = listShownAgents(host);
  const rows = agentRows(host, (agent) => {
    const orders = senders.map((sender): MatrixCell | null => {
      const order = received[agent].get(sender);
      return order === undefined ? null : { style: ORDERS[order] };
    });
    const decision = decided[agent] < 0 ? null : { style: ORDERS[decided[agent]], mark: 'Majority' };
    return { cells: [...orders, decision] };
  });
  return [
    {
      kind: 'matrix',
      label: 'Orders received',
      main: true,
      columns: [...senders.map((sender) => (sender === COMMANDER ? 'Direct' : `Via ${sender}`)), 'Obeys'],
      // The first row is the commander's, which receives no orders.
      rows: rows.slice(1),
    },
  ];
}
