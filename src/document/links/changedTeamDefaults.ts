/** Notices for links and files saved before a team default changed. `ChangedDefault` in changedDefaults.ts has the fields. */
import type { Choice, Scenario } from '../../engine/contract/scenario.ts';

const architectures = (...ids: string[]): string[] => ids.map((id) => `architecture.${id}`);
/** The teams that divide a task's steps among their agents. */
const dividing = architectures('decentralized', 'centralized', 'hybrid', 'hierarchy');
const allTeams = [...dividing, ...architectures('single', 'independent', 'chain', 'pool')];

function hasOnlyParallelSteps({ environment }: Scenario): boolean {
  // The shape 'apart' is all parallel subtasks, and 'mixed' makes a share of the steps parallel.
  const shape = environment.shape ?? 'mixed';
  return shape === 'apart' || (shape === 'mixed' && environment.parallelShare === 1);
}

/** Nothing is overlooked in a task that the user supplies ('given'), or in one without parallel subtasks. */
const canOverlook = (_choice: Choice, { environment }: Scenario): boolean =>
  environment.id === 'tasks' && environment.shape !== 'given' && environment.shape !== 'chain';

const canHandOff = (_choice: Choice, scenario: Scenario): boolean =>
  scenario.agents > 1 && scenario.environment.steps !== 1 && !hasOnlyParallelSteps(scenario);

const concatenates = ({ voting = 'concatenate' }: Choice): boolean => voting === 'concatenate';

export const changedTeamDefaults = [
  {
    revision: 2,
    modules: allTeams,
    parameter: 'tries',
    advice: 'A step now gets at most 3 attempts. Set it to "all" to repeat steps until the budget is spent.',
    when: ({ attempts }: Choice) => attempts === undefined,
  },
  {
    revision: 2,
    modules: allTeams,
    parameter: 'overlook',
    advice: 'It was refitted from 0.12 to 0.09.',
    when: canOverlook,
  },
  {
    revision: 2,
    modules: [...dividing, 'architecture.chain'],
    parameter: 'stateLoss',
    advice:
      'State is now lost at 28% of handoffs. It used to be lost on 12% of sequential steps, and never in a pipeline.',
    when: canHandOff,
  },
  {
    revision: 2,
    modules: dividing,
    parameter: 'dividesChains',
    advice:
      'Workers now each take a stage of the sequential steps, and lose state only at those handoffs. Set it to false for the earlier assignment.',
    when: canHandOff,
  },
  {
    revision: 2,
    modules: ['architecture.independent'],
    parameter: 'splitsBudget',
    advice: 'The agents now split one attempt per step. Set it to false for full-length attempts.',
    when: concatenates,
  },
  {
    revision: 2,
    modules: ['architecture.independent'],
    parameter: 'contamination',
    advice: 'It is now 0, and was 0.55.',
    when: concatenates,
  },
  {
    revision: 2,
    modules: ['architecture.hybrid'],
    parameter: 'peerChecks',
    advice: 'Two peers now solve each step again. Set it to 0 for a single review.',
    when: ({ tests }: Choice) => tests === false,
  },
];
