/**
 * One round is one group decision: sampling the signals, collecting the forecasts and scoring the result.
 *
 * Each analyst gets a private, noisy signal of the stock's true value; a positive number means a good stock. In the
 * order 'at-once', all report their signals to an aggregator. In 'sequence', each in turn hears the earlier forecasts
 * and adds its own. A cascade begins when analysts copy those and ignore their signals: `cascadeStart` is that turn, or
 * -1. An analyst's forecast is SILENT until it has spoken.
 */
import { type Host, NO_AGENT, SILENT as SENDS_NOTHING } from '../../../../contract/host.ts';
import { addReport, forecastGaussian, groupForecast } from './aggregation.ts';
import {
  discloseSignal,
  endsInCascade,
  forecastBinary,
  isDisclosing,
  updatePublicBelief,
} from './cascade.ts';
import { TURN, type Turn } from './inside.ts';
import type { Values } from './params.ts';
import { RULES } from './rules.ts';
import { rememberDecision } from './scenes.ts';
import { sampleSignals, signalLogOdds } from './signals.ts';
import { type AnalystsState, BAD, GOOD, SILENT } from './state.ts';

export const ROUND_TIMER = 0;
export const ANALYSIS_TIMER = 1;
export const TIMEOUT_TIMER = 2;

/** Message kinds. */
export const EARLIER_FORECASTS = 0;
const REPORT = 1;

/** An analyst that has not spoken after this many retransmissions is skipped. */
const MAX_RETRANSMISSIONS = 5;
const MESSAGE_BYTES = 64;
/** The timeout is this many mean analysis times plus this many mean network latencies. */
const TIMEOUT_ANALYSES = 20;
const TIMEOUT_LATENCIES = 40;
const MIN_LATENCY_SECONDS = 0.001;

export const hasRoundsLeft = ({ decisions }: AnalystsState, { limit }: Values): boolean =>
  limit === 0 || decisions < limit;

export function startRound(state: AnalystsState, host: Host, values: Values): void {
  state.round += 1;
  state.isOpen = true;
  state.startedAt = host.now;
  sampleSignals(state, host, values);
  host.log?.followed(NO_AGENT, RULES.signal);
  clearForecasts(state);
  // The running analysts in random order.
  state.sequence = Array.from(host.moduleRandom.sample(host.n, host.n)).filter((agent) => host.alive[agent]);
  state.aggregator = host.alive.indexOf(1);
  const first = values.order === 'sequence' ? state.sequence.slice(0, 1) : state.sequence;
  for (const agent of first) startAnalysis(host, values, agent);
  resetTimeout(host, values);
}

function clearForecasts(state: AnalystsState): void {
  state.forecast.fill(SILENT);
  state.overruledSignal.fill(0);
  state.hasDisclosed.fill(0);
  state.publicLogOdds = 0;
  state.cascadeStart = -1;
  state.lostSignals = 0;
  state.turn = 0;
  state.timeouts = 0;
  state.weightedSum = 0;
  state.totalWeight = 0;
  state.reports = [];
  state.hasReported.fill(0);
  state.bestReport = 0;
  state.bestPrecision = -1;
}

function startAnalysis(host: Host, values: Values, agent: number): void {
  host.after(agent, ANALYSIS_TIMER, host.chance.at(agent).exponential(values.thinkSeconds));
}

export function timeoutSeconds(host: Host, values: Values): number {
  const latency = Math.max(MIN_LATENCY_SECONDS, host.expectedLatencySeconds);
  return TIMEOUT_ANALYSES * values.thinkSeconds + TIMEOUT_LATENCIES * latency;
}

function resetTimeout(host: Host, values: Values): void {
  host.after(NO_AGENT, TIMEOUT_TIMER, timeoutSeconds(host, values));
}

export function onAnalysisDone(state: AnalystsState, host: Host, values: Values, agent: number): void {
  if (!state.isOpen || state.forecast[agent] !== SILENT) return;
  if (values.order === 'at-once') reportSignal(state, host, values, agent);
  else if (state.sequence[state.turn] === agent && host.byzantine[agent] !== SENDS_NOTHING)
    forecastInTurn(state, host, values, agent);
}

