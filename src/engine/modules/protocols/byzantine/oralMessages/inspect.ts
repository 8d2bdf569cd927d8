import type { Host } from '../../../../contract/host.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { fields, tableOf } from '../../shared/details.ts';
import { decodePath, orderOf } from './paths.ts';
import { COMMANDER, ORDER_NAMES, type State } from './state.ts';

export function inspect({ received }: State, { n }: Host, _values: unknown, agent: number): Detail[] {
  if (agent === COMMANDER) return fields({ Lieutenants: n - 1 });
  return tableOf('Orders received', ['Path', 'Order'], [...received[agent]], ([code, order]) => [
    ['Commander', ...decodePath(n, code).relays].join(' → '),
    ORDER_NAMES[order],
  ]);
}

export function describeMessage(_kind: number, value: number): Detail[] {
  return fields({ Order: ORDER_NAMES[orderOf(value)] });
}
