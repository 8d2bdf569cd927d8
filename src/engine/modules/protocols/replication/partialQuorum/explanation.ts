import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { createOutline } from '../../shared/outline.ts';
import type { Values } from './params.ts';
import type { QuorumState } from './state.ts';

const MAX_ROWS = 6;
const MAX_SHOWN_REPLICAS = 30;

/** The widths of the replicas' columns and of the counts beside them, as shares of the picture. */
const REPLICAS_WIDTH = 0.72;
const COUNT_WIDTH = 0.22;
/** The heights of a read's outline and of its count, as shares of their row. */
const READ_HEIGHT = 0.8;
const COUNT_HEIGHT = 0.6;

const WRITTEN: SceneStyle = { label: 'Written', colour: 'paleBlue' };
const OVERLAP: SceneStyle = { label: 'Written and read', colour: 'blue' };
const UNWRITTEN: SceneStyle = { label: '', colour: 'paleGrey' };
const READ: SceneStyle = { label: 'Outline: read', colour: 'ink' };
const COUNT: SceneStyle = { label: '', colour: 'paleGrey' };
const STALE: SceneStyle = { label: '', colour: 'wrong' };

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
    read({ writeQuorum, readQuorum }, _host, _values, agent) {
      const isRead = readQuorum.includes(agent);
      if (writeQuorum.includes(agent)) return isRead ? 'in both quorums' : 'write quorum';
      return isRead ? 'read quorum' : undefined;
    },
  },
];

/** One way in which the quorums can meet. The written replicas stand first, and those read are adjacent. */
interface Row {
  y: number;
  /** The number of replicas that are drawn. */
  columns: number;
  /** The sizes of the two quorums, and the number of replicas in both. */
  write: number;
  read: number;
  overlap: number;
  /** The reads so far that had this overlap. */
  count: number;
}

/** The overlaps that the quorums' sizes allow, the largest first. Of too many, the most frequent are kept. */
function listRows({ readsByOverlap }: QuorumState, n: number, values: Values): Row[] {
  const [write, read] = [Math.min(values.write, n), Math.min(values.read, n)];
  const [least, most] = [Math.max(0, write + read - n), Math.min(write, read)];
  const columns = Math.min(n, Math.max(MAX_SHOWN_REPLICAS, write + read));
  const countOf = (overlap: number): number => readsByOverlap.get(overlap) ?? 0;
  return Array.from({ length: most - least + 1 }, (_, index) => least + index)
    .sort((a, b) => countOf(b) - countOf(a))
    .slice(0, MAX_ROWS)
    .sort((a, b) => b - a)
    .map((overlap, index) => ({ y: -index - 0.5, columns, write, read, overlap, count: countOf(overlap) }));
}

function drawReplicas({ y, columns, write, read, overlap }: Row): PlotPoint[] {
  const pitch = REPLICAS_WIDTH / columns;
  const firstRead = write - overlap;
  return Array.from({ length: columns }, (_, column) => {
    const isWritten = column < write;
    const isRead = column >= firstRead && column < firstRead + read;
    const written = isRead ? OVERLAP : WRITTEN;
    return {
      name: `A replica that is ${isWritten ? '' : 'not '}written and ${isRead ? '' : 'not '}read`,
      at: [(column + 0.5) * pitch, y],
      style: isWritten ? written : UNWRITTEN,
      size: 'node',
      room: [0.8 * pitch, 0.8 * READ_HEIGHT],
    };
  });
}

function outlineRead({ y, columns, write, read, overlap }: Row): PlotLine {
  const pitch = REPLICAS_WIDTH / columns;
  const left = (write - overlap) * pitch;
  const edges = { left, right: left + read * pitch, top: y + READ_HEIGHT / 2, bottom: y - READ_HEIGHT / 2 };
  return createOutline(edges, overlap > 0 ? READ : STALE);
}

function drawCount({ y, overlap, count }: Row): PlotPoint {
  const reads = count === 1 ? '1 read' : `${count} reads`;
  const text = overlap > 0 ? reads : `${count} stale`;
  return {
    name: `Overlap of ${overlap}: ${text}`,
    at: [1 - COUNT_WIDTH / 2, y],
    style: overlap === 0 && count > 0 ? STALE : COUNT,
    text,
    size: 'tile',
    room: [COUNT_WIDTH, COUNT_HEIGHT],
  };
}

/** One row for each overlap of the two quorums, with the number of reads that had it. */
export function scenes(state: QuorumState, { n }: Host, values: Values): Scene[] {
  const { write, read } = values;
  const sum = `${write} written + ${read} read`;
  const rows = listRows(state, n, values);
  return [
    {
      kind: 'plot',
      label: 'Quorums',
      caption:
        write + read > n
          ? `${sum} > ${n} replicas, so they always overlap`
          : `${sum} ≤ ${n} replicas, so a read can miss`,
      main: true,
      showsFigure: true,
      x: { range: [0, 1] },
      y: { range: [-rows.length, 0] },
      lines: rows.map(outlineRead),
      points: rows.flatMap((row) => [...drawReplicas(row), drawCount(row)]),
    },
  ];
}
