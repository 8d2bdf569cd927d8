/** The model of repeated attempts against the recorded votes, cascades and debates of real LLMs. */
import type { JsonObject } from '../../../engine/contract/values.ts';
import { presets } from '../../../engine/modules/environments/workloads/attempts/presets.ts';
import { defaultScenario, readAtVerdict } from '../simulation.ts';
import type { Experiment } from '../types.ts';

const TASKS = 10_000;
const common = { family: 'attempts', how: 'engine', kind: 'published' } as const;

const scenarioOf = (agents: number, environment: JsonObject, strategy: string, seed: number): JsonObject => ({
  ...defaultScenario,
  seed,
  agents,
  environment: { id: 'attempts', limit: TASKS, ...environment },
  architecture: { id: 'sampling', strategy },
});

const measureSuccess = (scenario: JsonObject) => readAtVerdict(scenario, 'environment.success');

const RECORDS: Record<string, string> = {
  gpqa: 'Best-of-Infinity, recorded attempts on GPQA (jkomiyama/BoInf-code-publish)',
  aime: 'Best-of-Infinity, recorded attempts on AIME 2024 (jkomiyama/BoInf-code-publish)',
  cruxeval: 'CRUXEval, recorded output predictions (crux-eval/crux-eval.github.io)',
  mmlu: 'Liu et al., DyLAN, arXiv:2310.02170, recorded debates on MMLU (SALT-NLP/DyLAN)',
};

const voteCases = Object.entries(presets).flatMap(([preset, { sizes, ...models }]) =>
  (['cheap', 'strong'] as const).flatMap((model): Experiment[] => {
    const real = models[model];
    const voters = sizes[sizes.length - 1];
    if (!real) return [];
    return [
      {
        ...common,
        id: `ATTEMPTS-vote-${preset}-${model}`,
        scenario: { model: real.name, voters },
        metric: 'tasks solved by a plurality vote (%)',
        expected: real.vote[sizes.length - 1],
        tol: { type: 'abs', value: 3 },
        source: RECORDS[preset],
        run({ seed }) {
          const scenario = scenarioOf(voters, { preset, model }, 'vote', seed);
          const reading =
            'The preset’s numbers come from single attempts and pairs in the same records, not from votes.';
          return { ...measureSuccess(scenario), reps: TASKS, reading };
        },
      },
    ];
  }),
);

/** Percent solved if the strong model answers whenever two cheap attempts differ, over all recorded pairs. */
const CASCADES = { gpqa: 71.8, aime: 90.3, cruxeval: 71.9 };

const cascadeCases = Object.entries(CASCADES).map(
  ([preset, expected]): Experiment => ({
    ...common,
    id: `ATTEMPTS-cascade-${preset}`,
    scenario: { cheap_attempts: 2, strong_attempts: 1 },
    metric: 'tasks solved by a cascade (%)',
    expected,
    tol: { type: 'abs', value: 3 },
    source: RECORDS[preset],
    run({ seed }) {
      const scenario = scenarioOf(3, { preset }, 'cascade', seed);
      const reading =
        'The reference replays the cascade on the recorded attempts, which were made separately.';
      return { ...measureSuccess(scenario), reps: TASKS, reading };
    },
  }),
);

/** Percent solved by the vote before and after one round of debate. Seven agents had other tasks. */
const DEBATES = [
  { agents: 2, before: 67.07, after: 68.39 },
  { agents: 3, before: 69.27, after: 69.55 },
  { agents: 4, before: 69.61, after: 70.79 },
  { agents: 7, before: 76.71, after: 77.47 },
];

const debateCases = DEBATES.map(
  ({ agents, before, after }): Experiment => ({
    ...common,
    id: `ATTEMPTS-debate-${agents}`,
    kind: 'fitted',
    scenario: { model: 'GPT-3.5', agents },
    metric: 'points that one round of debate adds to a vote',
    expected: Number((after - before).toFixed(2)),
    tol: { type: 'abs', value: 1 },
    source: RECORDS.mmlu,
    run({ seed }) {
      const [vote, debate] = ['vote', 'debate'].map((strategy) =>
        scenarioOf(agents, { preset: 'mmlu' }, strategy, seed),
      );
      return {
        value: measureSuccess(debate).value - measureSuccess(vote).value,
        reps: TASKS,
        scenario: debate,
        reading: `The recorded vote went from ${before}% to ${after}%. The persuasiveness of a correct answer was fitted to these four debates, so this is no independent test.`,
      };
    },
  }),
);

export const attemptCases: readonly Experiment[] = [...voteCases, ...cascadeCases, ...debateCases];
