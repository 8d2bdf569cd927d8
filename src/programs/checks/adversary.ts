/** Watches a run, and aims the faults of a strategy at the program's own messages, timers and results. */
import type { Command } from '../../engine/contract/command.ts';
import { meanSeconds } from '../../engine/contract/network.ts';
import { LOST } from '../../engine/kernel/queue/events.ts';
import type { World } from '../../engine/kernel/world.ts';
import { Chance } from '../../engine/math/chance.ts';
import type { Milestone, ProtocolState } from '../sandbox/module/reports.ts';
import { MessageFaults, remember, type SentMessage } from './messageFaults.ts';
import { listTimeouts } from './pilot.ts';
import {
  type Arrival,
  drawReaction,
  type MessageFault,
  pick,
  type Reaction,
  type Strategy,
} from './strategy.ts';
import type { Step } from './trial.ts';

/** An action that is due at a time, whatever the program does. */
interface Appointment {
  time: number;
  act(): void;
}

/** These bound the cost of a trial, and of shrinking it. */
const MAX_STEPS = 400;
const MAX_QUEUED_EVENTS = 2000;

export class Adversary {
  /** What it has done. Given as commands from the start, these lead to the same run. */
  readonly steps: Step[] = [];
  private readonly world: World;
  private readonly strategy: Strategy;
  private readonly end: number;
  /** The scenario's own mean latency. */
  private readonly latency: number;
  private readonly chance: Chance;
  private readonly appointments: Appointment[] = [];
  private readonly reactions = new Map<number | string, Reaction>();
  /** The hash of the latest body, by message type and sender. */
  private readonly latestBodies = new Map<number, number>();
  private readonly messageFaults: MessageFaults;
  /** Messages that wait for something to happen at their receiver. */
  private held: { command: Command; arrival: Arrival }[] = [];
  /** The state of the world at the previous call of `observe`, from which it tells what is new. */
  private seen = { sent: 0, sequence: 0, milestone: null as Milestone | null };
  private workCount = 0;

  /** The world must have started. Every fault is over by `end`. */
  constructor(world: World, strategy: Strategy, end: number) {
    this.world = world;
    this.strategy = strategy;
    this.end = end;
    this.latency = world.wire.meanSeconds;
    this.chance = new Chance(world.seed, 'adversary');
    const { chance } = this;
    this.messageFaults = new MessageFaults(strategy, world.n, chance, () => this.drawTimeout());
    if (strategy.kinds.includes('delay')) this.slowDown();
    if (strategy.kinds.includes('crash')) this.repeat(strategy.crashTimeouts, () => this.crashSome());
    if (strategy.kinds.includes('partition'))
      this.repeat(strategy.partitionTimeouts, () => this.repartition());
    for (let i = 0, time = 0; i < strategy.timedWork; i++) {
      // Some work comes in bursts, so that it is concurrent.
      time = chance.flip(0.4) ? time + chance.exponential(this.latency) : chance.uniform() * end;
      this.schedule(time, () => this.addWork(chance.below(world.n)));
    }
  }

  /** Removes and returns the next appointment. */
  takeAppointment(): Appointment | undefined {
    return this.appointments.shift();
  }

  /** Call it after every event. */
  observe(): void {
    const { world, seen } = this;
    const isActive =
      world.now < this.end && this.steps.length < MAX_STEPS && world.queue.size < MAX_QUEUED_EVENTS;
    if (isActive && world.wire.sent > seen.sent)
      for (const messages of this.groupNewMessages()) this.onSend(messages);
    const { latestMilestone } = this.state;
    if (isActive && latestMilestone && latestMilestone !== seen.milestone) {
      this.release('milestone', latestMilestone.agent, world.now);
      this.react(latestMilestone.kind, latestMilestone.agent);
    }
    seen.sent = world.wire.sent;
    seen.sequence = world.queue.sequence;
    seen.milestone = latestMilestone;
  }

  private get state(): ProtocolState {
    return this.world.layers[0].state as ProtocolState;
  }

  /** The delay of one of the program's timers, most often the longest. */
  private drawTimeout(): number {
    const delays = listTimeouts(this.state, this.latency);
    return Math.min(this.end / 2, this.chance.flip(0.7) ? Math.max(...delays) : pick(this.chance, delays));
  }

  /** The time after a delay, or else a moment shortly before the end. */
  private after(seconds: number, start = this.world.now): number {
    return Math.min(start + seconds, this.end - 0.01 * this.chance.uniform() * (this.end - start));
  }

  private schedule(time: number, act: () => void): void {
    if (!(time < this.end)) return;
    const later = this.appointments.findIndex((one) => one.time > time);
    this.appointments.splice(later < 0 ? this.appointments.length : later, 0, { time, act });
  }

  /** Repeats an action at random intervals, whose mean is `timeouts` of the program's timeouts. */
  private repeat(timeouts: number, act: () => void): void {
    if (timeouts === Infinity || this.steps.length >= MAX_STEPS) return;
    const seconds = Math.max(this.end / MAX_STEPS, 2 * timeouts * this.drawTimeout() * this.chance.uniform());
    this.schedule(this.world.now + seconds, () => {
      act();
      this.repeat(timeouts, act);
    });
  }

  /** Gives the commands to the world, and records them as one step, which shrinking keeps or removes whole. */
  private issue(...step: Command[]): void {
    this.steps.push(step);
    for (const command of step) this.world.addCommand({ ...command });
  }

  private slowDown(): void {
    const path = 'network.meanSeconds';
    const usual = this.world.wire.values.meanSeconds;
    const slow = Math.min(
      meanSeconds.max,
      Number((this.strategy.slowness * this.drawTimeout()).toPrecision(2)),
    );
    if (typeof usual === 'number' && slow > usual)
      this.issue(
        { time: 0, do: 'set', path, value: slow },
        { time: this.end, do: 'set', path, value: usual },
      );
  }

