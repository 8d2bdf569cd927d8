/**
 * Times the calls of one run at an LLM provider that limits concurrent calls, tokens and requests. unroll.ts
 * has already drawn the run's visits (executions of a node) and their calls (one for each copy of the node). That
 * includes each call's `failures`, the attempts that fail before one succeeds. A rejection is different: the provider
 * is full and answers 429, so no attempt starts.
 */
import type { Chance } from '../../../../contract/chance.ts';
import { createTimeQueue, dequeue, earliestTime, enqueue } from '../../../../math/timeQueue.ts';
import type { Settings } from './params.ts';
import type { Plan, PlannedNode } from './plan.ts';
import { divideWork, Server, serverOf } from './server.ts';
import type { Call, Unrolled } from './unroll.ts';

/** An event's key is its call × `EVENT_KINDS` + its kind. */
const REQUEST = 0;
const FINISH = 1;
const REFILL = 2;
const EVENT_KINDS = 3;
/** Allows for rounding in a bucket's level. */
const LEVEL_TOLERANCE = 1e-6;

/** A period in the life of a call. */
export interface Span {
  call: number;
  /** 'rejected' and 'retryWait' are the waits after a 429 and after a failed attempt. */
  kind: 'queued' | 'rejected' | 'attempt' | 'retryWait';
  from: number;
  to: number;
  /** For an attempt: whether it fails, and what is left in the buckets once it has started. */
  fails?: boolean;
  tokensLeft?: number;
  requestsLeft?: number;
  /** For an attempt on a shared server: the seconds that other calls added to it. */
  slowedBy?: number;
}

export interface Execution {
  seconds: number;
  /** Those in progress when a run failed extend past `seconds`. */
  spans: Span[];
  /** By visit. Infinity if the run failed first. */
  readyAt: number[];
  endedAt: number[];
  /** By visit: the one whose end made it ready. */
  blockers: number[];
  /** The visit that ended the run. */
  lastVisit: number;
  failure: { call: number; cause: FailureCause } | null;
}

/** A call has used up its attempts, or its retries after a 429, or does not fit the context window. */
type FailureCause = 'attempts' | 'rejections' | 'overflow';

/** The tokens that a call needs in the context window. A tool has no context. */
export const countContext = ({ written }: PlannedNode, { input, output }: Call): number =>
  written.tool ? 0 : input + output;

/** A token bucket. With `perMinute` 0 there is no limit. */
export interface Bucket {
  size: number;
  perMinute: number;
}

export const tokenBucket = ({ burst, tokensPerMinute }: Settings): Bucket => ({
  size: burst || tokensPerMinute,
  perMinute: tokensPerMinute,
});

export const requestBucket = ({ requestBurst, requestsPerMinute }: Settings): Bucket => ({
  size: requestBurst || requestsPerMinute,
  perMinute: requestsPerMinute,
});

export const refill = ({ size, perMinute }: Bucket, level: number, seconds: number): number =>
  Math.min(size, level + (seconds * perMinute) / 60);

/**
 * A discrete-event simulation of one run. When a visit's needs have ended, each of its calls is requested. It
 * then starts, queues or is rejected, and after a failed attempt is requested again.
 */
class Provider {
  private readonly plan: Plan;
  private readonly run: Unrolled;
  private readonly settings: Settings;
  private readonly chance: Chance;
  private readonly result: Execution;
  private readonly events = createTimeQueue();
  /** The calls that wait for the provider, from `queueHead` on. */
  private readonly queue: Span[] = [];
  private queueHead = 0;
  private running = 0;
  /** The levels of the two buckets. */
  private tokens: number;
  private requests: number;
  /** Present if concurrent calls share one server and slow each other. */
  private readonly server?: Server;
  /** The attempts on the server, by call. */
  private readonly spansOnServer: Span[] = [];
  private now = 0;
  private isRefillPending = false;
  /** By call. */
  private readonly failedAttempts: number[];
  private readonly rejections: number[];
  /**
   * By visit: its unfinished calls, the unfinished visits that it waits for, and the visits that wait for it.
   */
  private readonly openCalls: number[];
  private readonly openNeeds: number[];
  private readonly dependents: number[][];

