import { describe, expect, it } from 'vitest';
import { teamTasks } from '../../../src/content/measuredTeams/tasks.ts';
import { type ChoiceRule, findAdjustments } from '../../../src/app/lessons/store/adjustments.ts';
import { verifySolution } from '../../../src/app/lessons/results/store/verify.ts';
import { type Attempt, attemptOf } from '../../../src/app/lessons/store/challenge.ts';
import {
  applyChanges,
  type Changes,
  changesOf,
  toSolution,
  withSettings,
} from '../../../src/app/lessons/store/changes.ts';
import { stageChoices } from '../../../src/app/share/store/choices.ts';
import type { PlaygroundDocument, RunSpec } from '../../../src/content/schema/document.ts';
import { loadLink } from '../../../src/document/links/load.ts';
import { MODEL_REVISION } from '../../../src/document/links/savedFile.ts';
import { defaultExample } from '../../../src/content/examples/index.ts';
import { loadLesson } from '../../../src/teaching/lessons/load.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import {
  findParameter,
  keepRangeOrdered,
  modulesOf,
  parametersOf,
  withValue,
} from '../../../src/document/parameters.ts';
import { chooseModule } from '../../../src/worker/playground/chooseModule.ts';
import { chooseAsFormerly } from '../../../src/worker/playground/formerChoice.ts';
import { catalog } from '../../helpers/demos.ts';
import { challengeOf } from './helpers.ts';

const challenge = {
  seconds: 10,
  goals: [{ label: 'Agents', kind: 'parameter' as const, id: 'agents', atMost: 1 }],
};
const teams = loadLink('team-designs').document;
const hidden = defaultExample.document;
const gossip = challengeOf('gossip').playground!;

const rules = { chooseModule, chooseAsFormerly };
const adjust = ({ scenario }: RunSpec, set: Changes['set'], rule: ChoiceRule = 'chooseModule') =>
  findAdjustments(catalog, scenario, set, (...choice) => rules[rule](...choice, challenge.seconds));

/** The run that the teacher's page simulates for a handed-in solution. */
async function regrade(controls: string[] | undefined, playground: PlaygroundDocument, solution: Changes) {
  let graded: Attempt | undefined;
  const runners = {
    findAdjustments: (_: unknown, start: RunSpec, set: Changes['set'], rule: ChoiceRule) =>
      adjust(start, set, rule),
    meetsGoals: async (_: unknown, attempt: Attempt) => Boolean((graded = attempt)),
    passesCheck: async () => false,
  };
  const step = { title: 'Step', playground, controls, challenge };
  await verifySolution(step, { solution }, MODEL_REVISION, runners, new AbortController().signal);
  return graded;
}

/** Presses Check with this run on screen, and makes sure that the teacher grades the same. */
async function check(
  controls: string[] | undefined,
  start: PlaygroundDocument,
  scenario: Scenario,
  added: Command[] = [],
) {
  const step = { controls };
  const attempt = attemptOf(start, { scenario, commands: [...start.commands, ...added] });
  const adjustments = await adjust(start, changesOf(step, start, attempt).set);
  const changes = changesOf(step, start, attempt, adjustments);
  const checked = applyChanges(step, start, changes, adjustments);
  expect(await regrade(controls, start, JSON.parse(JSON.stringify(changes)))).toEqual(checked);
  return { ...checked, changes };
}

