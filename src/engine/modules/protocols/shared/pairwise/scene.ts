// Records the latest pairwise exchanges as hooks.ts carries them out, and shows them in a table.

import type { Host } from '../../../../contract/host.ts';
import type { MatrixCell, MatrixScene } from '../../../../contract/scene.ts';
import type { Exchange, PairwiseState } from './state.ts';

const SHOWN_EXCHANGES = 5;

interface ExchangeObserver {
  /** The responder has taken its new value and replied. */
  answered(requestId: number, exchange: Exchange): void;
  /** The initiator has taken its new value from the reply. */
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
      const [responderAfter, initiatorAfter] = after;
      const isComplete = openRequest === undefined;
      const cells = [
        ...before.map(describeValue),
        describeValue(responderAfter),
        isComplete ? describeValue(initiatorAfter) : null,
      ];
      return { label: agents.join(' and '), cells, note: nameOutcome?.(exchange) };
    }),
  };
}