/** The analyst sends its private signal to the aggregator. */
function reportSignal(state: AnalystsState, host: Host, values: Values, agent: number): void {
  const report = decidesToLie(host, agent) ? -state.signal[agent] : state.signal[agent];
  recordForecast(state, agent, report);
  host.log?.followed(agent, RULES.report);
  if (agent === state.aggregator) onReport(state, host, values, agent, report);
  else host.route(agent, state.aggregator, REPORT, report, state.round, MESSAGE_BYTES);
}

/** The analyst weighs its signal against the earlier forecasts, and passes the turn on. */
function forecastInTurn(state: AnalystsState, host: Host, values: Values, agent: number): void {
  const belief =
    values.evidence === 'binary'
      ? forecastBinary(state, host, values, agent)
      : forecastGaussian(state, host, values, agent);
  const sign = decidesToLie(host, agent) ? -1 : 1;
  const forecast = sign * belief;
  const before = state.publicLogOdds;
  // The others hear what it says, not what it believes.
  if (values.evidence !== 'binary') state.weightedSum = forecast;
  else if (isDisclosing(state, values)) discloseSignal(state, values, agent, sign * state.signal[agent]);
  else updatePublicBelief(state, values, forecast);
  recordForecast(state, agent, forecast);
  host.log?.decided(agent, TURN, {
    before,
    after: state.publicLogOdds,
    strength: signalLogOdds(values),
    hasLied: sign < 0,
  } satisfies Turn);
  const isInCascade = state.cascadeStart >= 0;
  host.log?.followed(agent, isInCascade ? RULES.copy : RULES.weigh);
  passTurn(state, host, values);
}

const decidesToLie = ({ traits, chance }: Host, agent: number): boolean =>
  traits.honesty[agent] < 1 && chance.at(agent).uniform() >= traits.honesty[agent];

function recordForecast(state: AnalystsState, agent: number, value: number): void {
  const saysGood = value > 0;
  const signalIsGood = state.signal[agent] > 0;
  const stockIsGood = state.truth > 0;
  state.forecast[agent] = saysGood ? GOOD : BAD;
  state.overruledSignal[agent] = saysGood === signalIsGood ? 0 : 1;
  state.forecasts += 1;
  state.herdingForecasts += state.overruledSignal[agent];
  state.correctForecasts += saysGood === stockIsGood ? 1 : 0;
}

/** Sends the forecasts so far to the next running analyst, or finishes the round after the last one. */
function passTurn(state: AnalystsState, host: Host, values: Values): void {
  const { sequence } = state;
  state.timeouts = 0;
  do state.turn += 1;
  while (state.turn < sequence.length && !host.alive[sequence[state.turn]]);
  if (state.turn >= sequence.length) {
    finishRound(state, host, values);
    return;
  }
  // One byte for each earlier turn.
  sendEarlierForecasts(state, host, values, MESSAGE_BYTES + state.turn);
}

/** Tells the analyst whose turn it is to start. The message carries only the round, because the forecasts are in `state`. */
function sendEarlierForecasts(state: AnalystsState, host: Host, values: Values, bytes: number): void {
  const { sequence, turn, forecast } = state;
  // The latest speaker that is still running sends them. Without one, the analyst starts unasked.
  let last = turn - 1;
  while (last >= 0 && (forecast[sequence[last]] === SILENT || !host.alive[sequence[last]])) last -= 1;
  if (last < 0) startAnalysis(host, values, sequence[turn]);
  else host.route(sequence[last], sequence[turn], EARLIER_FORECASTS, state.round, undefined, bytes);
  resetTimeout(host, values);
}

export function onEarlierForecasts(
  state: AnalystsState,
  host: Host,
  values: Values,
  agent: number,
  round: number,
): void {
  const isCurrentTurn = state.isOpen && round === state.round && state.sequence[state.turn] === agent;
  if (isCurrentTurn && state.forecast[agent] === SILENT) startAnalysis(host, values, agent);
  else host.redundant();
}

export function onReport(
  state: AnalystsState,
  host: Host,
  values: Values,
  from: number,
  report: number,
): void {
  if (state.hasReported[from]) {
    host.redundant();
    return;
  }
  state.hasReported[from] = 1;
  addReport(state, host, values, from, report);
  if (state.reports.length >= state.sequence.length) finishRound(state, host, values);
}

