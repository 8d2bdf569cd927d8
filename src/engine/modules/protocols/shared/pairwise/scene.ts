import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixScene } from '../../../../contract/scene.ts';
import type { Exchange, PairwiseState } from './state.ts';

const SHOWN_EXCHANGES = 5;

interface ExchangeObserver {
  answered(requestId: number, exchange: Exchange): void;
  adopted(requestId: number): void;
}

/** The observer is absent in studies. */
export function observeExchanges({ recent }: PairwiseState, { log }: Host): ExchangeObserver | undefined {
  if (!log) return undefined;
  return {
    answered(openRequest, exchange) {
      recent.unshift({ ...exchange, openRequest });
      recent.splice(SHOWN_EXCHANGES);
    },
    adopted(requestId) {
      for (const exchange of recent) if (exchange.openRequest === requestId) exchange.openRequest = undefined;
    },
  };
}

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
