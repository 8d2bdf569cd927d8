/**
 * Stored scenarios omit parameters that have their default, so a changed default would change their meaning
 * without a trace. Links and files record the revision of the models, and older ones get a notice.
 */
import type { Choice, Scenario } from '../../engine/contract/scenario.ts';
import { compareWithEarlierColumns } from '../../input/dataset/earlierColumns.ts';
import { changedTeamDefaults } from './changedTeamDefaults.ts';

export interface ChangedDefault {
  /** The first revision of the models with the new default. */
  revision: number;
  /** The modules concerned, as "family.id". */
  modules: readonly string[];
  parameter: string;
  /** What the default now does, and how to get the earlier behaviour. One or two sentences. */
  advice: string;
  /** Limits the notice to scenarios in which the change matters. */
  when?(choice: Choice, scenario: Scenario): boolean;
}

/** Whether the stages of a request take different times, or cannot be divided equally among the services. */
function hasUnevenLoad({ services: serviceCount = 3 }: Choice, { environment }: Scenario): boolean {
  const times: readonly number[] = Array.isArray(environment.services) ? environment.services[0] : [1, 1, 1];
  return times.length % Number(serviceCount) !== 0 || times.some((time) => time !== times[0]);
}

/** The defaults of the monolith, microservices and the circuit breaker that changed in revision 2. */
const changedServiceDefaults = [
  {
    revision: 2,
    modules: ['architecture.monolith'],
    parameter: 'layout',
    advice:
      'Each agent now has its own queue behind a load balancer and crashes alone. Set it to pooled for one queue and one failure domain, as before.',
    when: (_choice: Choice, { agents }: Scenario) => agents > 1,
  },
  {
    revision: 2,
    modules: ['architecture.monolith'],
    parameter: 'deployStrategy',
    advice: 'Deploys are now rolling. Set it to all-at-once to get the earlier results.',
    when: (choice: Choice, { agents }: Scenario) => agents > 1 && Number(choice.deployEverySeconds) > 0,
  },
  {
    revision: 2,
    modules: ['architecture.microservices'],
    parameter: 'allocation',
    advice:
      'Services now start with replicas in proportion to their load. Set it to even to get the earlier results.',
    when: (choice: Choice, scenario: Scenario) =>
      scenario.environment.id === 'requests' &&
      (choice.autoscale === true || hasUnevenLoad(choice, scenario)),
  },
  {
    revision: 2,
    modules: ['remedies.breaker'],
    parameter: 'slowCallSeconds',
    advice:
      'The breaker now counts failed and slow service calls, not missing acknowledgements. Set it to 10000 to count only failures.',
    when: (_choice: Choice, { architecture }: Scenario) =>
      architecture?.id === 'monolith' || architecture?.id === 'microservices',
  },
];

export const changedDefaults: readonly ChangedDefault[] = [
  ...changedTeamDefaults,
  ...changedServiceDefaults,
  {
    revision: 2,
    modules: ['environment.dataset'],
    parameter: 'targetColumn',
    advice:
      'The target is now inferred from column names and contents, and is another column than before. Set it to the earlier one, usually the last, to get the earlier results.',
    when: (choice) => compareWithEarlierColumns(choice).hasOtherTarget,
  },
  {
    revision: 2,
    modules: ['environment.dataset'],
    parameter: 'featureColumns',
    advice:
      'Identifiers and mostly empty columns are no longer features. Set it to * to use all columns, as before.',
    when: (choice) => compareWithEarlierColumns(choice).omitsFeatures,
  },
  {
    revision: 2,
    modules: ['learner.fedavg', 'learner.scaffold'],
    parameter: 'serverTrains',
    advice: 'The server now only aggregates. Set it to true to sample and train it as a client, as before.',
  },
  {
    revision: 4,
    modules: ['faults.garbled'],
    parameter: 'bitErrors',
    advice: 'One bit in 200 now flips. Set it to 0.001 to get the earlier results.',
  },
  {
    revision: 4,
    modules: ['faults.garbled'],
    parameter: 'many',
    advice: 'Each fault now affects half of the agents. Set it to 1 to get the earlier results.',
    when: ({ who }) => who !== 'named' && who !== 'domain',
  },
];

/** Each module choice of a scenario, with its family and path. */
function choicesOf(scenario: Scenario): { family: string; path: string; choice: Choice }[] {
  return Object.entries(scenario).flatMap(([family, value]) =>
    Array.isArray(value)
      ? value.map((choice: Choice, index) => ({ family, path: `${family}.${index}`, choice }))
      : [{ family, path: family, choice: value as Choice }],
  );
}

function reliesOnDefault(
  change: ChangedDefault,
  family: string,
  choice: Choice,
  scenario: Scenario,
): boolean {
  if (!change.modules.includes(`${family}.${choice?.id}`)) return false;
  const isOmitted = choice[change.parameter] === undefined;
  return isOmitted && (change.when?.(choice, scenario) ?? true);
}

/** A notice for each default that the scenario relies on and that has changed since `revision`. */
export function describeChangedDefaults(
  scenario: Scenario,
  revision: number,
  changes: readonly ChangedDefault[] = changedDefaults,
): string[] {
  const laterChanges = changes.filter((change) => change.revision > revision);
  return choicesOf(scenario).flatMap(({ family, path, choice }) =>
    laterChanges
      .filter((change) => reliesOnDefault(change, family, choice, scenario))
      .map(
        ({ parameter, advice }) => `${path}.${parameter} is not set, and its default has changed. ${advice}`,
      ),
  );
}
