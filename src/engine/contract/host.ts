import type { Pausing } from './pausing.ts';
import type { Letter } from './letter.ts';
import type { Links } from './links.ts';
import type { Traits } from './traits.ts';
import type { Answer, Task } from './task.ts';
import type { Graph } from './graph.ts';
import type { Chance } from './chance.ts';
import type { Items } from './items.ts';
import type { Play } from './play.ts';
import type { Training } from './training.ts';
import type { WorkLog } from './work.ts';

/**
 * All that a module (protocol, environment, learner, architecture, fault) may do to the world. Handlers get the
 * module's own state and this; they keep nothing else, so a copy of the state is a copy of the module.
 */
export interface Host {
  readonly n: number;
  readonly graph: Graph;
  /** The run's seed, for what must be the same whatever the other layers draw. */
  readonly seed: number;
  /** Simulated seconds. */
  readonly now: number;
  /** 1 for a running agent, 0 for a crashed one. */
  readonly alive: Uint8Array;
  /** How many are crashed. */
  readonly down: number;
  /** One stream an agent for this module's own draws: `host.chance.at(agent).below(6)`. */
  readonly chance: Chance;
  /** One stream for draws of the whole module (rounds, arrivals), apart from the agents'. */
  readonly dice: Chance;
  /** What is being spread: see Items. */
  readonly items: Items;

  /**
   * Sends a message over the link from → to. The network decides delay, loss and duplication. `kind` is an index
   * into the module's `messages`; `value` any float64; `payload` immutable plain data that nobody changes after
   * sending; `bytes` its size on the wire. The link must exist (or the graph be complete): use `route` otherwise.
   */
  send(from: number, to: number, kind: number, value: number, payload?: unknown, bytes?: number): void;
  /** The same as `send` to each neighbour in turn but one (-1: to all). */
  sendAround(from: number, but: number, kind: number, value: number, payload?: unknown, bytes?: number): void;
  /** `count` messages alike but for their ends, from from[i] to to[i]: the same as `send` for each in order, in less time. */
  sendMany(
    from: Int32Array,
    to: Int32Array,
    count: number,
    kind: number,
    value: number,
    bytes?: number,
  ): void;
  /** The same between any two agents, over a shortest path of live links: delays add up; without a path it is lost. */
  route(from: number, to: number, kind: number, value: number, payload?: unknown, bytes?: number): void;
  /** When the message being received was sent, in simulated seconds; only valid within `receive`. */
  readonly sentAt: number;
  /** Remedy → above: the one whom a letter was meant for receives it now. That may pause: the remedy's step must answer what this does. */
  deliver(letter: Letter): void | Pausing;
  /** Remedy → below: the same as `count` messages of kind 0 and values 0, 1, 2, …, each sent or routed as the letter was. */
  sendParts(letter: Letter, count: number, payload: unknown, bytes: number): void;
  /** Seconds until all that an agent has sent so far has left it: more than 0 only where bandwidth is limited. */
  backlogSeconds(agent: number): number;

  /**
   * Wakes the agent after a delay. An agent has one timer of each name (index into the module's `timers`): setting it again
   * replaces it. A crash silences all its timers. `agent` -1 is the module's own timer and survives crashes.
   */
  after(agent: number, timer: number, delaySeconds: number, value?: number): void;
  cancel(agent: number, timer: number): void;

  /** Protocol → above: `agent` has the item in `slot`, which it first heard from `from` (-1: its own). Call once an item and agent. */
  learned(agent: number, slot: number, from: number): void;
  /** The same for `count` agents that have heard from others; null where somebody must be told of each in its turn. */
  readonly learnedMany: ((agents: Int32Array, count: number, slot: number) => void) | null;
  /** Protocol → above: `agent` has committed `command` at place `index` (from 0) of the one order. */
  committed(agent: number, index: number, command: unknown): void;

