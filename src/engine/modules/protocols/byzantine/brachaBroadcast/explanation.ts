// What the views show of Bracha's reliable broadcast: its rules in plain words, and each agent's progress towards
// the quorums of the latest update. At most f agents are Byzantine.

import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import { hasPlainUpdate, newestSlot } from '../../shared/seenSet.ts';
import { FORGERY, instanceIndex, ORIGINAL, type State, thresholds, VERSIONS, voteIndex } from './state.ts';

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
  return Math.max(
    votes[voteIndex(host, agent, slot, ORIGINAL)],
    votes[voteIndex(host, agent, slot, FORGERY)],
  );
}

/** The votes that the agents have for the latest update, as a percentage of those that they need. */
export function measureQuorums(votes: Int32Array, host: Host, needed: number): number {
  if (newestSlot(host) < 0) return 0;
  let sum = 0;
  for (let agent = 0; agent < host.n; agent++) sum += Math.min(needed, countMatching(votes, host, agent));
  return (100 * sum) / (needed * host.n);
}

export const glyphs: Glyph<State>[] = [
  {
    kind: 'pips',
    label: 'Echoes',
    applies: (_state, host) => hasPlainUpdate(host),
    read({ echoes }, host, _values, agent) {
      const needed = thresholds(host.n).echo;
      return [Math.min(needed, countMatching(echoes, host, agent)), needed];
    },
  },
  {
    kind: 'arc',
    label: 'Readies',
    colour: 'purple',
    applies: (_state, host) => hasPlainUpdate(host),
    read: ({ readies }, host, _values, agent) =>
      Math.min(1, countMatching(readies, host, agent) / thresholds(host.n).deliver),
  },
  {
    kind: 'caption',
    label: 'Quorum',
    applies: (_state, host) => hasPlainUpdate(host),
    read({ echoes, readies, readied, delivered }, host, _values, agent) {
      const index = instanceIndex(host, agent, newestSlot(host));
      // `delivered` holds 1 + the version, or 0 if the agent has not delivered.
      if (delivered[index]) return `value ${VERSIONS[delivered[index] - 1]}`;
      const { echo, deliver } = thresholds(host.n);
      return readied[index]
        ? `${countMatching(readies, host, agent)} of ${deliver} Readies`
        : `${countMatching(echoes, host, agent)} of ${echo} Echoes`;
    },
  },
];
