/** Builds the scenario in which an imported data file opens. */
import { catalog } from '../engine/catalog.ts';
import { atOnce } from '../engine/contract/resumable.ts';
import type { Choice, Scenario } from '../engine/contract/scenario.ts';
import { givenTasks } from '../engine/modules/tasks/given.ts';
import type { ImportedData } from './importData.ts';
import { DATA_SLOTS, type DataKind } from './kinds.ts';
import { WORKFLOW_SCENARIO } from './workflow/scenario.ts';

const BASE: Scenario = {
  version: 1,
  seed: 1,
  agents: 6,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.4 },
  protocol: { id: 'flooding' },
  environment: { id: 'facts', limit: 1 },
};

export const DEFAULT_SCENARIOS: Record<DataKind, Scenario> = {
  graph: { ...BASE, protocol: { id: 'gossip' } },
  dataset: {
    ...BASE,
    agents: 10,
    topology: { id: 'star' },
    protocol: { id: 'broadcast' },
    // The server trains too, so that every row of the user's table is used.
    learner: { id: 'fedavg', serverTrains: true },
  },
  patients: BASE,
  jobShop: BASE,
  tasks: { ...BASE, architecture: { id: 'decentralized' } },
  workflow: WORKFLOW_SCENARIO,
};

/** Thousands of tokens for each turn of work, which leaves room for messages and further attempts. */
const BUDGET_PER_TURN = 4;

/** Raises a team's token budget to suit the largest task. */
function fitBudget(architecture: Choice, taskList: string): Choice {
  const parameter = catalog.architecture.get(architecture.id)?.params.budget;
  if (parameter?.kind !== 'number') return architecture;
  const tasks = atOnce(givenTasks.read(taskList));
  const turns = tasks.map(({ steps }) => steps.reduce((sum, { work }) => sum + Math.ceil(work), 0));
  const needed = BUDGET_PER_TURN * Math.max(...turns);
  const isTooLow = needed > Number(architecture.budget ?? parameter.default);
  return isTooLow ? { ...architecture, budget: Math.min(parameter.max, needed) } : architecture;
}

/** Puts imported data into the current scenario if that can use it, otherwise into a default scenario for its kind. */
export function scenarioWithData({ kind, text, values, report }: ImportedData, current?: Scenario): Scenario {
  const { family, module } = DATA_SLOTS[kind];
  const fitsCurrent = current !== undefined && (kind === 'graph' || current.environment.id === module);
  const base = fitsCurrent ? current : DEFAULT_SCENARIOS[kind];
  const choice: Choice = base[family].id === module ? { ...base[family] } : { id: module };
  // A known optimum belongs to the previous instance.
  if (kind === 'jobShop') delete choice.optimum;
  // The roles that had the strong model, and what it caught, belong to the previous workflow.
  if (kind === 'workflow') for (const key of ['strongFor', 'strongCatches']) delete choice[key];
  // `values` is keyed by paths such as "topology.graph". All but "agents" name a parameter of this module.
  for (const [path, value] of Object.entries(values))
    if (path !== 'agents') choice[path.slice(family.length + 1)] = value;
  const scenario: Scenario = { ...base, agents: Number(values.agents ?? base.agents), [family]: choice };
  // Each agent should get at least two samples.
  if (kind === 'dataset')
    scenario.agents = Math.min(scenario.agents, Math.max(2, report.counts.samples >> 1));
  if (kind === 'tasks' && scenario.architecture)
    scenario.architecture = fitBudget(scenario.architecture, text);
  return scenario;
}
