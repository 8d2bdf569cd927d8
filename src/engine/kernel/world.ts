import type { Value } from '../contract/params.ts';
import { Links } from './transport/links.ts';
import { defaultTraits, type Traits } from '../contract/traits.ts';
import { Startup } from './startup.ts';
import type { Scenario } from '../contract/scenario.ts';
import type { Graph } from '../contract/graph.ts';
import type { Command } from '../contract/command.ts';
import { applyCommand } from './commands.ts';
import { aimAtLeader } from './commandTargets.ts';
import { validateCommand } from './validateCommand.ts';
import { portableDrop } from './transport/inFlight.ts';
import { Digest } from './recording/digest.ts';
import type { Note, Verdict } from '../contract/frame.ts';
import { type HookIndex, indexLayersByHook } from './host/hookIndex.ts';
import { atOnce, type Resumable } from '../contract/resumable.ts';
import { ItemTable } from './host/itemTable.ts';
import { Layer } from './host/layer.ts';
import { finishHook, deliverMessage } from './transport/deliver.ts';
import {
  COMMAND,
  BATCH,
  kindOf,
  layerOf,
  LOST,
  MESSAGE,
  ROUND,
  SAMPLE,
  TIMER,
  TYPE_MASK,
} from './queue/events.ts';
import { createHost } from './host/mitigatedHost.ts';
import { addNote } from './recording/notes.ts';
import { Noise } from './transport/noise.ts';
import { Outages } from './recording/outages.ts';
import type { Parts } from './parts.ts';
import { sampleSeconds } from './recording/pace.ts';
import { exceedsCache, prefetchSender } from './transport/prefetch.ts';
import { MessageQueue } from './queue/messageQueue.ts';
import type { WorldContext, WorldOptions } from './worldContext.ts';
import { deliverFromBatch } from './transport/deliverBatch.ts';
import { Message } from './transport/message.ts';
import type { StopCheck } from './stopCheck.ts';
import type { EventTimes } from './recording/eventTimes.ts';
import { Transport } from './transport/transport.ts';
import { listWarnings } from './warnings.ts';

const crashes = (command: Command, agent: number): boolean =>
  command.do === 'crash' && command.agent === agent;

/**
 * A running simulation, fully determined by scenario, seed and commands. Time passes only within `advance`.
 *
 * Events run in order of time, then of type (messages, timers, rounds, metric samples, commands), and then of creation.
 * `queue.sequence` counts creations, and a message's serial number is its place in that count. A shortcut must leave the
 * count as plain queueing would, as `skipAhead`, batches and `transport/outbox.ts` do. `tests/reference` checks results.
 *
 * Fields are public for the rest of the kernel, and modules see only a `Host`. `transport` sets `now` and `sentAt` as
 * it delivers, `transport` and `host` add to `handled`, and `snapshot.ts` restores the state after a rewind.
 */
export class World implements WorldContext {
  readonly parts: Parts;
  readonly scenario: Scenario;
  readonly seed: number;
  readonly n: number;
  readonly graph: Graph;
  readonly queue = new MessageQueue();
  readonly links: Links;
  readonly transport: Transport;
  /** Bit errors in messages. */
  readonly noise: Noise;
  /** The updates that are being spread. */
  readonly items: ItemTable;
  /** The module instances, with the protocol first. */
  readonly layers: Layer[] = [];
  readonly layersByHook: HookIndex;
  readonly digest = new Digest();
  /** Simulated seconds. */
  now = NaN;
  /** Events handled so far, excluding cancelled timers and metric samples. */
  events = 0;
  /**
   * The work done so far, which stands in for processor time in all limits. An event counts 1, and so does each link
   * that a sent message crosses. A metric sample or a round, which is a module's step for all agents, counts `n`.
   */
  handled = 0;
  /** The value of `handled` beyond which sending throws. It ends a runaway event, which `maxWork` cannot interrupt. */
  eventWorkLimit = Infinity;
  /** When the message that is being delivered was sent. */
  sentAt = NaN;
  /** When events took place. Only live sessions record it. */
  eventTimes: EventTimes | null = null;
  alive: Uint8Array;
  readonly outages = new Outages();
  byzantine: Uint8Array;
  /** The factor on the delay of each agent's timers. Null until `skew` is first read. */
  allocatedSkew: Float64Array | null = null;
  /** The number of messages that modules have reported as redundant. */
  redundant = 0;
  /** Allocated on first use. Most large simulations never need traits. */
  allocatedTraits: Traits | null = null;
  verdict: Verdict | null = null;
  notes: Note[] = [];
  /** All commands in time order. The first `acted` have been applied. */
  commands: Command[] = [];
  acted = 0;
  lasting: readonly Command[] = [];
  /** Called at each metric sample event, with the seconds until the next one. */
  onSample: ((time: number, seconds: number) => Resumable) | null = null;
  /** Called after each event. It may only read the simulation. */
  onHandled: (() => void) | null = null;
  /** Called when a message is delivered or dropped. */
  onArrival: ((message: Message, lost: boolean) => void) | null = null;
  /** `onArrival` is called for one message in this many. */
  arrivalSampling = 1;
  /** Receives the rest of a resumable hook, which must finish before the next event. */
  onPause: (rest: Resumable) => void = atOnce;
  readonly options: Required<WorldOptions>;
  readonly startup: Startup;
  /** The event that is being handled. One object is reused for all events, whether or not they are messages. */
  private readonly event = new Message();
  /** The limits of the present `advance`, which `skipAhead` must respect too. */
  private readonly skipLimit = { time: NaN, work: NaN };

