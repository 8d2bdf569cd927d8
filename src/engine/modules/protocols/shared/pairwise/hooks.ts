import { formatNumber } from '../../../../contract/format.ts';
import { degree, type Graph } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Protocol } from '../../../../contract/protocol.ts';
import { hasFalseReports, reportedValue } from '../averaging/byzantine.ts';
import { randomNeighbour } from '../gossipTiming.ts';
import { acceptPiggyback, bytesWithPiggyback, createPiggyback, piggybackHooks } from '../piggyback.ts';
import { clearAgent } from '../seenSet.ts';
import { EXCHANGE_RULES } from './explanation.ts';
import { BUSY, type ExchangePayload, readRequestId, REPLY, REQUEST } from './messages.ts';
import type { pairwiseParams, PairwiseValues } from './params.ts';
import { observeExchanges } from './scene.ts';
import { type ExchangeRule, massDrift, NOT_WAITING, type PairwiseState } from './state.ts';

/** Stands for no agent in `host.after`. Sequential timing uses this one clock for the whole run. */
const GLOBAL_CLOCK = -1;

/** Indices into `pairwiseTimers`. */
const CLOCK_TIMER = 0;
const REPLY_TIMER = 1;
export const pairwiseTimers = ['clock', 'patience'] as const;

/** A message has two numbers: a value and the id of the request. */
const FIELDS_PER_MESSAGE = 2;

/** The relative rounding error allowed in the conserved sum. */
const SUM_TOLERANCE = 1e-9;

type PairwiseHooks = Required<
  Pick<
    Protocol<typeof pairwiseParams, PairwiseState>,
    | 'timerSeconds'
    | 'start'
    | 'begin'
    | 'onTimer'
    | 'receive'
    | 'crash'
    | 'restart'
    | 'share'
    | 'retired'
    | 'check'
  >
>;

/**
 * The hooks of a protocol in which two neighbours update their values together. The papers treat an exchange
 * as atomic. Here it is a request and a reply: the responder applies the rule and returns the initiator's new
 * value. The initiator rejects other requests while it waits, so that exchanges never overlap. A lost reply
 * leaves the exchange half applied, which changes the sum. The state's `outstandingMass` tracks that error, so
 * that `check` can tell it from a bug. The values are in `state.x`, and `rule.mass` gives each one's part of the sum.
 */
export function createPairwiseHooks(rule: ExchangeRule): PairwiseHooks {
  return {
    ...piggybackHooks,

    timerSeconds: (values) => ({ clock: values.periodSeconds, patience: values.patienceSeconds }),

    start: (_state, host, values, agent) => scheduleAgentClock(host, values, agent),

    begin(_state, host, values) {
      if (values.clocks === 'ticks') scheduleGlobalClock(host, values);
    },

    onTimer(state, host, values, agent, timer) {
      if (timer === REPLY_TIMER) {
        state.waitingFor[agent] = NOT_WAITING;
        state.timeouts += 1;
      } else if (agent === GLOBAL_CLOCK) {
        const initiator = chooseInitiator(host, values);
        if (initiator >= 0 && host.alive[initiator]) sendRequest(state, host, values, initiator);
        scheduleGlobalClock(host, values);
      } else {
        sendRequest(state, host, values, agent);
        scheduleAgentClock(host, values, agent);
      }
    },

    receive(state, host, _values, to, from, kind, value, rawPayload) {
      const payload = rawPayload as ExchangePayload;
      const requestId = readRequestId(payload);
      state.messagesReceived += 1;
      if (typeof payload !== 'number') acceptPiggyback(state.seen, host, to, from, payload.piggyback);
      if (kind === REQUEST) return receiveRequest(state, host, rule, to, from, value, requestId);
      const isAwaited = state.waitingFor[to] === from && state.requestId[to] === requestId;
      if (!isAwaited) return;
      state.waitingFor[to] = NOT_WAITING;
      host.cancel(to, REPLY_TIMER);
      if (kind === REPLY) adoptReply(state, host, rule, to, value);
    },

    crash(state, _host, _values, agent) {
      state.waitingFor[agent] = NOT_WAITING;
    },

    restart(state, host, values, agent, wiped) {
      if (wiped) {
        state.outstandingMass -= rule.mass(state.initial[agent]) - rule.mass(state.x[agent]);
        state.x[agent] = state.initial[agent];
        clearAgent(state.seen, host, agent);
      }
      scheduleAgentClock(host, values, agent);
    },

    check(state, host) {
      // The sum costs O(n), so it is checked only once per n messages.
      if (state.messagesReceived % host.n !== 0 || hasFalseReports(host)) return;
      const error = massDrift(state, rule) + state.outstandingMass;
      if (Math.abs(error) > SUM_TOLERANCE * state.magnitude)
        host.violate(
          rule.invariant,
          `the sum changed by ${formatNumber(error, 5)} from ${formatNumber(state.initialMass, 5)} although all exchanges are accounted for`,
        );
    },
  };
}

