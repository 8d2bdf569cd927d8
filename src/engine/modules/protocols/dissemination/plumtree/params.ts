import { integer, number, type ValuesOf } from '../../../../contract/params.ts';

export const params = {
  peers: integer({
    label: 'Peers',
    help: 'Overlay degree on a complete graph. On other topologies the peers are the neighbours.',
    default: 4,
    min: 2,
    max: 32,
  }),
  announceDelays: number({
    label: 'IHave delay',
    help: 'Time for which announcements to lazy peers are batched, in mean message latencies.',
    default: 1,
    min: 0,
    max: 20,
    step: 0.1,
    unit: '× latency',
    live: true,
  }),
  graftDelays: number({
    label: 'Graft timeout',
    help: 'Time to wait for an announced update before requesting it, in mean message latencies. Retries wait half as long.',
    default: 4,
    min: 0.5,
    max: 50,
    step: 0.1,
    unit: '× latency',
    live: true,
  }),
};

export type Values = ValuesOf<typeof params>;