  constructor(parts: Parts, commands: readonly Command[] = [], options: WorldOptions = {}) {
    const {
      samples = false,
      digest = false,
      checks = true,
      log = null,
      maxWorkPerEvent = Infinity,
    } = options;
    const { scenario, graph, network, layers } = parts;
    // Declared as NaN, because V8 discards compiled code when an integer field first holds a fraction.
    this.now = this.sentAt = 0;
    this.options = { samples, digest, checks, log, maxWorkPerEvent };
    this.parts = parts;
    this.scenario = scenario;
    this.seed = scenario.seed;
    this.graph = graph;
    this.n = this.graph.n;
    this.alive = new Uint8Array(this.n).fill(1);
    this.byzantine = new Uint8Array(this.n);
    this.links = new Links(this.graph, this.alive);
    this.noise = new Noise(this.seed, this.n);
    this.transport = new Transport(this, network, scenario.network, log !== null);
    for (const spec of layers)
      this.layers.push(new Layer(this, this.layers.length, spec, (layer) => createHost(this, parts, layer)));
    this.layersByHook = indexLayersByHook(this.layers);
    const slots = Math.max(1, ...this.layers.map((layer) => layer.requiredSlots(scenario)));
    this.items = new ItemTable(
      slots,
      () => this.now,
      (slot) => {
        for (const layer of this.layers) layer.module.retired?.(layer.state, layer.host, layer.values, slot);
      },
    );
    this.startup = new Startup(this, commands);
  }

  /** Computed on demand, because some warnings search the whole graph. */
  get warnings(): string[] {
    return listWarnings(this).map(({ text }) => text);
  }

  /** True if no event remains but the next metric sample. */
  get isIdle(): boolean {
    return this.queue.size <= (this.options.samples ? 1 : 0);
  }

  /** Whether the run is over, by a verdict or because nothing is left to happen. */
  get hasStopped(): boolean {
    return this.isIdle || this.verdict !== null;
  }

  get traits(): Traits {
    this.allocatedTraits ??= defaultTraits(this.n);
    return this.allocatedTraits;
  }

  get skew(): Float64Array {
    this.allocatedSkew ??= new Float64Array(this.n).fill(1);
    return this.allocatedSkew;
  }

  /**
   * Schedules a command, now or later. Commands apply after all other events of their instant, so a live
   * command acts exactly as in a replay. Throws a RangeError if it is invalid.
   */
  addCommand(command: Command): void {
    const problem = validateCommand(this, command);
    if (problem !== null) throw new RangeError(problem);
    if (command.time < this.now)
      throw new RangeError(`command.time: ${command.time} s is in the past; expected at least ${this.now} s`);
    let at = this.commands.length;
    while (at > this.acted && this.commands[at - 1].time > command.time) at -= 1;
    this.commands.splice(at, 0, command);
    this.queue.schedule(COMMAND, command.time);
    // A rewind adds the later commands again, at another point in the count. They give their sequence number back, so
    // that within one session a message has the same serial number before and after a rewind.
    if (this.startup.isOver) this.queue.sequence -= 1;
  }

  /** Sets the command list after loading a snapshot. The first `acted` have been applied. */
  setCommands(commands: readonly Command[], acted: number): void {
    this.commands = commands.slice(0, acted);
    this.acted = acted;
    for (const command of commands.slice(acted)) this.addCommand(command);
  }

