/**
 * The runtime that runs a user's program inside QuickJS (the "guest"). It implements `me`, the object through which
 * a handler acts. A call such as `me.send` only records an effect, which the simulation (the "host") applies once
 * the handler has returned. `abi.ts` describes the numbers and texts that the two exchange.
 *
 * The file is loaded as text and cannot import values. `createRuntime` holds everything that shares the runtime's
 * state: effects and their checks, `me`, agents, and events. The checks exist to give errors a line number: a
 * program could tamper with them, so the host repeats them.
 *
 * The interpreter counts this file's calls and branches, like the program's, as part of a run's work.
 */
import type { Abi, Boot, Configuration, DeclaredNames, FunctionMarker } from './abi.ts';

type Handler = (...values: unknown[]) => unknown;
type Fields = Record<string, unknown>;
type Program = (me: object, agent: (handlers: Fields) => void, console: object) => void;

interface Agent {
  id: number;
  /** The ids of its neighbours. Null in a complete graph. */
  links: number[] | null;
  /** The program's own copy of the links, made on first use. */
  neighbours: number[] | null;
  me: { state: unknown; disk: unknown };
  handlers: Fields;
}

// These are taken before the program runs, because it could replace them.
const { parse, stringify } = JSON;
const { imul, floor } = Math;

const FUNCTION: FunctionMarker = '[function]';
const MAX_SHOWN_ITEMS = 40;
const MAX_SHOWN_DEPTH = 2;

function refuse(problem: string): never {
  throw new Error(problem);
}

/** Formats any value for the log, the inspector or an error, to a limited depth and length. */
function show(value: unknown, depth = 0): string {
  if (typeof value === 'string') return stringify(value);
  if (typeof value === 'function') return FUNCTION;
  if (typeof value !== 'object' || value === null || value instanceof Error) return String(value);
  if (depth > MAX_SHOWN_DEPTH) return '…';
  const inner = (item: unknown): string => show(item, depth + 1);
  if (value instanceof Set) return `Set {${showList(value, inner)}}`;
  if (value instanceof Map)
    return `Map {${showList(value, ([key, item]) => `${inner(key)} → ${inner(item)}`)}}`;
  if (Array.isArray(value) || ArrayBuffer.isView(value)) return `[${showList(value as unknown[], inner)}]`;
  return `{${showList(Object.entries(value), ([key, item]) => `${key}: ${inner(item)}`)}}`;
}

function showList<T>(items: Iterable<T>, format: (item: T) => string): string {
  const shown: string[] = [];
  for (const item of items) {
    if (shown.length === MAX_SHOWN_ITEMS) return `${shown.join(', ')}, …`;
    shown.push(format(item));
  }
  return shown.join(', ');
}

const showBriefly = (value: unknown): string => show(value).slice(0, 60);

/** A replacer for `stringify` that only checks. */
function refuseNonFinite(_key: string, value: unknown): unknown {
  if (typeof value === 'number' && !Number.isFinite(value)) refuse(`A body cannot contain ${value}.`);
  return value;
}

/** A replacer for `stringify` that keeps the handlers of a declaration, which JSON would leave out. */
function markFunctions(key: string, value: unknown): unknown {
  if (typeof value !== 'function') return value ?? null;
  if (Object.prototype.toString.call(value) === '[object GeneratorFunction]')
    refuse(`${key} is a generator, whose body would never run. Remove the *, and wait with me.after.`);
  return FUNCTION;
}

// Give a helpful error for what a simulation cannot support.
for (const { prototype } of [Set, Map])
  Object.defineProperty(prototype, 'toJSON', {
    value: () => refuse('A body cannot contain a Set or Map. Send an array: [...value].'),
  });
const replacements = { Date: 'me.now', setTimeout: 'me.after', setInterval: 'me.after', Promise: 'timers' };
for (const [name, instead] of Object.entries(replacements))
  Object.defineProperty(globalThis, name, {
    get: () => refuse(`${name} is not available in a simulation. Use ${instead}.`),
  });
Object.freeze(globalThis);

/**
 * Returns the entry point. The host calls it first with the program, to read what that declares, and then once per
 * event with the event's text. It returns the texts of the effects, one per line.
 */
