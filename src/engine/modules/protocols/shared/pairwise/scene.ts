import type { MatrixCell, MatrixScene } from '../../../../contract/scene.ts';
import { type Exchange, type PairwiseState, SHOWN_EXCHANGES } from './state.ts';

/** The two values before and after each of the latest exchanges. The last is empty until the reply has arrived. */
export function exchangesScene(
  { recent }: PairwiseState,
  describeValue: (value: number) => MatrixCell,
  nameOutcome?: (exchange: Exchange) => string,
): MatrixScene {
  return {
    kind: 'matrix',
    label: 'Exchanges, newest first',
    main: true,
    rowTitle: 'Agents',
    columns: ['Before', 'Before', 'After', 'After'],
    rows: Array.from({ length: SHOWN_EXCHANGES }, (_, i) => {
      const exchange = recent.at(i);
      if (!exchange) return { label: '', cells: [] };
      const { agents, before, after, openRequest } = exchange;
      const cells = [...before, after[0]].map(describeValue);
      const adopted = openRequest === undefined ? describeValue(after[1]) : null;
      return { label: agents.join(' and '), cells: [...cells, adopted], note: nameOutcome?.(exchange) };
    }),
  };
}
