// The oral messages algorithm OM(m): L. Lamport, R. Shostak and M. Pease, "The Byzantine generals problem",
// ACM TOPLAS 4(3), 1982, section 3.
//
// The commander sends an order to every lieutenant. For m more rounds, each lieutenant relays every order it
// received in the previous round. Each then decides by taking majorities recursively. With more than 3m
// generals and at most m traitors, the loyal lieutenants agree.
//
// The paper's recursion is unrolled into synchronous rounds, and each message is tagged with its relay path.

import { EQUIVOCATING, HONEST, type Host, LYING } from '../../../../contract/host.ts';
import { defineProtocol, type Protocol } from '../../../../contract/protocol.ts';
import { isPauseDue, type Resumable } from '../../../../contract/resumable.ts';
import { byzantineActions } from '../../shared/byzantineActions.ts';
import { oralMessagesDemo } from '../demos.ts';
import { drawnKind, glyphs, RULES } from './explanation.ts';
import { describeMessage, inspect } from './inspect.ts';
import { channels, metrics, verdict, warnings } from './metrics.ts';
import {
  COMMANDER_PATH,
  decodePath,
  extendPath,
  orderOf,
  packOrder,
  type Path,
  pathCodeOf,
} from './paths.ts';
import { scenes } from './scenes.ts';
import {
  ATTACK,
  COMMANDER,
  ORDER_NAMES,
  params,
  recursionDepth,
  RETREAT,
  type State,
  type Values,
} from './state.ts';
import { agreementScaling } from '../shared/scaling.ts';

/** Message kinds. A message's value is made by `packOrder`. */
const DIRECT_ORDER = 0;
const RELAYED_ORDER = 1;
const MESSAGE_BYTES = 16;

const FIRST_LIEUTENANT = COMMANDER + 1;

export const oralMessages: Protocol<typeof params, State> = defineProtocol<typeof params, State>({
  id: 'oral-messages',
  label: 'Byzantine generals (OM)',
  summary:
    'The oral messages algorithm OM(m): lieutenants relay the commander’s order for m rounds, then decide by majority.',
  words: 'oral messages, Lamport, interactive consistency, traitors',
  source: 'Lamport, Shostak & Pease, The Byzantine generals problem, ACM TOPLAS 4(3), 1982, algorithm OM(m).',
  profile: {
    sendsToNeighbours: false,
    hasTimers: false,
    isFalsifiable: true,
    maxAgents: 200,
    maxAgentsWhenChosen: 16,
  },
  demo: oralMessagesDemo,
  params,
  actions: byzantineActions,
  scaling: agreementScaling,
  messages: [
    { id: 'order', label: 'Order', glyph: 'payload' },
    { id: 'relayed', label: 'Relayed order', glyph: 'vote' },
    // These two are never sent. `drawnKind` draws the others as one of them.
    { id: 'retreat', label: 'Order to retreat', glyph: 'vote', colour: 'ochre', showsValue: true },
    { id: 'attack', label: 'Order to attack', glyph: 'vote', colour: 'blue', showsValue: true },
  ],
  drawnKind,
  // A traitor's messages are not drawn as wrong, so that their colours still show which order each lieutenant gets.
  isWrongMessage: () => false,
  glyphs,
  scenes,
  rules: RULES,
  inspect,
  describeMessage,
  channels,
  metrics,
  verdict,
  warnings,
  paceSeconds: (values) => values.periodSeconds,

  roundSeconds: (values) => values.periodSeconds,

  agentName: (_state, _host, _values, agent) => (agent === COMMANDER ? 'Commander' : `Lieutenant ${agent}`),

  init: ({ n }) => ({
    received: Array.from({ length: n }, () => new Map()),
    decided: new Int8Array(n).fill(-1),
    round: 0,
    sent: 0,
    done: false,
    violation: null,
  }),

  *round(state, host, values, round) {
    if (state.done) return;
    const m = recursionDepth(host.n, values);
    state.round = round;
    if (round === 1) yield* giveOrder(state, host, values);
    else if (round <= m + 1) yield* relayLatestOrders(state, host, round);
    else decideAll(state, host, values);
  },

  receive(state, host, _values, to, from, _kind, value) {
    const path = decodePath(host.n, pathCodeOf(value));
    const sender = path.relays.at(-1) ?? COMMANDER;
    // The receiver knows who sent a message (assumption A2). A message that misses its round counts as
    // absent.
    if (sender !== from || roundOf(path) !== state.round) return;
    if (state.received[to].has(path.code)) return;
    host.log?.followed(to, RULES.keep);
    state.received[to].set(path.code, orderOf(value));
  },

  restart(state, _host, _values, agent, wiped) {
    if (wiped) state.received[agent].clear();
  },

  check(state, host) {
    if (state.violation !== null) host.violate(state.violation.invariant, state.violation.text);
  },
});

