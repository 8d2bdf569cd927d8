import type { AgentAction } from '../../../contract/action.ts';
import { EQUIVOCATING, HONEST, LYING } from '../../../contract/host.ts';

const adopt = (behaviour: number): Pick<AgentAction, 'isAvailable' | 'apply'> => ({
  isAvailable: (_state, { byzantine }, _values, agent) => byzantine[agent] !== behaviour,
  apply: (_state, host, _values, agent) => host.misbehave(agent, behaviour),
});

/**
 * For protocols whose messages can be falsified. There is no way back, because their invariants, such as
 * agreement and conservation of mass, cover only agents that have always been honest.
 */
export const byzantineActions: readonly AgentAction[] = [
  {
    id: 'make-dishonest',
    label: 'Make dishonest',
    help: 'Makes it Byzantine: it sends the same false value to everyone.',
    event: 'turns dishonest',
    ...adopt(LYING),
  },
  {
    id: 'equivocate',
    label: 'Make it equivocate',
    help: 'Makes it Byzantine: it sends conflicting values to different agents.',
    event: 'starts to equivocate',
    ...adopt(EQUIVOCATING),
  },
];

/** For protocols without such invariants. */
export const reversibleByzantineActions: readonly AgentAction[] = [
  ...byzantineActions,
  {
    id: 'make-honest',
    label: 'Make honest',
    help: 'From now on it follows the protocol.',
    event: 'turns honest',
    ...adopt(HONEST),
  },
];
