import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import type { PlotPoint, Scene, SceneStyle } from '../../../../contract/scene.ts';
import type { Values } from './params.ts';
import type { Operation, QuorumState } from './state.ts';

export const SHOWN_OPERATIONS = 10;
const MAX_SHOWN_REPLICAS = 30;

/** The heights of the replicas' rows and of the results under them, as shares of the picture. */
const REPLICAS_HEIGHT = 0.86;
const RESULT_HEIGHT = 0.11;

const WRITTEN: SceneStyle = { label: 'Written', colour: 'paleBlue' };
const OVERLAP: SceneStyle = { label: 'Written and read', colour: 'blue' };
const UNWRITTEN: SceneStyle = { label: '', colour: 'paleGrey' };
const COLUMN: SceneStyle = { label: '', colour: 'paleGrey' };
const READ: SceneStyle = { label: 'Read', colour: 'grey' };
const STALE_READ: SceneStyle = { label: 'Read, missing the write', colour: 'wrong' };
const FRESH: SceneStyle = { label: '', colour: 'blue', glyph: '✓' };
const STALE: SceneStyle = { label: '', colour: 'wrong', glyph: 'stale' };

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
      const isRead = recent.at(-1)?.readQuorum.includes(agent);
      if (recent.at(-1)?.writeQuorum.includes(agent)) return isRead ? 'in both quorums' : 'write quorum';
      return isRead ? 'read quorum' : undefined;
    },
  },
];

/** The replicas in an operation's two quorums, above the result of its read. */
function drawOperation(operation: Operation, x: number, replicas: number): PlotPoint[] {
  const { version, writeQuorum, readQuorum, isStale } = operation;
  const pitch = REPLICAS_HEIGHT / replicas;
  const points = Array.from({ length: replicas }, (_, agent): PlotPoint => {
    const [isWritten, isRead] = [writeQuorum.includes(agent), readQuorum.includes(agent)];
    const written = isRead ? OVERLAP : WRITTEN;
    const scale = isWritten || isRead ? 1 : 0.3;
    return {
      name: `Version ${version}, agent ${agent}: ${isWritten ? '' : 'not '}written, ${isRead ? '' : 'not '}read`,
      at: [x, 1 - (agent + 0.5) * pitch],
      style: isWritten ? written : UNWRITTEN,
      ring: isRead ? (isStale ? STALE_READ : READ) : undefined,
      size: 'node',
      room: [0.56 * scale, 0.66 * pitch * scale],
      agent,
    };
  });
  if (isStale === undefined) return points;
  const result: PlotPoint = {
    name: `The read of version ${version} is ${isStale ? 'stale' : 'fresh'}`,
    at: [x, RESULT_HEIGHT / 2],
    style: isStale ? STALE : FRESH,
    size: 'tile',
    room: [0.84, RESULT_HEIGHT],
  };
  return [...points, result];
}

/** One column per operation. */
export function scenes({ recent }: QuorumState, { n }: Host, { write, read }: Values): Scene[] {
  const sum = `${write} written + ${read} read`;
  return [
    {
      kind: 'plot',
      label: 'Quorums',
      caption:
        write + read > n
          ? `${sum} > ${n} replicas, so they always overlap`
          : `${sum} ≤ ${n} replicas, so a read can miss`,
      main: true,
      x: { range: [-0.5, SHOWN_OPERATIONS - 0.5] },
      y: { range: [0, 1] },
      lines: recent.map((_, x) => ({
        positions: [
          [x, RESULT_HEIGHT],
          [x, 1],
        ],
        style: COLUMN,
        look: 'thin',
      })),
      points: recent.flatMap((operation, x) => drawOperation(operation, x, Math.min(n, MAX_SHOWN_REPLICAS))),
    },
  ];
}
