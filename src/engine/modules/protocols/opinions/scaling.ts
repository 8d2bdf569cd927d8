import type { Scaling, ScalingMeasure } from '../../../contract/scaling.ts';
import type { Scenario } from '../../../contract/scenario.ts';
import { withoutUpdates } from '../shared/scaling.ts';

/** The Scaling view's measures for an opinion protocol. It spreads no updates, so a run ends at consensus. */
function consensusScaling(
  scenario: Scenario,
  { seeds, ...time }: Pick<ScalingMeasure, 'seeds' | 'laws' | 'mechanisms'>,
): Scaling {
  const experiment = {
    set: withoutUpdates(scenario),
    until: 'verdict',
    missing: 'the agents reach no consensus',
    seeds,
  } as const;
  return {
    isExclusive: true,
    sizes: [8, 96],
    measures: [
      {
        id: 'consensus-time',
        label: 'Time to consensus',
        unit: 's',
        help: 'Time until all agents hold the same opinion.',
        kind: 'time',
        metric: 'world.seconds',
        ...time,
        ...experiment,
      },
      {
        id: 'consensus-messages',
        label: 'Messages to consensus',
        unit: '',
        help: 'Messages sent until all agents hold the same opinion.',
        kind: 'cost',
        metric: 'world.sent',
        laws: ['linear', 'nlogn', 'quadratic', 'cubic', 'power'],
        ...experiment,
      },
    ],
  };
}

export const majorityScaling = (_values: unknown, scenario: Scenario): Scaling =>
  consensusScaling(scenario, { seeds: 18, laws: ['constant', 'log', 'linear', 'quadratic'] });

/** Uses odd sizes only. An even number of votes can tie, and then there is no majority to find. */
export const exactMajorityScaling = (values: unknown, scenario: Scenario): Scaling => ({
  ...majorityScaling(values, scenario),
  sizeForm: { step: 2, offset: 1 },
});

/** Averaging opinions takes as long as the graph needs to mix, which is bounded if it is well connected. */
export function opinionScaling({ openness }: { openness: number }, scenario: Scenario): Scaling {
  const scaling = consensusScaling(scenario, {
    seeds: 3,
    laws: ['constant', 'diminishing', 'linear', 'quadratic'],
  });
  const range: ScalingMeasure = {
    id: 'opinion-range',
    label: 'Remaining opinion range',
    unit: '',
    help: 'Difference between the highest and lowest opinion at the end of a run.',
    kind: 'score',
    better: 'less',
    metric: 'protocol.extent',
    set: withoutUpdates(scenario),
    laws: [],
  };
  const { measures = [] } = scaling;
  // Agents that are anchored to their initial opinions never agree.
  return { ...scaling, measures: openness < 1 ? [range, ...measures] : [...measures, range] };
}

export const voterScaling = (_values: unknown, scenario: Scenario): Scaling =>
  consensusScaling(scenario, {
    seeds: 24,
    laws: ['linear', 'nlogn', 'quadratic', 'power'],
    mechanisms: [
      {
        text: 'Nothing favours the majority, so opinions drift back and forth',
        explains: 'rises',
        shows: 'rises',
        label: 'Changes of opinion per agent',
        unit: '',
        metric: 'protocol.changes',
        isPerAgent: true,
      },
    ],
  });
