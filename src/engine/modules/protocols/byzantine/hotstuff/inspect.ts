import type { Host } from '../../../../contract/host.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { commandTable, fields, formatHash, tableOf } from '../../shared/details.ts';
import type { Request } from '../shared/requests.ts';
import type { Block, QuorumCertificate, Reply, Sync, Vote } from './messages.ts';
import type { State } from './state.ts';

/** A quorum certificate (QC) proves that a quorum voted for a block. */
const formatQC = ({ view, block }: QuorumCertificate): string => `view ${view}, block ${formatHash(block)}`;

const blockTable = (blocks: readonly Block[]): Detail[] =>
  tableOf('Blocks', ['Height', 'View', 'Block', 'Requests'], blocks, ({ height, view, id, batch }) => [
    height,
    view,
    formatHash(id),
    batch.requests.length,
  ]);

export function inspect({ replicas }: State, _host: Host, _values: unknown, agent: number): Detail[] {
  const replica = replicas[agent];
  return [
    ...fields({
      'Highest QC': formatQC(replica.highQC),
      'Locked QC': formatQC(replica.lockedQC),
      'Commands executed': replica.commandCount,
      'Pending requests': replica.pendingRequests.size,
    }),
    ...blockTable([...replica.blocks.values()].sort((a, b) => a.height - b.height)),
  ];
}

/** The payload of any message. A field means the same in all that have it, and absent fields are not shown. */
type Payload = Partial<Block & Vote & Sync & Reply & { request: Request; blocks: readonly Block[] }>;

export function describeMessage(_kind: number, _value: number, payload: unknown): Detail[] {
  const message = payload as Payload;
  // A proposal's payload is the block itself. A vote or QC refers to a block by its id.
  const block = message.id ?? message.block;
  const qc = message.justify ?? message.highQC;
  return [
    ...fields({
      View: message.view,
      Phase: message.phase,
      Block: block === undefined ? undefined : formatHash(block),
      Height: message.height,
      'Quorum certificate': qc && formatQC(qc),
      'Command position': message.result,
    }),
    ...commandTable(message.request ? [message.request] : (message.batch?.requests ?? [])),
    ...blockTable(message.blocks ?? []),
  ];
}
