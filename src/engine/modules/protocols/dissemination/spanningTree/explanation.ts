import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import type { TreeState } from './state.ts';

export const RULES = {
  hello: { when: 'You are the root and a Hello is due', action: 'Send it to all neighbours.' },
  adopt: { when: 'A new Hello arrives', action: 'Join its sender as a child, and forward it.' },
  join: { when: 'Join arrives', action: 'Add the child, and exchange the updates that either lacks.' },
  forward: { when: 'You get a new update', action: 'Forward it on your other tree links.' },
  timeout: { when: 'Hellos stop', action: 'Become a root. The root with the lowest index wins.' },
} satisfies Record<string, AlgorithmRule>;

export const glyphs: Glyph<TreeState>[] = [
  {
    kind: 'links',
    label: 'Tree link',
    colour: 'ink',
    read: ({ parent }, _host, _values, agent) => [parent[agent]],
  },
];
