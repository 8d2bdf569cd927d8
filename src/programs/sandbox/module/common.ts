/**
 * The hooks and declarations that every module made from a user's program has, whether it is a protocol, a learner
 * or an architecture. Each hook passes its event on to the program.
 */
import type { Channel } from '../../../engine/contract/channel.ts';
import type { Metric } from '../../../engine/contract/metric.ts';
import { PROGRAM_ID, type ProgramModule, sourceParam } from '../../../engine/contract/program.ts';
import { LIMITS } from '../../limits.ts';
import { EVENT } from '../abi.ts';
import type { Dispatcher } from './dispatcher.ts';
import type { ProgramState } from './state.ts';

type AlwaysPresent = 'messages' | 'channels' | 'metrics' | 'receive' | 'restart' | 'inspect';
/** A module without `init`, in which those optional members are required. */
type CommonModule<S> = Omit<ProgramModule<S>, 'init'> & { [K in AlwaysPresent]-?: ProgramModule<S>[K] & {} };

/** Describes the time at which a counter last changed. Declared names have no hyphen, so the id is free. */
export const describeLastCount = (name: string): Pick<Metric, 'id' | 'label' | 'unit' | 'help'> => ({
  id: `last-${name}`,
  label: `Time to last “${name}”`,
  unit: 's',
  help: `Simulated time at which any agent last added to “${name}” with me.count.`,
});

export function createCommonModule<S extends ProgramState>(
  dispatcher: Dispatcher<S>,
  readInput: (state: S, agent: number) => number = () => 0,
): CommonModule<S> {
  const { label, names, params, machine } = dispatcher.program;
  const colourChannel: Channel<S> = {
    id: 'role',
    label: 'State',
    categories: names.colours,
    read: ({ colours }) => colours,
  };
  const counter = (id: string, index: number): Metric<S> => ({
    id,
    label: id,
    // Counters such as "phase 1" and "phase 2" are comparable.
    quantity: id.replace(/\([^()]*\)|\d+/g, ''),
    unit: '',
    help: 'Counted by the program with me.count.',
    cumulative: true,
    read: ({ counts }) => counts[index],
  });
  const lastCount = (name: string, index: number): Metric<S> => ({
    ...describeLastCount(name),
    better: 'less',
    read: ({ countedAt }) => countedAt[index],
  });
  return {
    id: PROGRAM_ID,
    label,
    summary: 'Every agent runs the program in the Code tab.',
    source: 'Written by the user.',
    params: { ...params, source: sourceParam },
    messages: names.onMessage.map((id) => ({ id, label: id, glyph: 'payload' })),
    timers: names.onTimer,
    channels: names.colours.length > 0 ? [colourChannel] : [],
    metrics: [...names.metrics.map(counter), ...names.metrics.map(lastCount)],
    goals: [],
    sliders: Object.keys(params),
    describeUnmetGoal: () => null,
    readLog: ({ log }) => log.slice(-LIMITS.logLines),

    start(state, host, values, agent) {
      if (agent === 0) dispatcher.configure(state, host, values);
      dispatcher.boot(state, host, agent, { input: readInput(state, agent), keepsDisk: false });
    },
    /** `wiped` is true if the agent has also lost its disk. */
    restart: (state, host, _values, agent, wiped) =>
      dispatcher.boot(state, host, agent, { input: readInput(state, agent), keepsDisk: !wiped }),
    changed: (state, host, values) => dispatcher.configure(state, host, values),
    receive(state, host, _values, agent, from, index, _hash, body) {
      if (host.sentAt === host.now) dispatcher.countUndelayedEvent(state, host, agent);
      dispatcher.dispatch(state, host, { event: EVENT.message, agent, index, from, text: String(body) });
    },
    /** A timer has expired. */
    onTimer(state, host, _values, agent, index) {
      dispatcher.countUndelayedEvent(state, host, agent);
      dispatcher.dispatch(state, host, { event: EVENT.timer, agent, index });
    },
    flush: (state) => machine.flush(state),
    inspect: (state, host, _values, agent) => dispatcher.inspect(state, host, agent),
    describeMessage: (_kind, _hash, body) => [{ label: 'Body', value: String(body) }],
  };
}
