import type { Violation } from '../../../../contract/frame.ts';
import { choice, integer, number, type ValuesOf } from '../../../../contract/params.ts';
import { countMessages } from './paths.ts';

export const params = {
  traitorsProvidedFor: integer({
    label: 'Traitors tolerated m',
    help: 'OM(m) takes m + 1 rounds and is safe against m traitors among more than 3m generals; messages grow as nᵐ⁺¹.',
    default: 1,
    min: 0,
    max: 4,
  }),
  order: choice({
    label: 'Commander’s order',
    help: 'The order given by the commander, agent 0, if it is loyal.',
    default: 'attack',
    options: [
      { value: 'attack', label: 'Attack' },
      { value: 'retreat', label: 'Retreat', help: 'Also the default when no order arrives.' },
    ],
  }),
  periodSeconds: number({
    label: 'Round duration',
    help: 'Messages that take longer than a round count as missing.',
    default: 1,
    min: 0.01,
    max: 1000,
    scale: 'log',
    unit: 's',
  }),
};

export type Values = ValuesOf<typeof params>;

/** The agent that gives the order. All others are lieutenants. */
export const COMMANDER = 0;

export const RETREAT = 0;
export const ATTACK = 1;
export const ORDER_NAMES = ['retreat', 'attack'];

export interface State {
  /** For each agent, the order received over each path, keyed by the path's code (paths.ts). */
  received: Map<number, number>[];
  /** RETREAT or ATTACK, or -1 before the decision. */
  decided: Int8Array;
  round: number;
  sent: number;
  done: boolean;
  violation: Violation | null;
}

const MAX_MESSAGES = 200_000;

/** The m that is actually run: the parameter, lowered if the run would exceed MAX_MESSAGES. */
export function recursionDepth(n: number, { traitorsProvidedFor }: Values): number {
  let m = Math.min(traitorsProvidedFor, Math.max(0, n - 2));
  while (m > 0 && countMessages(n, m) > MAX_MESSAGES) m -= 1;
  return m;
}