export function createRuntime(buffer: ArrayBuffer, abi: Abi): (argument: Program | string) => string {
  const { HEADER, EFFECT_SIZE, EVENT, EFFECT, HOOKS, LIMITS } = abi;
  // These are read for every message, and a variable is faster than a property in the interpreter.
  const { event: eventAt, agent: agentAt, index: indexAt, from: fromAt, effects: effectsAt } = HEADER;
  const messageEvent = EVENT.message;
  /** Shared with the host: a header that describes the event, followed by the effects. */
  const numbers = new Float64Array(buffer);
  const agents: Agent[] = [];
  /** The clients' requests by their id, for `me.request`. */
  const requests: object[] = [];
  const noNames = { onMessage: [], onTimer: [], colours: [], metrics: [] };
  /** A placeholder until the `configure` event. */
  let configuration: Configuration = { n: 2, actions: 2, params: {}, names: noNames };
  let program: Program;
  /** The agent whose handler is running. */
  let current: Agent;
  /** While the declaration is being read, calls of `me` have no effect. */
  let isDeclaring = true;
  /** The stack trace of the program's call of `agent`, from which the host takes a line number. */
  let declaredAt = '';
  /** The number of effects that the current event has recorded, and their texts. */
  let effectCount = 0;
  let texts = '';

  /** Mulberry32. The host seeds it for each event from the agent's own stream. */
  function random(): number {
    let bits = (numbers[HEADER.seed] = (numbers[HEADER.seed] + 0x6d2b79f5) | 0);
    bits = imul(bits ^ (bits >>> 15), bits | 1);
    bits ^= bits + imul(bits ^ (bits >>> 7), bits | 61);
    return ((bits ^ (bits >>> 14)) >>> 0) / 4294967296;
  }

  // Effects and their checks

  /** Records an effect. The meaning of its two operands and its text depends on the kind of effect. */
  function appendEffect(effect: number, first: number, second: number, text?: string): void {
    const at = HEADER.size + EFFECT_SIZE * effectCount++;
    numbers[at] = effect;
    numbers[at + 1] = first;
    numbers[at + 2] = second;
    if (text !== undefined) texts += `${text}\n`;
  }

  /** Records an effect that the program asked for, which counts against the handler's limit. */
  function emit(effect: number, first: number, second: number, text?: string): void {
    if (effectCount === LIMITS.effectsPerHandler)
      refuse(`This handler sends, logs or reports more than ${LIMITS.effectsPerHandler} times.`);
    if (!isDeclaring) appendEffect(effect, first, second, text);
  }

  /** The position of a name in one of the program's declared lists. The host knows names by their position. */
  function indexOfDeclared(list: keyof DeclaredNames, name: unknown): number {
    const names = configuration.names[list];
    const index = names.indexOf(name as string);
    if (index >= 0 || isDeclaring) return index;
    const expected = names.length > 0 ? `; expected one of ${names.join(', ')}` : '';
    return refuse(`${showBriefly(name)} is not declared in ${list}${expected}.`);
  }

  function requireNumber(name: string, value: unknown, min = -Infinity): number {
    if (isDeclaring || (Number.isFinite(value) && (value as number) >= min)) return value as number;
    return refuse(`${name}: ${showBriefly(value)}; expected a number${min === 0 ? ', 0 or more' : ''}.`);
  }

  /** The JSON of a message's body. */
  function encodeBody(body: unknown): string {
    if (body === undefined || isDeclaring) return '{}';
    const text = stringify(body) ?? refuse(`body: ${showBriefly(body)}; expected JSON data.`);
    if (text.length > LIMITS.bodyCharacters)
      refuse(`body: ${text.length} characters of JSON; expected at most ${LIMITS.bodyCharacters}.`);
    // JSON would silently turn NaN and Infinity into null.
    if (text.includes('null')) stringify(body, refuseNonFinite);
    return text;
  }

  /** `id >>> 0 === id` holds only for whole numbers that are not negative. */
  const isAgent = (id: unknown): id is number =>
    typeof id === 'number' && id >>> 0 === id && id < configuration.n;

  // `me`

  function log(...values: unknown[]): void {
    const line = values.map((value) => (typeof value === 'string' ? value : show(value))).join(' ');
    emit(EFFECT.log, 0, 0, stringify(line.slice(0, LIMITS.logCharacters)));
  }

  /** The members of `me` that all agents share. They act for the `current` agent. */
  const sharedMembers = Object.freeze({
    get n() {
      return configuration.n;
    },
    get now() {
      return numbers[HEADER.time];
    },
    get params() {
      return configuration.params;
    },
    get actions() {
      return configuration.actions;
    },
    get neighbours() {
      const { id, links } = current;
      current.neighbours ??= links?.slice() ?? [...Array(configuration.n).keys()].filter((one) => one !== id);
      return current.neighbours;
    },
    random,
    log,
    randomNeighbour(): number {
      const { id, links } = current;
      const count = links ? links.length : configuration.n - 1;
      const k = floor(random() * count);
      if (count === 0) return id;
      if (links) return links[k];
      // In a complete graph, the choice is among all ids except the agent's own.
      return k < id ? k : k + 1;
    },
    send(to: number, type: unknown, body: unknown): void {
      const { id, links } = current;
      if (!isDeclaring && !isAgent(to))
        refuse(`to: ${showBriefly(to)}; expected the id of an agent, as in me.send(to, type, body).`);
      if (!isDeclaring && to !== id && links && !links.includes(to))
        refuse(`Agent ${to} is not a neighbour of agent ${id}; expected one of me.neighbours.`);
      emit(EFFECT.send, to, indexOfDeclared('onMessage', type), encodeBody(body));
    },
    broadcast(type: unknown, body: unknown, except: unknown): void {
      // The host reads -1 as "skip nobody".
      const skipped = except ?? -1;
      if (skipped !== -1 && !isAgent(skipped))
        refuse(`except: ${showBriefly(except)}; expected the id of one agent.`);
      emit(EFFECT.broadcast, skipped as number, indexOfDeclared('onMessage', type), encodeBody(body));
    },
    share: (body: unknown) => emit(EFFECT.share, 0, 0, encodeBody(body)),
    after(seconds: unknown, name: unknown): void {
      const delay = requireNumber('seconds', seconds, 0);
      emit(EFFECT.after, indexOfDeclared('onTimer', name), delay);
    },
    cancel: (name: unknown) => emit(EFFECT.cancel, indexOfDeclared('onTimer', name), 0),
    colour: (name: unknown) => emit(EFFECT.colour, indexOfDeclared('colours', name), 0),
    count: (name: unknown, amount: unknown = 1) =>
      emit(EFFECT.count, indexOfDeclared('metrics', name), requireNumber('amount', amount)),
    deliver: (id: unknown) => emit(EFFECT.deliver, requireNumber('id', id), 0),
    estimate: (value: unknown) => emit(EFFECT.estimate, requireNumber('value', value), 0),
    lead: (term: unknown) => emit(EFFECT.lead, requireNumber('term', term), 0),
    decide: (value: unknown) => emit(EFFECT.decide, 0, 0, stringify(showBriefly(value))),
    commit: (index: unknown, id: unknown) =>
      emit(EFFECT.commit, requireNumber('index', index, 0), requireNumber('id', id)),
    request: (id: number) => ({
      ...(requests[id] ?? refuse(`id: ${showBriefly(id)}; expected the id of a request.`)),
    }),
    reply: (id: unknown, value: unknown) =>
      emit(EFFECT.reply, requireNumber('id', id), value === undefined ? NaN : requireNumber('value', value)),
  });
  const guestConsole = Object.freeze({ log, info: log, warn: log, error: log, debug: log });

  // Agents

  /** Runs the program's top level, whose variables are therefore private to the agent. */
  function createAgent(id: number, { input, links }: Boot, disk: unknown): Agent {
    const me = Object.create(sharedMembers, {
      id: { value: id },
      input: { value: input },
      state: { value: {}, writable: true },
      disk: { value: disk, writable: true },
    });
    const agent: Agent = { id, links, neighbours: null, me: Object.seal(me), handlers: {} };
    let calls = 0;
    current = agents[id] = agent;
    const declare = (handlers: Fields): void => {
      if (++calls > 1) refuse('agent({ … }) is called twice; expected one call.');
      if (isDeclaring) declaredAt = new Error().stack ?? '';
      agent.handlers = handlers;
    };
    program(me, declare, guestConsole);
    if (calls === 0) refuse('The program must call agent({ … }) with its handlers.');
    return agent;
  }

  /** Runs the program once for a temporary agent, and reports what it passes to `agent` as JSON. */
  function readDeclaration(loaded: Program): void {
    program = loaded;
    const { handlers } = createAgent(0, { input: 0, links: [1], keepsDisk: false }, {});
    appendEffect(EFFECT.detail, 0, 0, stringify([handlers, declaredAt], markFunctions));
    agents.length = 0;
    isDeclaring = false;
  }

  // Events

  function refuseMissingHandler(name: string): never {
    refuse(`Agent ${current.id} has no handler ${name}; all agents must declare the same.`);
  }

  /** Calls the method `name` of `owner`, which is the agent's handlers or a table within them such as `onTimer`. */
  function callHandler(owner: unknown, name: string, first?: unknown, second?: unknown): unknown {
    const handler = (owner as Record<string, Handler | undefined> | undefined)?.[name];
    if (!handler) refuseMissingHandler(name);
    return handler.call(owner, first, second);
  }

  /** Reports `me.state` and `me.disk` as pairs of label and text, with one pair per field of a plain object. */
  function inspect(): void {
    for (const part of ['state', 'disk'] as const) {
      const value = current.me[part];
      const isRecord = typeof value === 'object' && value?.constructor === Object;
      const entries = isRecord ? Object.entries(value) : [['', value] as const];
      for (const [key, item] of entries.slice(0, MAX_SHOWN_ITEMS)) {
        const label = key === '' ? part : `${part}.${key}`;
        appendEffect(EFFECT.detail, 0, 0, stringify([label, show(item).slice(0, LIMITS.logCharacters)]));
      }
    }
  }

  /** Handles every event except a message. `index` is the timer or the hook, or the state for `act`. */
  function dispatch(text: string): unknown {
    const id = numbers[HEADER.agent];
    const index = numbers[HEADER.index];
    const { names } = configuration;
    current = agents[id];
    switch (numbers[HEADER.event]) {
      case EVENT.timer:
        return callHandler(current.handlers.onTimer, names.onTimer[index]);
      case EVENT.hook: {
        const [first, second] = parse(text);
        if (HOOKS[index] !== 'onRequest') return callHandler(current.handlers, HOOKS[index], first, second);
        // `onRequest` is given only the request's id. The request itself is kept for `me.request`.
        if (second) requests[first] = second;
        return callHandler(current.handlers, 'onRequest', first);
      }
      case EVENT.act: {
        const action = callHandler(current.handlers, 'act', index) as number;
        if (!Number.isInteger(action) || action < 0 || action >= configuration.actions)
          refuse(`act returned ${showBriefly(action)}; expected a whole number from 0 to me.actions − 1.`);
        return emit(EFFECT.action, action, 0);
      }
      case EVENT.assign: {
        const [step, workers]: [unknown, { id: number }[]] = parse(text);
        const ids = workers.map((worker) => worker.id);
        const chosen = callHandler(current.handlers, 'assign', step, workers) as number;
        if (!ids.includes(chosen))
          refuse(`assign returned ${showBriefly(chosen)}; expected the id of a worker: ${ids.join(', ')}.`);
        return emit(EFFECT.action, chosen, 0);
      }
      case EVENT.boot: {
        const boot: Boot = parse(text);
        const { handlers } = createAgent(id, boot, boot.keepsDisk ? current.me.disk : {});
        return handlers.init && callHandler(handlers, 'init');
      }
      case EVENT.configure:
        configuration = parse(text);
        return Object.freeze(configuration.params);
      default:
        // The remaining event is `inspect`, which may come before the agent has booted.
        return current && inspect();
    }
  }

  function handleCall(argument: Program | string): string {
    effectCount = 0;
    texts = '';
    try {
      if (typeof argument === 'function') readDeclaration(argument);
      else if (numbers[eventAt] !== messageEvent) dispatch(argument);
      else {
        // Most events are messages, and function calls are the interpreter's main cost, so this case is inlined.
        current = agents[numbers[agentAt]];
        const type = configuration.names.onMessage[numbers[indexAt]];
        const table = current.handlers.onMessage as Record<string, Handler | undefined> | undefined;
        if (table?.[type]) table[type](parse(argument), numbers[fromAt]);
        else refuseMissingHandler(type);
      }
    } catch (error) {
      const isError = error instanceof Error;
      const problem = isError ? String(error).replace(/^Error: /, '') : `Uncaught ${show(error)}`;
      const stack = isError ? String(error.stack) : '';
      appendEffect(EFFECT.error, 0, 0, stringify([problem.slice(0, LIMITS.logCharacters), stack]));
    }
    numbers[effectsAt] = effectCount;
    return texts;
  }

  Math.random = random;
  return handleCall;
}
