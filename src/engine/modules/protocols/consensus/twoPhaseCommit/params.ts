import { number, percentage, type ValuesOf } from '../../../../contract/params.ts';

export const params = {
  timeoutSeconds: number({
    label: 'Timeout',
    help: 'Wait before the coordinator aborts on a missing vote, and before an in-doubt participant asks for the decision.',
    default: 2,
    min: 0.001,
    max: 1000,
    step: 0.001,
    scale: 'log',
    unit: 's',
    live: true,
  }),
  refusal: percentage({
    label: 'Abort probability',
    help: 'Probability that a participant votes to abort.',
    default: 0,
    live: true,
  }),
};

export type Values = ValuesOf<typeof params>;

/** How long a client waits before it resubmits its pending commands. */
export const resubmitSeconds = ({ timeoutSeconds }: Values): number => 2 * timeoutSeconds;

/** The time between the coordinator's retransmissions of unacknowledged decisions. */
export const recheckSeconds = ({ timeoutSeconds }: Values): number => timeoutSeconds / 2;
