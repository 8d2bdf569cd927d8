/**
 * Turns a user's program into a protocol module. The goals that it pursues, such as broadcast or consensus, follow
 * from its handlers and from the members of `me` that it uses (`program.members`). `me` is the API that the
 * program's handlers call. The `dispatcher` runs those handlers in the sandbox, and takes their arguments as JSON text.
 */
import { type ProgramModule, type ProtocolGoal, protocolGoals } from '../../../engine/contract/program.ts';
import type { Protocol } from '../../../engine/contract/protocol.ts';
import type { ScalingMeasure } from '../../../engine/contract/scaling.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import type { RecordCommand } from '../../../engine/modules/environments/workloads/records/state.ts';
import type { ReservedNames } from '../declaration.ts';
import { createCommonModule, describeLastCount } from './common.ts';
import { Dispatcher } from './dispatcher.ts';
import { goals } from './goals.ts';
import { applyReport, createProtocolState, type ProtocolState, recordCrash } from './reports.ts';
import type { CompiledProgram } from './state.ts';

type ProgramProtocol = ProgramModule<ProtocolState> & Protocol<Protocol['params'], ProtocolState>;

export const PROTOCOL_NAMES: ReservedNames = {
  params: [],
  metrics: Object.values(goals).flatMap(({ metrics }) => metrics.map(({ id }) => id)),
};

const REQUIRED_HANDLERS: Partial<Record<ProtocolGoal, string>> = {
  broadcast: 'onUpdate',
  replication: 'onRequest',
};

const NO_HANDLER = 'The program calls me.deliver but has no onUpdate handler, so it gets no updates.';
const NO_DELIVERY = 'The program never calls me.deliver, so no update counts as received.';
const NO_RESULT =
  'The program reports no result, such as me.decide. Scaling measures its messages, and the total and last time of each me.count.';

/** What can be measured of any program. A total is read once it has stopped changing. */
function totalsOf({ names, members }: CompiledProgram): ScalingMeasure[] {
  const common = { unit: '', kind: 'cost', until: 'settled' } as const;
  const sent: ScalingMeasure = {
    ...common,
    id: 'sent',
    label: 'Messages sent',
    help: 'Messages sent until the agents fall silent. If they never do, choose Message rate.',
    metric: 'world.sent',
  };
  const rate: ScalingMeasure = {
    id: 'sent-per-second',
    label: 'Message rate',
    unit: '1/s',
    help: 'Messages sent per second by all agents together.',
    kind: 'cost',
    metric: 'world.sent',
    per: 'world.seconds',
  };
  return [
    // A program with timers may never fall silent.
    ...(members.has('after') ? [rate, sent] : [sent, rate]),
    ...names.metrics.map(
      (name): ScalingMeasure => ({
        ...common,
        id: `count-${name}`,
        label: name,
        help: 'Counted with me.count until the total stops changing.',
        metric: `protocol.${name}`,
      }),
    ),
    ...names.metrics.map(describeLastCount).map(
      (last): ScalingMeasure => ({
        ...last,
        kind: 'time',
        metric: `protocol.${last.id}`,
        until: 'settled',
      }),
    ),
  ];
}

/** Why a program that is given updates does nothing with them. */
function explainIgnoredUpdates({ members }: CompiledProgram, spreadsUpdates: boolean): string {
  if (spreadsUpdates) return NO_DELIVERY;
  return members.has('deliver') ? NO_HANDLER : NO_RESULT;
}

/** Gives a new update to an agent. The program knows updates by ids that count from 1. */
function createUpdateHook(dispatcher: Dispatcher<ProtocolState>): ProgramProtocol['share'] {
  return (state, host, _values, agent, slot) => {
    const id = host.items.serial[slot] + 1;
    state.newestUpdate = Math.max(state.newestUpdate, id);
    if (!state.updates.has(id)) state.updates.set(id, { slot, deliveries: new Uint8Array(host.n) });
    dispatcher.callHook(state, host, agent, 'onUpdate', String(id));
  };
}

