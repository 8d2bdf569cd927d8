// Plots φ against the time since the last heartbeat, for the neighbours of one agent. Each neighbour climbs
// its own curve while it is silent, and drops back to 0 at a heartbeat.

import { listNeighbours } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';
import type {
  PlotLine,
  PlotPoint,
  PlotPosition,
  PlotScene,
  Scene,
  SceneStyle,
} from '../../../../contract/scene.ts';
import type { IntervalEstimate } from './arrivalWindow.ts';
import { estimateInterval, findLink, type PhiAccrualState, silentSince } from './monitors.ts';
import type { Values } from './params.ts';
import { deviationsAt, phi } from './phi.ts';

const MAX_SHOWN_PEERS = 20;
/** Below this, the neighbours are too close together for their names. */
const MIN_NAMED_PHI = 2;
const CURVE_POINTS = 40;
/** The φ axis ends at this multiple of the threshold. */
const HEADROOM = 1.5;

/** Label offsets, as shares of the axes: a name is left of its point, and the threshold's label is above its line. */
const NAME_OFFSET = 0.08;
const THRESHOLD_LABEL = { x: 0.25, rise: 0.04 };

const TRUSTED: SceneStyle = { label: 'Trusted neighbour', colour: 'blue' };
const SUSPECTED: SceneStyle = { label: 'Suspected neighbour', colour: 'ochre' };
const CURVE: SceneStyle = { label: 'φ, from a neighbour’s past intervals', colour: 'blue', pale: true };
const THRESHOLD: SceneStyle = { label: '', colour: 'ochre' };

/** A text at a position in the plot. */
type Landmark = NonNullable<PlotScene['landmarks']>[number];

/** A neighbour for which the agent can compute φ. Times are in seconds. */
interface Neighbour extends IntervalEstimate {
  peer: number;
  isSuspected: boolean;
  silence: number;
  phiNow: number;
  /** The silence at which its curve reaches the top of the plot. */
  curveEnd: number;
}

export function scenes(state: PhiAccrualState, host: Host, values: Values, agent: number): Scene[] {
  const { threshold, periodSeconds } = values;
  const maxPhi = HEADROOM * threshold;
  const neighbours = host.alive[agent] ? readNeighbours(state, host, values, agent, maxPhi) : [];
  // Whole periods, so that the axis seldom changes.
  const periods = Math.max(2, ...neighbours.map(({ curveEnd }) => Math.ceil(curveEnd / periodSeconds)));
  const maxSilence = periods * periodSeconds;
  const thresholdLine: PlotLine = {
    positions: [0, maxSilence].map((silence) => [silence, threshold]),
    style: THRESHOLD,
    look: 'dashed',
  };
  const thresholdLabel: Landmark = {
    at: [THRESHOLD_LABEL.x * maxSilence, threshold + THRESHOLD_LABEL.rise * maxPhi],
    text: `Suspected above φ = ${threshold}`,
  };
  return [
    {
      kind: 'plot',
      label: `Agent ${agent}’s neighbours`,
      caption: host.alive[agent] ? describeSuspicion(state, neighbours) : 'it has crashed',
      x: { label: 'Time since the last heartbeat', unit: 's', range: [0, maxSilence] },
      y: { label: 'Suspicion φ', range: [0, maxPhi] },
      lines: [...neighbours.map((neighbour) => drawCurve(neighbour, maxPhi)), thresholdLine],
      points: neighbours.map(drawPoint),
      landmarks: [...labelNeighbours(neighbours, maxSilence, maxPhi), thresholdLabel],
    },
  ];
}

function readNeighbours(
  state: PhiAccrualState,
  host: Host,
  values: Values,
  agent: number,
  maxPhi: number,
): Neighbour[] {
  const neighbours: Neighbour[] = [];
  for (const peer of listNeighbours(host.graph, agent).slice(0, MAX_SHOWN_PEERS)) {
    const link = findLink(state, host, agent, peer);
    const { mean, deviation } = estimateInterval(state, values, link);
    const silence = host.now - silentSince(state, values, agent, link);
    if (silence < 0) continue;
    neighbours.push({
      peer,
      mean,
      deviation,
      isSuspected: state.suspects[link] === 1,
      silence,
      phiNow: phi(silence, mean, deviation),
      curveEnd: mean + deviation * deviationsAt(maxPhi),
    });
  }
  return neighbours;
}

function drawCurve({ mean, deviation, curveEnd }: Neighbour, maxPhi: number): PlotLine {
  const positions = Array.from({ length: CURVE_POINTS + 1 }, (_, i): PlotPosition => {
    const silence = (curveEnd * i) / CURVE_POINTS;
    return [silence, Math.min(maxPhi, phi(silence, mean, deviation))];
  });
  return { positions, style: CURVE, look: 'thin' };
}

const drawPoint = ({ peer, silence, phiNow, isSuspected }: Neighbour): PlotPoint => ({
  name: `Agent ${peer}`,
  agent: peer,
  at: [silence, phiNow],
  style: isSuspected ? SUSPECTED : TRUSTED,
  size: 'large',
});

const labelNeighbours = (neighbours: readonly Neighbour[], maxSilence: number, maxPhi: number): Landmark[] =>
  neighbours
    .filter(({ phiNow }) => phiNow >= MIN_NAMED_PHI)
    .map(({ peer, silence, phiNow }) => ({
      at: [Math.min(silence, maxSilence) - NAME_OFFSET * maxSilence, Math.min(phiNow, maxPhi)],
      text: `Agent ${peer}`,
    }));

function describeSuspicion({ suspectedBy }: PhiAccrualState, neighbours: readonly Neighbour[]): string {
  const suspect = neighbours.find(({ isSuspected }) => isSuspected)?.peer;
  if (suspect === undefined) return 'φ rises with silence, and a heartbeat resets it';
  const others = suspectedBy[suspect] - 1;
  if (others === 0) return `it alone suspects agent ${suspect}`;
  return `it and ${others} ${others === 1 ? 'other' : 'others'} suspect agent ${suspect}`;
}
