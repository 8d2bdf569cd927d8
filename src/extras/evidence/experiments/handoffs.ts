/** Losses at handoffs against real LLM agents: relays that rewrite a document, and coding teams that share files. */
import type { FullName } from '../../../engine/contract/metric.ts';
import type { JsonObject } from '../../../engine/contract/values.ts';
import {
  RECORDED_REWRITES,
  RELAY_SOURCE,
  type RelayLoss,
  relayModels,
} from '../../../engine/modules/architectures/teams/relayModels.ts';
import { CLOSED_LOOP, defaultScenario, readAtVerdict } from '../simulation.ts';
import type { Experiment } from '../types.ts';

const ITEMS = 10_000;
const CODING_TASKS = 1000;
/** The numbers of rewrites at which results are compared. All lie beyond the six that the fit saw. */
const COMPARED_REWRITES = [8, 12, 16, 20];
const common = { family: 'handoffs', how: 'engine', kind: 'published' } as const;

/** Agents that almost never get a step wrong, so that only handoffs lose anything. */
const scenarioOf = (
  agents: number,
  environment: JsonObject,
  architecture: JsonObject,
  seed: number,
): JsonObject => ({
  ...defaultScenario,
  seed,
  agents,
  network: { id: 'constant', meanSeconds: 0.0001 },
  population: { id: 'alike', skill: 1, memory: 1000 },
  environment: { id: 'tasks', arrivals: CLOSED_LOOP, difficulty: 0, spread: 0, tools: 1, ...environment },
  architecture: { budget: 100_000, tests: false, ...architecture },
});

/** One value for each scenario. The page opens the last. */
function measureAll(scenarios: readonly JsonObject[], metric: FullName) {
  const runs = scenarios.map((scenario) => readAtVerdict(scenario, metric));
  return { ...runs.at(-1), value: runs.map(({ value }) => value) };
}

/**
 * A case tests a prediction, so it may only use a fit to the first six rewrites. These models' presets were fitted to
 * all twenty, and are replaced by such a least-squares fit.
 */
const EARLY_FITS: Record<string, RelayLoss | undefined> = {
  'gemini-3.1-pro': { loss: 0.0178, variation: 0.0734 },
  'gpt-5.4': { loss: 0.0304, variation: 0.0674 },
  'gpt-4.1': { loss: 0.0559, variation: 0.0033 },
  'gpt-4o': { loss: 0.3855, variation: 0.3184 },
};

const relayCases = Object.entries(relayModels).map(
  ([id, { name, intact, ...preset }]): Experiment => ({
    ...common,
    id: `RELAY-${id}`,
    scenario: { model: name, points: COMPARED_REWRITES.map((rewrites) => `${rewrites} rewrites`) },
    metric: 'content intact after a relay of unchecked rewrites (%)',
    expected: COMPARED_REWRITES.map((rewrites) => intact[RECORDED_REWRITES.indexOf(rewrites)]),
    tol: { type: 'abs', value: 3 },
    source: RELAY_SOURCE,
    run({ seed }) {
      const { loss, variation } = EARLY_FITS[id] ?? preset;
      const architecture = { id: 'chain', handoffLoss: loss, handoffVariation: variation, stateLoss: 0 };
      const scenarios = COMPARED_REWRITES.map((rewrites) =>
        scenarioOf(rewrites + 1, { shape: 'relay', limit: ITEMS }, architecture, seed),
      );
      return {
        ...measureAll(scenarios, 'architecture.intact'),
        reps: ITEMS,
        reading:
          'A prediction from the first six edits only. Such fits tend to predict too much loss for the last edits.',
      };
    },
  }),
);

/** The measured results: for tasks of so many steps, the runs that teams of each size solved. */
const CODING_TEAMS = [
  {
    steps: 4,
    teams: [
      { agents: 2, solved: 55, runs: 60 },
      { agents: 4, solved: 59, runs: 60 },
      { agents: 8, solved: 58, runs: 60 },
    ],
  },
  {
    steps: 8,
    teams: [
      { agents: 2, solved: 9, runs: 10 },
      { agents: 4, solved: 19, runs: 20 },
      { agents: 8, solved: 0, runs: 10 },
    ],
  },
  {
    steps: 16,
    teams: [
      { agents: 4, solved: 20, runs: 20 },
      { agents: 8, solved: 19, runs: 20 },
      { agents: 16, solved: 30, runs: 30 },
    ],
  },
];

const codingCases = CODING_TEAMS.map(
  ({ steps, teams }): Experiment => ({
    ...common,
    id: `CODING-${steps}-steps`,
    scenario: {
      model: 'Claude Sonnet 4.6',
      steps,
      points: teams.map(({ agents, solved, runs }) => `${agents} agents (${solved} of ${runs} runs)`),
    },
    metric: 'chains of functions solved by coding agents that share files (%)',
    expected: teams.map(({ solved, runs }) => Number(((100 * solved) / runs).toFixed(1))),
    // Each measured rate rests on 10 to 60 runs.
    tol: { type: 'abs', value: 15 },
    source: 'Destefanis and Aste, arXiv:2608.16801 (giuseppedestefanis/when-agents-coordinate, CC BY 4.0)',
    run({ seed }) {
      const environment = { shape: 'chain', steps, limit: CODING_TASKS };
      const scenarios = teams.map(({ agents }) =>
        scenarioOf(agents, environment, { id: 'decentralized' }, seed),
      );
      return {
        ...measureAll(scenarios, 'environment.allRight'),
        reps: CODING_TASKS,
        reading:
          'A Decentralized team with the default losses at handoffs, and no other errors. The real agents wrote their steps side by side and could ask each other, which the model lacks. Its defaults do not describe such teams.',
      };
    },
  }),
);

export const handoffCases: readonly Experiment[] = [...relayCases, ...codingCases];
