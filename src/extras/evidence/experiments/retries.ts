/** A workflow's retries against their closed form, and against what real LLMs mended. */
import { plainScenario } from '../../../engine/contract/demo.ts';
import { params } from '../../../engine/modules/environments/workloads/workflow/params.ts';
import { readAtVerdict } from '../simulation.ts';
import type { Experiment, Outcome } from '../types.ts';

const RUNS = 10_000;
const RETRIES = 4;
const common = { family: 'attempts', how: 'engine', metric: 'tasks right after four retries (%)' } as const;

/** One worker under a perfect check. */
function measureSuccess(accuracy: number, retrySuccess: number, seed: number): Outcome {
  const nodes = {
    start: { next: [{ to: ['Worker'] }] },
    Worker: { accuracy, seconds: 1, next: [{ to: ['Tests'] }] },
    Tests: {
      check: { catches: 1, falseRejections: 0 },
      next: [{ to: ['Worker'], ifRejected: true, atMost: RETRIES }, { to: ['end'] }],
    },
  };
  const environment = {
    id: 'workflow',
    pattern: 'custom',
    graph: JSON.stringify({ nodes }),
    retrySuccess,
    limit: RUNS,
  };
  return {
    ...readAtVerdict({ ...plainScenario, seed, agents: 1, environment }, 'environment.success'),
    reps: RUNS,
  };
}

const REFLEXION = 'Shinn et al., Reflexion, recorded trials (noahshinn/reflexion)';

/** `solved` counts the tasks that were right within one, two and five attempts. */
const RECORDS = [
  {
    id: 'mbpp',
    name: 'Llama 4 Scout on MBPP',
    tasks: 257,
    solved: [168, 199, 214],
    source: 'Recorded code repair (Johin2/iterative-code-repair)',
  },
  { id: 'alfworld', name: 'Reflexion on ALFWorld', tasks: 134, solved: [84, 103, 117], source: REFLEXION },
  {
    id: 'hotpotqa',
    name: 'Reflexion on HotpotQA, no context',
    tasks: 100,
    solved: [32, 37, 40],
    source: REFLEXION,
  },
];

const recordedCases = RECORDS.flatMap(({ id, name, tasks, solved: [first, second, last], source }) => {
  const accuracy = first / tasks;
  const measured = (second - first) / (tasks - first) / accuracy;
  return Object.entries({ default: params.retrySuccess.default, measured }).map(
    ([origin, retrySuccess]): Experiment => ({
      ...common,
      id: `RETRIES-${id}-${origin}`,
      kind: 'fitted',
      scenario: { model: name, retry_success: origin },
      expected: Number(((100 * last) / tasks).toFixed(2)),
      tol: { type: 'abs', value: 3 },
      source,
      run: ({ seed }) => ({
        ...measureSuccess(accuracy, retrySuccess, seed),
        reading: `The record’s first retry gives a Retry success of ${measured.toFixed(2)}×, and this run has ${retrySuccess.toFixed(2)}×. The rule’s form and default were chosen with these records in view. No default is accurate, so measure your own.`,
      }),
    }),
  );
});

const closedForm: Experiment = {
  ...common,
  id: 'RETRIES-rule',
  kind: 'closed form',
  scenario: { accuracy: 0.6, retry_success: 0.5 },
  expected: 80.19,
  // Four standard errors of independent runs.
  tol: { type: 'abs', value: 1.6 },
  source: 'Accuracy a and retry success r under a perfect check: 1 − (1 − a)·∏(1 − r·a/k)',
  run: ({ seed }) => measureSuccess(0.6, 0.5, seed),
};

export const retryCases: readonly Experiment[] = [closedForm, ...recordedCases];
