import type { MatrixCell, MatrixScene } from '../../../../contract/scene.ts';
import { type Exchange, type PairwiseState, SHOWN_EXCHANGES } from './state.ts';

/** The latest exchanges, newest first, with the two values before and after each. */
export function exchangesScene(
  { recent }: PairwiseState,
  describeValue: (value: number) => MatrixCell,
  nameOutcome?: (exchange: Exchange) => string,
): MatrixScene {
  return {
    kind: 'matrix',
    label: 'Latest exchanges',
    main: true,
    rowTitle: 'Agents',
    columns: ['Before', 'Before', 'After', 'After'],
    rows: Array.from({ length: SHOWN_EXCHANGES }, (_, i) => {
      const exchange = recent.at(i);
      if (!exchange) return { label: '', cells: [] };
      const { agents, before, after } = exchange;
      const cells = [...before, ...after].map(describeValue);
      return { label: agents.join(' and '), cells, note: nameOutcome?.(exchange) };
    }),
  };
}
