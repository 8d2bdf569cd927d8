import type { Glyph } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { agentRows } from '../../shared/agentRows.ts';
import { MAX_NUMBERED_AGENTS } from '../../shared/copyCounts.ts';
import { hasSeen } from '../../shared/seenSet.ts';
import { type ExchangeState, listUpdates } from '../exchange.ts';

const SHOWN_UPDATES = 6;

const HELD: SceneStyle = { label: 'Has it', colour: 'blue', glyph: '✓' };
const REPAIRED: SceneStyle = { label: 'New this round', colour: 'green', glyph: '+' };

/** The slots of the latest updates, oldest first. */
const listLatest = (host: Host): number[] =>
  listUpdates(host)
    .sort((a, b) => host.items.serial[a] - host.items.serial[b])
    .slice(-SHOWN_UPDATES);

/** On the page, updates are numbered from 1 in the order of their creation. */
const updateNumber = ({ items }: Host, slot: number): number => items.serial[slot] + 1;

export const digestGlyph: Glyph<ExchangeState> = {
  kind: 'caption',
  label: 'Digest',
  read({ seen }, host, _values, agent) {
    const held = listLatest(host).filter((slot) => hasSeen(seen, agent, slot));
    return `digest {${held.map((slot) => updateNumber(host, slot)).join(', ')}}`;
  },
};

/** The latest updates in each agent's digest. */
export function scenes({ seen, newThisRound }: ExchangeState, host: Host): Scene[] {
  const slots = listLatest(host);
  if (slots.length === 0 || host.n > MAX_NUMBERED_AGENTS) return [];
  const seenThisRound = { words: seen.words, bits: newThisRound };
  const describe = (agent: number, slot: number): MatrixCell | null =>
    hasSeen(seen, agent, slot) ? { style: hasSeen(seenThisRound, agent, slot) ? REPAIRED : HELD } : null;
  return [
    {
      kind: 'matrix',
      label: 'Digests',
      main: true,
      rowTitle: 'Update',
      columns: slots.map((slot) => String(updateNumber(host, slot))),
      rows: agentRows(host, (agent) => ({ cells: slots.map((slot) => describe(agent, slot)) })),
    },
  ];
}
