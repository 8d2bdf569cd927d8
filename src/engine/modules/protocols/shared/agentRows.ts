import type { Host } from '../../../contract/host.ts';
import type { MatrixRow } from '../../../contract/scene.ts';

/** Scenes are rebuilt in every frame, and more rows could not be read. */
const MAX_SHOWN_AGENTS = 50;

export const listShownAgents = ({ n }: Host): number[] =>
  Array.from({ length: Math.min(n, MAX_SHOWN_AGENTS) }, (_, agent) => agent);

/** A matrix row for each of the first agents. The note of a crashed agent says so. */
export const agentRows = (
  host: Host,
  read: (agent: number) => Pick<MatrixRow, 'cells' | 'note'>,
): MatrixRow[] =>
  listShownAgents(host).map((agent) => {
    const { cells, note } = read(agent);
    return { agent, cells, note: host.alive[agent] ? note : 'crashed' };
  });

/** The last `count` of the indices below `length`, or the first `count` while there are fewer. */
export const latestIndices = (length: number, count: number): number[] =>
  Array.from({ length: count }, (_, i) => Math.max(0, length - count) + i);
