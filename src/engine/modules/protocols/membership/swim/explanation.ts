import type { AlgorithmRule, Glyph } from '../../../../contract/explanation.ts';
import type { Host } from '../../../../contract/host.ts';
import { ALIVE, type SwimState } from './state.ts';

export const RULES = {
  ping: { when: 'A period begins', action: 'Ping one member.' },
  pingIndirectly: { when: 'No Ack in time', action: 'Ask a few others to ping it.' },
  suspect: { when: 'Still no Ack', action: 'Suspect that member.' },
  adopt: { when: 'A Ping or Ack has news', action: 'Pass it on.' },
  refute: { when: 'You are suspected', action: 'Say that you are alive.' },
  declareDead: { when: 'A suspicion times out', action: 'Declare it dead.' },
} satisfies Record<string, AlgorithmRule>;

/** With more members, timers and the captions of simultaneous probes would crowd the picture. */
const MAX_DETAILED_MEMBERS = 9;

/**
 * Records, for the picture, who told `agent` that `member` has crashed. Call it after applying an update from
 * `from`. `before` is the status that `agent` listed until then.
 */
export function recordTeller(
  { status, told }: SwimState,
  { n, alive }: Host,
  agent: number,
  from: number,
  member: number,
  before: number,
): void {
  const isListedAlive = status[agent * n + member] === ALIVE;
  const hasLearnedOfCrash = before === ALIVE && !isListedAlive && !alive[member];
  if (hasLearnedOfCrash) told[agent] = { by: from, about: member };
  else if (isListedAlive && told[agent]?.about === member) told[agent] = null;
}

export const glyphs: Glyph<SwimState>[] = [
  {
    kind: 'links',
    label: 'Who told whom',
    colour: 'ink',
    isDirected: true,
    read({ told, status }, { n }, _values, agent) {
      const news = told[agent];
      return news && status[agent * n + news.about] !== ALIVE ? [news.by] : [];
    },
  },
  {
    kind: 'arc',
    label: 'Time until its suspect is declared dead',
    colour: 'blue',
    applies: (_state, { n }) => n <= MAX_DETAILED_MEMBERS,
    read({ suspicions }, { now }, _values, agent) {
      const oldest = suspicions[agent].at(0);
      if (!oldest) return undefined;
      return (oldest.deadline - now) / (oldest.deadline - oldest.since);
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
    applies: (_state, { n }) => n <= MAX_DETAILED_MEMBERS,
    read({ target, acked, relays, suspicions }, _host, _values, agent) {
      const isAwaitingAck = target[agent] >= 0 && !acked[agent];
      if (isAwaitingAck) {
        const isIndirect = relays[agent].length > 0;
        return isIndirect ? `asked others to ping ${target[agent]}` : `pinged ${target[agent]}`;
      }
      const oldest = suspicions[agent].at(0);
      if (!oldest) return undefined;
      const isOwnSuspicion = oldest.suspectors[0] === agent;
      return isOwnSuspicion ? `suspects ${oldest.member}` : `was told about ${oldest.member}`;
    },
  },
];
