import { choice, type ValuesOf } from '../../../../contract/params.ts';
import { mode, periodSeconds, timing } from '../../shared/gossipTiming.ts';

export const params = {
  kind: choice({
    label: 'Data type',
    help: 'The replicated data type. Replicas may diverge temporarily but converge once updates are merged.',
    default: 'or-set',
    options: [
      { value: 'g-counter', label: 'G-Counter', help: 'A grow-only counter.' },
      { value: 'pn-counter', label: 'PN-Counter', help: 'A counter with increments and decrements.' },
      { value: 'g-set', label: 'G-Set', help: 'A grow-only set.' },
      {
        value: 'or-set',
        label: 'OR-Set',
        help: 'An observed-remove set: an add wins over a concurrent remove.',
      },
      {
        value: 'lww-register',
        label: 'LWW-Register',
        help: 'A single value for which the last writer wins.',
      },
      {
        value: 'lww-counter',
        label: 'LWW counter',
        help: 'A count in an LWW-Register. It converges, but loses concurrent increments.',
      },
    ],
  }),
  mode,
  timing,
  periodSeconds,
};

export type Values = ValuesOf<typeof params>;
