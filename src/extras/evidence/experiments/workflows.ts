/** The time of simulated workflows against closed forms. */
import { plainScenario } from '../../../engine/contract/demo.ts';
import type { Value } from '../../../engine/contract/params.ts';
import type { WorkflowNode } from '../../../engine/contract/workflow.ts';
import { metricValues } from '../../../engine/kernel/outcome.ts';
import type { Experiment } from '../types.ts';
import { runFor } from '../simulation.ts';

const RUNS = 5000;
/** The 4th and 16th harmonic numbers. */
const [H4, H16] = [25 / 12, 2_436_559 / 720_720];

interface ClosedForm {
  id: string;
  /** The workflow's only node, which is called "call". */
  node: WorkflowNode;
  width: number;
  values: Record<string, Value>;
  expected: number;
  source: string;
}

const fanOut = { copies: 'width', seconds: 1, input: 1000 } as const;

const closedForms: readonly ClosedForm[] = [
  {
    id: 'slowest',
    node: fanOut,
    width: 16,
    values: { variation: 1 },
    expected: H16,
    source: 'The maximum of N exponential times of mean m: m·H(N)',
  },
  {
    id: 'slots',
    node: fanOut,
    width: 16,
    values: { variation: 1, concurrency: 4 },
    expected: 12 / 4 + H4,
    source: 'N exponential times of mean m on c slots: m·((N − c)/c + H(c))',
  },
  {
    id: 'bucket',
    node: fanOut,
    width: 16,
    values: { tokensPerMinute: 120_000, burst: 5000 },
    expected: (16_000 - 5000) / 2000 + 1,
    source: 'K tokens through a bucket of size B and rate r: the last call starts at (K − B)/r',
  },
  {
    id: 'loop',
    node: { seconds: 1, next: [{ to: ['call'], p: 0.5, atMost: 3 }, { to: ['end'] }] },
    width: 1,
    values: {},
    expected: (1 - 1 / 16) / (1 - 0.5),
    source: 'A loop with probability p and at most k passes: (1 − pᵏ)/(1 − p)',
  },
];

export const workflowCases: readonly Experiment[] = closedForms.map(
  ({ id, node, width, values, expected, source }) => ({
    id: `WORKFLOW-${id}`,
    family: 'tasks',
    how: 'engine',
    kind: 'closed form',
    scenario: { width, ...values },
    metric: 'mean time of a workflow of 1 s calls (s)',
    expected: Number(expected.toFixed(4)),
    // Four standard errors of the noisiest case.
    tol: { type: 'rel', value: 0.03 },
    source,
    run({ seed }) {
      const graph = JSON.stringify({ nodes: { start: { next: [{ to: ['call'] }] }, call: node } });
      const environment = { id: 'workflow', pattern: 'custom', graph, limit: RUNS, ...values };
      const scenario = { ...plainScenario, seed, agents: width, environment };
      const world = runFor(scenario, 1e6);
      return { value: metricValues(world)['environment.seconds'], reps: RUNS, scenario };
    },
  }),
);
