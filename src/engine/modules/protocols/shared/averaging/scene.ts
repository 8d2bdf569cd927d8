// Records the terms of each agent's latest weighted mean as rounds.ts computes it, and shows them in a table.

import { formatNumber } from '../../../../contract/format.ts';
import type { Hue } from '../../../../contract/frame.ts';
import type { MatrixCell, MatrixRow, Scene } from '../../../../contract/scene.ts';
import type { RoundState, RoundUpdate } from './roundState.ts';

interface UpdateObserver {
  /** The agents are about to update their values. */
  began(): void;
  /** Call it while the agent still has its old value. */
  willUpdate(agent: number, next: number): void;
}

/** The observer is absent in studies and large runs. */
export function observeUpdates({
  updates,
  x,
  weightedSum,
  totalWeight,
}: RoundState): UpdateObserver | undefined {
  if (!updates) return undefined;
  return {
    began: () => updates.clear(),
    willUpdate(agent, next) {
      updates.set(agent, {
        own: x[agent],
        weightedSum: weightedSum[agent],
        totalWeight: totalWeight[agent],
        next,
      });
    },
  };
}

/** Stands in for an agent that made no update. NaN gives empty cells, so the table keeps its size. */
const NO_UPDATE: RoundUpdate = { own: NaN, weightedSum: NaN, totalWeight: NaN, next: NaN };

/**
 * One agent's latest update as a weighted sum. `openness` is the weight of the mean against the agent's
 * initial value.
 */
export function updateScenes({ updates, initial }: RoundState, agent: number, openness = 1): Scene[] {
  if (!updates) return [];
  const { own, weightedSum, totalWeight, next } = updates.get(agent) ?? NO_UPDATE;
  const rows: MatrixRow[] = [
    termRow('Its own', own, openness * (1 - totalWeight)),
    termRow('Neighbours’ mean', weightedSum / totalWeight, openness * totalWeight),
    ...(openness < 1 ? [termRow('Its initial one', initial[agent], 1 - openness)] : []),
    { label: 'New value', isSummary: true, cells: [null, null, toCell(next, 4, 'blue')] },
  ];
  return [
    {
      kind: 'matrix',
      label: `Latest update of agent ${agent}`,
      main: true,
      minor: true,
      columns: ['Value', '× weight', '= part'],
      rows,
    },
  ];
}

const termRow = (label: string, value: number, weight: number): MatrixRow => ({
  label,
  cells: [toCell(value, 4), toCell(weight, 3), toCell(value * weight, 4)],
});

function toCell(value: number, digits: number, colour: Hue = 'grey'): MatrixCell | null {
  if (Number.isNaN(value)) return null;
  const text = formatNumber(value, digits);
  return { value, text, style: { label: '', colour, pale: colour === 'grey' } };
}
