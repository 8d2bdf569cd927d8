/** Moves tasks through the steps. A task is known by its agent, which is `NO_AGENT` after the hand-off. */
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import {
  backShare,
  isExponential,
  isLogNormal,
  logDeviation,
  paidStartSeconds,
  SECONDS_PER_HOUR,
  type Step,
  TOKEN_ROUNDING,
} from '../../../../contract/processSteps.ts';
import { exp } from '../../../../math/index.ts';
import { dequeue, earliestTime, enqueue } from '../../../../math/timeQueue.ts';
import { RULES } from './explanation.ts';
import {
  addUnderWay,
  ARRIVAL_STREAM,
  ARRIVAL_TIMER,
  AWAITING_SLOT,
  AWAITING_TOKENS,
  countBusyAgents,
  drawExponential,
  drawNormal,
  drawUniform,
  FIRST_BACK_STREAM,
  FIRST_HANDED_OFF_TIMER,
  FIRST_SHARE_STREAM,
  FIRST_TIME_STREAM,
  FIRST_TOKEN_TIMER,
  IDLE,
  type Line,
  lineSecondsAt,
  nextResetAt,
  PASS_TIMER,
  type ProcessState,
  START_STREAM,
  STARTING,
  TAKEN_STREAM,
  tokensAt,
  WORKING,
} from './state.ts';
import { traceEntry, traceTaskMove, traceFreed, tracePassEnd, tracePassStart } from './trail.ts';

function changeLength(line: Line, { now }: Host, change: number): void {
  line.seconds = lineSecondsAt(line, now);
  line.changedAt = now;
  line.length += change;
}

function join(line: Line, host: Host, agent: number): void {
  changeLength(line, host, 1);
  if (agent !== NO_AGENT) line.agents.push(agent);
}

function takeFirst(line: Line, host: Host): number {
  changeLength(line, host, -1);
  return line.agents.shift() ?? NO_AGENT;
}

function withdraw(line: Line, host: Host, agent: number): void {
  changeLength(line, host, -1);
  line.agents.splice(line.agents.indexOf(agent), 1);
}

/** A run without a batch opens in the middle of its first passes. */
const beganBeforeRun = ({ process }: ProcessState, { now }: Host): boolean =>
  now === 0 && process.tasks === 0;

/** A time that is not exponential, as a multiple of its mean. */
function drawFactor(state: ProcessState, step: Step, stream: number, isUnderWay: boolean): number {
  if (step.steady) return 1;
  if (!isLogNormal(step)) return 1 + step.spread * (2 * drawUniform(state, stream) - 1);
  const deviation = logDeviation(step);
  // A pass is under way with a chance in proportion to its time, which raises the logarithm by its variance.
  const shift = isUnderWay ? deviation / 2 : -deviation / 2;
  return exp(deviation * (drawNormal(state, stream) + shift));
}

/** The time that a pass has run and has left. */
function drawPass(state: ProcessState, host: Host, index: number): { elapsed: number; left: number } {
  const step = state.process.steps[index];
  const { meanSeconds } = state.stations[index];
  const stream = FIRST_TIME_STREAM + index;
  const isUnderWay = beganBeforeRun(state, host);
  if (isExponential(step)) {
    // What is left of an exponential time does not depend on what has elapsed.
    const elapsed = isUnderWay ? drawExponential(state, START_STREAM, meanSeconds) : 0;
    return { elapsed, left: drawExponential(state, stream, meanSeconds) };
  }
  const whole = meanSeconds * drawFactor(state, step, stream, isUnderWay);
  const elapsed = isUnderWay ? whole * drawUniform(state, START_STREAM) : 0;
  return { elapsed, left: whole - elapsed };
}

function startPass(state: ProcessState, host: Host, agent: number, index: number): void {
  const station = state.stations[index];
  const { elapsed, left } = drawPass(state, host, index);
  const seconds = agent === NO_AGENT ? left : left / host.traits.speed[agent];
  const serial = station.startedPasses++;
  station.busy += 1;
  if (!beganBeforeRun(state, host)) state.passDollars += state.process.steps[index].price;
  if (agent === NO_AGENT) {
    const isFirstToEnd = enqueue(station.handedOff, host.now + seconds, serial);
    if (isFirstToEnd) host.after(NO_AGENT, FIRST_HANDED_OFF_TIMER + index, seconds);
  } else {
    state.activity[agent] = WORKING;
    host.after(agent, PASS_TIMER, seconds);
    host.log?.followed(agent, RULES.work);
  }
  if (state.trail) tracePassStart(state, host, agent, index, serial, elapsed, seconds);
}

const hasFreeSlot = ({ process, stations }: ProcessState, index: number): boolean =>
  stations[index].busy < (process.steps[index].limit || Infinity);

function fillSlots(state: ProcessState, host: Host, index: number): void {
  const { forSlot } = state.stations[index];
  while (forSlot.length > 0 && hasFreeSlot(state, index))
    startPass(state, host, takeFirst(forSlot, host), index);
}

