import type { Glyph } from '../../../../contract/explanation.ts';
import { degree, neighbour } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';
import { describeSuspects } from '../detectorStats.ts';
import { currentPhi, findLink, type PhiAccrualState } from './monitors.ts';
import type { Values } from './params.ts';

/** What is shown is capped, because φ grows without bound after a crash. */
export const MAX_DISPLAYED_PHI = 20;

export const listNeighbours = ({ graph }: Host, agent: number): number[] =>
  Array.from({ length: degree(graph, agent) }, (_, k) => neighbour(graph, agent, k));

export const glyphs: Glyph<PhiAccrualState, Values>[] = [
  {
    kind: 'number',
    label: `Highest φ, up to ${MAX_DISPLAYED_PHI}`,
    read(state, host, values, agent) {
      const levels = listNeighbours(host, agent).map((peer) => currentPhi(state, host, values, agent, peer));
      return Math.min(MAX_DISPLAYED_PHI, Math.max(0, ...levels));
    },
  },
  {
    kind: 'caption',
    label: 'Suspicions',
    read: (state, host, _values, agent) =>
      describeSuspects(
        listNeighbours(host, agent).filter(
          (peer) => state.suspects[findLink(state, host, agent, peer)] === 1,
        ),
      ),
  },
];
