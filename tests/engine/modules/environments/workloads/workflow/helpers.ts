import { plainScenario } from '../../../../../../src/engine/contract/demo.ts';
import type { Scenario } from '../../../../../../src/engine/contract/scenario.ts';
import type { Scene, WorkflowScene } from '../../../../../../src/engine/contract/scene.ts';
import { openWorld } from '../../../../../../src/engine/open.ts';
import { defaultsOf } from '../../../../../../src/engine/contract/params.ts';
import type { Branch, Workflow, WorkflowNode } from '../../../../../../src/engine/contract/workflow.ts';
import {
  params,
  type Settings,
} from '../../../../../../src/engine/modules/environments/workloads/workflow/params.ts';
import { planWorkflow } from '../../../../../../src/engine/modules/environments/workloads/workflow/plan.ts';
import {
  type Run,
  simulateRun,
} from '../../../../../../src/engine/modules/environments/workloads/workflow/simulate.ts';

export const to = (...targets: string[]): Branch[] => [{ to: targets }];

/** Starts at the first node, unless the nodes include a start. */
export const workflowOf = (
  nodes: Record<string, WorkflowNode>,
  schedule?: Workflow['schedule'],
): Workflow => ({
  schedule,
  nodes: { start: { next: to(Object.keys(nodes)[0]) }, ...nodes },
});

export const settingsWith = (changes: Partial<Settings>): Settings => ({
  ...defaultsOf(params),
  width: 1,
  ...changes,
});

export function simulate(workflow: Workflow, changes: Partial<Settings> = {}, count = 1): Run[] {
  const plan = planWorkflow(workflow);
  return Array.from({ length: count }, (_, serial) => simulateRun(plan, settingsWith(changes), 1, serial));
}

/** Every feature at once: a branch, a join of unequal paths, a loop, copies, a tool and failures. */
export const tangled = (schedule: Workflow['schedule'], p = 0.15): Workflow =>
  workflowOf(
    {
      plan: { seconds: 1, output: 50, next: [{ to: ['read', 'search'], p: 0.8 }, { to: ['write'] }] },
      read: {
        copies: 'width',
        input: 400,
        output: 100,
        seconds: 2,
        failure: { p, wait: 0.5 },
        next: to('write'),
      },
      search: { tool: true, seconds: 1, next: to('rank') },
      rank: { copies: 3, input: 100, seconds: 0.5, next: to('write') },
      write: {
        join: ['read', 'rank'],
        input: { per: { 'read.output': 1 } },
        seconds: 1,
        next: [{ to: ['plan'], p: 0.4, atMost: 2 }, { to: ['end'] }],
      },
    },
    schedule,
  );

export const scenarioOf = (workflow: unknown, agents: number, values = {}): Scenario => ({
  ...plainScenario,
  agents,
  environment: { id: 'workflow', pattern: 'custom', graph: JSON.stringify(workflow), ...values },
});

export function scenesAt(scenario: Scenario, time: number): [WorkflowScene, ...Scene[]] {
  const world = openWorld(scenario);
  world.advance(time);
  const [graph, ...others] = world.layers.flatMap(
    ({ module, state, host, values }) => module.scenes?.(state, host, values, 0) ?? [],
  );
  if (graph.kind !== 'workflow') throw new Error(`The first scene is a ${graph.kind}.`);
  return [graph, ...others];
}
