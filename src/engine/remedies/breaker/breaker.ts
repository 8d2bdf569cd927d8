import type { Host } from '../../contract/host.ts';
import type { Letter } from '../../contract/letter.ts';
import { integer, number, type ValuesOf } from '../../contract/params.ts';
import { defineRemedy } from '../../contract/remedy.ts';
import { type Agenda, emptyAgenda, enter } from '../../mathematics/agenda.ts';
import { takeDue } from '../alarms.ts';
import { hasRoom } from '../room.ts';
import { learnTrip, noTrip, type RoundTrip } from '../roundTrip.ts';
import { headerBytes, untilFirst, waitFor, waitingParams } from '../waiting.ts';
import { type Circuit, closedCircuit, heedOutcome, letsThrough } from './circuit.ts';

const [LETTER, RECEIPT] = [0, 1];
const ALARM = 0;

const params = {
  opensAt: number({
    label: 'Opens at',
    help: 'Share of recent messages to somebody without a receipt after which nothing more is sent there.',
    default: 0.5,
    min: 0.05,
    max: 1,
    step: 0.05,
    live: true,
  }),
  openSeconds: number({
    label: 'Stays open',
    help: 'Time after which one message is let through to try.',
    default: 5,
    min: 0.001,
    max: 10000,
    scale: 'log',
    unit: 's',
    live: true,
  }),
  places: integer({
    label: 'Without a receipt at most',
    words: 'bulkhead compartment',
    help: 'Messages to one other that may wait for their receipts; more are not sent, so that one who is stuck cannot stop all. 0 is without limit.',
    default: 0,
    min: 0,
    max: 10_000,
    live: true,
  }),
  ...waitingParams,
  headerBytes,
};

interface Link {
  circuit: Circuit;
  trip: RoundTrip;
  /** Messages without a receipt. */
  waiting: number;
}

interface State {
  /** What each agent knows of its way to another, by from × n + to. */
  links: Map<number, Link>;
  /** Messages without a receipt, by number: on which link, and when they left. */
  awaited: Map<number, { key: number; leftAt: number }>;
  alarms: Agenda;
  sent: number;
  held: number;
  opened: number;
}

/** Nobody goes on sending to one from whom no receipts come: what is meant for it is dropped at once, but for one message now and then that tries. */
export const breaker = defineRemedy<typeof params, State>({
  id: 'breaker',
  label: 'Circuit breaker',
  summary:
    'Whoever gets no receipts from somebody stops sending there for a while, then tries with one message.',
  words: 'overload retry storm fail fast adaptation back off bulkhead',
  source: 'Nygard, Release It!, 2007, sections 5.2 and 5.3.',
  params,
  timers: ['alarm'],
  messages: [
    { id: 'letter', label: 'Message', glyph: 'payload' },
    { id: 'receipt', label: 'Receipt', glyph: 'reply' },
  ],
  metrics: [
    {
      id: 'held',
      label: 'Not sent',
      unit: '%',
      help: 'Share of messages that were dropped at once, as a breaker was open or too many waited: spared, or lost if they would have come.',
      read: ({ held, sent }) => (100 * held) / (held + sent),
    },
    {
      id: 'opened',
      label: 'Breakers opened',
      unit: '',
      help: 'How often somebody stopped sending to another.',
      better: 'less',
      read: ({ opened }) => opened,
    },
  ],

  init: () => ({ links: new Map(), awaited: new Map(), alarms: emptyAgenda(), sent: 0, held: 0, opened: 0 }),
  carry(state, host, values, letter) {
    const { from, to, bytes, routed } = letter;
    const key = from * host.n + to;
    const link = state.links.get(key) ?? { circuit: closedCircuit(), trip: noTrip(), waiting: 0 };
    state.links.set(key, link);
    if (!hasRoom(values.places, link.waiting) || !letsThrough(link.circuit, host.now)) {
      state.held += 1;
      return;
    }
    link.waiting += 1;
    const serial = state.sent++;
    if (routed) host.route(from, to, LETTER, serial, letter, bytes + values.headerBytes);
    else host.send(from, to, LETTER, serial, letter, bytes + values.headerBytes);
    const leftAt = host.now + host.backlogSeconds(from);
    state.awaited.set(serial, { key, leftAt });
    const dueAt = leftAt + waitFor(values, link.trip, untilFirst(host));
    if (enter(state.alarms, dueAt, serial)) host.after(-1, ALARM, dueAt - host.now);
  },
  receive(state, host, values, _to, _from, kind, serial, payload) {
    if (kind === RECEIPT) return settle(state, host, values, serial, true);
    const letter = payload as Letter;
    if (letter.routed) host.route(letter.to, letter.from, RECEIPT, serial, undefined, values.headerBytes);
    else host.send(letter.to, letter.from, RECEIPT, serial, undefined, values.headerBytes);
    return host.deliver(letter);
  },
  wake(state, host, values) {
    settle(state, host, values, takeDue(state.alarms, host, ALARM), false);
  },

  /** Whoever falls forgets what it knew of others. */
  crash({ links, awaited }, { n }, _values, agent) {
    for (const key of links.keys()) if (Math.floor(key / n) === agent) links.delete(key);
    for (const [serial, { key }] of awaited) if (Math.floor(key / n) === agent) awaited.delete(serial);
  },

  warnings(_host, _values, scenario) {
    const isSafe = scenario?.network.loss === 0 && (scenario.faults ?? []).length === 0;
    return isSafe ? ['Everybody can always be reached here: receipts only cost.'] : [];
  },
});

/** A message has its receipt, or has waited too long for it. */
function settle(
  state: State,
  host: Host,
  values: ValuesOf<typeof params>,
  serial: number,
  ok: boolean,
): void {
  const sent = state.awaited.get(serial);
  const link = state.links.get(sent?.key ?? -1);
  if (sent === undefined || link === undefined) return;
  state.awaited.delete(serial);
  link.waiting -= 1;
  if (ok) learnTrip(link.trip, host.now - sent.leftAt);
  const turn = heedOutcome(link.circuit, host.now, ok, values.opensAt, values.openSeconds);
  if (turn === 'opens') state.opened += 1;
}
