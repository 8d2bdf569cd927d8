import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotPosition, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { listNeighbours } from './glyphs.ts';
import {
  currentPhi,
  estimateInterval,
  findLink,
  hasIntervalEstimate,
  type PhiAccrualState,
} from './monitors.ts';
import type { Values } from './params.ts';
import { deviationsAt, phi } from './phi.ts';

const MAX_SHOWN_PEERS = 20;
/** Below this, the neighbours are too close together for their names. */
const MIN_NAMED_PHI = 2;
const CURVE_POINTS = 40;
/** The φ axis ends at this multiple of the threshold. */
const HEADROOM = 1.5;

const TRUSTED: SceneStyle = { label: 'Trusted neighbour', colour: 'blue' };
const SUSPECTED: SceneStyle = { label: 'Suspected neighbour', colour: 'ochre' };
const CURVE: SceneStyle = { label: 'φ, from a neighbour’s past intervals', colour: 'blue', pale: true };
const THRESHOLD: SceneStyle = { label: '', colour: 'ochre' };

function describeSuspicion({ suspectedBy }: PhiAccrualState, suspect?: number): string {
  if (suspect === undefined) return 'φ rises with silence, and a heartbeat resets it';
  const others = suspectedBy[suspect] - 1;
  if (others === 0) return `it alone suspects agent ${suspect}`;
  return `it and ${others} ${others === 1 ? 'other' : 'others'} suspect agent ${suspect}`;
}

/** One monitor's neighbours. Each climbs its own curve while it is silent, and drops back at a heartbeat. */
export function scenes(state: PhiAccrualState, host: Host, values: Values, agent: number): Scene[] {
  const { threshold, periodSeconds } = values;
  const top = HEADROOM * threshold;
  const curves = listNeighbours(host, agent)
    .slice(0, MAX_SHOWN_PEERS)
    .map((peer) => ({ peer, link: findLink(state, host, agent, peer) }))
    .filter(({ link }) => hasIntervalEstimate(state, values, link))
    .map(({ peer, link }) => {
      const { mean, deviation } = estimateInterval(state, values, link);
      return { peer, link, mean, deviation, end: mean + deviation * deviationsAt(top) };
    });
  // Whole periods, so that the axis seldom changes.
  const periods = Math.max(2, ...curves.map(({ end }) => Math.ceil(end / periodSeconds)));
  const right = periods * periodSeconds;
  const lines = curves.map(({ mean, deviation, end }): PlotLine => {
    const positions = Array.from({ length: CURVE_POINTS + 1 }, (_, i): PlotPosition => {
      const silence = (end * i) / CURVE_POINTS;
      return [silence, Math.min(top, phi(silence, mean, deviation))];
    });
    return { positions, style: CURVE, look: 'thin' };
  });
  const points = curves.map(
    ({ peer, link }): PlotPoint => ({
      name: `Agent ${peer}`,
      agent: peer,
      at: [host.now - state.lastHeartbeatAt[link], currentPhi(state, host, values, agent, peer)],
      style: state.suspects[link] ? SUSPECTED : TRUSTED,
      size: 'large',
    }),
  );
  const names = points
    .filter(({ at }) => at[1] >= MIN_NAMED_PHI)
    .map(({ name, at: [x, y] }) => ({
      at: [Math.min(x, right) - 0.08 * right, Math.min(y, top)] as const,
      text: name,
    }));
  const suspect = curves.find(({ link }) => state.suspects[link]);
  const level = (x: number): PlotPosition => [x, threshold];
  return [
    {
      kind: 'plot',
      label: `Agent ${agent}’s neighbours`,
      caption: host.alive[agent] ? describeSuspicion(state, suspect?.peer) : 'it has crashed',
      x: { label: 'Time since the last heartbeat', unit: 's', range: [0, right] },
      y: { label: 'Suspicion φ', range: [0, top] },
      lines: [...lines, { positions: [level(0), level(right)], style: THRESHOLD, look: 'dashed' }],
      points,
      landmarks: [
        ...names,
        { at: [0.25 * right, threshold + 0.04 * top], text: `Suspected above φ = ${threshold}` },
      ],
    },
  ];
}
