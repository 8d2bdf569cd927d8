import { integer, toggle, type ValuesOf } from '../../../../contract/params.ts';
import { contactLoss, mode, periodSeconds, timing } from '../../shared/gossipTiming.ts';

export const params = {
  mode,
  fanout: integer({
    label: 'Fanout',
    help: 'Number of peers each agent contacts per round.',
    words: 'fan-out',
    default: 1,
    min: 1,
    max: 16,
    countsAgents: 'allButOne',
    live: true,
  }),
  timing,
  periodSeconds,
  contactLoss,
  stopsWhenDone: toggle({
    label: 'Stop once all know',
    help: 'Agents make no contacts while everyone has every update. This is an idealization, because real agents cannot tell.',
    default: false,
  }),
};

export type Values = ValuesOf<typeof params>;
