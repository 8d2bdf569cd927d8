/** The weaknesses that several protocols have. One that both protocols of a pair have is never given as a reason. */
import { NO_LOSS, type Weakness } from '../../../contract/comparing.ts';

export const WAITS_FOR_ROUND: Weakness = {
  clause: 'it waits for the next round before it passes an update on',
  test: { words: 'With a round every 10 ms', path: 'protocol.periodSeconds', value: 0.01 },
};

export const NEVER_RESENDS: Weakness = {
  clause: 'it sends each update only once, and never resends one that is lost',
  test: NO_LOSS,
  when: [{ key: 'remedies.repeat', is: ['without'] }],
};

export const NEVER_BUNDLES: Weakness = {
  clause: 'it sends each agent’s update in messages of its own, and never bundles them',
  test: { words: 'With only one source', path: 'environment.own', value: 0 },
  measure: 'messages',
};