/** It ticks n times per period, so that each agent starts one exchange per period on average. */
function scheduleGlobalClock(host: Host, values: PairwiseValues): void {
  host.after(GLOBAL_CLOCK, CLOCK_TIMER, values.periodSeconds / host.n);
}

function scheduleAgentClock(host: Host, values: PairwiseValues, agent: number): void {
  if (values.clocks !== 'poisson') return;
  const neighbourCount = degree(host.graph, agent);
  if (neighbourCount === 0) return;
  // To use every edge equally often, an agent's rate must be proportional to its degree.
  const periodScale = values.choose === 'links' ? meanDegree(host.graph) / neighbourCount : 1;
  host.after(agent, CLOCK_TIMER, host.chance.at(agent).exponential(values.periodSeconds * periodScale));
}

function meanDegree(graph: Graph): number {
  return graph.complete ? graph.n - 1 : graph.targets.length / graph.n;
}

/** A random agent, or an end of a random edge. Returns -1 if an edge is wanted and the graph has none. */
function chooseInitiator({ graph, n, moduleRandom: random }: Host, values: PairwiseValues): number {
  if (values.choose === 'agents' || graph.complete) return random.below(n);
  if (graph.targets.length === 0) return -1;
  // An agent appears in `targets` once for each of its edges.
  return graph.targets[random.below(graph.targets.length)];
}

function sendRequest(state: PairwiseState, host: Host, values: PairwiseValues, initiator: number): void {
  if (state.waitingFor[initiator] !== NOT_WAITING) return;
  const responder = randomNeighbour(host, initiator);
  if (responder < 0) return;
  const { patienceSeconds: replyTimeout } = values;
  host.log?.followed(initiator, EXCHANGE_RULES.request);
  state.lastRequestId += 1;
  state.requestId[initiator] = state.lastRequestId;
  state.waitingFor[initiator] = responder;
  state.replyValue[initiator] = Number.NaN;
  host.after(initiator, REPLY_TIMER, replyTimeout);
  send(state, host, initiator, responder, REQUEST, state.x[initiator], state.lastRequestId);
}

function receiveRequest(
  state: PairwiseState,
  host: Host,
  rule: ExchangeRule,
  responder: number,
  initiator: number,
  value: number,
  requestId: number,
): void {
  // A request that the network has duplicated must be applied only once.
  if (host.network('duplication') > 0) {
    const pair = responder * host.n + initiator;
    if ((state.lastHandled.get(pair) ?? 0) >= requestId) return;
    state.lastHandled.set(pair, requestId);
  }
  if (state.waitingFor[responder] !== NOT_WAITING) {
    host.log?.followed(responder, EXCHANGE_RULES.busy);
    state.rejections += 1;
    send(state, host, responder, initiator, BUSY, 0, requestId);
    return;
  }
  host.log?.followed(responder, rule.explain(state.x[responder], value));
  const [responderValue, initiatorValue] = rule.exchange(state.x[responder], value);
  state.exchanges += 1;
  observeExchanges(state, host)?.answered(requestId, {
    agents: [responder, initiator],
    before: [state.x[responder], value],
    after: [responderValue, initiatorValue],
  });
  state.outstandingMass += rule.mass(initiatorValue) - rule.mass(value);
  state.x[responder] = responderValue;
  // No agent reads `replyValue`. It lets metrics and the picture see the reply that is on its way.
  if (state.requestId[initiator] === requestId) state.replyValue[initiator] = initiatorValue;
  send(state, host, responder, initiator, REPLY, initiatorValue, requestId);
}

/** The initiator takes its new value, which completes the exchange. */
function adoptReply(
  state: PairwiseState,
  host: Host,
  rule: ExchangeRule,
  initiator: number,
  value: number,
): void {
  host.log?.followed(initiator, EXCHANGE_RULES.adopt);
  state.outstandingMass -= rule.mass(value) - rule.mass(state.x[initiator]);
  state.x[initiator] = value;
  observeExchanges(state, host)?.adopted(state.requestId[initiator]);
}

/** A Byzantine sender may report a false value. Updates of other modules travel with the message. */
function send(
  state: PairwiseState,
  host: Host,
  from: number,
  to: number,
  kind: number,
  value: number,
  requestId: number,
): void {
  const piggyback = createPiggyback(state.seen, from);
  const payload: ExchangePayload =
    piggyback === undefined ? requestId : Object.freeze({ requestId, piggyback });
  const reported = kind === BUSY ? value : reportedValue(host, from, to, value, state.low, state.high);
  host.send(from, to, kind, reported, payload, bytesWithPiggyback(host, piggyback, FIELDS_PER_MESSAGE));
}
