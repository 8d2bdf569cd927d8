import { copyInto } from '../queue/growArray.ts';
import type { Host } from '../../contract/host.ts';
import type { Value } from '../../contract/params.ts';
import { followedBy, isResumable, type Resumable } from '../../contract/resumable.ts';
import type { Scenario } from '../../contract/scenario.ts';
import type { Chance } from '../../math/chance.ts';
import { assignChanged } from '../assignChanged.ts';
import { RandomStreams } from './randomStreams.ts';
import { clone } from '../clone.ts';
import { canonicalValue, copyValues } from './parameterValues.ts';
import { type EventHooks, eventHooksOf } from './eventHooks.ts';
import { Message } from '../transport/message.ts';
import { metaOf, ROUND, TIMER } from '../queue/events.ts';
import type { CoreState } from '../coreState.ts';
import type { AnyModule, LayerSpec } from '../parts.ts';

/** Scratch space. Nothing is kept between calls. */
const timerEvent = new Message();
timerEvent.sentAt = 0;

/** The length of a module's round, and its `timerSeconds`. */
interface Durations {
  round: number;
  timers: Record<string, number>;
}

const isRescalable = (before: number, after: number): boolean =>
  before > 0 && before < Infinity && after >= 0 && after !== before;

/** A module instance in a simulation: its state, parameter values, timers and random streams. */
export class Layer {
  private readonly core: CoreState;
  readonly index: number;
  /** Its path in the scenario: "protocol", "faults.0". */
  readonly path: string;
  readonly module: AnyModule;
  /** The current parameter values, which commands can change. */
  readonly values: Record<string, Value>;
  readonly host: Host;
  readonly hooks: EventHooks;
  state: unknown = null;
  /** The number of timers that each agent has. */
  private readonly timerCount: number;
  /** By timer: whether it is one of the module's `physicalTimers`. */
  private readonly isPhysical: readonly boolean[];
  /**
   * For each timer, the `order` (a unique number) of its pending event, or 0 if it has none. A cancelled event
   * stays in the queue, and is ignored because its order differs. See `armedIndex` for the layout. The
   * module's own timers come first, and the agents' entries are allocated on first use.
   */
  private armed: Float64Array;
  /** One random stream per agent, read as `chance`. */
  readonly agentStreams: RandomStreams;
  /** One random stream for the module as a whole, read as `moduleRandom`. */
  private readonly moduleStream: RandomStreams;

  constructor(
    core: CoreState,
    index: number,
    { path, part, choice }: LayerSpec,
    hostOf: (layer: Layer) => Host,
  ) {
    this.core = core;
    this.index = index;
    this.path = path;
    this.module = part;
    this.hooks = eventHooksOf(part);
    this.values = copyValues(part.params, choice);
    this.timerCount = part.timers?.length ?? 0;
    this.isPhysical = (part.timers ?? []).map((name) => part.physicalTimers?.includes(name) ?? false);
    this.armed = new Float64Array(this.timerCount);
    this.agentStreams = new RandomStreams(core.seed, path, core.n);
    this.moduleStream = new RandomStreams(core.seed, `${path}/dice`);
    this.host = hostOf(this);
  }

  /** How many items, the updates being spread, the module needs room for at once. */
  requiredSlots(scenario: Scenario): number {
    return this.module.slots?.(this.values, this.core.n, this.host, scenario) ?? 1;
  }

  /** Runs the `begin` hook and schedules the first round. */
  *begin(): Resumable {
    const { module, state, host, values } = this;
    yield* module.begin?.(state, host, values) ?? [];
    if (this.period() > 0) this.scheduleRound(1, 0);
  }

  /** The seconds between rounds, or 0 if the module has no rounds. */
  period(): number {
    return this.module.roundSeconds?.(this.values) ?? 0;
  }

  round(round: number): void | Resumable {
    const rest = this.module.round?.(this.state, this.host, this.values, round);
    return isResumable(rest) ? followedBy(rest, () => this.endRound(round)) : this.endRound(round);
  }

  private endRound(round: number): void {
    // Added, not multiplied, so that a message whose latency equals the period arrives just before the next round.
    this.scheduleRound(round + 1, this.core.now + this.period());
  }

  private scheduleRound(round: number, time: number): void {
    this.core.queue.schedule(ROUND, time, metaOf(this.index, 0, undefined), round);
  }

  check(): void {
    this.hooks.check?.(this.state, this.host, this.values);
  }

  /** Changes a live parameter. */
  set(key: string, value: Value): void {
    const previous = this.values[key];
    const durations = this.durations();
    this.values[key] = canonicalValue(this.module.params, key, value);
    this.rescalePending(durations);
    this.module.changed?.(this.state, this.host, this.values, key, previous);
  }