  /** Above → protocol: spread the item in `slot` from `agent`. False if the protocol cannot. */
  share(agent: number, slot: number): boolean;
  /** Above → protocol: get `command` into the one order, asked at `agent`. False if the protocol cannot. */
  agree(agent: number, command: unknown): boolean;

  /** Environment → architecture: here is a task. False if there is no architecture to take it. */
  offer(task: Task): boolean;
  /** Architecture → environment: the team's answer to a task. */
  answer(answer: Answer): void;
  /**
   * Architecture → remedies: an agent does a piece of work by `once`, which answers its result as a number (RIGHT, or one for each error).
   * Remedies may call it several times, up to `timesAtMost`, and the architecture pays for each. Answers the result that stands.
   */
  execute(agent: number, once: () => number): number;
  readonly timesAtMost: number;
  /** Architecture → remedies: an agent begins a step of a task at `since`, which takes so many seconds by itself. Answers how long it takes. */
  lasts(agent: number, serial: number, step: number, since: number, seconds: number): number;
  /** Whoever waits → remedies: how long an agent (-1: somebody outside) is to wait for another, who would wait for `seconds` by itself. */
  patience(agent: number, other: number, seconds: number): number;
  /** And how long it has waited, until it heard or gave up. */
  waited(agent: number, other: number, seconds: number, hasHeard: boolean): void;
  /** Architecture → faults: an agent takes in what another says, though no message goes over the network. */
  hears(agent: number, from: number): void;
  /** Learner → environment: what it offers to be played, or null where it is no game. */
  readonly play: Play | null;
  /** Learner → environment: its data, or null where there is nothing to fit. */
  readonly training: Training | null;
  /** What agents are like; a population writes it at its `init`, and everyone may read it afterwards. */
  readonly traits: Traits;

  /** Agents that some part of the world now shows in that role: "leader". Empty where nobody is. */
  inRole(role: string): number[];

  /** Where to write down who does what, or null where nobody watches: the run itself must go alike with and without. */
  readonly log: WorkLog | null;

  /** Tells of a loop of so many steps within one event: a run full of them is counted and can be stopped, though it sends nothing. */
  worked(steps: number): void;
  /** Counts messages that told their receivers nothing new. */
  redundant(count?: number): void;
  /** A mark on the timeline. */
  note(kind: string, text: string, agent?: number, tone?: 'neutral' | 'good' | 'bad' | 'command'): void;
  /** A broken promise: stops the run with a verdict that names the invariant and the event. */
  violate(invariant: string, text: string): void;
  /** Mean delay of one hop, for protocols that must know the bound (Δ) they run under. */
  readonly expectedLatencySeconds: number;
  /** The longest that one hop may take, for promises that rest on a bound; Infinity where the network sets none. */
  readonly longestLatencySeconds: number;
  crash(agent: number): void;
  /** Brings a crashed agent back with what its disk kept; `wiped`: with an empty disk. */
  restart(agent: number, wiped?: boolean): void;

  /** Cuts, slow links and partitions. */
  readonly links: Links;
  /**
   * What each agent is up to: 0 honest, else one of the behaviours below. The kernel itself makes SILENT agents send nothing and
   * DELAYING ones send late; a protocol makes EQUIVOCATING and LYING ones say what its paper's adversary would.
   */
  readonly byzantine: Uint8Array;
  misbehave(agent: number, behaviour: number): void;
  /** From now on each bit of what arrives from an agent has flipped with such a chance; 0 is a clean line. */
  garble(agent: number, chance: number): void;
  /** Rate of each agent's clock: its timers last delay × skew. 1 is a true clock. */
  readonly skew: Float64Array;
  /** Changes a parameter of the network while it runs ('loss', 'duplication' …). */
  setNetwork(key: string, value: number): void;
  /** The present value of a parameter of the network. */
  network(key: string): number;
}

export const HONEST = 0;
export const SILENT = 1;
export const EQUIVOCATING = 2;
export const DELAYING = 3;
export const LYING = 4;
