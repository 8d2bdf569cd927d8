import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import type { PlotLine, PlotPoint, PlotScene, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { createOutline } from '../../shared/outline.ts';
import type { Values } from './params.ts';
import type { QuorumState } from './state.ts';

const MAX_ROWS = 6;
const MAX_SHOWN_REPLICAS = 30;

/** As shares of the picture's width: the replicas' columns, and a bar of all reads with the gap before its label. */
const REPLICAS_WIDTH = 0.56;
const BAR = { left: 0.6, width: 0.26, labelGap: 0.015 };
/** As shares of a row. */
const HEIGHTS = { read: 0.7, replica: 0.5, bar: 0.44 };
/** With more columns, the replicas and their capsules become lower too. */
const FULL_SIZE_COLUMNS = 8;
/** The room for the headings, as a share of the height of all rows. */
const HEADING_HEIGHT = 0.05;
/** Half the width of a heading, as a share of the picture. */
const HEADING_REACH = 0.07;

const WRITTEN: SceneStyle = { label: '', colour: 'blue' };
const SHARED: SceneStyle = { label: 'Written and read', colour: 'blue', glyph: '✓' };
const UNWRITTEN: SceneStyle = { label: '', colour: 'grey', pale: true };
const MISSED: SceneStyle = { label: '', colour: 'wrong', glyph: '×' };
const READ: SceneStyle = { label: '', colour: 'ink' };
const STALE: SceneStyle = { label: '', colour: 'wrong' };

export const RULES = {
  write: { when: 'A client writes', action: 'Send the new version to W random replicas, or all.' },
  store: { when: 'Write arrives', action: 'Keep the newer version, and acknowledge.' },
  read: { when: 'W have acknowledged', action: 'The write is done. Send Read to R random replicas, or all.' },
  reply: { when: 'Read arrives', action: 'Reply with your version.' },
  answer: { when: 'R have replied', action: 'Return the newest version among the replies.' },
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
  /** Their share of all reads. */
  share: number;
}

/** The overlaps that the quorums' sizes allow, the largest first. Of too many, the most frequent are kept. */
function listRows({ readsByOverlap }: QuorumState, n: number, values: Values): Row[] {
  const [write, read] = [Math.min(values.write, n), Math.min(values.read, n)];
  const [least, most] = [Math.max(0, write + read - n), Math.min(write, read)];
  const columns = Math.min(n, Math.max(MAX_SHOWN_REPLICAS, write + read));
  const countOf = (overlap: number): number => readsByOverlap.get(overlap) ?? 0;
  const total = [...readsByOverlap.values()].reduce((sum, count) => sum + count, 0);
  return Array.from({ length: most - least + 1 }, (_, index) => least + index)
    .sort((a, b) => countOf(b) - countOf(a))
    .slice(0, MAX_ROWS)
    .sort((a, b) => b - a)
    .map((overlap, index) => ({
      y: -index - 0.5,
      columns,
      write,
      read,
      overlap,
      count: countOf(overlap),
      share: countOf(overlap) / (total || 1),
    }));
}

function drawReplicas({ y, columns, write, read, overlap }: Row): PlotPoint[] {
  const pitch = REPLICAS_WIDTH / columns;
  const firstRead = write - overlap;
  return Array.from({ length: columns }, (_, column) => {
    const isWritten = column < write;
    const isRead = column >= firstRead && column < firstRead + read;
    const writtenStyle = isRead ? SHARED : WRITTEN;
    const unwrittenStyle = isRead && overlap === 0 ? MISSED : UNWRITTEN;
    return {
      name: `A replica that is ${isWritten ? '' : 'not '}written and ${isRead ? '' : 'not '}read`,
      at: [(column + 0.5) * pitch, y],
      style: isWritten ? writtenStyle : unwrittenStyle,
      size: 'node',
      room: [0.7 * pitch, HEIGHTS.replica * Math.min(1, FULL_SIZE_COLUMNS / columns)],
    };
  });
}

const styleRead = ({ overlap }: Row): SceneStyle => (overlap > 0 ? READ : STALE);
const styleCount = ({ overlap }: Row): SceneStyle => (overlap > 0 ? WRITTEN : STALE);

/** A capsule around the replicas that are read. */
function drawRead(row: Row): PlotLine {
  const { y, columns, write, read, overlap } = row;
  const pitch = REPLICAS_WIDTH / columns;
  const height = HEIGHTS.read * Math.min(1, FULL_SIZE_COLUMNS / columns);
  const first = write - overlap;
  return {
    positions: [
      [first * pitch, y + height / 2],
      [(first + read) * pitch, y - height / 2],
    ],
    style: styleRead(row),
    look: 'capsule',
  };
}

const findBarEnd = ({ share }: Row): number => BAR.left + share * BAR.width;

function drawCount(row: Row): PlotLine {
  const edges = {
    left: BAR.left,
    right: findBarEnd(row),
    top: row.y + HEIGHTS.bar / 2,
    bottom: row.y - HEIGHTS.bar / 2,
  };
  return { ...createOutline(edges, styleCount(row)), look: 'filled' };
}

/** Names the read set above the first row, the written set below the last, and each count beside its bar. */
function labelRows(rows: readonly Row[], margin: number): PlotScene['landmarks'] {
  const { columns, write, read, overlap } = rows[0];
  const placeOf = (column: number): number => Math.max(HEADING_REACH, (column * REPLICAS_WIDTH) / columns);
  return [
    {
      at: [placeOf(write / 2), -rows.length - margin],
      text: 'Written',
      colour: WRITTEN.colour,
      isLarge: true,
    },
    {
      at: [placeOf(write - overlap + read / 2), margin],
      text: 'Read',
      colour: styleRead(rows[0]).colour,
      isLarge: true,
    },
    ...rows.map((row) => ({
      at: [findBarEnd(row) + BAR.labelGap, row.y] as const,
      anchor: 'start' as const,
      text: row.count === 0 ? 'not yet' : `${row.count} ${row.overlap > 0 ? 'fresh' : 'stale'}`,
      colour: styleCount(row).colour,
      isLarge: true,
    })),
  ];
}

function describeQuorums({ n, down }: Host, { write, read, ask }: Values): string {
  if (down > 0) {
    if (n - down < Math.max(write, read)) return `${down} of ${n} down, so too few are left for a quorum`;
    return ask === 'all'
      ? `${down} down, but all are asked and enough reply`
      : `${down} down, so some quorums time out: ask all replicas`;
  }
  const sum = `${write} written + ${read} read`;
  if (write + read > n) return `${sum} > ${n} replicas, so they always overlap`;
  return ask === 'all'
    ? 'all are written, so a read misses only a late or lost write'
    : `${sum} ≤ ${n} replicas, so a read can miss`;
}

/** Only the written replicas. A class guesses at the start, and the rows of overlaps would show whether reads can miss. */
function drawSetup(rows: readonly Row[], n: number): Partial<PlotScene> {
  const [{ write, read }] = rows;
  return {
    caption: `${write} of ${n} replicas are written, and ${read} will be read`,
    landmarks: [],
    lines: [],
    points: drawReplicas({ ...rows[0], y: -rows.length / 2, read: 0 }),
  };
}

/** One row for each overlap of the two quorums, with the number of reads that had it. */
export function scenes(state: QuorumState, host: Host, values: Values): Scene[] {
  const rows = listRows(state, host.n, values);
  const top = HEADING_HEIGHT * rows.length;
  const scene: PlotScene = {
    kind: 'plot',
    label: 'Quorums',
    caption: describeQuorums(host, values),
    main: true,
    showsFigure: true,
    data: rows.map(({ overlap, count }) => ({ 'Replicas in both quorums': overlap, Reads: count })),
    x: { range: [0, 1] },
    y: { range: [-rows.length - top, top] },
    landmarks: labelRows(rows, top),
    lines: [...rows.map(drawRead), ...rows.map(drawCount)],
    points: rows.flatMap(drawReplicas),
  };
  return [host.now > 0 ? scene : { ...scene, ...drawSetup(rows, host.n) }];
}
