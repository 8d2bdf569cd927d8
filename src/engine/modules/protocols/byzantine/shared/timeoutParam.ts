import { number, type NumberParam } from '../../../../contract/params.ts';

/** Timeouts are in multiples of the mean message latency, so that the defaults suit any network. */
export const timeoutParam = (spec: Pick<NumberParam, 'label' | 'help' | 'default'>): NumberParam =>
  number({ ...spec, min: 1, max: 1000, scale: 'log', unit: '× latency', live: true });
