import type { AlgorithmRule, Glyph, SentMessage } from '../../../../contract/explanation.ts';
import { isMalicious } from '../shared/adversary.ts';
import { ATTACK, type State } from './state.ts';

export const RULES = {
  order: { when: 'Round 1 begins', action: 'The commander sends its order to every lieutenant.' },
  keep: { when: 'An order arrives within its round', action: 'Keep it, with the path that it took.' },
  relay: { when: 'Each of the next m rounds begins', action: 'Relay the last round’s orders to the others.' },
  decide: { when: 'The last round ends', action: 'Obey the majority. A tie or no order means retreat.' },
} satisfies Record<string, AlgorithmRule>;

/** In `messages`, the kinds for retreat and attack follow the two that are sent. */
export const drawnKind = ({ value }: SentMessage): number => 2 + (value % 2);

function countOrders({ received }: State, agent: number): [attack: number, total: number] {
  const orders = [...received[agent].values()];
  return [orders.filter((order) => order === ATTACK).length, orders.length];
}

export const glyphs: Glyph<State>[] = [
  {
    kind: 'pie',
    label: 'Orders received',
    parts: () => ['Attack', 'Retreat'],
    colours: ['blue', 'ochre'],
    read(state, host, _values, agent) {
      const [attack, total] = countOrders(state, agent);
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
      const [attack, total] = countOrders(state, agent);
      return total > 0 ? `${attack} attack, ${total - attack} retreat` : undefined;
    },
  },
];
