// What the views show of φ, an agent's level of suspicion that a neighbour has crashed: marks on each agent
// (glyphs), and a value per agent for colours and charts (a channel).

import type { Channel } from '../../../../contract/channel.ts';
import type { Glyph } from '../../../../contract/explanation.ts';
import { degree, listNeighbours, neighbour } from '../../../../contract/graph.ts';
import { isPauseDue } from '../../../../contract/resumable.ts';
import { describeSuspects } from '../detectorStats.ts';
import { currentPhi, findLink, type PhiAccrualState } from './monitors.ts';
import type { Values } from './params.ts';

/** What is shown is capped, because φ grows without bound after a crash. */
const MAX_DISPLAYED_PHI = 20;

export const glyphs: Glyph<PhiAccrualState, Values>[] = [
  {
    kind: 'number',
    label: `Highest φ, up to ${MAX_DISPLAYED_PHI}`,
    read(state, host, values, agent) {
      const levels = listNeighbours(host.graph, agent).map((peer) =>
        currentPhi(state, host, values, agent, peer),
      );
      return Math.min(MAX_DISPLAYED_PHI, Math.max(0, ...levels));
    },
  },
  {
    kind: 'caption',
    label: 'Suspicions',
    read(state, host, _values, agent) {
      const isSuspected = (peer: number) => state.suspects[findLink(state, host, agent, peer)] === 1;
      return describeSuspects(listNeighbours(host.graph, agent).filter(isSuspected));
    },
  },
];

export const phiChannel: Channel<PhiAccrualState, Values> = {
  id: 'phi',
  label: 'Highest φ against each agent',
  *read(state, host, values) {
    const maxPhi = new Float32Array(host.n);
    for (let agent = 0; agent < host.n; agent++) {
      if (isPauseDue(agent)) yield;
      if (!host.alive[agent]) continue;
      for (let k = 0; k < degree(host.graph, agent); k++) {
        const peer = neighbour(host.graph, agent, k);
        const phi = Math.min(MAX_DISPLAYED_PHI, currentPhi(state, host, values, agent, peer));
        maxPhi[peer] = Math.max(maxPhi[peer], phi);
      }
    }
    return maxPhi;
  },
};
