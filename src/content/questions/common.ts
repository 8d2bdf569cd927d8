/** Building blocks for the questions in `topics`. */
import { formatNumber } from '../../engine/contract/format.ts';
import type { Axis, MetricLabel, SweepMetric } from '../../analysis/studies/sweep/sweep.ts';
import type { Parameter, ParameterOption, Patch } from './question.ts';

/** An axis over the number of agents, under the name that the field uses for them. `label` ends in a plural s. */
export function sizeAxis(label: string, values: readonly number[]): Axis {
  const plural = label.toLowerCase();
  return { path: 'agents', label, values, phrase: `# ${plural}`, singular: `1 ${plural.slice(0, -1)}` };
}

/** Options labelled with `value × factor` and the suffix: 0.015 as "15 ms". */
export function numberOptions(values: readonly number[], suffix = '', factor = 1): ParameterOption[] {
  return values.map((value) => ({ value, label: `${formatNumber(value * factor)}${suffix}` }));
}

export const percentOptions = (values: readonly number[]): ParameterOption[] =>
  numberOptions(values, '%', 100);

/** A percentage of which more is better. Designs within `tieMargin` points of each other count as tied. */
export function percentMetric(id: string, label: string, tieMargin = 3): SweepMetric {
  return { id, label, unit: '%', better: 'more', margin: tieMargin };
}

/** The key in links that many questions with one parameter use for it, whatever it sets. */
export const SOLE_PARAMETER = 'dial';

export function packetLoss(values: readonly number[] = [0, 0.05, 0.1, 0.25]): Parameter {
  return {
    id: SOLE_PARAMETER,
    path: 'network.loss',
    label: 'Packet loss',
    options: percentOptions(values),
    formerOptions: percentOptions([0.237, 0.475, 0.712, 0.95]),
  };
}

export const messagesSent: MetricLabel = { id: 'world.sent', label: 'Messages sent', unit: '' };
export const bytesSent: MetricLabel = { id: 'world.bytes', label: 'Bytes sent', unit: 'B' };

/** A random graph in which no two agents are linked. */
export const noLinks: Patch = {
  'topology.id': 'gnp',
  'topology.by': 'probability',
  'topology.probability': 0,
};
