import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import type { SwimState } from './state.ts';

export const RULES = {
  ping: { when: 'A period begins', action: 'Ping one member.' },
  pingIndirectly: { when: 'No Ack in time', action: 'Ask a few others to ping it.' },
  suspect: { when: 'Still no Ack', action: 'Suspect that member.' },
  adopt: { when: 'A Ping or Ack has news', action: 'Pass it on.' },
  refute: { when: 'You are suspected', action: 'Say that you are alive.' },
  declareDead: { when: 'A suspicion times out', action: 'Declare it dead.' },
} satisfies Record<string, AlgorithmRule>;

/** With more members, the captions of simultaneous probes would crowd the picture. */
const MAX_CAPTIONED_MEMBERS = 9;

export const glyphs: Glyph<SwimState>[] = [
  {
    kind: 'arc',
    label: 'Time until its suspect is declared dead',
    colour: 'blue',
    read({ suspicions }, { now }, _values, agent) {
      const [oldest] = suspicions[agent];
      return oldest && (oldest.deadline - now) / (oldest.deadline - oldest.since);
    },
  },
  {
    kind: 'badge',
    label: 'Members that think it is down',
    applies: ({ counts }) => counts.falseSuspicions > 0,
    read: ({ suspectedBy, deadBy }, _host, _values, agent) => suspectedBy[agent] + deadBy[agent] || undefined,
  },
  {
    kind: 'caption',
    label: 'Probe',
    applies: (_state, { n }) => n <= MAX_CAPTIONED_MEMBERS,
    read({ target, acked, relays, suspicions }, _host, _values, agent) {
      if (target[agent] >= 0 && !acked[agent])
        return `${relays[agent].length > 0 ? 'asked others to ping' : 'pinged'} ${target[agent]}`;
      const oldest = suspicions[agent].at(0);
      if (!oldest) return undefined;
      return `${oldest.suspectors[0] === agent ? 'suspects' : 'was told about'} ${oldest.member}`;
    },
  },
];