  constructor(plan: Plan, run: Unrolled, settings: Settings, chance: Chance) {
    const { visits, calls } = run;
    this.plan = plan;
    this.run = run;
    this.settings = settings;
    this.chance = chance;
    this.tokens = tokenBucket(settings).size;
    this.requests = requestBucket(settings).size;
    const law = serverOf(settings);
    this.server = law && new Server(law);
    this.failedAttempts = calls.map(() => 0);
    this.rejections = calls.map(() => 0);
    this.openCalls = visits.map(({ copies }) => copies);
    this.openNeeds = visits.map(({ needs }) => needs.length);
    this.dependents = visits.map(() => []);
    for (const [visit, { needs }] of visits.entries())
      for (const need of needs) this.dependents[need].push(visit);
    this.result = {
      seconds: 0,
      spans: [],
      readyAt: visits.map((_, visit) => (visit === 0 ? 0 : Infinity)),
      endedAt: visits.map(() => Infinity),
      blockers: visits.map(() => -1),
      lastVisit: 0,
      failure: null,
    };
  }

  execute(): Execution {
    const { events, result, server } = this;
    // Visit 0 is the start. It has no calls, and its end makes the first visits ready.
    this.endVisit(0);
    while (result.failure === null) {
      if (server && server.nextEnd() < earliestTime(events)) this.release(server);
      else if (events.times.length > 0) this.handleEvent();
      else break;
    }
    // After a failure, the attempts that are still on the server need their end times.
    if (server) while (server.nextEnd() < Infinity) this.release(server);
    return result;
  }

  private handleEvent(): void {
    const time = earliestTime(this.events);
    this.tokens = refill(tokenBucket(this.settings), this.tokens, time - this.now);
    this.requests = refill(requestBucket(this.settings), this.requests, time - this.now);
    this.now = time;
    const key = dequeue(this.events);
    const call = Math.floor(key / EVENT_KINDS);
    const kind = key % EVENT_KINDS;
    if (kind === REQUEST) this.request(call);
    else if (kind === FINISH) this.finish(call);
    else this.endRefillWait(call);
    if (this.result.failure === null) this.serveQueue();
  }

  /** The buckets now hold enough for the call at the head of the queue. Any rounding shortfall is topped up. */
  private endRefillWait(call: number): void {
    this.isRefillPending = false;
    this.tokens = Math.max(this.tokens, this.tokensNeeded(call));
    this.requests = Math.max(this.requests, this.requestsNeeded());
  }

  private after(seconds: number, call: number, kind: number): void {
    enqueue(this.events, this.now + seconds, call * EVENT_KINDS + kind);
  }

  /** Records a wait, after which the call is requested again. */
  private wait(call: number, kind: Span['kind'], seconds: number): void {
    this.result.spans.push({ call, kind, from: this.now, to: this.now + seconds });
    this.after(seconds, call, REQUEST);
  }

  /** Tool calls do not go to the provider, so no limit applies to them. */
  private isLimited(call: number): boolean {
    const { visits, calls } = this.run;
    return !this.plan.nodes[visits[calls[call].visit].node].written.tool;
  }

  private overflows(call: number): boolean {
    const { visits, calls } = this.run;
    const { contextTokens } = this.settings;
    const node = this.plan.nodes[visits[calls[call].visit].node];
    return contextTokens > 0 && countContext(node, calls[call]) > contextTokens;
  }

  private willFail(call: number): boolean {
    return this.failedAttempts[call] < this.run.calls[call].failures.length;
  }

  /** The tokens that an attempt takes from the bucket. A failed attempt produces no output. */
  private tokenCost(call: number): number {
    const { input, output } = this.run.calls[call];
    return this.settings.tokensPerMinute === 0 ? 0 : input + (this.willFail(call) ? 0 : output);
  }

  /** A call that is larger than the bucket starts when the bucket is full. */
  private tokensNeeded(call: number): number {
    return Math.min(this.tokenCost(call), tokenBucket(this.settings).size);
  }

  private hasSlot(): boolean {
    return this.settings.concurrency === 0 || this.running < this.settings.concurrency;
  }

  /** An attempt takes 1 from the request bucket, or 0 if requests are not limited. */
  private requestsNeeded(): number {
    return Number(this.settings.requestsPerMinute > 0);
  }

  /** 0 if both buckets hold enough for the call. */
  private secondsToRefill(call: number): number {
    const { tokensPerMinute, requestsPerMinute } = this.settings;
    const secondsUntil = (level: number, needed: number, perMinute: number): number =>
      level + LEVEL_TOLERANCE >= needed ? 0 : (60 * (needed - level)) / perMinute;
    return Math.max(
      secondsUntil(this.tokens, this.tokensNeeded(call), tokensPerMinute),
      secondsUntil(this.requests, this.requestsNeeded(), requestsPerMinute),
    );
  }

