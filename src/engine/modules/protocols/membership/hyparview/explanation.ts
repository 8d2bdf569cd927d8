import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import { NO_AGENT } from '../../../../contract/host.ts';
import type { HyParViewState } from './state.ts';

const MAX_LISTED_SPARES = 4;

export const RULES = {
  join: { when: 'Join arrives', action: 'Link to the newcomer, and announce it on random walks.' },
  walkEnds: {
    when: 'Such a walk ends at you',
    action: 'Link to the newcomer. If your view is full, drop a link.',
  },
  shuffle: { when: 'A shuffle is due', action: 'Trade spare addresses with the end of a random walk.' },
  drop: { when: 'A neighbour is silent for too long', action: 'Drop its link.' },
  refill: { when: 'Your active view has room', action: 'Ask one of your spare addresses for a link.' },
  flood: { when: 'You get a new update', action: 'Forward it on your other links.' },
} satisfies Record<string, AlgorithmRule>;

export const glyphs: Glyph<HyParViewState>[] = [
  {
    kind: 'links',
    label: 'Link in an active view',
    colour: 'green',
    read: ({ active }, _host, _values, agent) => active[agent],
  },
  {
    kind: 'caption',
    label: 'Views',
    read({ active, passive, pendingPeer }, { alive }, _values, agent) {
      const crashed = active[agent].find((peer) => !alive[peer]);
      if (crashed !== undefined) return `still counts on ${crashed}`;
      if (pendingPeer[agent] !== NO_AGENT) return `asks spare ${pendingPeer[agent]} for a link`;
      const spares = passive[agent];
      if (spares.length === 0) return undefined;
      return spares.length > MAX_LISTED_SPARES ? `${spares.length} spares` : `spares: ${spares.join(', ')}`;
    },
  },
];