/** Gives a client's request to an agent. A retry keeps its id, and only the first try carries the details. */
function createRequestHook(dispatcher: Dispatcher<ProtocolState>): ProgramProtocol['agree'] {
  const { members } = dispatcher.program;
  const repliesWithoutLog = members.has('reply') && !members.has('commit');
  return (state, host, _values, agent, command) => {
    const request = command as RecordCommand;
    const { key, write, value } = request;
    const knownId = state.requestIds.get(command);
    const isRetry = knownId !== undefined;
    const isUnloggedWrite = write && repliesWithoutLog;
    // Without a log, a retry at another agent would be a second write.
    if (isUnloggedWrite && isRetry) return;
    // `push` returns the new length, so request ids count from 1.
    const id = knownId ?? state.requests.push(request);
    state.requestIds.set(command, id);
    if (isUnloggedWrite) state.openWrites.set(id, agent);
    if (members.has('reply'))
      host.note('request', `Agent ${agent} gets request ${id}: ${request.text}.`, agent);
    const details = JSON.stringify({ key, write, ...(write && { value }) });
    dispatcher.callHook(state, host, agent, 'onRequest', isRetry ? String(id) : `${id},${details}`);
  };
}

export function createProtocol(program: CompiledProgram): ProgramProtocol {
  const dispatcher = new Dispatcher(program, applyReport);
  const common = createCommonModule(dispatcher, ({ inputs }, agent) => inputs[agent]);
  const goalIds = protocolGoals.filter((id) => goals[id].appliesTo(program));
  const active = goalIds.map((id) => goals[id]);
  const spreadsUpdates = goalIds.includes('broadcast');
  // An election, say, may be only a step towards another goal, so the last goal decides when a run is done.
  const ending = active.every((goal) => goal.ending) ? active.at(-1)?.ending : undefined;
  const { members } = program;
  // The environment 'facts' measures how updates spread. A program that spreads none needs measures of its own.
  const ignoresUpdates = ({ environment }: Scenario): boolean =>
    environment.id === 'facts' && !(spreadsUpdates && members.has('deliver'));
  const warning = explainIgnoredUpdates(program, spreadsUpdates);
  const hasUnrelatedGoal = ending !== undefined && !members.has('deliver');

  return {
    ...common,
    goals: goalIds,
    reports: (['commit', 'reply'] as const).filter((name) => members.has(name)),
    channels: [...common.channels, ...active.flatMap(({ channel }) => channel ?? [])],
    metrics: [...active.flatMap(({ metrics }) => metrics), ...common.metrics],
    glyphs: active.flatMap(({ glyph }) => glyph ?? []),
    ...(ending && { verdict: (state, host) => (ending.isReached(state, host) ? ending.verdict : null) }),
    scaling: (_values, scenario) =>
      ignoresUpdates(scenario)
        ? {
            sizes: ending?.scaling.sizes ?? [4, 64],
            measures: [...(ending?.scaling.measures ?? []), ...totalsOf(program)],
            isExclusive: true,
          }
        : {},
    warnings: (_host, _values, scenario) =>
      scenario && ignoresUpdates(scenario) && !hasUnrelatedGoal ? [warning] : [],
    // A check may ask for a goal that the program does not pursue.
    describeUnmetGoal(state, host, goal) {
      const handler = REQUIRED_HANDLERS[goal];
      if (handler && !goalIds.includes(goal)) return `The program has no ${handler} handler.`;
      return goals[goal].describeUnmet(state, host);
    },

    init: (host) => createProtocolState(program, host),
    ...(spreadsUpdates && { share: createUpdateHook(dispatcher) }),
    ...(goalIds.includes('replication') && { agree: createRequestHook(dispatcher) }),
    receive(state, host, ...message) {
      const { deliveryCount } = state;
      void common.receive(state, host, ...message);
      // A message after which the program delivered no update carried nothing new.
      if (spreadsUpdates && state.deliveryCount === deliveryCount) host.redundant();
    },
    crash: (state, _host, _values, agent) => recordCrash(state, agent),
    retired: ({ updates }, { items }, _values, slot) => void updates.delete(items.serial[slot] + 1),
    inspect: (state, host, values, agent) => [
      ...(members.has('input') ? [{ label: 'Input', value: state.inputs[agent] }] : []),
      ...common.inspect(state, host, values, agent),
    ],
  };
}
