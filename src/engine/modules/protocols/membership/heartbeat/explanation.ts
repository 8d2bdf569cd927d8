// What the page shows of all-to-all heartbeats: how long each peer has been silent, and who suspects whom.

import type { Glyph } from '../../../../contract/explanation.ts';
import { formatFixed } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { isPauseDue, type Resumable } from '../../../../contract/resumable.ts';
import type { MatrixCell, MatrixScene, SceneStyle } from '../../../../contract/scene.ts';
import { agentRows, listShownAgents } from '../../shared/agentRows.ts';
import { formatAgent, tableOf } from '../../shared/details.ts';
import { describeSuspects } from '../detectorStats.ts';
import { type HeartbeatState, linkIndex, listPeers } from './state.ts';

const TIMED_OUT: SceneStyle = { label: 'Timed out', colour: 'ochre' };

/** Every agent's timer for every peer. */
export function timersScene(
  { lastHeartbeatAt, suspects }: HeartbeatState,
  host: Host,
  timeoutSeconds: number,
): MatrixScene {
  const peers = listShownAgents(host);
  const describeTimer = (agent: number, peer: number): MatrixCell | null => {
    if (peer === agent || !host.alive[agent]) return null;
    const index = linkIndex(host, agent, peer);
    const value = host.now - lastHeartbeatAt[index];
    return { value, text: formatFixed(value, 1), style: suspects[index] ? TIMED_OUT : undefined };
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

export const glyphs: Glyph<HeartbeatState, { timeoutSeconds: number }>[] = [
  { kind: 'arc', label: 'Next timeout of a trusted peer', colour: 'ochre', read: measureNextTimeout },
  {
    kind: 'caption',
    label: 'Suspicions',
    read: ({ suspects }, host, _values, agent) =>
      describeSuspects(listPeers(host, agent).filter((peer) => suspects[linkIndex(host, agent, peer)] === 1)),
  },
];

export function inspectPeers(
  { lastHeartbeatAt, suspects }: HeartbeatState,
  host: Host,
  agent: number,
): Detail[] {
  return tableOf(
    'Monitored peers',
    ['Peer', 'Silent for (s)', 'Suspected'],
    listPeers(host, agent),
    (peer) => {
      const index = linkIndex(host, agent, peer);
      return [formatAgent(peer), host.now - lastHeartbeatAt[index], suspects[index] ? 'yes' : 'no'];
    },
  );
}

export function* measureLongestSilence({ lastHeartbeatAt }: HeartbeatState, host: Host): Resumable<number> {
  const { alive, n, now } = host;
  let earliest = now;
  for (let agent = 0; agent < n; agent++) {
    if (isPauseDue(agent)) yield;
    if (!alive[agent]) continue;
    for (let peer = 0; peer < n; peer++)
      if (peer !== agent) earliest = Math.min(earliest, lastHeartbeatAt[linkIndex(host, agent, peer)]);
  }
  return now - earliest;
}

/** The longest silence of a peer that the agent does not yet suspect, as a share of its timeout. */
function measureNextTimeout(
  { lastHeartbeatAt, suspects }: HeartbeatState,
  host: Host,
  { timeoutSeconds }: { timeoutSeconds: number },
  agent: number,
): number {
  let longest = 0;
  for (let peer = 0; peer < host.n; peer++) {
    const index = linkIndex(host, agent, peer);
    if (peer === agent || suspects[index]) continue;
    const silence = host.now - lastHeartbeatAt[index];
    // `host.timeout` returns the timeout, which a mitigation may have adapted.
    longest = Math.max(longest, silence / host.timeout(agent, peer, timeoutSeconds));
  }
  return longest / host.skew[agent];
}
