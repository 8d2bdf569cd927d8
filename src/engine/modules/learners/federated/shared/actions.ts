import type { AgentAction } from '../../../../contract/action.ts';
import { honestyActions } from '../../../actions/traitActions.ts';

/** `server` is the agent that holds the global model, if there is one. */
export const trainingActions = (server?: number): AgentAction[] =>
  honestyActions({
    help: 'From now on it sends poisoned weights.',
    applies: (_state, { training }) => training !== null,
    except: server,
  });
