import type { AlgorithmRule, Glyph, SentMessage } from '../../../../contract/explanation.ts';
import { isMalicious } from '../shared/adversary.ts';
import { orderOf } from './paths.ts';
import { ATTACK, type State } from './state.ts';

export const RULES = {
  order: { when: 'Round 1 begins', action: 'The commander sends its order to every lieutenant.' },
  keep: { when: 'An order arrives within its round', action: 'Keep it, with the path that it took.' },
  relay: { when: 'Each of the next m rounds begins', action: 'Relay the last round’s orders to the others.' },
  decide: { when: 'The last round ends', action: 'Obey the majority. A tie or no order means retreat.' },
} satisfies Record<string, AlgorithmRule>;

/** In the module's `messages`, two kinds that are never sent start at this index: Retreat, and then Attack. */
const FIRST_ORDER_KIND = 2;

/** A message is drawn by the order that it carries, instead of by whether it is direct or relayed. */
export const drawnKind = ({ value }: SentMessage): number => FIRST_ORDER_KIND + orderOf(value);

function countOrders({ received }: State, agent: number): { attack: number; total: number } {
  const orders = [...received[agent].values()];
  return { attack: orders.filter((order) => order === ATTACK).length, total: orders.length };
}

export const glyphs: Glyph<State>[] = [
  {
    kind: 'pie',
    label: 'Orders received',
    parts: () => ['Attack', 'Retreat'],
    colours: ['blue', 'ochre'],
    read(state, host, _values, agent) {
      const { attack, total } = countOrders(state, agent);
      // Once a lieutenant has decided, its colour is its decision.
      const isCollecting = total > 0 && state.decided[agent] < 0 && !isMalicious(host, agent);
      return isCollecting ? [attack, total - attack] : undefined;
    },
  },
  {
    kind: 'caption',
    label: 'Orders',
    read(state, host, _values, agent) {
      if (isMalicious(host, agent)) return 'traitor';
      const { attack, total } = countOrders(state, agent);
      return total > 0 ? `${attack} attack, ${total - attack} retreat` : undefined;
    },
  },
];
