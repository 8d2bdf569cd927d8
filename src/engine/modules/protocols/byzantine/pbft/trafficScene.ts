// Splits the messages by phase. The two phases in which all replicas tell all grow with the square of their number.

import { formatNumber } from '../../../../contract/format.ts';
import type { BarsScene } from '../../../../contract/scene.ts';
import { sum } from '../../../../math/sum.ts';
import { COMMIT, PRE_PREPARE, PREPARE } from './messages.ts';
import type { State } from './state.ts';

const PHASES = [
  { label: 'Propose: one to all', kind: PRE_PREPARE },
  { label: 'Prepare: all to all', kind: PREPARE },
  { label: 'Commit: all to all', kind: COMMIT },
];

/** It shows totals, because the batches under way would inflate an early figure per command. */
export function trafficScene({ sent }: State): BarsScene {
  const total = sum(Array.from(sent));
  const phases = PHASES.map(({ label, kind }) => ({ label, value: sent[kind] }));
  const rest = { label: 'Clients and repairs', value: total - sum(phases.map(({ value }) => value)) };
  return {
    kind: 'bars',
    label: 'Messages by phase',
    lineLabel: 'Messages',
    caption: `${formatNumber(total)} so far`,
    main: true,
    isFooter: true,
    yields: true,
    bars: [...phases, rest].map((bar) => ({ ...bar, colour: 'pink' })),
  };
}
