import type { Host } from '../../../../contract/host.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { fields, formatAgent, formatCommand } from '../../shared/details.ts';
import type { ClientRequest } from '../../shared/replicatedLog/sessions.ts';
import { NO_WRITE, primaryOf, type PrimaryStatus, REQUEST, type State } from './state.ts';

/** Ids count from 0, and the inspector from 1. */
const formatWrite = (write: number): string | number => (write === NO_WRITE ? 'none' : write + 1);

export function inspect({ replicas }: State, { n }: Host, _values: unknown, agent: number): Detail[] {
  const { view, lastStored, lastAcknowledged, isCatchingUp, primary } = replicas[agent];
  return fields({
    View: view,
    'Known primary': formatAgent(primaryOf(view, n)),
    'Last write stored': formatWrite(lastStored),
    'Last write applied': formatWrite(lastAcknowledged),
    'Catching up': isCatchingUp,
    'Pending commands': primary?.pendingRequests.size,
  });
}

export function describeMessage(kind: number, write: number, payload: unknown): Detail[] {
  if (kind === REQUEST) return fields({ Command: formatCommand(payload as ClientRequest) });
  const { view, lastAcknowledged } = payload as PrimaryStatus;
  return fields({
    View: view,
    'Last write stored': formatWrite(write),
    'Last write acknowledged': formatWrite(lastAcknowledged),
  });
}
