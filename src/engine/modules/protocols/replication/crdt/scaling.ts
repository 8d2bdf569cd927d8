// What the Scaling view measures for a CRDT: how the size of a replica grows with the number of agents.

import type { Mechanism, Scaling, ScalingMeasure } from '../../../../contract/scaling.ts';
import type { Scenario } from '../../../../contract/scenario.ts';
import type { Values } from './params.ts';

const stateSize: ScalingMeasure = {
  id: 'state-size',
  label: 'Replica size',
  unit: 'B',
  help: 'Size of a replica’s data, which every message carries whole, once each agent has written and all have merged.',
  kind: 'cost',
  metric: 'protocol.size',
  // Every agent starts with one update of its own, and the buffer of updates (`memory`) has room for them all.
  set: { 'environment.own': 1, 'environment.memory': 1024 },
  until: 'verdict',
  missing: 'the replicas do not converge',
  laws: ['constant', 'linear'],
};

const entryPerWriter: Mechanism = {
  text: 'A replica keeps an entry for every agent that has written',
  explains: 'rises',
  shows: 'rises',
  label: 'Writers',
  unit: '',
  metric: 'protocol.operations',
};

export function crdtScaling({ kind }: Values, { environment }: Scenario): Scaling {
  // That workload's own measures wait for one order of commands, which a CRDT never seeks. Its plain metrics apply.
  if (environment.id === 'records') return { sizes: [4, 40], isExclusive: true };
  // 'facts' is the workload that creates updates.
  if (environment.id !== 'facts' || !environment.updates) return {};
  // A G-Set keeps only its elements, whoever has added them.
  const mechanisms = kind === 'g-set' ? [] : [entryPerWriter];
  return { sizes: [4, 64], measures: [{ ...stateSize, mechanisms }] };
}
