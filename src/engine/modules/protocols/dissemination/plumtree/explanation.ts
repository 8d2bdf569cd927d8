import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import { copiesGlyph, USED_LINK_LABEL } from '../../shared/copyGlyphs.ts';
import type { PlumtreeState } from './state.ts';

export const RULES = {
  push: {
    when: 'You get a new update',
    action: 'Send it over eager links, and only its id (IHave) over lazy links.',
  },
  duplicate: { when: 'It arrives again', action: 'Make that link lazy, and send Prune.' },
  prune: { when: 'Prune arrives', action: 'Make that link lazy.' },
  missing: { when: 'An announced update is overdue', action: 'Make that link eager, and send Graft.' },
  graft: { when: 'Graft arrives', action: 'Make that link eager, and send the update.' },
} satisfies Record<string, AlgorithmRule>;

export const glyphs: Glyph<PlumtreeState>[] = [
  copiesGlyph,
  // The broadcast tree: each agent's eager links.
  {
    kind: 'links',
    label: USED_LINK_LABEL,
    colour: 'ink',
    read({ overlay: { offsets, targets }, eager }, _host, _values, agent) {
      const firstLink = offsets[agent];
      const peers = targets.subarray(firstLink, offsets[agent + 1]);
      return peers.filter((_, i) => eager[firstLink + i] === 1);
    },
  },
];
