import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import { newestSlot } from '../../shared/seenSet.ts';
import { type State, thresholds } from './state.ts';

export const RULES = {
  send: { when: 'You have a new update', action: 'Send it to all.' },
  echo: { when: 'The origin’s update arrives', action: 'Echo it to all.' },
  ready: { when: 'More than (n + f)/2 Echoes match', action: 'Send Ready to all.' },
  amplify: { when: 'f + 1 Readies match', action: 'Send Ready too.' },
  deliver: { when: '2f + 1 Readies match', action: 'Deliver the update.' },
} satisfies Record<string, AlgorithmRule>;

/** An agent's votes for whichever version of the latest update has more. */
function countMatching(votes: Int32Array, host: Host, agent: number): number {
  const slot = newestSlot(host);
  const index = 2 * (agent * host.items.capacity + slot);
  return slot < 0 ? 0 : Math.max(votes[index], votes[index + 1]);
}

/** Items with contents belong to another module, which has its own picture. */
const hasPlainUpdate = (_state: State, host: Host): boolean => host.items.bodies[newestSlot(host)] === null;

export const glyphs: Glyph<State>[] = [
  {
    kind: 'pips',
    label: 'Matching Echoes',
    applies: hasPlainUpdate,
    read({ echoes }, host, _values, agent) {
      const needed = thresholds(host.n).echo;
      return [Math.min(needed, countMatching(echoes, host, agent)), needed];
    },
  },
  {
    kind: 'arc',
    label: 'Matching Readies, towards delivery',
    colour: 'purple',
    applies: hasPlainUpdate,
    read: ({ readies }, host, _values, agent) =>
      Math.min(1, countMatching(readies, host, agent) / thresholds(host.n).deliver),
  },
];