  /**
   * Handles events up to and including `until`, or until `stop` returns true. Returns false if `maxWork` units
   * of work ran out or an invariant was violated. `maxWork` only pauses the run between events, and changes no result.
   */
  advance(
    until: number,
    maxWork = Infinity,
    stop?: () => boolean,
    check: StopCheck = stop ? 'message' : 'chunk',
  ): boolean {
    const workLimit = this.handled + maxWork;
    this.eventWorkLimit = workLimit + this.options.maxWorkPerEvent;
    if (!this.startup.advance(maxWork)) return false;
    // The messages that one event sends are collected, and queued together when it ends.
    this.transport.buffer.isHolding = true;
    // `skipAhead` fires a timer many times without returning to the loop, where `stop` is tested. It is therefore
    // allowed only if `check` is 'chunk', by which the caller says that testing `stop` now and then is enough.
    this.skipLimit.time = check === 'chunk' ? until : -Infinity;
    this.skipLimit.work = workLimit;
    try {
      return this.handleEvents(until, workLimit, stop, check);
    } finally {
      this.transport.buffer.isHolding = false;
      this.transport.buffer.flush();
    }
  }

  /** The event loop. It returns what `advance` does. */
  private handleEvents(
    until: number,
    workLimit: number,
    stop: (() => boolean) | undefined,
    check: StopCheck,
  ): boolean {
    const { queue, event } = this;
    const { buffer } = this.transport;
    while (this.verdict === null) {
      // Running out of work still counts as reaching `until` if no event is due by then.
      if (this.handled >= workLimit) return !queue.hasDue(until) && this.idleUntil(until);
      if (!queue.takeDue(until, event)) return this.idleUntil(until);
      const type = event.meta & TYPE_MASK;
      if (type === MESSAGE || type === LOST) deliverMessage(this, event);
      else if (type === TIMER) this.handleTimer(event);
      else if (type === BATCH) deliverFromBatch(this, queue.peek(), workLimit - this.handled, check);
      else this.handleScheduled(event);
      if (buffer.count > 0) buffer.flush();
      this.onHandled?.();
      if (stop === undefined) continue;
      if (stop()) return true;
      // A stop condition can act on the simulation too.
      if (buffer.count > 0) buffer.flush();
    }
    return false;
  }

  /** Moves the clock forward to `time`, when no event is due before it. */
  private idleUntil(time: number): true {
    if (time > this.now && time < Infinity) this.now = time;
    return true;
  }

  /** Time of the next event, or Infinity. */
  nextTime(): number {
    const slot = this.queue.peek();
    return slot < 0 ? Infinity : this.queue.time(slot);
  }

  private handleTimer(event: Message): void {
    const { meta, to } = event;
    const layer = this.layers[layerOf(meta)];
    this.now = event.time;
    this.handled += 1;
    // Only for speed: loads the agent's data into the CPU cache before its hook needs it.
    if (to >= 0 && exceedsCache(this.graph))
      prefetchSender(this.transport, this.graph, to, layer.agentStreams.touch(to));
    // A timer that was cancelled or set again stays in the queue, and is ignored here.
    if (!layer.fires(kindOf(meta), to, event.order)) return;
    this.count(event);
    const { hooks, state, host, values } = layer;
    finishHook(this, layer, hooks.onTimer?.(state, host, values, to, kindOf(meta), event.value));
  }

  /**
   * Lets the current timer fire again after `delaySeconds` without passing through the queue. Returns false,
   * and does nothing, if another event or a limit of `advance` comes first.
   */
  skipAhead(delaySeconds: number): boolean {
    const { queue, skipLimit } = this;
    const time = this.now + delaySeconds;
    if (time > skipLimit.time || this.handled >= skipLimit.work || queue.hasDue(time)) return false;
    // The timer uses up the sequence number that queueing would have given it, so that later events keep theirs.
    queue.sequence += 1;
    this.now = time;
    this.handled += 1;
    this.count(this.event);
    return true;
  }

