import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import type { PollState } from './state.ts';

export const REPLY_RULE = { when: 'You are polled', action: 'Reply with your opinion.' };

export const VOTER_RULES = {
  poll: { when: 'It is your turn', action: 'Poll one random neighbour.' },
  reply: REPLY_RULE,
  adopt: { when: 'The reply arrives', action: 'Adopt that opinion.' },
} satisfies Record<string, AlgorithmRule>;

export const MAJORITY_RULES = {
  poll: { when: 'A round begins', action: 'Poll random neighbours, as many as the sample size.' },
  reply: REPLY_RULE,
  adopt: { when: 'All have replied, or the round ends', action: 'Adopt the majority. In a tie, keep yours.' },
} satisfies Record<string, AlgorithmRule>;

export const pollGlyph: Glyph<PollState> = {
  kind: 'links',
  label: 'Poll in progress',
  colour: 'grey',
  read({ pendingPeers, pendingReplies, maxSampleSize }, _host, _values, agent) {
    const first = agent * maxSampleSize;
    return pendingPeers.subarray(first, first + pendingReplies[agent]);
  },
};

/** The share of a polling interval for which a switch stays marked. */
const MARKED_SHARE = 0.5;

export const switchGlyph: Glyph<PollState, { periodSeconds: number }> = {
  kind: 'links',
  label: 'Opinion just copied',
  colour: 'ink',
  isDirected: true,
  read: ({ pollLog: { switchedAt, copiedFrom } }, { now }, { periodSeconds }, agent) =>
    now - switchedAt[agent] < MARKED_SHARE * periodSeconds ? [copiedFrom[agent]] : [],
};