const commandersOrder = ({ order }: Values): number => (order === 'attack' ? ATTACK : RETREAT);

/** The round in which an order with this path is sent. Each round after the first adds one lieutenant. */
const roundOf = ({ relays }: Path): number => relays.length + 1;

function* giveOrder(state: State, host: Host, values: Values): Resumable {
  if (host.alive[COMMANDER]) yield* relay(state, host, COMMANDER, COMMANDER_PATH, commandersOrder(values));
}

/** Every lieutenant relays the orders that it received in the previous round. */
function* relayLatestOrders(state: State, host: Host, round: number): Resumable {
  const { n } = host;
  for (let agent = FIRST_LIEUTENANT; agent < n; agent++) {
    if (!host.alive[agent]) continue;
    for (const [code, order] of state.received[agent]) {
      yield;
      const path = decodePath(n, code);
      if (roundOf(path) === round - 1) yield* relay(state, host, agent, extendPath(n, path, agent), order);
    }
  }
}

/** Sends an order to every lieutenant that is not already on its path. */
function* relay(state: State, host: Host, from: number, path: Path, value: number): Resumable {
  host.log?.followed(from, from === COMMANDER ? RULES.order : RULES.relay);
  for (let to = FIRST_LIEUTENANT; to < host.n; to++) {
    if (isPauseDue(to)) yield;
    if (to === from || path.relays.includes(to)) continue;
    state.sent += 1;
    const kind = path.relays.length === 0 ? DIRECT_ORDER : RELAYED_ORDER;
    const packed = packOrder(path, valueToSend(host, from, to, value));
    host.route(from, to, kind, packed, undefined, MESSAGE_BYTES);
  }
}

/**
 * A lying traitor inverts the order, and an equivocating one alternates between attack and retreat. RETREAT is 0 and
 * ATTACK is 1.
 */
function valueToSend(host: Host, agent: number, to: number, value: number): number {
  if (host.byzantine[agent] === LYING) return 1 - value;
  return host.byzantine[agent] === EQUIVOCATING ? to % 2 : value;
}

/**
 * The majority of the order received over `path` and the values that the other lieutenants relayed for it. A
 * tie or a missing message means retreat.
 */
function majorityValue(state: State, n: number, m: number, agent: number, path: Path): number {
  const own = state.received[agent].get(path.code) ?? RETREAT;
  if (path.relays.length === m) return own;
  let attackVotes = own === ATTACK ? 1 : 0;
  let votes = 1;
  for (let other = FIRST_LIEUTENANT; other < n; other++) {
    if (other === agent || path.relays.includes(other)) continue;
    if (majorityValue(state, n, m, agent, extendPath(n, path, other)) === ATTACK) attackVotes += 1;
    votes += 1;
  }
  return 2 * attackVotes > votes ? ATTACK : RETREAT;
}

function decideAll(state: State, host: Host, values: Values): void {
  const { n } = host;
  const m = recursionDepth(n, values);
  const order = commandersOrder(values);
  state.done = true;
  if (host.alive[COMMANDER]) state.decided[COMMANDER] = order;
  for (let agent = FIRST_LIEUTENANT; agent < n; agent++) {
    if (!host.alive[agent]) continue;
    host.log?.followed(agent, RULES.decide);
    state.decided[agent] = majorityValue(state, n, m, agent, COMMANDER_PATH);
  }
  state.violation ??= findViolation(state, host, order);
}

/**
 * Checks interactive consistency. IC1: all loyal lieutenants obey the same order. IC2: they obey a loyal
 * commander's.
 */
function findViolation({ decided }: State, { alive, byzantine }: Host, order: number): State['violation'] {
  const isLoyal = (agent: number): boolean => alive[agent] === 1 && byzantine[agent] === HONEST;
  const lieutenants = [...alive.keys()].filter((agent) => agent !== COMMANDER && isLoyal(agent));
  const [first] = lieutenants;
  for (const agent of lieutenants) {
    const decision = `agent ${agent} decides to ${ORDER_NAMES[decided[agent]]}`;
    if (isLoyal(COMMANDER) && decided[agent] !== order)
      return { invariant: 'IC2', text: `the loyal commander orders ${ORDER_NAMES[order]}, but ${decision}.` };
    if (decided[agent] !== decided[first])
      return { invariant: 'IC1', text: `${decision}, but agent ${first} decides the opposite.` };
  }
  return null;
}
