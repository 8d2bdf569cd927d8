// The pictures of the CRDT module: the labels on agents, the latest merge and all version vectors. A data type has
// `toNumber` only if it is a counter, and `countRetained` only if its merge can lose updates.

import type { Glyph } from '../../../../contract/explanation.ts';
import { formatFixed } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import type { MatrixRow, MatrixScene, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { countsByAgent, EMPTY_VECTOR, getCount, sumCounts } from './counterVector.ts';
import { dataTypes } from './dataTypes.ts';
import type { Values } from './params.ts';
import type { ReplicatedType } from './replicatedType.ts';
import type { CrdtState, Merge, Replica } from './state.ts';
import { sidesScene } from './sidesScene.ts';

/** Up to this many agents, captions list a counter's terms and the latest merge is drawn. */
const MAX_DETAILED_AGENTS = 6;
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
      if (type.listTerms && n <= MAX_DETAILED_AGENTS) return type.listTerms(replica.data, n).join('+');
      const lost = countLost(replica, values);
      return lost > 0 ? `${lost} overwritten` : undefined;
    },
  },
];

export function scenes(state: CrdtState, host: Host, values: Values): Scene[] {
  const type = dataTypes[values.kind];
  const isSmallGroup = host.n <= MAX_DETAILED_AGENTS;
  const vectors = { ...versionVectorsScene(state, host.n, type), main: !isSmallGroup };
  const sides = sidesScene(state, host, values);
  return isSmallGroup ? [mergeScene(state.latestMerge, host.n, type), vectors, sides] : [vectors, sides];
}

/** A row's note, if the data type is a counter. */
const describeValue = (type: ReplicatedType<unknown>, { data }: Replica): string | undefined =>
  type.toNumber && `value ${type.toNumber(data)}`;

/** A merge in three rows: the agent's own version vector, the received one, and their entry-wise maximum. */
function mergeScene(merge: Merge | null, n: number, type: ReplicatedType<unknown>): MatrixScene {
  const countsBefore = countsByAgent(merge?.local.versionVector ?? EMPTY_VECTOR, n);
  const createRow = (label: string, replica: Replica | undefined): MatrixRow => {
    if (!replica) return { label, cells: countsBefore.map(() => null) };
    const cells = countsByAgent(replica.versionVector, n).map((count, origin) => ({
      style: count > countsBefore[origin] ? RECEIVED : KEPT,
      text: String(count),
    }));
    return { label, note: describeValue(type, replica), cells };
  };
  return {
    kind: 'matrix',
    label: 'Latest merge',
    caption: merge
      ? `agent ${merge.from} → agent ${merge.agent} at ${formatFixed(merge.time, 1)} s`
      : 'none yet',
    main: true,
    columnTitle: 'Updates by agent',
    columns: countsBefore.map((_, agent) => String(agent)),
    rows: [
      createRow('Own state', merge?.local),
      createRow('Received', merge?.remote),
      { ...createRow('Maximum', merge?.merged), isSummary: true, startsGroup: true },
    ],
  };
}

/** One row per replica. For a G-Counter of unit increments, the version vector is its whole state. */
function versionVectorsScene(
  { replicas, actors }: CrdtState,
  n: number,
  type: ReplicatedType<unknown>,
): MatrixScene {
  const shown = replicas.slice(0, MAX_SHOWN_REPLICAS);
  const updatesMade = shown.map(({ versionVector }, agent) => getCount(versionVector, actors[agent]));
  return {
    kind: 'matrix',
    label: 'Version vectors',
    caption: n > shown.length ? `The first ${shown.length} of ${n} replicas` : undefined,
    columnTitle: 'Updates received from agent',
    columns: shown.map((_, agent) => String(agent)),
    rows: shown.map((replica, agent) => ({
      agent,
      note: describeValue(type, replica),
      cells: countsByAgent(replica.versionVector, shown.length).map((count, origin) => ({
        style: count < updatesMade[origin] ? BEHIND : CURRENT,
        text: String(count),
      })),
    })),
  };
}
