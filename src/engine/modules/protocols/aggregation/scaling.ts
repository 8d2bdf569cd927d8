// What the Scaling view measures for the averaging protocols, and the laws and causes that it may report.

import type { Mechanism, Scaling, ScalingMeasure, ScalingTarget } from '../../../contract/scaling.ts';
import type { Scenario } from '../../../contract/scenario.ts';

/** The remaining error is read after this many rounds. */
const SETTLING_ROUNDS = 100;

const agreementTarget: ScalingTarget = {
  metric: 'protocol.disagreement',
  label: 'Disagreement (log₁₀)',
  direction: 'atMost',
  value: -4,
};

/** The first measure under faults or on an unreliable network, where the estimates may never reach the true mean. */
const remainingError: ScalingMeasure = {
  id: 'remaining-error',
  label: 'Remaining error',
  unit: '',
  help: `The largest distance of an estimate from the true mean after ${SETTLING_ROUNDS} rounds.`,
  kind: 'cost',
  compares: 'result',
  metric: 'protocol.error',
  untilScalesWith: 'protocol.periodSeconds',
  laws: ['constant', 'power'],
  seeds: 12,
};

/**
 * The cause that is named if agreement takes longer while the spectral gap falls. The gap of a random regular graph
 * of degree d ≥ 3 has a floor, near 1 − 2√(d − 1)/d (Friedman, 2008).
 */
const slowerMixing = ({ id, degree }: Scenario['topology']): Mechanism => ({
  text:
    id === 'random-regular' && Number(degree) >= 3
      ? 'A larger random graph mixes more slowly, but only down to a floor'
      : 'A larger graph mixes more slowly',
  explains: 'rises',
  shows: 'falls',
  label: 'Spectral gap',
  unit: '',
  metric: 'protocol.spectral-gap',
});

/** An averaging run is done when the agents' estimates agree to within a target. */
export function averagingScaling(
  { periodSeconds }: { periodSeconds: number },
  { topology, network, faults = [], remedies: mitigations = [] }: Scenario,
): Scaling {
  const hasFaults = faults.some(({ enabled }) => enabled !== false);
  const mayMissMean = (Boolean(network.loss || network.duplication) || hasFaults) && mitigations.length === 0;
  const error = { ...remainingError, until: SETTLING_ROUNDS * periodSeconds };
  return {
    // The default range of agents. On other topologies, large groups need too many rounds or messages.
    sizes: topology.id === 'random-regular' ? [8, 512] : [8, 64],
    measures: [
      ...(mayMissMean ? [error] : []),
      {
        id: 'convergence-time',
        label: 'Time to agree',
        unit: 's',
        help: 'Time until the disagreement between estimates, relative to its initial value, falls to the target.',
        kind: 'time',
        metric: 'world.seconds',
        // The target is relative to the initial disagreement, so the time is proportional to the graph's mixing
        // time. That ranges from bounded, on a well-connected graph, to quadratic, on a ring.
        laws: ['constant', 'diminishing', 'saturating', 'linear', 'quadratic'],
        mechanisms: topology.id === 'complete' ? [] : [slowerMixing(topology)],
        seeds: 12,
        until: agreementTarget,
      },
      {
        id: 'convergence-messages',
        label: 'Messages to agree',
        unit: '',
        help: 'Messages sent until the disagreement between estimates falls to the target.',
        kind: 'cost',
        metric: 'world.sent',
        laws: ['linear', 'quadratic', 'cubic', 'power'],
        until: agreementTarget,
      },
      // A run without losses needs it too, to have a line beside a run with them.
      ...(mayMissMean ? [] : [error]),
    ],
  };
}