/** Sends again each report that has not reached the aggregator. Returns false if nobody can. */
function resendReports(state: AnalystsState, host: Host, values: Values): boolean {
  const { sequence, forecast, hasReported, aggregator, signal, round } = state;
  const unheard = sequence.filter(
    (agent) => host.alive[agent] && forecast[agent] !== SILENT && !hasReported[agent],
  );
  if (unheard.length === 0 || !host.alive[aggregator]) return false;
  for (const agent of unheard) {
    const report = state.overruledSignal[agent] ? -signal[agent] : signal[agent];
    host.route(agent, aggregator, REPORT, report, round, MESSAGE_BYTES);
  }
  resetTimeout(host, values);
  return true;
}

/**
 * Independent reports are resent, or aggregated without the missing ones. In a sequence, the earlier forecasts are
 * retransmitted, or the analyst is skipped if it has crashed or does not answer.
 */
export function onTimeout(state: AnalystsState, host: Host, values: Values): void {
  if (!state.isOpen) return;
  state.timeouts += 1;
  const mayResend = state.timeouts <= MAX_RETRANSMISSIONS;
  if (values.order === 'at-once') {
    const hasResent = values.resendsReports && mayResend && resendReports(state, host, values);
    if (!hasResent) finishRound(state, host, values);
    return;
  }
  if (host.alive[state.sequence[state.turn]] && mayResend)
    sendEarlierForecasts(state, host, values, MESSAGE_BYTES);
  else passTurn(state, host, values);
}

function finishRound(state: AnalystsState, host: Host, values: Values): void {
  const signalsUsed = countSignalsUsed(state, values);
  const hasForecast =
    values.order === 'sequence'
      ? state.forecast.some((one) => one !== SILENT)
      : signalsUsed > 0 && host.alive[state.aggregator] === 1;
  // There is nothing to score, so the analysts turn to another stock.
  if (!hasForecast) {
    state.abandoned += 1;
    return startRound(state, host, values);
  }
  const estimate = groupForecast(state, host, values);
  const stockIsGood = state.truth > 0;
  // An estimate of 0 is undecided, and counts as wrong.
  const isCorrect = stockIsGood ? estimate > 0 : estimate < 0;
  if (values.evidence === 'normal') state.squaredError += (estimate - state.truth) * (estimate - state.truth);
  if (endsInCascade(state, values)) {
    state.cascades += 1;
    state.wrongCascades += isCorrect ? 0 : 1;
  }
  state.signalsUsed += signalsUsed;
  host.log?.followed(NO_AGENT, RULES.decide);
  rememberDecision(state, estimate);
  host.cancel(NO_AGENT, TIMEOUT_TIMER);
  recordDecision(state, host, values, isCorrect);
}

/** In a sequence, the signals of the analysts in a cascade have no effect on the decision. */
function countSignalsUsed(
  { reports, lostSignals, forecast }: AnalystsState,
  { order, combine }: Values,
): number {
  if (order === 'sequence') return forecast.filter((one) => one !== SILENT).length - lostSignals;
  return combine === 'best' ? Math.min(1, reports.length) : reports.length;
}

/** Closes the round and schedules the next one. */
export function recordDecision(state: AnalystsState, host: Host, values: Values, isCorrect: boolean): void {
  state.isOpen = false;
  state.decisions += 1;
  state.correctDecisions += isCorrect ? 1 : 0;
  state.decisionSeconds += host.now - state.startedAt;
  const pause = values.timetable ? Math.max(0, state.dueAt - host.now) : values.pauseSeconds;
  if (hasRoundsLeft(state, values)) host.after(NO_AGENT, ROUND_TIMER, pause);
}

/** Sets when the round after this one is due. Analysts who are late get shorter pauses until they have caught up. */
export function advanceTimetable(state: AnalystsState, host: Host, values: Values): void {
  const turnSeconds = values.thinkSeconds + host.expectedLatencySeconds;
  state.dueAt = Math.min(state.dueAt, host.now) + host.n * turnSeconds + values.pauseSeconds;
}