  private groupNewMessages(): Iterable<SentMessage[]> {
    const messages: SentMessage[] = [];
    this.world.queue.forEachMessage(({ meta, from, to, time, serial, value }) => {
      if (serial >= this.seen.sequence && !(meta & LOST))
        // The bits above the three flags identify the layer and the kind of message.
        messages.push({ type: meta >> 3, from, to, time, serial, value });
    });
    const groups = new Map<number, SentMessage[]>();
    for (const message of messages.sort((a, b) => a.serial - b.serial))
      remember(groups, message.type * this.world.n + message.from, () => []).push(message);
    return groups.values();
  }

  /** Handles the messages of one type that an agent has sent in one event. */
  private onSend(messages: readonly SentMessage[]): void {
    const [{ type, from, value }] = messages;
    const key = type * this.world.n + from;
    // A heartbeat or a retransmission repeats its body, and changes little.
    if (this.latestBodies.get(key) !== value) {
      this.latestBodies.set(key, value);
      this.release('send', from, this.world.now);
      this.react(type, from);
    }
    const faults = this.messageFaults.choose(messages, this.world.now);
    for (const [i, fault] of faults.entries()) if (fault) this.disturb(messages[i], fault);
  }

  /** Drops, delays or duplicates a message. The command identifies it by its link and the time at which it is due. */
  private disturb({ from, to, time: due }: SentMessage, { fault, arrival }: MessageFault): void {
    const { world, chance } = this;
    if (due >= this.end || due === world.now) return;
    const command: Command = { time: world.now, do: fault, from, to, value: due };
    if (fault === 'drop') return this.issue(command);
    const lag = chance.exponential(2 * this.latency);
    let seconds = Infinity;
    if (arrival === 'soon') seconds = lag;
    else if (arrival === 'timeout') seconds = 2.5 * this.drawTimeout() * chance.uniform();
    else if (arrival === 'phase') seconds = Math.max(0, this.messageFaults.phaseEnd - due) + lag;
    else if (arrival !== 'end') this.held.push({ command, arrival });
    command.until = this.after(seconds, due);
    this.issue(command);
  }

  /** Lets about half of the messages that wait for this event arrive just after it, ahead of any answer to it. */
  private release(event: Arrival, agent: number, time: number): void {
    const { world, chance } = this;
    this.held = this.held.filter(({ command, arrival }) => {
      const { from, to, value: due, until: heldUntil = 0 } = command;
      // The event must come after the message was due, or else the message would not be stale.
      if (arrival !== event || to !== agent || time <= Number(due) || chance.flip(0.4)) return true;
      const until = time + chance.exponential(this.latency / 2);
      if (until >= heldUntil) return false;
      world.addCommand({ time: world.now, do: 'delay', from, to, value: heldUntil, until });
      command.until = until;
      return false;
    });
  }

  private react(event: number | string, agent: number): void {
    const { chance, world } = this;
    const reaction = remember(this.reactions, event, () => drawReaction(this.strategy, event));
    if (chance.flip(reaction.workHere)) this.addWork(agent);
    if (chance.flip(reaction.workElsewhere)) {
      // A moment later, so that the client can have seen the result.
      const time = world.now + chance.exponential(this.latency / 10);
      const others = [...chance.permutation(world.n)].filter((one) => one !== agent);
      const cutOff = others.find((one) => world.links.blocked(agent, one));
      const other = (chance.flip(0.6) ? cutOff : undefined) ?? others.at(0) ?? agent;
      if (time < this.end) this.addWork(other, time);
    }
    if (chance.flip(reaction.partition)) this.cutOff(agent);
    if (chance.flip(reaction.crash) && this.messageFaults.isShared(agent)) this.crash(agent);
  }

  private addWork(agent: number, time = this.world.now): void {
    if (!this.world.alive[agent] || this.workCount >= this.strategy.maxWork) return;
    this.workCount += 1;
    this.issue({ time, do: 'inject', agent });
  }

  private crash(agent: number): void {
    const { world, chance } = this;
    if (!world.alive[agent]) return;
    const isQuick = chance.flip(this.strategy.quickRestartShare);
    const longest = isQuick ? this.latency / 4 : 3 * this.drawTimeout();
    const restart = this.after(longest * (0.1 + 0.9 * chance.uniform()));
    this.issue({ time: world.now, do: 'crash', agent }, { time: restart, do: 'restart', agent });
    this.release('restart', agent, restart);
  }

  /** One agent, or now and then many at once, as in a power failure. */
  private crashSome(): void {
    const { chance, world } = this;
    const count = chance.flip(0.8) ? 1 : 1 + chance.below(world.n);
    for (const agent of chance.sample(world.n, count)) this.crash(agent);
  }

  /** Puts an agent on a side with at most half of all agents. It replaces the previous partition. */
  private cutOff(agent: number): void {
    const { chance, world } = this;
    if (world.n < 2) return;
    const others = [...chance.permutation(world.n)].filter((other) => other !== agent);
    const side = [agent, ...others.slice(0, chance.below(world.n >> 1))];
    const groups = Array.from({ length: world.n }, (_, one) => Number(side.includes(one)));
    this.issue({ time: world.now, do: 'partition', groups });
  }

  private repartition(): void {
    const { chance, world } = this;
    if (world.links.sides && chance.flip(0.3)) return this.issue({ time: world.now, do: 'heal' });
    const { leader } = this.state;
    this.cutOff(leader && chance.flip(0.5) ? leader.agent : chance.below(world.n));
  }
}