  private request(call: number): void {
    const { whenFull, maxRetries, backoffSeconds } = this.settings;
    const isAdmitted =
      this.queueHead === this.queue.length && this.hasSlot() && this.secondsToRefill(call) === 0;
    // A retry would send the same tokens, so a call that does not fit fails at once.
    if (this.overflows(call)) this.fail(call, 'overflow');
    else if (isAdmitted || !this.isLimited(call)) this.start(call);
    else if (whenFull === 'queue') {
      const span: Span = { call, kind: 'queued', from: this.now, to: Infinity };
      this.queue.push(span);
      this.result.spans.push(span);
    } else if (this.rejections[call] >= maxRetries) this.fail(call, 'rejections');
    else {
      // Exponential backoff with jitter.
      const growth = 1 << this.rejections[call]++;
      this.wait(call, 'rejected', (1 + this.chance.uniform()) * backoffSeconds * growth);
    }
  }

  private serveQueue(): void {
    while (this.queueHead < this.queue.length && this.hasSlot() && !this.isRefillPending) {
      const span = this.queue[this.queueHead];
      const seconds = this.secondsToRefill(span.call);
      if (seconds === 0) {
        span.to = this.now;
        this.queueHead++;
        this.start(span.call);
      } else {
        this.isRefillPending = true;
        this.after(seconds, span.call, REFILL);
      }
    }
  }

  private start(call: number): void {
    const { seconds: successSeconds, failures } = this.run.calls[call];
    const fails = this.willFail(call);
    const seconds = fails ? failures[this.failedAttempts[call]].seconds : successSeconds;
    if (this.isLimited(call)) {
      this.running++;
      this.tokens -= this.tokenCost(call);
      this.requests -= this.requestsNeeded();
    }
    this.rejections[call] = 0;
    const { now, server, tokens: tokensLeft, requests: requestsLeft } = this;
    const span: Span = {
      call,
      kind: 'attempt',
      from: now,
      to: now + seconds,
      fails,
      tokensLeft,
      requestsLeft,
    };
    this.result.spans.push(span);
    // On a shared server, `span.to` is the end without contention until `release` corrects it.
    if (server && !fails && this.isLimited(call)) {
      this.spansOnServer[call] = span;
      server.admit(call, divideWork(this.settings, this.run.calls[call]), now);
    } else this.after(seconds, call, FINISH);
  }

  /** An attempt's end is known only once it has left the server. */
  private release(server: Server): void {
    const time = server.nextEnd();
    const call = server.release();
    const span = this.spansOnServer[call];
    const end = time + divideWork(this.settings, this.run.calls[call]).ownSeconds;
    span.slowedBy = Math.max(0, end - span.to);
    span.to = end;
    enqueue(this.events, end, call * EVENT_KINDS + FINISH);
  }

  private finish(call: number): void {
    const { visit, failures, isExhausted } = this.run.calls[call];
    if (this.isLimited(call)) this.running--;
    if (!this.willFail(call)) {
      if (--this.openCalls[visit] === 0) this.endVisit(visit);
      return;
    }
    const { wait: waitSeconds } = failures[this.failedAttempts[call]++];
    // An exhausted call has no successful attempt, so its last failure fails the run.
    const wasLastFailure = !this.willFail(call);
    if (isExhausted && wasLastFailure) this.fail(call, 'attempts');
    else this.wait(call, 'retryWait', waitSeconds);
  }

  private fail(call: number, cause: FailureCause): void {
    this.result.failure = { call, cause };
    this.result.seconds = this.now;
    this.result.lastVisit = this.run.calls[call].visit;
  }

  private endVisit(visit: number): void {
    const { result, now } = this;
    result.endedAt[visit] = now;
    result.seconds = now;
    result.lastVisit = visit;
    for (const next of this.dependents[visit]) {
      if (--this.openNeeds[next] > 0) continue;
      const { firstCall, copies } = this.run.visits[next];
      result.readyAt[next] = now;
      result.blockers[next] = visit;
      for (let call = firstCall; call < firstCall + copies; call++) this.after(0, call, REQUEST);
    }
  }
}

/** The limits apply to this run alone, and the buckets start full. `chance` draws the backoff. */
export const execute = (plan: Plan, run: Unrolled, settings: Settings, chance: Chance): Execution =>
  new Provider(plan, run, settings, chance).execute();
