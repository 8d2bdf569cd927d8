/**
 * What the agents of a user's protocol report, with calls such as `me.deliver(id)` or `me.decide(value)`, and the
 * safety properties that are checked on each report. `host.violate` stops the run, whereas `host.note` only marks an
 * event. `applyReport`, at the end, is the entry point.
 */
import type { Host } from '../../../engine/contract/host.ts';
import type { RecordCommand } from '../../../engine/modules/environments/workloads/records/state.ts';
import { EFFECT } from '../abi.ts';
import { parseText, toLine } from '../exchange.ts';
import type { EffectHandler } from './dispatcher.ts';
import { ProgramError } from '../programError.ts';
import { requireFinite, requireIndex } from './effects.ts';
import { type CompiledProgram, createProgramState, type ProgramState } from './state.ts';

/** The values in an update's `deliveries`. */
export const NOT_DELIVERED = 0;
const DELIVERED = 1;
/** An agent may deliver an update again after a crash has erased its memory of it. */
const DELIVERED_BEFORE_RESTART = 2;
const INPUT_VALUES = 100;
const MAX_LOG_INDEX = 1e9;
/** In larger runs, only the first decision is marked on the timeline. */
const MAX_AGENTS_WITH_MARKS = 50;

/** A step towards a goal. Check aims faults at these moments. */
export interface Milestone {
  kind: 'deliver' | 'lead' | 'decide' | 'commit' | 'reply';
  agent: number;
}

export interface ProtocolState extends ProgramState {
  latestMilestone: Milestone | null;
  /** Each agent's `me.input`: the value that it proposes or averages. */
  inputs: Uint8Array;
  /**
   * The updates that the environment keeps, by id from 1, with their index in `host.items` and each agent's status.
   */
  updates: Map<number, { slot: number; deliveries: Uint8Array }>;
  newestUpdate: number;
  deliveryCount: number;
  duplicates: number;
  /** An agent's estimate is its input until it reports another. */
  estimates: Float64Array;
  inputMean: number;
  leadersByTerm: Map<number, number>;
  /** The highest term so far. `isRunning` is false once its leader has crashed. */
  leader: { agent: number; term: number; isRunning: boolean } | null;
  /** NaN for an agent that has not decided. */
  decisions: Float64Array;
  /** -1 until an agent has decided. */
  firstDecider: number;
  /** The clients' commands. Request ids count from 1. */
  requests: RecordCommand[];
  /** By command, so that a retry keeps its id. */
  requestIds: Map<unknown, number>;
  /** The requests that need no commit: those with a reply, and writes that were lost with their agent. */
  closedRequests: Set<number>;
  /** The agent of each write that awaits its reply, if the program has no log. */
  openWrites: Map<number, number>;
  /** By request id: the first index at which it was committed. */
  commitIndices: Map<number, number>;
  /** By log index: the request, and the agents that have committed it. */
  entries: Map<number, { id: number; agents: Set<number> }>;
}

export function createProtocolState(program: CompiledProgram, host: Host): ProtocolState {
  const common = createProgramState(program, host);
  const inputs = Uint8Array.from({ length: host.n }, (_, agent) => host.chance.at(agent).below(INPUT_VALUES));
  return {
    ...common,
    latestMilestone: null,
    inputs,
    updates: new Map(),
    newestUpdate: 0,
    deliveryCount: 0,
    duplicates: 0,
    estimates: Float64Array.from(inputs),
    inputMean: inputs.reduce((sum, input) => sum + input, 0) / host.n,
    leadersByTerm: new Map(),
    leader: null,
    decisions: new Float64Array(host.n).fill(NaN),
    firstDecider: -1,
    requests: [],
    requestIds: new Map(),
    closedRequests: new Set(),
    openWrites: new Map(),
    commitIndices: new Map(),
    entries: new Map(),
  };
}

export function recordCrash(
  { leader, updates, openWrites, closedRequests }: ProtocolState,
  agent: number,
): void {
  for (const [id, writer] of openWrites) {
    if (writer !== agent) continue;
    closedRequests.add(id);
    openWrites.delete(id);
  }
  if (leader?.agent === agent) leader.isRunning = false;
  for (const { deliveries } of updates.values())
    if (deliveries[agent] === DELIVERED) deliveries[agent] = DELIVERED_BEFORE_RESTART;
}

function deliver(state: ProtocolState, host: Host, agent: number, id: number, from: number): void {
  if (!Number.isInteger(id) || id < 1 || id > state.newestUpdate)
    return host.violate('Validity', `Agent ${agent} delivered update ${id}, which was never created.`);
  const update = state.updates.get(id);
  // The environment has discarded it.
  if (!update) return;
  const previous = update.deliveries[agent];
  update.deliveries[agent] = DELIVERED;
  if (previous === DELIVERED && ++state.duplicates === 1)
    host.note('duplicate', `Agent ${agent} delivered update ${id} twice.`, agent, 'bad');
  if (previous !== NOT_DELIVERED) return;
  state.deliveryCount += 1;
  state.latestMilestone = { kind: 'deliver', agent };
  host.learned(agent, update.slot, from);
}

