/**
 * Injects the faults of one trial of Check while it runs. The adversary watches the messages that the program sends
 * and the results that it reports (milestones), and times crashes, partitions, message faults and new work to
 * match. The `Strategy` says which of these it uses, and how often. `judge.ts` calls `observe` after every event,
 * and runs the actions from `takeScheduledAction` at their times.
 *
 * Durations scale with the program: they are multiples of the network's latency, or of one of its timeouts.
 */
import type { Command } from '../../engine/contract/command.ts';
import { meanSeconds } from '../../engine/contract/network.ts';
import { LOST, messageTypeOf } from '../../engine/kernel/queue/events.ts';
import type { World } from '../../engine/kernel/world.ts';
import { Chance } from '../../engine/math/chance.ts';
import type { Milestone, ProtocolState } from '../sandbox/module/reports.ts';
import { MessageFaults, remember, type SentMessage } from './messageFaults.ts';
import { listTimeouts } from './pilot.ts';
import { drawReaction, type Reaction } from './strategyDraws.ts';
import { type Arrival, type MessageFault, pick, type Strategy } from './strategy.ts';
import type { Step } from './trial.ts';

/** An action that is due at a time, whatever the program does. */
interface ScheduledAction {
  time: number;
  act(): void;
}

/** A message that is delayed until its receiver restarts, sends or reaches a milestone. */
interface HeldMessage {
  /** The recorded command that delays it. `value` is when it was due, and `until` when it arrives. */
  command: Command;
  arrival: Arrival;
}

/** These bound the cost of a trial, and of shrinking it. */
const MAX_STEPS = 400;
const MAX_QUEUED_EVENTS = 2000;

/** The probabilities of the adversary's own choices. A change alters which counterexample each seed finds. */
const PROBABILITY = {
  longestTimeout: 0.7,
  concurrentWork: 0.4,
  keepHolding: 0.4,
  workAcrossPartition: 0.6,
  singleCrash: 0.8,
  heal: 0.3,
  cutOffLeader: 0.5,
};
/** In the program's timeouts: the longest delay of a message whose arrival is 'timeout', and the longest crash. */
const MAX_DELAY_TIMEOUTS = 2.5;
const MAX_CRASH_TIMEOUTS = 3;
/** A fault that would last too long ends within this last share of the time that remains for faults. */
const END_MARGIN = 0.01;

export class Adversary {
  /** What it has done. Given as commands from the start, these lead to the same run. */
  readonly steps: Step[] = [];
  private readonly world: World;
  private readonly strategy: Strategy;
  /** The time by which every fault is over. */
  private readonly end: number;
  /** The scenario's own mean latency. */
  private readonly latency: number;
  private readonly chance: Chance;
  private readonly scheduled: ScheduledAction[] = [];
  /** By message type or kind of milestone. Each is drawn once, and then holds for the whole trial. */
  private readonly reactions = new Map<number | string, Reaction>();
  /** The hash of the latest body, by message type and sender. */
  private readonly latestBodies = new Map<number, number>();
  private readonly messageFaults: MessageFaults;
  private held: HeldMessage[] = [];
  /**
   * The state of the world at the previous call of `observe`, from which it tells what is new. `sequence` is the
   * serial number that the queue's next event was to get.
   */
  private seen = { sent: 0, sequence: 0, milestone: null as Milestone | null };
  private workCount = 0;

  /** The world must have started. */
  constructor(world: World, strategy: Strategy, end: number) {
    this.world = world;
    this.strategy = strategy;
    this.end = end;
    this.latency = world.transport.meanSeconds;
    this.chance = new Chance(world.seed, 'adversary');
    this.messageFaults = new MessageFaults(strategy, world.n, this.chance, () => this.drawTimeout());
    if (strategy.kinds.includes('delay')) this.slowDown();
    if (strategy.kinds.includes('crash')) this.repeat(strategy.crashTimeouts, () => this.crashSome());
    if (strategy.kinds.includes('partition'))
      this.repeat(strategy.partitionTimeouts, () => this.repartition());
    this.scheduleWork();
  }

  /** Removes and returns the earliest of the scheduled actions. */
  takeScheduledAction(): ScheduledAction | undefined {
    return this.scheduled.shift();
  }

  /** Call it after every event. */
  observe(): void {
    const { world, seen } = this;
    const isActive =
      world.now < this.end && this.steps.length < MAX_STEPS && world.queue.size < MAX_QUEUED_EVENTS;
    if (isActive && world.transport.sent > seen.sent)
      for (const messages of this.groupNewMessages()) this.onSend(messages);
    const { latestMilestone } = this.state;
    if (isActive && latestMilestone && latestMilestone !== seen.milestone) {
      this.release('milestone', latestMilestone.agent, world.now);
      this.react(latestMilestone.kind, latestMilestone.agent);
    }
    seen.sent = world.transport.sent;
    seen.sequence = world.queue.sequence;
    seen.milestone = latestMilestone;
  }

