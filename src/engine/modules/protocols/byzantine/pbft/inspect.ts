import type { Host } from '../../../../contract/host.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { commandTable, fields, formatAgent, formatHash, tableOf } from '../../shared/details.ts';
import type { PrePrepare, Reply, RequestMessage, ViewChange, Vote } from './messages.ts';
import { acceptedTally, type LogEntry, primaryOfView, type State } from './state.ts';

function describePhase(entry: LogEntry, lastExecuted: number): string {
  if (entry.sequence <= lastExecuted) return 'executed';
  if (entry.commitCertificate) return 'committed';
  if (entry.prepared) return 'prepared';
  return entry.batch ? 'pre-prepared' : 'waiting';
}

export function inspect({ replicas }: State, host: Host, _values: unknown, agent: number): Detail[] {
  const replica = replicas[agent];
  const log = [...replica.log.values()].sort((a, b) => a.sequence - b.sequence);
  return [
    ...fields({
      Primary: formatAgent(primaryOfView(host.n, replica.view)),
      'Stable checkpoint': replica.stableCheckpoint.sequence,
      'State digest': formatHash(replica.stateDigest),
    }),
    ...tableOf('Log', ['Sequence', 'Phase', 'Prepares', 'Commits'], log, (entry) => {
      const votes = acceptedTally(replica, entry.sequence);
      return [
        entry.sequence,
        describePhase(entry, replica.lastExecuted),
        votes?.prepareCount ?? 0,
        votes?.commitCount ?? 0,
      ];
    }),
  ];
}

/** The payload of any message. A field means the same in all that have it, and absent fields are not shown. */
type Payload = Partial<
  PrePrepare & Vote & Reply & RequestMessage & Pick<ViewChange, 'prepared'> & { lastExecuted: number }
>;

export function describeMessage(_kind: number, _value: number, payload: unknown): Detail[] {
  const message = payload as Payload;
  const digest = message.digest ?? message.batch?.digest;
  return [
    ...fields({
      View: message.view,
      'Sequence number': message.sequence,
      Digest: digest === undefined ? undefined : formatHash(digest),
      'Prepared certificates': message.prepared?.length,
      'Last executed': message.lastExecuted,
      'Command position': message.result,
    }),
    ...commandTable(message.request ? [message.request] : (message.batch?.requests ?? [])),
  ];
}
