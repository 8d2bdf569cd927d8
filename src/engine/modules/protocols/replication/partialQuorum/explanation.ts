import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotScene, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { createOutline } from '../../shared/outline.ts';
import type { Values } from './params.ts';
import type { QuorumState } from './state.ts';

const MAX_ROWS = 6;
const MAX_SHOWN_REPLICAS = 30;

/** The widths of the replicas' columns and of the counts beside them, as shares of the picture. */
const REPLICAS_WIDTH = 0.72;
const COUNT_WIDTH = 0.22;
/** The heights of a read's outline and of its count, as shares of their row. */
const READ_HEIGHT = 0.9;
const COUNT_HEIGHT = 0.6;
/** Within an outline, as shares of the row: the replicas' size and place, and the place of the label above them. */
const REPLICA_HEIGHT = 0.5;
const REPLICA_Y = -0.12;
const LABEL_Y = 0.28;
/** The room for the headings, as a share of the height of all rows. */
const HEADING_HEIGHT = 0.08;
/** Half the width of a heading, as a share of the picture. */
const HEADING_REACH = 0.07;

const WRITTEN: SceneStyle = { label: '', colour: 'blue' };
const UNWRITTEN: SceneStyle = { label: '', colour: 'paleGrey' };
const READ: SceneStyle = { label: '', colour: 'ink' };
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
    return {
      name: `A replica that is ${isWritten ? '' : 'not '}written and ${isRead ? '' : 'not '}read`,
      at: [(column + 0.5) * pitch, y + REPLICA_Y],
      style: isWritten ? WRITTEN : UNWRITTEN,
      size: 'node',
      room: [0.8 * pitch, REPLICA_HEIGHT],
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
  const text = `${count} ${overlap > 0 ? 'fresh' : 'stale'}`;
  return {
    name: `Overlap of ${overlap}: ${text}`,
    at: [1 - COUNT_WIDTH / 2, y],
    style: overlap === 0 && count > 0 ? STALE : COUNT,
    text,
    size: 'tile',
    room: [COUNT_WIDTH, COUNT_HEIGHT],
  };
}

/** Names the written columns, the counts, and each read in its outline. */
function labelRows(rows: readonly Row[], top: number): PlotScene['landmarks'] {
  const [{ columns, write, read }] = rows;
  const placeOf = (column: number): number => (column * REPLICAS_WIDTH) / columns;
  return [
    {
      at: [Math.max(HEADING_REACH, placeOf(write / 2)), top],
      text: 'Written',
      colour: WRITTEN.colour,
      isLarge: true,
    },
    { at: [1 - COUNT_WIDTH / 2, top], text: 'Reads', colour: READ.colour, isLarge: true },
    ...rows.map(({ y, overlap }) => ({
      at: [placeOf(write - overlap + read / 2), y + LABEL_Y] as const,
      text: overlap > 0 ? 'Read' : 'Miss',
      colour: (overlap > 0 ? READ : STALE).colour,
    })),
  ];
}

/** One row for each overlap of the two quorums, with the number of reads that had it. */
export function scenes(state: QuorumState, { n }: Host, values: Values): Scene[] {
  const { write, read } = values;
  const sum = `${write} written + ${read} read`;
  const rows = listRows(state, n, values);
  const top = HEADING_HEIGHT * rows.length;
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
      y: { range: [-rows.length, top] },
      landmarks: labelRows(rows, top),
      lines: rows.map(outlineRead),
      points: rows.flatMap((row) => [...drawReplicas(row), drawCount(row)]),
    },
  ];
}
