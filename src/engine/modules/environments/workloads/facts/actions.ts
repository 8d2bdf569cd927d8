import type { AgentAction } from '../../../../contract/action.ts';
import { firstSourceAction } from '../../../actions/firstSource.ts';

export const rumourActions: readonly AgentAction[] = [
  firstSourceAction,
  {
    id: 'inject',
    label: 'Add a rumour',
    help: 'Creates a further update at this agent now.',
    event: 'starts a new rumour',
    injects: true,
    needsHook: 'share',
  },
];
