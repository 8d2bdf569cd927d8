import { type Host, NO_AGENT } from '../../contract/host.ts';
import { integer, type ValuesOf } from '../../contract/params.ts';
import { defineRemedy } from '../../contract/remedy.ts';
import type { Task } from '../../contract/task.ts';
import { type TimeQueue, createTimeQueue, enqueue } from '../../math/timeQueue.ts';
import { popDueTimer } from './shared/timers.ts';
import { addRttSample, createRttEstimate, type RttEstimate } from './shared/roundTrip.ts';
import { currentTimeout, timeoutParams } from './shared/timeouts.ts';

const HEDGE_TIMER = 0;

const params = {
  ...timeoutParams,
  more: integer({
    label: 'Max hedged requests',
    help: 'Maximum extra copies of a request, each sent after another timeout.',
    default: 1,
    min: 1,
    max: 10,
    live: true,
  }),
};

type Values = ValuesOf<typeof params>;

/** A task and its copies. Each copy is forwarded under a serial number of its own. */
interface Request {
  id: number;
  task: Task;
  copiesSent: number;
  /** Copies that have not been answered. */
  inFlight: number;
  tokens: number;
}

interface State {
  /** Unanswered requests, by id. */
  open: Map<number, Request>;
  /** Unanswered copies, by their serial number. */
  copies: Map<number, { requestId: number; copyNumber: number; sentAt: number }>;
  /** When to hedge, by the serial number of the copy that will then be overdue. */
  timers: TimeQueue;
  rtt: RttEstimate;
  nextSerial: number;
  requests: number;
  hedges: number;
  hedgeWins: number;
  /** Tokens of answers that came too late to count. */
  wastedTokens: number;
}

/**
 * Hedged requests: if a task is not answered within the timeout, or fails, a copy is submitted and the first
 * response is used. The other copies are not cancelled.
 */
export const hedge = defineRemedy<typeof params, State>({
  id: 'hedge',
  label: 'Hedged requests',
  summary: 'If a request is slow or fails, the caller sends another copy and uses the first response.',
  listing: { topic: 'redundancy', tagline: 'Send a second copy of a slow request' },
  words: 'hedging, backup requests, speculative execution, straggler, tail latency, failover, redundancy',
  source:
    'Dean & Barroso, The tail at scale, Communications of the ACM 56(2), 2013; backup tasks: Dean & Ghemawat 2004.',
  profile: { needs: ['architecture'] },
  params,
  timers: ['alarm'],
  metrics: [
    {
      id: 'sooner',
      label: 'Hedge win rate',
      unit: '%',
      help: 'Percentage of responses that came from a hedged copy.',
      primary: true,
      better: 'more',
      count: ({ requests }) => requests,
      read: ({ hedgeWins, requests }) => (100 * hedgeWins) / requests,
    },
    {
      id: 'more-requests',
      label: 'Extra requests',
      unit: '%',
      help: 'Hedged copies as a percentage of original requests.',
      better: 'less',
      count: ({ requests }) => requests,
      read: ({ hedges, requests }) => (100 * hedges) / requests,
    },
    {
      id: 'wasted-tokens',
      label: 'Wasted tokens',
      unit: '',
      help: 'Mean tokens per request spent on responses that arrived too late.',
      better: 'less',
      count: ({ requests }) => requests,
      read: ({ wastedTokens, requests }) => wastedTokens / requests,
    },
  ],

  init: () => ({
    open: new Map(),
    copies: new Map(),
    timers: createTimeQueue(),
    rtt: createRttEstimate(),
    nextSerial: 0,
    requests: 0,
    hedges: 0,
    hedgeWins: 0,
    wastedTokens: 0,
  }),
  // Tasks pass through `offered` on their way to the architecture, and answers through `answered` on the way back.
  offered(state, host, values, task) {
    state.requests += 1;
    const request = { id: state.requests, task, copiesSent: 0, inFlight: 0, tokens: 0 };
    state.open.set(request.id, request);
    sendCopy(state, host, values, request);
  },
  onTimer(state, host, values) {
    const copy = state.copies.get(popDueTimer(state.timers, host, HEDGE_TIMER));
    const request = copy && state.open.get(copy.requestId);
    if (request) sendHedge(state, host, values, request);
  },
  changed(state, host, values) {
    state.timers = createTimeQueue();
    host.cancel(NO_AGENT, HEDGE_TIMER);
    for (const [serial, { requestId, copyNumber, sentAt }] of state.copies) {
      const request = state.open.get(requestId);
      if (request?.copiesSent === copyNumber && hasHedgesLeft(request, values))
        scheduleHedge(state, host, values, serial, host.now - sentAt);
    }
  },
  answered(state, host, values, answer) {
    const copy = state.copies.get(answer.serial);
    if (copy === undefined) return;
    const { requestId, copyNumber, sentAt } = copy;
    const request = state.open.get(requestId);
    state.copies.delete(answer.serial);
    addRttSample(state.rtt, host.now - sentAt);
    if (request === undefined) {
      state.wastedTokens += answer.tokens;
      host.redundant();
      return;
    }
    request.inFlight -= 1;
    request.tokens += answer.tokens;
    // `cut` is the reason for a failure. After one, wait for the other copies or, if none is left, send a new one.
    if (answer.cut !== undefined && request.inFlight > 0) return;
    const isRetryable = answer.cut === 'crash' || answer.cut === 'error';
    if (isRetryable && hasHedgesLeft(request, values)) return sendHedge(state, host, values, request);
    state.open.delete(requestId);
    if (copyNumber > 1) state.hedgeWins += 1;
    host.answer({ ...answer, serial: request.task.serial, tokens: request.tokens });
  },
});

/** The first copy is the original request, and `more` hedges may follow it. */
const hasHedgesLeft = ({ copiesSent }: Request, { more }: Values): boolean => copiesSent <= more;

function sendHedge(state: State, host: Host, values: Values, request: Request): void {
  state.hedges += 1;
  sendCopy(state, host, values, request);
}

/** Submits a copy of the task and schedules the next hedge. */
function sendCopy(state: State, host: Host, values: Values, request: Request): void {
  const serial = state.nextSerial++;
  request.copiesSent += 1;
  request.inFlight += 1;
  state.copies.set(serial, { requestId: request.id, copyNumber: request.copiesSent, sentAt: host.now });
  if (hasHedgesLeft(request, values)) scheduleHedge(state, host, values, serial, 0);
  host.offer(Object.freeze({ ...request.task, serial }));
}

function scheduleHedge(
  state: State,
  host: Host,
  values: Values,
  serial: number,
  waitedSeconds: number,
): void {
  // An adaptive timeout needs a first response, so there is no hedging until then.
  const seconds = Math.max(0, currentTimeout(values, state.rtt, Infinity) - waitedSeconds);
  if (seconds === Infinity) return;
  const isEarliest = enqueue(state.timers, host.now + seconds, serial);
  if (isEarliest) host.after(NO_AGENT, HEDGE_TIMER, seconds);
}
