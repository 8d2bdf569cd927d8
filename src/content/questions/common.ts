import { formatNumber } from '../../analysis/format.ts';
import type { Axis, MetricLabel, SweepMetric } from '../../analysis/studies/sweep/sweep.ts';
import type { Parameter, ParameterOption, Patch } from './question.ts';

/** An axis over the number of agents, under the name that the field uses for them. */
export function sizeAxis(label: string, values: readonly number[]): Axis {
  const plural = label.toLowerCase();
  return { path: 'agents', label, values, phrase: `# ${plural}`, singular: `1 ${plural.slice(0, -1)}` };
}

export function numberOptions(values: readonly number[], suffix = '', factor = 1): ParameterOption[] {
  return values.map((value) => ({ value, label: `${formatNumber(value * factor)}${suffix}` }));
}

export const percentOptions = (values: readonly number[]): ParameterOption[] =>
  numberOptions(values, '%', 100);

export function percentMetric(id: string, label: string, margin = 3): SweepMetric {
  return { id, label, unit: '%', better: 'more', margin, averaged: true };
}

export function packetLoss(values: readonly number[] = [0, 0.05, 0.1, 0.25]): Parameter {
  return {
    id: 'dial',
    path: 'network.loss',
    label: 'Packet loss',
    options: percentOptions(values),
    formerOptions: percentOptions([0.237, 0.475, 0.712, 0.95]),
  };
}

/** Replies to a title that asks whether a design helps, or whether it hurts. A tie is reported as a tie. */
export const yesIfBetter = { ahead: 'Yes', behind: 'No' } as const;
export const yesIfWorse = { ahead: 'No', behind: 'Yes' } as const;

export const messagesSent: MetricLabel = { id: 'world.sent', label: 'Messages sent', unit: '' };
export const bytesSent: MetricLabel = { id: 'world.bytes', label: 'Bytes sent', unit: '' };

export const noLinks: Patch = {
  'topology.id': 'gnp',
  'topology.by': 'probability',
  'topology.probability': 0,
};
