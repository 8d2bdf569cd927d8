/** The edits of the table of roles, from a pasted chart to a workflow with rates. */
import { describe, expect, it } from 'vitest';
import {
  canRemove,
  withName,
  withoutStep,
  withStepAfter,
} from '../../../src/app/playground/editors/roles/store/chain.ts';
import {
  withAccuracy,
  withCheckRates,
  withTypedRate,
} from '../../../src/app/playground/editors/roles/store/rates.ts';
import { strongModelExamples } from '../../../src/content/examples/strongModel.ts';
import type { Workflow } from '../../../src/engine/contract/workflow.ts';
import { rateOf } from '../../../src/engine/contract/workflowRates.ts';
import { planWorkflow } from '../../../src/engine/modules/environments/workloads/workflow/plan.ts';
import { keepValues } from '../../../src/input/workflow/keptValues.ts';
import { withModelsOf } from '../../../src/input/workflow/nodeKinds.ts';
import { openFile } from '../../../src/worker/playground/openFile.ts';
import { simulate } from '../../engine/modules/environments/workloads/workflow/helpers.ts';
import { importWorkflow, listPaths, warningsOf } from '../../input/flowchartHelpers.ts';
import { choiceOf, choose, fieldOf } from './roleHelpers.ts';

const TEAM = 'flowchart LR\nPlanner --> Worker["Worker ×N"] --> Reviewer';
const check = { catches: 0.8, falseRejections: 0.1 };

/** As it is stored, and accepted by the engine. */
const stored = (workflow: Workflow): Workflow => planWorkflow(JSON.parse(JSON.stringify(workflow))).workflow;
const team = importWorkflow(TEAM);
const LOOPED = `${TEAM}\nReviewer -->|no| Worker\nReviewer -->|yes| Done([Done])`;
const looped = importWorkflow(LOOPED);
const [, , WORKER] = Object.keys(team.nodes);
const checked = choose(
  withCheckRates(team, 'Reviewer', check),
  'Reviewer',
  'Arrow for rejections',
  `A new one, back to ${WORKER}`,
  false,
);
const rejectionOf = ({ nodes }: Workflow, name: string) =>
  nodes[name].next?.find(({ ifRejected }) => ifRejected);

describe('a typed rate', () => {
  it('serves both models until the other is given, and is absent once both are cleared', () => {
    const strong = withTypedRate(undefined, 'accuracy', 'strong', '70');
    expect(rateOf(strong ?? 0, 'cheap')).toBe(0.7);
    expect(withTypedRate(strong, 'accuracy', 'cheap', '40 %')).toEqual({ cheap: 0.4, strong: 0.7 });
    expect(withTypedRate(strong, 'accuracy', 'cheap', '0')).toEqual({ cheap: 0, strong: 0.7 });
    expect(withTypedRate(strong, 'accuracy', 'strong', '')).toBeUndefined();
  });

  it.each([
    ['120', 'a percentage from 0 to 100'],
    ['most', 'a percentage from 0 to 100'],
    ['0.9', '90% or 0.9%'],
  ])('is refused as "%s"', (text, expected) => {
    expect(() => withTypedRate(undefined, 'catches', 'cheap', text)).toThrow(
      `Catches: "${text}"; expected ${expected}`,
    );
  });
});

describe('a check', () => {
  it('waits for both of its rates', () => {
    const half = stored(withCheckRates(team, 'Reviewer', { catches: 0 }));
    expect(half.nodes.Reviewer.draftCheck).toEqual({ catches: 0 });
    expect(half.nodes.Reviewer.check).toBeUndefined();
    expect(stored(withCheckRates(half, 'Reviewer', check)).nodes.Reviewer.draftCheck).toBeUndefined();
    expect(stored(withCheckRates(half, 'Reviewer', {})).nodes.Reviewer.draftCheck).toBeUndefined();
  });

  it('sends work further back once the step that redid it is removed', () => {
    expect(rejectionOf(stored(withoutStep(checked, WORKER)), 'Reviewer')?.to).toEqual(['Planner']);
  });
});