describe('Check grades what a control has set', () => {
  it.each(teamTasks)('the preset $label', async ({ set }) => {
    const chosen = withSettings(teams.scenario, set);
    expect((await check(['presets'], teams, chosen)).scenario).toEqual(chosen);
    expect((await check(['agents'], teams, chosen)).scenario).toEqual(teams.scenario);
  });

  it.each([teams, hidden])('every parameter that the editor offers for $example', async (start) => {
    const offered = stageChoices({ playground: start }, catalog)!.controls;
    const paths = offered
      .map(({ id }) => id)
      .filter((id) => id === 'seed' || findParameter(catalog, start.scenario, id));
    expect(paths.length).toBeGreaterThan(20);
    for (const path of paths) {
      const chosen = withValue(start.scenario, path, 'changed');
      expect((await check([path], start, chosen)).scenario).toEqual(chosen);
    }
  });

  it('the slider of an obstacle, and the limit of a row', async () => {
    const { obstacles = [], rows = [] } = hidden.display ?? {};
    const obstacle = obstacles.find(({ amount }) => amount)!;
    for (const [control, path] of [
      [obstacle.path, obstacle.amount!.path],
      [rows[0].id, rows[0].limit!.path],
    ]) {
      const chosen = withValue(hidden.scenario, path, 3);
      expect((await check([control], hidden, chosen)).scenario).toEqual(chosen);
      expect((await check(['seed'], hidden, chosen)).scenario).toEqual(hidden.scenario);
    }
  });

  it('a switch, whose own action is not counted as the learner’s', async () => {
    const { path, on = true, action } = hidden.display!.obstacles!.find((one) => one.action)!;
    const flipped: Command[] = [
      { time: 3, do: 'set', path, value: on },
      { time: 3, ...action! },
    ];
    expect(await check([path], hidden, hidden.scenario, flipped)).toMatchObject({
      scenario: withValue(hidden.scenario, path, on),
      actions: [],
    });
  });

  it('one end of a range, which pushes the other', async () => {
    const start = loadLink('raft').document;
    const { path } = modulesOf(catalog, start.scenario)
      .flatMap(parametersOf)
      .find(({ param }) => param.kind === 'number' && param.atMost)!;
    const set = keepRangeOrdered(catalog, start.scenario, path, 5);
    expect(Object.keys(set)).toHaveLength(2);
    const chosen = withSettings(start.scenario, set);
    expect((await check([path], start, chosen)).scenario).toEqual(chosen);
  });

  it.each([
    ['protocol', 'flooding', ['protocol']],
    ['faults', 'garbled', ['faults']],
    ['protocol', 'swim', ['protocol', 'faults']],
    ['remedies', 'checksum', ['remedies', 'faults']],
  ] as const)('the picker of %s with %s, and what was fitted to that', async (family, id, changed) => {
    const chosen = chooseModule(gossip.scenario, family, id, challenge.seconds);
    const { scenario, changes } = await check([family], gossip, chosen);
    expect(scenario).toEqual(chosen);
    expect(Object.keys(changes.set)).toEqual(expect.arrayContaining([...changed]));
  });
});

it.each([
  ['topology', 'raft', { topology: { id: 'stochastic-block' }, agents: 24 }],
  [
    'architecture',
    'gossip',
    {
      architecture: { id: 'centralized' },
      agents: 6,
      network: { id: 'constant', meanSeconds: 0.01, loss: 0 },
      environment: { id: 'tasks', arrivals: 'one', steps: 6, parallelShare: 0.6 },
    },
  ],
  [
    'protocol',
    'gossip',
    {
      protocol: { id: 'raft' },
      agents: 5,
      network: { id: 'constant', meanSeconds: 0.015, loss: 0 },
      environment: { id: 'records', rate: 10, keys: 3, writeShare: 0.7 },
    },
  ],
])('a solution from 0.16 is graded with what its menu of %s fitted to it', async (family, example, set) => {
  const start = loadLink(example).document;
  const graded = await regrade([family], start, { set, actions: [] });
  expect(graded?.scenario).toEqual(withSettings(start.scenario, set));
  expect(
    (await regrade([family], start, { set: { ...set, agents: 2 }, actions: [] }))?.scenario.agents,
  ).not.toBe(2);
});

it('a handed-in file gets no value that the menu or the chosen module would not give', async () => {
  const easy = { set: { 'environment.difficulty': 0 }, actions: [] };
  expect((await regrade(['presets'], teams, easy))?.scenario).toEqual(teams.scenario);
  const small = { set: { protocol: { id: 'flooding' }, agents: 2 }, actions: [] };
  expect((await regrade(['protocol'], gossip, small))?.scenario.agents).toBe(gossip.scenario.agents);
});

it.each([[['protocol']], [undefined]])(
  'a solution recorded with the controls %j can be loaded',
  async (controls) => {
    const { changes } = await check(
      controls,
      gossip,
      chooseModule(gossip.scenario, 'protocol', 'flooding', 10),
    );
    const solution = toSolution(changes);
    const steps = [{ title: 'Step', playground: gossip, controls, challenge: { ...challenge, solution } }];
    const { lesson } = loadLesson(
      JSON.parse(JSON.stringify({ format: 'murmuration-lesson', version: 1, title: 'Lesson', steps })),
    );
    expect(lesson.steps[0].challenge?.solution?.set).toMatchObject({ protocol: { id: 'flooding' } });
  },
);
