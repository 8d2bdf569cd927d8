import type { Host } from '../../../../contract/host.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { fields, formatCommand, tableOf } from '../../shared/details.ts';
import type { ClientRequest } from '../../shared/replicatedLog/sessions.ts';
import { ABORT, CLIENT_REQUEST, COMMIT } from './messages.ts';
import { COORDINATOR, type Decision, type State } from './state.ts';

export function inspect(
  { participants, active }: State,
  { n }: Host,
  _values: unknown,
  agent: number,
): Detail[] {
  const { distinctCommands, aborted, prepared } = participants[agent];
  const undecided = agent === COORDINATOR ? [...active] : [];
  return [
    ...fields({ Committed: distinctCommands, Aborted: aborted }),
    ...tableOf('In doubt', ['Transaction', 'Command'], [...prepared], ([id, request]) => [
      id,
      formatCommand(request),
    ]),
    ...tableOf('Collecting votes', ['Transaction', 'Votes to commit'], undecided, ([id, transaction]) => [
      id,
      `${transaction.prepared.size} of ${n}`,
    ]),
  ];
}

export function describeMessage(kind: number, transaction: number, payload: unknown): Detail[] {
  const isDecision = kind === COMMIT || kind === ABORT;
  const request = isDecision ? (payload as Decision).request : (payload as ClientRequest | undefined);
  return fields({
    Transaction: kind === CLIENT_REQUEST ? undefined : transaction,
    Command: request && formatCommand(request),
  });
}
