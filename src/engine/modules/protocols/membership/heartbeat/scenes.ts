import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixScene, SceneStyle } from '../../../../contract/scene.ts';
import { agentRows, listShownAgents } from '../../shared/agentRows.ts';

const TIMED_OUT: SceneStyle = { label: 'Timed out', colour: 'ochre' };

/** Every agent's timer for every peer. The arrays are indexed by agent × n + peer. */
export function timersScene(
  lastHeartbeatAt: Float64Array,
  suspects: Uint8Array,
  host: Host,
  timeoutSeconds: number,
): MatrixScene {
  const peers = listShownAgents(host);
  const describeTimer = (agent: number, peer: number): MatrixCell | null => {
    if (peer === agent || !host.alive[agent]) return null;
    const index = agent * host.n + peer;
    const value = host.now - lastHeartbeatAt[index];
    return { value, text: value.toFixed(1), style: suspects[index] ? TIMED_OUT : undefined };
  };
  return {
    kind: 'matrix',
    label: 'Seconds since each peer’s heartbeat',
    main: true,
    rowTitle: 'Peer',
    valueLabel: 'Silence',
    valueRange: [0, timeoutSeconds],
    columns: peers.map(String),
    rows: agentRows(host, (agent) => ({ cells: peers.map((peer) => describeTimer(agent, peer)) })),
  };
}