function requestSlot(state: ProcessState, host: Host, agent: number, index: number): void {
  if (hasFreeSlot(state, index)) return startPass(state, host, agent, index);
  join(state.stations[index].forSlot, host, agent);
  if (agent === NO_AGENT) return;
  state.activity[agent] = AWAITING_SLOT;
  host.log?.followed(agent, RULES.wait);
}

function refill(state: ProcessState, host: Host, index: number): void {
  const station = state.stations[index];
  station.tokens = tokensAt(state, index, host.now);
  station.refilledAt = host.now;
  const { resets, rateSeconds } = state.process.steps[index];
  if (resets && host.now >= nextResetAt(state, index))
    station.resetCount = Math.max(station.resetCount + 1, Math.floor(host.now / rateSeconds));
}

/** Serves the line for tokens as far as the bucket allows, and sets the timer for the next in line. */
function grantTokens(state: ProcessState, host: Host, index: number): void {
  const { rate, rateSeconds, uses, resets } = state.process.steps[index];
  const station = state.stations[index];
  refill(state, host, index);
  while (station.forTokens.length > 0 && (rate === 0 || station.tokens >= uses * (1 - TOKEN_ROUNDING))) {
    station.tokens = Math.max(0, station.tokens - uses);
    requestSlot(state, host, takeFirst(station.forTokens, host), index);
  }
  if (station.forTokens.length === 0) return host.cancel(NO_AGENT, FIRST_TOKEN_TIMER + index);
  const wait = resets
    ? Math.max(0, nextResetAt(state, index) - host.now)
    : ((uses - station.tokens) * rateSeconds) / rate;
  host.after(NO_AGENT, FIRST_TOKEN_TIMER + index, wait);
}

export function onTokensDue(state: ProcessState, host: Host, index: number): void {
  const { rate, uses, resets } = state.process.steps[index];
  const station = state.stations[index];
  // The level is set, since late in a run the clock is too coarse to compute it from a short wait.
  station.tokens = resets ? rate : uses;
  station.refilledAt = host.now;
  if (resets) station.resetCount += 1;
  grantTokens(state, host, index);
}

/** A task takes a step: it waits for tokens, and then for a slot. */
export function enter(state: ProcessState, host: Host, agent: number, index: number): void {
  if (agent !== NO_AGENT) state.stepOf[agent] = index;
  if (state.trail) traceEntry(state.trail, host, agent, index);
  if (state.process.steps[index].rate === 0) return requestSlot(state, host, agent, index);
  const { forTokens } = state.stations[index];
  if (agent !== NO_AGENT) state.activity[agent] = AWAITING_TOKENS;
  join(forTokens, host, agent);
  if (forTokens.length === 1) grantTokens(state, host, index);
  if (state.activity[agent] === AWAITING_TOKENS) host.log?.followed(agent, RULES.wait);
}

/** Ends an agent's part in its task. It gets the next from `assignTasks`. */
export function release(state: ProcessState, host: Host, agent: number): void {
  state.activity[agent] = IDLE;
  state.idle.push(agent);
  state.wave?.agents.delete(agent);
  if (state.trail) traceFreed(state.trail, host, agent);
}

/** An agent joins the team, at the start of the run or after a crash. */
export function startAgent(state: ProcessState, host: Host, agent: number): void {
  const seconds = paidStartSeconds(state.process) / host.traits.speed[agent];
  if (seconds === 0) return release(state, host, agent);
  state.activity[agent] = STARTING;
  host.after(agent, PASS_TIMER, seconds);
  if (state.trail)
    state.trail.agents[agent].pass = { slot: 0, startedAt: host.now, endsAt: host.now + seconds };
}

export function endStart(state: ProcessState, host: Host, agent: number): void {
  if (state.trail) state.trail.origin = null;
  release(state, host, agent);
}

/** Takes a task to the first step from `first` on that it does not skip, or to its end. */
function moveOn(state: ProcessState, host: Host, agent: number, first: number): void {
  const { steps, tasks } = state.process;
  let index = first;
  for (; index < steps.length; index++) {
    const { share } = steps[index];
    if (share === 1 || drawUniform(state, FIRST_SHARE_STREAM + index) < share) break;
  }
  if (index < state.agentSteps) return enter(state, host, agent, index);
  if (index < steps.length) enter(state, host, NO_AGENT, index);
  else {
    state.completed += 1;
    addUnderWay(state, host, -1);
    if (state.completed === tasks) state.finishedAt = host.now;
    if (state.trail && state.agentSteps < steps.length) traceTaskMove(state.trail, host, 'done');
  }
  if (agent === NO_AGENT) return;
  release(state, host, agent);
  host.log?.followed(agent, RULES.finish);
}

const meanGapSeconds = ({ process }: ProcessState): number => SECONDS_PER_HOUR / process.arrivalsPerHour;

