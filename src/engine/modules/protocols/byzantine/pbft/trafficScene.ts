// Splits the messages per command by phase. The two phases in which all replicas tell all grow with the square of n.

import { formatNumber } from '../../../../contract/format.ts';
import type { Host } from '../../../../contract/host.ts';
import type { BarsScene } from '../../../../contract/scene.ts';
import { sum } from '../../../../math/sum.ts';
import { countRealCommands } from '../shared/replicationMetrics.ts';
import { COMMIT, PRE_PREPARE, PREPARE } from './messages.ts';
import type { State } from './state.ts';

const PHASES = [
  { label: 'Propose: one to all', kind: PRE_PREPARE },
  { label: 'Prepare: all to all', kind: PREPARE },
  { label: 'Commit: all to all', kind: COMMIT },
];

export function trafficScene(state: State, host: Host): BarsScene {
  const commands = countRealCommands(state, host);
  const total = sum(Array.from(state.sent));
  const phases = PHASES.map(({ label, kind }) => ({ label, sent: state.sent[kind] }));
  const rest = { label: 'Clients and repairs', sent: total - sum(phases.map(({ sent }) => sent)) };
  return {
    kind: 'bars',
    label: 'Messages per command',
    caption:
      commands > 0 ? `${formatNumber(total / commands, 2)} so far in this run` : 'no command is done yet',
    main: true,
    isFooter: true,
    yields: true,
    bars: [...phases, rest].map(({ label, sent }) => ({
      label,
      value: commands > 0 ? Math.round(sent / commands) : NaN,
      colour: 'pink',
    })),
  };
}