function lead(state: ProtocolState, host: Host, agent: number, term: number): void {
  const first = state.leadersByTerm.get(term);
  if (first !== undefined && first !== agent)
    return host.violate('Election safety', `Agents ${first} and ${agent} both lead term ${term}.`);
  if (first === undefined) {
    host.note('elected', `Agent ${agent} leads term ${term}.`, agent, 'good');
    state.latestMilestone = { kind: 'lead', agent };
  }
  state.leadersByTerm.set(term, agent);
  if (term >= (state.leader?.term ?? -Infinity)) state.leader = { agent, term, isRunning: true };
}

/** `shown` is the decided value as text, so that one that is no number can be quoted. */
function decide(state: ProtocolState, host: Host, agent: number, shown: string): void {
  const { inputs, decisions, firstDecider } = state;
  const value = Number(shown);
  if (!inputs.includes(value))
    return host.violate('Validity', `Agent ${agent} decided ${shown}, which is no agent’s input.`);
  const isFirst = firstDecider < 0;
  const agreed = isFirst ? value : decisions[firstDecider];
  if (isFirst) state.firstDecider = agent;
  if (decisions[agent] !== value) {
    if (isFirst || host.n <= MAX_AGENTS_WITH_MARKS)
      host.note('decided', `Agent ${agent} decided ${value}.`, agent, value === agreed ? 'good' : 'bad');
    state.latestMilestone = { kind: 'decide', agent };
  }
  decisions[agent] = value;
  if (value === agreed) return;
  const later = agent === firstDecider ? 'it later' : `agent ${agent}`;
  host.violate('Agreement', `Agent ${firstDecider} decided ${agreed}, but ${later} decided ${value}.`);
}

function commit(state: ProtocolState, host: Host, agent: number, index: number, id: number): void {
  if (!Number.isInteger(id) || id < 1 || id > state.requests.length)
    return host.violate('Validity', `Agent ${agent} committed request ${id}, which no client submitted.`);
  const entry = state.entries.get(index) ?? { id, agents: new Set() };
  state.entries.set(index, entry);
  if (entry.id !== id) {
    const [first] = entry.agents;
    const text = `At index ${index}, agent ${first} committed request ${entry.id}, but agent ${agent} committed request ${id}.`;
    return host.violate('Agreement', text);
  }
  // Replaying a log after a restart does not apply its requests again.
  if (entry.agents.has(agent)) return;
  // The first commit at this index. Committing a read twice does no harm, but a write would be applied twice.
  if (entry.agents.size === 0) {
    const first = state.commitIndices.get(id) ?? index;
    state.commitIndices.set(id, first);
    state.latestMilestone = { kind: 'commit', agent };
    if (first !== index && state.requests[id - 1].write)
      host.note(
        'duplicate',
        `Request ${id} is a write, and is committed at both index ${first} and index ${index}.`,
        agent,
        'bad',
      );
  }
  entry.agents.add(agent);
  host.committed(agent, index, state.requests[id - 1]);
}

function reply(state: ProtocolState, host: Host, agent: number, id: number, value: number): void {
  const command = state.requests[id - 1];
  if (!command)
    return host.violate('Validity', `Agent ${agent} answered request ${id}, which no client submitted.`);
  if (!command.write && Number.isNaN(value))
    throw new ProgramError(`Request ${id} is a read; expected its value, as in me.reply(id, value).`);
  if (!state.closedRequests.has(id)) {
    const result = command.write ? 'written' : `read ${value}`;
    host.note('reply', `Agent ${agent} answers request ${id}: ${result}.`, agent);
    state.latestMilestone = { kind: 'reply', agent };
  }
  state.closedRequests.add(id);
  state.openWrites.delete(id);
  host.replied(agent, command, value);
}

/** An update that is delivered outside a message handler counts as sent by its origin, or by nobody (-1) there. */
function guessSender(state: ProtocolState, host: Host, agent: number, id: number): number {
  const origin = host.items.origin[state.updates.get(id)?.slot ?? 0];
  return origin === agent ? -1 : origin;
}

export const applyReport: EffectHandler<ProtocolState> = (state, host, effect, { agent, from }) => {
  // `a` and `b` are the numeric arguments of the program's call, as in `me.commit(a, b)`.
  const { a, b } = effect;
  switch (effect.kind) {
    case EFFECT.deliver:
      return deliver(state, host, agent, a, from ?? guessSender(state, host, agent, a));
    case EFFECT.estimate:
      state.estimates[agent] = requireFinite('value', a);
      return;
    case EFFECT.lead:
      return lead(state, host, agent, requireFinite('term', a));
    case EFFECT.decide:
      return decide(state, host, agent, toLine(parseText(effect.text)));
    case EFFECT.reply:
      return reply(state, host, agent, a, b);
    case EFFECT.commit:
      return commit(state, host, agent, requireIndex('index', a, MAX_LOG_INDEX), b);
  }
};