it('divides a job’s time and output among its copies, and gives them back', () => {
  const divided = fieldOf(choose(team, WORKER, 'Copies', 'Divide one job'), WORKER, 'Time of the job').set(
    '1 min',
  );
  expect(divided.nodes[WORKER]).toMatchObject({
    input: 1000,
    output: { per: { '1/width': 300 } },
    seconds: { per: { '1/width': 60 } },
  });
  expect(fieldOf(choose(divided, WORKER, 'Copies', 'Vote'), WORKER, 'Time').text).toBe('60');
});

it('guesses that a node which joins copies reads them, says so, and has a switch for it', () => {
  const READS = 'Reads its predecessors’ output';
  expect(team.nodes.Reviewer.input).toEqual({ base: 1000, per: { [`${WORKER}.output`]: 1 } });
  expect(warningsOf(TEAM)).toContain('read the output of all the copies before it: Reviewer.');
  expect(choiceOf(team, WORKER, READS).chosen).toEqual(['No']);
  expect(choose(team, 'Reviewer', READS, 'No').nodes.Reviewer.input).toEqual({ base: 1000, per: {} });
});

it('adds, renames and removes a step of a chain', () => {
  const longer = stored(
    withName(withName(withStepAfter(checked, 'Reviewer'), 'Step 4', 'Editor'), WORKER, 'Coder'),
  );
  expect(longer.nodes.Reviewer).toMatchObject({
    input: { per: { 'Coder.output': 1 } },
    next: [{ to: ['Coder'] }, { to: ['Editor'] }],
  });
  expect(listPaths(stored(withoutStep(withoutStep(longer, 'Reviewer'), 'Planner')))).toEqual([
    'Coder Editor',
  ]);
  expect(() => withName(longer, 'Editor', 'Coder')).toThrow('not in use');
  expect(() => withName(longer, 'Editor', ' ')).toThrow('Name: ""; expected 1 to 60 characters');
  expect(canRemove(importWorkflow('flowchart LR\nn{n} --> a & b'), 'n')).toBe(false);
});

it('keeps the values of nodes that a new chart names alike', () => {
  const rated = withCheckRates(
    withAccuracy(fieldOf(team, 'Planner', 'Time').set('9'), 'Planner', 0.9),
    'Reviewer',
    check,
  );
  const { workflow, kept } = keepValues(importWorkflow(`${TEAM} --> Writer`), rated);
  expect(kept).toEqual(['Planner', 'Reviewer']);
  expect(stored(workflow).nodes).toMatchObject({
    Planner: { seconds: 9, accuracy: 0.9 },
    Reviewer: { check, next: [{ to: ['Writer'] }] },
  });
});

describe('a second paste of the same chart', () => {
  const repeats = `To ${WORKER} at most`;
  const paste = (chart: string, before: Workflow) =>
    stored(keepValues(importWorkflow(chart), stored(before)).workflow);

  it.each([TEAM, LOOPED])('leaves a divided job, its repeats and what is read as they were', (chart) => {
    let edited = choose(importWorkflow(chart), WORKER, 'Copies', 'Divide one job');
    edited = withCheckRates(withAccuracy(edited, WORKER, 0.6), 'Reviewer', check);
    if (chart === TEAM)
      edited = choose(edited, 'Reviewer', 'Arrow for rejections', `A new one, back to ${WORKER}`, false);
    edited = fieldOf(edited, 'Reviewer', repeats).set('5');
    edited = choose(edited, 'Reviewer', 'Reads its predecessors’ output', 'No');
    const { nodes } = paste(chart, edited);
    for (const name of [WORKER, 'Reviewer']) {
      const { assumed: _assumed, ...values } = stored(edited).nodes[name];
      expect(nodes[name]).toEqual({ ...values, assumed: nodes[name].assumed });
    }
  });

  it('keeps a typed probability, unless the chart now states one', () => {
    const edited = fieldOf(looped, 'Reviewer', `To ${WORKER}`).set('10');
    const chanceIn = (chart: string) => fieldOf(paste(chart, edited), 'Reviewer', `To ${WORKER}`).text;
    expect(chanceIn(LOOPED)).toBe('10');
    expect(chanceIn(LOOPED.replace('|no|', '|30%|').replace('|yes|', '|70%|'))).toBe('30');
  });
});

