import type { Entry } from '../../../contract/entry.ts';
import { defineFault, type Fault } from '../../../contract/fault.ts';
import { type Host, NO_AGENT } from '../../../contract/host.ts';
import type { Params, ValuesOf } from '../../../contract/params.ts';
import {
  sampleFirstDelay,
  hasScheduleEnded,
  sampleFaultDuration,
  sampleInterval,
  timingParams,
} from './timing.ts';

const INJECT_TIMER = 0;
const RECOVER_TIMER = 1;

const INTERVAL_HELP =
  'Time from the end of one fault to the start of the next (the mean, on a random schedule).';

/** The catalog entry and effect of a network fault. The schedule parameters are added to its `params`. */
interface NetworkFaultSpec<P extends Params> extends Entry<P>, Pick<Fault, 'scaling'> {
  /** Defaults for the mean interval between faults and for their mean duration. */
  betweenSeconds: number;
  lastsSeconds: number;
  /** Starts the fault. The returned value, such as the previous loss rate, is passed to `recover`. */
  inject(host: Host, values: ValuesOf<P>): number;
  recover(host: Host, previous: number): void;
}

/** Defines a fault of the whole network. Faulty and healthy periods alternate, so faults never overlap. */
export function defineNetworkFault<P extends Params>(spec: NetworkFaultSpec<P>): Fault {
  const { inject, recover, params, betweenSeconds, lastsSeconds, ...entry } = spec;
  const scheduleParams = timingParams(betweenSeconds, lastsSeconds, INTERVAL_HELP);
  const fault = defineFault<typeof scheduleParams, { previous: number }>({
    ...entry,
    params: { ...params, ...scheduleParams },
    timing: 'end-to-start',
    timers: ['strike', 'pass'],
    init: () => ({ previous: 0 }),
    begin: (_state, host, values) => host.after(NO_AGENT, INJECT_TIMER, sampleFirstDelay(host, values)),
    wake(state, host, values, _agent, timer) {
      if (timer === RECOVER_TIMER) {
        recover(host, state.previous);
        const interval = sampleInterval(host, values);
        if (interval < Infinity) host.after(NO_AGENT, INJECT_TIMER, interval);
        return;
      }
      if (hasScheduleEnded(host, values)) return;
      state.previous = inject(host, values as unknown as ValuesOf<P>);
      const seconds = sampleFaultDuration(host, values);
      if (seconds < Infinity) host.after(NO_AGENT, RECOVER_TIMER, seconds);
    },
  });
  return fault as unknown as Fault;
}
