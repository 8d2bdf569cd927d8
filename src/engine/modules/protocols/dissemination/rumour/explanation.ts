import type { AlgorithmRule } from '../../../../contract/explanation.ts';

export const RULES = {
  infect: { when: 'You hear a new rumour', action: 'Start to spread it.' },
  push: {
    when: 'A round begins while you spread it',
    action: 'Tell random neighbours, as many as the fanout.',
    onlyIf: { key: 'mode', is: ['push', 'push-pull'] },
  },
  pull: {
    when: 'A round begins',
    action: 'Ask random neighbours for the rumours that they spread.',
    onlyIf: { key: 'mode', is: ['pull', 'push-pull'] },
  },
  feedback: {
    when: 'A rumour arrives',
    action: 'Tell the sender whether you already knew it.',
    onlyIf: { key: 'response', is: ['feedback'] },
  },
  stop: { when: 'About k contacts were unnecessary', action: 'Lose interest, and stop spreading it.' },
} satisfies Record<string, AlgorithmRule>;
