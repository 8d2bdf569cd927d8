import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Scaling } from '../../../../contract/scaling.ts';
import type { MatrixCell, MatrixRow, Scene, SceneStyle } from '../../../../contract/scene.ts';
import type { Values } from './params.ts';
import type { Operation, QuorumState } from './state.ts';

export const SHOWN_OPERATIONS = 10;
const MAX_SHOWN_REPLICAS = 50;
const MEASURED_READS = 200;

const WRITTEN: SceneStyle = { label: 'Written', colour: 'grey', pale: true, glyph: 'W' };
const READ: SceneStyle = { label: 'Read', colour: 'grey', pale: true, glyph: 'R' };
const OVERLAP: SceneStyle = { label: 'Both: the read finds the write', colour: 'blue' };
const FRESH: SceneStyle = { label: '', colour: 'blue', pale: true, glyph: '✓' };
const STALE: SceneStyle = { label: 'Stale: no replica has both', colour: 'wrong', glyph: '×' };

export const RULES = {
  write: { when: 'A client writes', action: 'Send the new version to W random replicas.' },
  store: { when: 'Write arrives', action: 'Keep the newer version, and acknowledge.' },
  read: { when: 'All W have acknowledged', action: 'The write is done. Send Read to R random replicas.' },
  reply: { when: 'Read arrives', action: 'Reply with your version.' },
  answer: { when: 'All R have replied', action: 'Return the newest version among the replies.' },
} satisfies Record<string, AlgorithmRule>;

export const glyphs: Glyph<QuorumState, Values>[] = [
  { kind: 'number', label: 'Version', read: ({ version }, _host, _values, agent) => version[agent] },
  {
    kind: 'caption',
    label: 'Quorums',
    read({ recent }, _host, _values, agent) {
      const cell = describeReplica(recent.at(-1), agent);
      if (!cell) return undefined;
      return cell.style === OVERLAP
        ? 'in both quorums'
        : cell.style === READ
          ? 'read quorum'
          : 'write quorum';
    },
  },
];

function describeReplica(operation: Operation | undefined, agent: number): MatrixCell | null {
  const isRead = operation?.readQuorum.includes(agent);
  if (!operation?.writeQuorum.includes(agent)) return isRead ? { style: READ } : null;
  return isRead ? { style: OVERLAP, text: 'WR' } : { style: WRITTEN };
}

/** The two quorums of a stale read stand out from the rest. */
function createCell(operation: Operation | undefined, agent: number): MatrixCell | null {
  const cell = describeReplica(operation, agent);
  return cell && operation?.isStale ? { style: STALE, text: cell.text ?? cell.style?.glyph } : cell;
}

/** One column per operation, with the replicas in its two quorums and the result of its read. */
export function scenes({ recent }: QuorumState, { n }: Host, { write, read }: Values): Scene[] {
  const operations = Array.from({ length: SHOWN_OPERATIONS }, (_, i) => recent.at(i));
  const rows = Array.from(
    { length: Math.min(n, MAX_SHOWN_REPLICAS) },
    (_, agent): MatrixRow => ({
      label: `Agent ${agent}`,
      agent,
      cells: operations.map((operation) => createCell(operation, agent)),
    }),
  );
  const results = operations.map((operation) =>
    operation?.isStale === undefined ? null : { style: operation.isStale ? STALE : FRESH },
  );
  const sum = `W + R = ${write} + ${read}`;
  return [
    {
      kind: 'matrix',
      label: 'Quorums',
      caption:
        write + read > n
          ? `${sum} > ${n} replicas, so they always overlap`
          : `${sum} ≤ ${n} replicas, so a read can miss the write`,
      main: true,
      isDense: true,
      hidesColumns: true,
      columns: operations.map((operation) => (operation ? `Version ${operation.version}` : '')),
      rows: [...rows, { label: 'Result', isSummary: true, cells: results }],
    },
  ];
}

/** C(n − W, R) / C(n, R), the probability that two random quorums are disjoint (Bailis et al., equation 1). */
function missProbability(n: number, { write, read }: Values): number {
  if (write + read > n) return 0;
  let probability = 1;
  for (let i = 0; i < read; i++) probability *= (n - write - i) / (n - i);
  return probability;
}

export const scaling = (values: Values): Scaling => ({
  isExclusive: true,
  sizes: [5, 80],
  measures: [
    {
      id: 'stale-reads',
      label: 'Stale reads',
      unit: '%',
      help: `Percentage of completed reads that miss the latest write, over ${MEASURED_READS} write intervals with W and R fixed.`,
      kind: 'score',
      better: 'less',
      metric: 'protocol.stale',
      until: MEASURED_READS * values.periodSeconds,
      laws: [],
      mechanisms: [
        {
          text: 'Quorums of a fixed size meet ever less often',
          explains: 'rises',
          shows: 'falls',
          label: 'Replicas in both quorums',
          unit: '',
          metric: 'protocol.overlap',
        },
      ],
    },
  ],
  formulas: {
    'stale-reads': { label: 'C(n − W, R) / C(n, R)', at: (n) => 100 * missProbability(n, values) },
  },
});