  /** Handles a round, a metric sample or a command. */
  private handleScheduled(event: Message): void {
    const { queue } = this;
    const type = event.meta & TYPE_MASK;
    this.now = event.time;
    this.handled += type === COMMAND ? 1 : this.n;
    if (type === SAMPLE) {
      const seconds = sampleSeconds(this.layers, this.transport.meanSeconds);
      queue.schedule(SAMPLE, this.now + seconds);
      if (this.onSample) this.onPause(this.onSample(this.now, seconds));
      return;
    }
    this.count(event);
    if (type === ROUND) {
      const layer = this.layers[layerOf(event.meta)];
      finishHook(this, layer, layer.round(event.value));
      return;
    }
    // The event of a command only marks its time. The command itself is the next in the list.
    const command = this.commands[this.acted];
    // Serial numbers hold within one session only: a run from a link also counts its initial commands, and one without
    // charts counts no samples. So a dropped message is stored by its sender, receiver and arrival time instead.
    if (command.do === 'drop') this.commands[this.acted] = portableDrop(queue, command) ?? command;
    const hasTarget = !command.role || aimAtLeader(this, this.commands, this.acted);
    const aimed = this.commands[this.acted++];
    if (hasTarget) applyCommand(this, aimed);
    else this.note('no effect', `There was no leader to ${command.do}.`);
  }

  /** Counts an event, and adds it to the digest. */
  count(event: Message): void {
    this.events += 1;
    this.eventTimes?.add(this.now);
    if (this.options.digest) this.digest.event(this.now, event.meta, event.to, event.from, event.value);
  }

  crash(agent: number): void {
    if (!this.alive[agent]) return;
    this.alive[agent] = 0;
    this.links.forgetRoutes();
    this.transport.discardBacklog(agent);
    this.outages.recordCrash(this.now);
    this.options.log?.aliveChanged(agent, false);
    for (const layer of this.layers) layer.cancelTimers(agent);
    for (const { module, state, host, values } of this.layers) module.crash?.(state, host, values, agent);
    this.note('crash', `Agent ${agent} crashed.`, agent, 'bad');
  }

  restart(agent: number, wiped = false): void {
    if (this.alive[agent]) return;
    this.alive[agent] = 1;
    if (this.lasting.length > 0) this.lasting = this.lasting.filter((one) => !crashes(one, agent));
    this.links.forgetRoutes();
    this.outages.recordRestart(this.now);
    this.options.log?.aliveChanged(agent, true);
    for (const { module, state, host, values } of this.layers)
      module.restart?.(state, host, values, agent, wiped);
    this.note('restart', `Agent ${agent} restarted${wiped ? ' with an empty disk' : ''}.`, agent, 'good');
  }

  isKeptDown(agent: number): boolean {
    return (
      this.lasting.some((one) => crashes(one, agent)) ||
      this.layers.some(({ module, state }) => module.keepsDown?.(state, agent))
    );
  }

  note(kind: string, text: string, agent?: number, tone: Note['tone'] = 'neutral', period?: string): void {
    const time = this.now;
    const note = agent === undefined ? { time, kind, text, tone } : { time, kind, text, agent, tone };
    addNote(this.notes, period ? { ...note, period } : note);
  }

  violate(invariant: string, text: string): void {
    if (this.verdict !== null) return;
    const event = { time: this.now, text: `${invariant}: ${text}`, violation: { invariant, text } };
    this.verdict = { state: 'violated', ...event };
    addNote(this.notes, { kind: 'violation', tone: 'bad', ...event });
  }

  /** Changes a live parameter named by its path ("protocol.fanout", "faults.0.rate"). */
  set(path: string, value: Value): void {
    const dot = path.lastIndexOf('.');
    const [owner, key] = [path.slice(0, dot), path.slice(dot + 1)];
    const sampleInterval = sampleSeconds(this.layers, this.transport.meanSeconds);
    if (owner === 'network') this.setNetwork(key, value);
    else this.layer(owner)?.set(key, value);
    this.hastenSample(sampleInterval);
  }

  private setNetwork(key: string, value: Value): void {
    const durations = this.layers.map((layer) => layer.durations());
    this.transport.set(key, value);
    for (const layer of this.layers) layer.rescalePending(durations[layer.index]);
  }

  /** Brings the next metric sample forward if the interval has shrunk. Otherwise the charts would stand still. */
  private hastenSample(previousInterval: number): void {
    const interval = sampleSeconds(this.layers, this.transport.meanSeconds);
    if (interval >= previousInterval) return;
    for (const { time } of this.queue.cancelAll(SAMPLE))
      this.queue.schedule(SAMPLE, Math.min(time, this.now + interval));
  }

  /** The layer at a path such as "protocol" or "faults.0". */
  layer(path: string): Layer | undefined {
    return this.layers.find((candidate) => candidate.path === path);
  }
}