describe('a chart that is pasted over the open workflow', () => {
  const CHART =
    'flowchart LR\nPlanner --> Worker --> Reviewer\nReviewer -->|no| Worker\nReviewer -->|yes| Done([Done])';
  const { scenario } = strongModelExamples[0].document;
  const example = withModelsOf(JSON.parse(String(scenario.environment.graph)), 'workers');
  async function paste(chart: string, before: Workflow, settings = {}, exampleId?: string) {
    const environment = { ...scenario.environment, graph: JSON.stringify(before), ...settings };
    const opened = await openFile(
      new File([chart], 'chart'),
      { ...scenario, environment },
      '',
      {},
      exampleId,
    );
    if ('document' in opened) throw new Error('The chart was read as a saved document');
    const { graph, ...others } = opened.scenario.environment;
    return {
      nodes: stored(JSON.parse(String(graph))).nodes,
      settings: others,
      report: opened.report.warnings[0],
    };
  }

  it('keeps only what the user has changed in an example', async () => {
    let edited = withAccuracy(example, 'Worker', { cheap: 0.4, strong: 0.8 });
    edited = withCheckRates(edited, 'Reviewer', {
      ...example.nodes.Reviewer.check,
      catches: { cheap: 0.5, strong: 0.95 },
    });
    const { nodes, settings, report } = await paste(CHART, edited, { strongPrice: 10 }, 'strong-model');
    expect(nodes.Planner).toEqual(importWorkflow(CHART).nodes.Planner);
    expect(nodes.Worker).toMatchObject({ work: 'total', copies: 'width', model: 'strong' });
    expect(nodes.Worker.accuracy).toEqual({ strong: 0.8 });
    expect(nodes.Worker.assumed).toContain('seconds');
    expect(nodes.Reviewer.check).toBeUndefined();
    expect(nodes.Reviewer.draftCheck).toEqual({ catches: { cheap: 0.5 } });
    expect(settings).toEqual({ id: 'workflow', pattern: 'custom', strongPrice: 10 });
    expect(report).toBe('Kept your values for: Worker, Reviewer.');
  });

  it('does not take the rates of an example’s renamed node for the user’s', async () => {
    const chart = CHART.replaceAll('Worker', 'Coder');
    const { nodes } = await paste(chart, withName(example, 'Worker', 'Coder'), {}, 'strong-model');
    expect(nodes.Coder.accuracy).toBeUndefined();
  });

  it('keeps the user’s own rates where they equal an example’s, and the models of "strongFor"', async () => {
    const { nodes, settings } = await paste(CHART, example, { strongFor: 'both' });
    expect(nodes.Planner.accuracy).toEqual(example.nodes.Planner.accuracy);
    expect(Object.keys(nodes).filter((name) => nodes[name].model === 'strong')).toEqual([
      'Planner',
      'Reviewer',
    ]);
    expect(settings.strongFor).toBeUndefined();
  });
});

it('gives a review loop with one rate the runs of a loop without any', () => {
  const rated = withAccuracy(looped, WORKER, 0.6);
  const runsOf = (workflow: Workflow) => simulate(stored(workflow), {}, 50);
  const half = withCheckRates(rated, 'Reviewer', { catches: 0.8 });
  const cleared = withCheckRates(withCheckRates(rated, 'Reviewer', check), 'Reviewer', { catches: 0.8 });
  expect(runsOf(half)).toEqual(runsOf(rated));
  expect(runsOf(cleared)).toEqual(runsOf(rated));
});