  durations(): Durations {
    return { round: this.period(), timers: this.module.timerSeconds?.(this.values, this.host) ?? {} };
  }

  /**
   * Scales the time left in the round and on each timer by the change of its duration. That keeps the agents'
   * phases apart, is exact for exponential delays, and draws no random number.
   */
  rescalePending(before: Durations): void {
    const { round, timers } = this.durations();
    const { queue, now } = this.core;
    if (round > 0 && isRescalable(before.round, round))
      for (const { time, value } of queue.cancelAll(ROUND | metaOf(this.index, 0, undefined)))
        this.scheduleRound(value, now + ((time - now) / before.round) * round);
    this.module.timers?.forEach((name, timer) => {
      if (!isRescalable(before.timers[name], timers[name])) return;
      for (const { to, time, value } of this.pendingEvents(timer)) {
        const shareLeft = (time - now) / this.skewOf(to, timer) / before.timers[name];
        if (timers[name] === Infinity) this.cancel(to, timer);
        else this.arm(to, timer, shareLeft * timers[name], value);
      }
    });
  }

  get chance(): Chance {
    return this.agentStreams.chance;
  }

  get moduleRandom(): Chance {
    return this.moduleStream.chance;
  }

  /** Sets a timer, replacing its pending event. Agent -1 is the module itself. */
  arm(agent: number, timer: number, delaySeconds: number, value: number): void {
    const { core } = this;
    if (!(delaySeconds >= 0)) this.rejectDelay(timer, delaySeconds);
    // An agent's skew scales its timers. No skew is allocated while all clocks are exact.
    const delay = core.allocatedSkew === null ? delaySeconds : delaySeconds * this.skewOf(agent, timer);
    timerEvent.meta = TIMER | metaOf(this.index, timer, undefined);
    timerEvent.time = core.now + delay;
    timerEvent.to = timerEvent.from = agent;
    timerEvent.value = value;
    core.queue.pushMessage(timerEvent, false);
    const at = this.armedIndex(agent, timer);
    if (at >= this.armed.length)
      this.armed = copyInto(this.armed, new Float64Array((core.n + 1) * this.timerCount));
    this.armed[at] = timerEvent.order;
  }

  private skewOf(agent: number, timer: number): number {
    const { allocatedSkew } = this.core;
    return agent < 0 || allocatedSkew === null || this.isPhysical[timer] ? 1 : allocatedSkew[agent];
  }

  private rejectDelay(timer: number, delaySeconds: number): never {
    const { id, timers } = this.module;
    throw new RangeError(`${id}: timer "${timers?.[timer]}" set to ${delaySeconds} s; expected 0 or more`);
  }

  /** `armed` has a row of `timerCount` entries for the module itself, which is agent -1, and then one per agent. */
  private armedIndex(agent: number, timer: number): number {
    return (agent + 1) * this.timerCount + timer;
  }

  cancel(agent: number, timer: number): void {
    const at = this.armedIndex(agent, timer);
    if (at < this.armed.length) this.armed[at] = 0;
  }

  isPending(agent: number, timer: number): boolean {
    return (this.armed[this.armedIndex(agent, timer)] ?? 0) !== 0;
  }

  /** A timer's events for all agents. This searches the whole queue. */
  pendingEvents(timer: number): Message[] {
    const events = this.core.queue.findAll(TIMER | metaOf(this.index, timer, undefined));
    return events.filter(({ to, order }) => this.armed[this.armedIndex(to, timer)] === order);
  }

  /** Clears a timer and returns true, unless this event was cancelled or replaced. */
  fires(timer: number, agent: number, order: number): boolean {
    const at = this.armedIndex(agent, timer);
    if (this.armed[at] !== order) return false;
    this.armed[at] = 0;
    return true;
  }

  cancelTimers(agent: number): void {
    this.armed.fill(0, this.armedIndex(agent, 0), this.armedIndex(agent + 1, 0));
  }

  save(): SavedLayer {
    this.module.flush?.(this.state);
    return {
      state: clone(this.state),
      values: { ...this.values },
      armed: this.armed.slice(),
      bank: this.agentStreams.save(),
      single: this.moduleStream.save(),
    };
  }

  load(saved: SavedLayer): void {
    this.state = clone(saved.state);
    assignChanged(this.values, saved.values);
    this.armed = saved.armed.slice();
    this.agentStreams.load(saved.bank);
    this.moduleStream.load(saved.single);
  }
}

export interface SavedLayer {
  state: unknown;
  values: Record<string, Value>;
  armed: Float64Array;
  /** The states of `agentStreams` and `moduleStream`, or null while unused. */
  bank: Int32Array | null;
  single: Int32Array | null;
}
