import type { Entry } from '../../../contract/entry.ts';
import { defineFault, type Fault } from '../../../contract/fault.ts';
import { type Host, NO_AGENT } from '../../../contract/host.ts';
import type { Params, ValuesOf } from '../../../contract/params.ts';
import { advanceCycle, createCycle, type Cycle, retimeCycle } from './cycle.ts';
import { awaitRole, isVacant } from './roles.ts';
import { hasScheduleEnded, sampleFirstDelay, setTimer, timingParams } from './timing.ts';

const INJECT_TIMER = 0;
const RECOVER_TIMER = 1;

const INTERVAL_HELP =
  'Time from the end of one fault to the start of the next (the mean, on a random schedule).';

/** The catalog entry and effect of a network fault. The schedule parameters are added to its `params`. */
interface NetworkFaultSpec<P extends Params, E> extends Entry<P>, Pick<Fault, 'scaling' | 'warnings'> {
  /** Defaults for the mean interval between faults and for their mean duration. */
  betweenSeconds: number;
  lastsSeconds: number;
  /** The roles at which the fault is aimed, if any. An occurrence waits until an agent has one of them. */
  roles?(values: ValuesOf<P>): readonly string[];
  /** Starts the fault. It returns what `update` needs, such as the sides of a partition. */
  inject(host: Host, values: ValuesOf<P>): E;
  /** Applies a live change of one of `params` to the active fault. */
  update(host: Host, values: ValuesOf<P>, effect: E, key: string): E;
  recover(host: Host): void;
}

/** Defines a fault of the whole network. Faulty and healthy periods alternate, so its occurrences never overlap. */
export function defineNetworkFault<P extends Params, E>(spec: NetworkFaultSpec<P, E>): Fault {
  const { roles, inject, update, recover, params, betweenSeconds, lastsSeconds, ...entry } = spec;
  const scheduleParams = timingParams(betweenSeconds, lastsSeconds, INTERVAL_HELP);
  type State = Cycle & { active: { effect: E } | null };

  const lacksTarget = (host: Host, values: unknown): boolean =>
    isVacant(host, roles?.(values as ValuesOf<P>) ?? []);

  function setActive(state: State, host: Host, values: unknown, isActive: boolean): void {
    if (isActive) state.active ??= { effect: inject(host, values as ValuesOf<P>) };
    else if (state.active) {
      state.active = null;
      recover(host);
    }
  }

  const fault = defineFault<typeof scheduleParams, State>({
    ...entry,
    params: { ...params, ...scheduleParams },
    timing: 'end-to-start',
    timers: ['strike', 'pass'],
    init: () => ({ ...createCycle(), active: null }),
    begin: (_state, host, values) => host.after(NO_AGENT, INJECT_TIMER, sampleFirstDelay(host, values)),
    onTimer(state, host, values, _agent, timer, waitedSeconds) {
      const isDue = timer === INJECT_TIMER && !hasScheduleEnded(host, values);
      if (isDue && lacksTarget(host, values)) return awaitRole(host, INJECT_TIMER, waitedSeconds);
      setActive(state, host, values, isDue && values.enabled);
      scheduleChange(state, host, advanceCycle(state, host, values));
    },
    changed(state, host, values, key, previous) {
      const faultValues = values as unknown as ValuesOf<P>;
      if (faultValues[key] === previous) return;
      // If the fault is switched on while its role is vacant, the current occurrence starts again once it is filled.
      if (key === 'enabled' && values.enabled && state.occurrence && lacksTarget(host, values)) {
        state.occurrence = null;
        host.cancel(NO_AGENT, RECOVER_TIMER);
        awaitRole(host, INJECT_TIMER, 0);
      }
      if (state.active && key in params)
        state.active.effect = update(host, faultValues, state.active.effect, key);
      setActive(state, host, values, values.enabled && state.occurrence !== null);
      const seconds = retimeCycle(state, host, values, key);
      if (seconds !== null) scheduleChange(state, host, seconds);
    },
  });
  return fault as unknown as Fault;
}

const scheduleChange = ({ occurrence }: Cycle, host: Host, seconds: number): void =>
  setTimer(host, NO_AGENT, occurrence ? RECOVER_TIMER : INJECT_TIMER, seconds);