function takeFreshTask(state: ProcessState, host: Host): void {
  state.fresh -= 1;
  if (state.process.arrivalsPerHour === 0) return addUnderWay(state, host, 1);
  state.takenArrivalAt += drawExponential(state, TAKEN_STREAM, meanGapSeconds(state));
  state.taken += 1;
  state.waitedSeconds += host.now - state.takenArrivalAt;
}

/** The agent that has been idle longest takes a task, returned work first. */
function assignTask(state: ProcessState, host: Host): void {
  const { idle, returned } = state;
  const agent = idle.shift() as number;
  state.wave?.agents.add(agent);
  if (returned.length === 0) takeFreshTask(state, host);
  host.log?.followed(agent, RULES.take);
  if (state.trail) state.trail.origin = null;
  moveOn(state, host, agent, returned.shift() ?? 0);
}

const countAssignable = ({ idle, returned, fresh }: ProcessState): number =>
  Math.min(idle.length, returned.length + fresh);

/** Gives the waiting tasks to the idle agents: at once, or one each when a wave has ended. Every event ends with this. */
export function assignTasks(state: ProcessState, host: Host): void {
  const { wave } = state;
  while (countAssignable(state) > 0 && !wave?.agents.size) {
    if (wave) wave.count += 1;
    for (let left = countAssignable(state); left > 0; left--) assignTask(state, host);
  }
}

export function scheduleArrival(state: ProcessState, host: Host): void {
  host.after(NO_AGENT, ARRIVAL_TIMER, drawExponential(state, ARRIVAL_STREAM, meanGapSeconds(state)));
}

export function onArrival(state: ProcessState, host: Host): void {
  state.fresh += 1;
  addUnderWay(state, host, 1);
  if (state.trail) traceTaskMove(state.trail, host, 'arrived');
  scheduleArrival(state, host);
}

function endPass(state: ProcessState, host: Host, agent: number, index: number): void {
  const step = state.process.steps[index];
  const { conflictAgents, backTo } = step;
  const back = conflictAgents > 0 ? backShare(step, countBusyAgents(state)) : step.back;
  state.stations[index].busy -= 1;
  fillSlots(state, host, index);
  if (back === 0 || drawUniform(state, FIRST_BACK_STREAM + index) >= back)
    return moveOn(state, host, agent, index + 1);
  if (state.trail?.origin) state.trail.origin.way = 'back';
  host.log?.followed(agent, RULES.redo);
  if (agent !== NO_AGENT || backTo > state.agentSteps) return moveOn(state, host, agent, backTo - 1);
  state.returned.push(backTo - 1);
  if (state.trail) traceTaskMove(state.trail, host, 'returned');
}

export function endAgentPass(state: ProcessState, host: Host, agent: number): void {
  if (state.trail) tracePassEnd(state.trail, agent, state.stepOf[agent]);
  endPass(state, host, agent, state.stepOf[agent]);
}

export function endHandedOffPass(state: ProcessState, host: Host, index: number): void {
  const { handedOff } = state.stations[index];
  const serial = dequeue(handedOff);
  const next = earliestTime(handedOff);
  if (next < Infinity) host.after(NO_AGENT, FIRST_HANDED_OFF_TIMER + index, Math.max(0, next - host.now));
  if (state.trail) tracePassEnd(state.trail, NO_AGENT, index, serial);
  endPass(state, host, NO_AGENT, index);
}

/** A crashed agent leaves its slot or its line, and its task starts again with the next free agent. */
export function abandon(state: ProcessState, host: Host, agent: number): void {
  const activity = state.activity[agent];
  state.activity[agent] = IDLE;
  state.wave?.agents.delete(agent);
  if (activity === IDLE || activity === STARTING) {
    state.idle = state.idle.filter((other) => other !== agent);
    return;
  }
  const index = state.stepOf[agent];
  const station = state.stations[index];
  state.returned.push(0);
  if (activity === AWAITING_SLOT) return withdraw(station.forSlot, host, agent);
  if (activity === AWAITING_TOKENS) {
    withdraw(station.forTokens, host, agent);
    return grantTokens(state, host, index);
  }
  if (state.trail) tracePassEnd(state.trail, agent, index);
  station.busy -= 1;
  fillSlots(state, host, index);
}

/** Applies a step's new limit and rate. Passes under way finish, a new bucket starts full, and a quota keeps its use. */
export function changeLimits(state: ProcessState, host: Host, index: number, { limit, rate }: Step): void {
  const step = state.process.steps[index];
  refill(state, host, index);
  const station = state.stations[index];
  if (step.rate === 0) station.tokens = rate;
  else if (step.resets) station.tokens = Math.max(0, station.tokens + rate - step.rate);
  step.limit = limit;
  step.rate = rate;
  fillSlots(state, host, index);
  grantTokens(state, host, index);
}
