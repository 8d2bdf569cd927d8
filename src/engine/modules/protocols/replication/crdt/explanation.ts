import type { Glyph } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import type { MatrixRow, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { countsByAgent, EMPTY_VECTOR, getCount, sumCounts } from './counterVector.ts';
import { dataTypes } from './dataTypes.ts';
import type { Values } from './params.ts';
import type { CrdtState, Merge, Replica } from './replicas.ts';
import { sidesScene } from './sidesScene.ts';

const MAX_CAPTION_TERMS = 6;
const MAX_SHOWN_REPLICAS = 16;

const CURRENT: SceneStyle = { label: 'Has all of that agent’s updates', colour: 'blue' };
const BEHIND: SceneStyle = { label: 'Lacks some', colour: 'blue', pale: true };
const KEPT: SceneStyle = { label: 'Nothing new', colour: 'grey', pale: true };
const RECEIVED: SceneStyle = { label: 'Higher count wins', colour: 'blue' };

/** The updates that a replica has heard of, but that a concurrent update has displaced from its value. */
export function countLost({ data, versionVector }: Replica, { kind }: Values): number {
  const retained = dataTypes[kind].countRetained?.(data);
  return retained === undefined ? 0 : sumCounts(versionVector) - retained;
}

export const glyphs: Glyph<CrdtState, Values>[] = [
  {
    kind: 'number',
    label: 'Counter value',
    applies: (_state, _host, { kind }) => dataTypes[kind].toNumber !== undefined,
    read: ({ replicas }, _host, { kind }, agent) => dataTypes[kind].toNumber?.(replicas[agent].data),
  },
  {
    kind: 'caption',
    label: 'Replica contents',
    read({ replicas }, { n }, values, agent) {
      const type = dataTypes[values.kind];
      const replica = replicas[agent];
      if (type.listTerms && n <= MAX_CAPTION_TERMS) return type.listTerms(replica.data, n).join('+');
      const lost = countLost(replica, values);
      return lost > 0 ? `${lost} overwritten` : undefined;
    },
  },
];

/** A merge as a column sum: the agent's own version vector, the received one, and their entry-wise maximum. */
function mergeScene(merge: Merge | null, n: number, kind: Values['kind']): Scene {
  const { toNumber } = dataTypes[kind];
  const before = countsByAgent(merge?.local.versionVector ?? EMPTY_VECTOR, n);
  const row = (label: string, replica?: Replica): MatrixRow => ({
    label,
    note: replica && toNumber && `value ${toNumber(replica.data)}`,
    cells: countsByAgent(replica?.versionVector ?? EMPTY_VECTOR, n).map((count, origin) =>
      replica ? { style: count > before[origin] ? RECEIVED : KEPT, text: String(count) } : null,
    ),
  });
  return {
    kind: 'matrix',
    label: 'Latest merge',
    caption: merge ? `agent ${merge.from} → agent ${merge.agent} at ${merge.time.toFixed(1)} s` : 'none yet',
    main: true,
    columnTitle: 'Updates by agent',
    columns: before.map((_, agent) => String(agent)),
    rows: [
      row('Own state', merge?.local),
      row('Received', merge?.remote),
      { ...row('Maximum', merge?.merged), isSummary: true, startsGroup: true },
    ],
  };
}

/**
 * The latest merge in a small group, each replica's version vector, and the updates of each side.
 * For a G-Counter of unit increments, the vector is its whole state.
 */
export function scenes(state: CrdtState, host: Host, values: Values): Scene[] {
  const { replicas, actors, latestMerge } = state;
  const { n } = host;
  const { kind } = values;
  const shown = replicas.slice(0, MAX_SHOWN_REPLICAS);
  const type = dataTypes[kind];
  const ownCounts = shown.map(({ versionVector }, agent) => getCount(versionVector, actors[agent]));
  const rows = shown.map(({ data, versionVector }, agent) => ({
    label: `Agent ${agent}`,
    agent,
    note: type.toNumber && `value ${type.toNumber(data)}`,
    cells: countsByAgent(versionVector, shown.length).map((count, origin) => ({
      style: count < ownCounts[origin] ? BEHIND : CURRENT,
      text: String(count),
    })),
  }));
  return [
    ...(n <= MAX_CAPTION_TERMS ? [mergeScene(latestMerge, n, kind)] : []),
    {
      kind: 'matrix',
      label: 'Version vectors',
      caption: n > shown.length ? `The first ${shown.length} of ${n} replicas` : undefined,
      main: n > MAX_CAPTION_TERMS,
      columnTitle: 'Updates received from agent',
      columns: shown.map((_, agent) => String(agent)),
      rows,
    },
    sidesScene(state, host, values),
  ];
}
