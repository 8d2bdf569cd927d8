import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import type { Values } from './params.ts';
import { logLength, type State } from './state.ts';

export const RULES = {
  replicate: { when: 'The primary gets a write', action: 'Store it, and send it to all backups.' },
  store: {
    when: 'An update or heartbeat arrives',
    action: 'Store what is new, reset the timer, and send Ack.',
  },
  acknowledge: {
    when: 'All responsive backups have a write',
    action: 'Acknowledge it to the client.',
    onlyIf: { key: 'waits', is: [true] },
  },
  acknowledgeAtOnce: {
    when: 'The primary has stored a write',
    action: 'Acknowledge it without waiting for the backups.',
    onlyIf: { key: 'waits', is: [false] },
  },
  takeOver: { when: 'The primary is silent for too long', action: 'Take over. Later backups wait longer.' },
} satisfies Record<string, AlgorithmRule>;

export const glyphs: Glyph<State, Values>[] = [
  {
    kind: 'number',
    label: 'Writes stored',
    read: ({ replicas, history }, _host, _values, agent) => logLength(history, replicas[agent].lastStored),
  },
  {
    kind: 'arc',
    label: 'Silence, towards taking over',
    colour: 'ochre',
    read({ replicas }, { now, skew }, _values, agent) {
      const { primary, failoverTimerSetAt, failoverTimeout } = replicas[agent];
      const isBackup = primary === null;
      const elapsedOnOwnClock = (now - failoverTimerSetAt) / skew[agent];
      return isBackup ? elapsedOnOwnClock / failoverTimeout : undefined;
    },
  },
];
