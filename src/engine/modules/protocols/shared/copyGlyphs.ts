/** The glyphs that show how many duplicates of the latest update each agent received, and the links that carry it. */
import type { Glyph } from '../../../contract/explanation.ts';
import { edgeCount, listNeighbours } from '../../../contract/graph.ts';
import type { Host } from '../../../contract/host.ts';
import type { CopyCounts } from './copyCounts.ts';
import { newestSlot } from './seenSet.ts';

export const USED_LINK_LABEL = 'Link in use';

/** Copies are worth showing only if an update can reach an agent along more than one path. */
function mayHaveDuplicates({ copies }: { copies: CopyCounts }, { graph, n }: Host): boolean {
  const hasCounted = copies.serial >= 0;
  const hasMoreEdgesThanTree = graph.complete || edgeCount(graph) >= n;
  return hasCounted && hasMoreEdgesThanTree;
}

/** A flood uses every link, also those that the latest update has yet to reach. */
export const usedLinksGlyph: Glyph<{ copies: CopyCounts }> = {
  kind: 'links',
  label: USED_LINK_LABEL,
  colour: 'ink',
  applies: (state, host) => !host.graph.complete && mayHaveDuplicates(state, host),
  read: (_state, { graph }, _values, agent) => listNeighbours(graph, agent),
};

export const copiesGlyph: Glyph<{ copies: CopyCounts }> = {
  kind: 'number',
  label: 'Duplicates',
  colour: 'paleWrong',
  applies: mayHaveDuplicates,
  read({ copies }, host, _values, agent) {
    // Until a copy of the newest update arrives somewhere, the counts are those of an earlier one.
    const areCurrent = host.items.serial[newestSlot(host)] === copies.serial;
    return areCurrent ? copies.counts[agent] : 0;
  },
};
