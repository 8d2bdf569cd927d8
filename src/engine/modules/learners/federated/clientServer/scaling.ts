import type { Value } from '../../../../contract/params.ts';
import type { Mechanism, Scaling } from '../../../../contract/scaling.ts';
import type { Scenario } from '../../../../contract/scenario.ts';
import { federatedScaling, findAttackers } from '../shared/scaling.ts';

type Values = Readonly<Record<string, Value>>;

const CLASS_COVERAGE = {
  text: 'More clients per round leave fewer classes out',
  shows: 'rises',
  label: 'Classes in a round',
  unit: '%',
  metric: 'learner.class-coverage',
} as const;

const PARTICIPATION = 'learner.participation';

/**
 * Under attack, the study of accuracy varies the number of attackers, up to half of the clients. `path` is
 * the parameter that holds this number, such as "faults.0.liars".
 */
function describeAttack(values: Values, scenario: Scenario, path: string) {
  // Both have a breakdown point of one half (Yin et al., ICML 2018; Pillutla et al., IEEE TSP 2022).
  const isMedian = values.merging === 'median' || values.merging === 'geometric-median';
  const text = isMedian
    ? 'The median holds until attackers send half of the updates'
    : 'A single poisoned update can move the mean anywhere';
  const mechanism: Mechanism = {
    text,
    explains: 'falls',
    shows: 'rises',
    against: path,
    label: 'Attackers among the clients',
    unit: '%',
    metric: 'learner.attackers',
  };
  const clients = scenario.agents - (values.serverTrains ? 0 : 1);
  const maxAttackers = Math.max(2, Math.ceil(clients / 2));
  const faultIndex = Number(path.split('.')[1]);
  const isRandom = (scenario.faults?.[faultIndex].who ?? 'random') === 'random';
  return {
    accuracy: {
      against: { path, from: 0, to: maxAttackers, steps: Math.min(9, maxAttackers + 1) },
      // A random draw can hit the server, which would count as an attacker and send no update.
      ...(isRandom && { set: { [`faults.${faultIndex}.who`]: 'last' } }),
      seeds: 6,
      mechanisms: isMedian || values.merging === 'mean' ? [mechanism] : [],
    },
    thresholds: { [path]: { at: clients / 2, label: 'Half of the clients' } },
  };
}

/** The `scaling` hook of FedAvg and SCAFFOLD: the common federated studies, with explanations of accuracy. */
export function clientScaling(values: Values, scenario: Scenario): Scaling {
  const attackers = findAttackers(scenario);
  const attack = attackers && describeAttack(values, scenario, attackers.path);
  return {
    ...federatedScaling(values, scenario),
    thresholds: attack?.thresholds,
    refine: {
      accuracy: attack?.accuracy ?? { mechanisms: [{ ...CLASS_COVERAGE, explains: 'rises' }] },
      'rounds-to-accuracy': {
        mechanisms: [
          { ...CLASS_COVERAGE, explains: 'falls' },
          { ...CLASS_COVERAGE, explains: 'falls', against: PARTICIPATION },
        ],
      },
    },
  };
}
