/**
 * How the simulation (the host, `exchange.ts`) and the runtime inside the sandbox (the guest, `guest.ts`) communicate.
 * The host passes in an event, and the guest answers with effects: the program's calls, such as `me.send`.
 *
 * They share an array of numbers: a header that describes the event, and then the effects. A call also passes one text
 * in, and returns one line per effect that has a text. The guest is given no host function.
 */
import { LIMITS } from '../limits.ts';

/** The index of each field in the shared array. */
export const HEADER = {
  event: 0,
  agent: 1,
  time: 2,
  seed: 3,
  /** The message type, timer, hook or observation. */
  index: 4,
  from: 5,
  /** The number of effects, which the guest writes. */
  effects: 6,
  /** The header's length, and so the index of the first effect. */
  size: 7,
} as const;
/** An effect is its kind and two operands, `a` and `b`. */
export const EFFECT_SIZE = 3;

export const EVENT = {
  message: 0,
  timer: 1,
  configure: 2,
  boot: 3,
  hook: 4,
  act: 5,
  assign: 6,
  inspect: 7,
} as const;

/** The kinds of effect, with their operands. Those with a text must have the highest numbers, from `send` on. */
export const EFFECT = {
  after: 0, // a: timer, b: seconds
  cancel: 1, // a: timer
  colour: 2, // a: colour
  count: 3, // a: metric, b: amount
  deliver: 4, // a: update
  estimate: 5, // a: value
  lead: 6, // a: term
  commit: 7, // a: log index, b: request
  reply: 8, // a: request, b: value or NaN
  action: 9, // a: the result of `act` or `assign`
  send: 10, // a: receiver, b: message type, text: body
  broadcast: 11, // a: the agent to skip or -1, b: message type, text: body
  share: 12, // text: body
  decide: 13, // text: value
  log: 14, // text: line
  detail: 15, // text: [label, value] for the inspector, or [declaration, stack]
  error: 16, // text: [problem, stack]
} as const;

/** Handlers whose arguments are passed as a JSON array. */
export const HOOKS = ['onUpdate', 'onRequest', 'learn', 'onShare'] as const;
export type HookName = (typeof HOOKS)[number];

/** The guest cannot import, so it receives these as an argument. */
export const ABI = { HEADER, EFFECT_SIZE, EVENT, EFFECT, HOOKS, LIMITS };
export type Abi = typeof ABI;

/** The names that a program declares, by index. */
export interface DeclaredNames {
  onMessage: readonly string[];
  onTimer: readonly string[];
  colours: readonly string[];
  metrics: readonly string[];
}

/** The text of the `configure` event. */
export interface Configuration {
  n: number;
  actions: number;
  params: Record<string, unknown>;
  names: DeclaredNames;
}

/** The text of the `boot` event. `links` is null in a complete graph. */
export interface Boot {
  input: number;
  links: number[] | null;
  keepsDisk: boolean;
}

/** Stands for a function in the JSON of a declaration. */
export type FunctionMarker = '[function]';