  /** What the program has reported. The program is the protocol, which is the first layer. */
  private get state(): ProtocolState {
    return this.world.layers[0].state as ProtocolState;
  }

  /** The delay of one of the program's timers, most often the longest. */
  private drawTimeout(): number {
    const delays = listTimeouts(this.state, this.latency);
    const delay = this.chance.flip(PROBABILITY.longestTimeout)
      ? Math.max(...delays)
      : pick(this.chance, delays);
    return Math.min(this.end / 2, delay);
  }

  /** `start + seconds`, but no later than a random moment just before the faults end. */
  private timeAfter(seconds: number, start = this.world.now): number {
    return Math.min(start + seconds, this.end - END_MARGIN * this.chance.uniform() * (this.end - start));
  }

  private schedule(time: number, act: () => void): void {
    if (!(time < this.end)) return;
    const later = this.scheduled.findIndex((one) => one.time > time);
    this.scheduled.splice(later < 0 ? this.scheduled.length : later, 0, { time, act });
  }

  /** Repeats an action at random intervals, whose mean is `timeouts` of the program's timeouts. Infinity: never. */
  private repeat(timeouts: number, act: () => void): void {
    if (timeouts === Infinity || this.steps.length >= MAX_STEPS) return;
    // Uniform from 0 to twice the mean, with a minimum that keeps the number of repeats within `MAX_STEPS`.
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

  private scheduleWork(): void {
    const { chance, world } = this;
    let time = 0;
    for (let i = 0; i < this.strategy.timedWork; i++) {
      // Some work follows the previous work closely, so that the two are concurrent.
      time = chance.flip(PROBABILITY.concurrentWork)
        ? time + chance.exponential(this.latency)
        : chance.uniform() * this.end;
      this.schedule(time, () => this.addWork(chance.below(world.n)));
    }
  }

  /** Raises the latency of all links to what the strategy asks for, until the faults end. */
  private slowDown(): void {
    const path = 'network.meanSeconds';
    const usual = this.world.transport.values.meanSeconds;
    const wanted = this.strategy.slowness * this.drawTimeout();
    const slow = Math.min(meanSeconds.max, Number(wanted.toPrecision(2)));
    if (typeof usual === 'number' && slow > usual)
      this.issue(
        { time: 0, do: 'set', path, value: slow },
        { time: this.end, do: 'set', path, value: usual },
      );
  }

  /** One number for a pair of a message type and a sender. */
  private keyOf({ type, from }: SentMessage): number {
    return type * this.world.n + from;
  }

  /** The messages that were sent since the previous call of `observe`, grouped by type and sender. */
  private groupNewMessages(): Iterable<SentMessage[]> {
    const messages: SentMessage[] = [];
    this.world.queue.forEachMessage(({ meta, from, to, time, serial, value }) => {
      if (serial >= this.seen.sequence && !(meta & LOST))
        messages.push({ type: messageTypeOf(meta), from, to, time, serial, value });
    });
    const groups = new Map<number, SentMessage[]>();
    for (const message of messages.sort((a, b) => a.serial - b.serial))
      remember(groups, this.keyOf(message), () => []).push(message);
    return groups.values();
  }

  /** Handles the messages of one type that an agent has sent in one event. */
  private onSend(messages: readonly SentMessage[]): void {
    const [{ type, from, value: bodyHash }] = messages;
    const key = this.keyOf(messages[0]);
    // A heartbeat or a retransmission repeats its body, and is not worth a reaction.
    if (this.latestBodies.get(key) !== bodyHash) {
      this.latestBodies.set(key, bodyHash);
      this.release('send', from, this.world.now);
      this.react(type, from);
    }
    const faults = this.messageFaults.choose(messages, this.world.now);
    for (const [i, fault] of faults.entries()) if (fault) this.disturb(messages[i], fault);
  }

  /** Drops, delays or duplicates a message. The command identifies it by its link and the time at which it is due. */
  private disturb({ from, to, time: due }: SentMessage, { fault, arrival }: MessageFault): void {
    const { now } = this.world;
    if (due >= this.end || due === now) return;
    const command: Command = { time: now, do: fault, from, to, value: due };
    if (fault === 'drop') return this.issue(command);
    command.until = this.timeAfter(this.drawDelay(arrival, due), due);
    if (arrival === 'restart' || arrival === 'send' || arrival === 'milestone')
      this.held.push({ command, arrival });
    this.issue(command);
  }

  /** The seconds by which a message is late. One that waits for an event is first delayed until the faults end. */
  private drawDelay(arrival: Arrival, due: number): number {
    const lag = this.chance.exponential(2 * this.latency);
    if (arrival === 'soon') return lag;
    if (arrival === 'timeout') return MAX_DELAY_TIMEOUTS * this.drawTimeout() * this.chance.uniform();
    // A phase is a period in which the same links are faulty.
    if (arrival === 'phase') return Math.max(0, this.messageFaults.phaseEnd - due) + lag;
    return Infinity;
  }

  /** Lets some of the messages that wait for this event arrive just after it, ahead of any answer to it. */
  private release(event: Arrival, agent: number, time: number): void {
    const stillHeld: HeldMessage[] = [];
    for (const message of this.held) {
      const { command, arrival } = message;
      // The event must come after the message was due, or else the message would not be stale.
      const isTriggered = arrival === event && command.to === agent && time > Number(command.value);
      if (!isTriggered || this.chance.flip(PROBABILITY.keepHolding)) stillHeld.push(message);
      else this.bringForward(command, time + this.chance.exponential(this.latency / 2));
    }
    this.held = stillHeld;
  }

  /** Makes a held message arrive at `until` if that is earlier, both in this run and in the recorded command. */
  private bringForward(command: Command, until: number): void {
    const { from, to, until: heldUntil = 0 } = command;
    if (until >= heldUntil) return;
    this.world.addCommand({ time: this.world.now, do: 'delay', from, to, value: heldUntil, until });
    command.until = until;
  }

  /** Does what the strategy prescribes when an agent sends this type of message, or reaches this milestone. */
  private react(event: number | string, agent: number): void {
    const { chance } = this;
    const reaction = remember(this.reactions, event, () => drawReaction(this.strategy, event));
    if (chance.flip(reaction.workHere)) this.addWork(agent);
    if (chance.flip(reaction.workElsewhere)) this.addWorkAwayFrom(agent);
    if (chance.flip(reaction.partition)) this.cutOff(agent);
    // If the strategy splits the agents into two overlapping majorities, only the agents in the overlap crash here.
    if (chance.flip(reaction.crash) && this.messageFaults.isInBothMajorities(agent)) this.crash(agent);
  }

  /** Gives work to another agent, preferably one that a partition separates from this one. */
  private addWorkAwayFrom(agent: number): void {
    const { chance, world } = this;
    // It comes a moment later, so that the client can have seen the agent's result.
    const time = world.now + chance.exponential(this.latency / 10);
    const others = this.shuffleOthers(agent);
    const unreachable = others.find((one) => world.links.blocked(agent, one));
    const preferred = chance.flip(PROBABILITY.workAcrossPartition) ? unreachable : undefined;
    if (time < this.end) this.addWork(preferred ?? others.at(0) ?? agent, time);
  }

  private shuffleOthers(agent: number): number[] {
    return [...this.chance.permutation(this.world.n)].filter((other) => other !== agent);
  }

  /** Gives an agent a new update or client request. */
  private addWork(agent: number, time = this.world.now): void {
    if (!this.world.alive[agent] || this.workCount >= this.strategy.maxWork) return;
    this.workCount += 1;
    this.issue({ time, do: 'inject', agent });
  }

  /** Crashes an agent, and restarts it before the faults end. */
  private crash(agent: number): void {
    const { world, chance } = this;
    if (!world.alive[agent]) return;
    const isQuick = chance.flip(this.strategy.quickRestartShare);
    const longest = isQuick ? this.latency / 4 : MAX_CRASH_TIMEOUTS * this.drawTimeout();
    const restart = this.timeAfter(longest * (0.1 + 0.9 * chance.uniform()));
    this.issue({ time: world.now, do: 'crash', agent }, { time: restart, do: 'restart', agent });
    this.release('restart', agent, restart);
  }

  /** One agent, or now and then many at once, as in a power failure. */
  private crashSome(): void {
    const { chance, world } = this;
    const count = chance.flip(PROBABILITY.singleCrash) ? 1 : 1 + chance.below(world.n);
    for (const agent of chance.sample(world.n, count)) this.crash(agent);
  }

  /** Puts an agent on a side with at most half of all agents. It replaces the previous partition. */
  private cutOff(agent: number): void {
    const { chance, world } = this;
    if (world.n < 2) return;
    const others = this.shuffleOthers(agent);
    const side = [agent, ...others.slice(0, chance.below(Math.floor(world.n / 2)))];
    const groups = Array.from({ length: world.n }, (_, one) => Number(side.includes(one)));
    this.issue({ time: world.now, do: 'partition', groups });
  }

  /** Heals the partition, or makes a new one, which often cuts off the leader. */
  private repartition(): void {
    const { chance, world } = this;
    const isPartitioned = Boolean(world.links.sides);
    if (isPartitioned && chance.flip(PROBABILITY.heal)) return this.issue({ time: world.now, do: 'heal' });
    const { leader } = this.state;
    this.cutOff(leader && chance.flip(PROBABILITY.cutOffLeader) ? leader.agent : chance.below(world.n));
  }
}
