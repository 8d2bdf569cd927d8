import { expect, it, vi } from 'vitest';
import type { Task } from '../../../../../src/engine/contract/task.ts';
import { WORKING } from '../../../../../src/engine/contract/work.ts';
import type { PoolState } from '../../../../../src/engine/modules/architectures/teams/pool.ts';
import type { TeamState } from '../../../../../src/engine/modules/architectures/teams/shared/defineTeam.ts';
import { record } from '../../../../../src/engine/open.ts';
import { expectBinomial, expectShare, openLayer } from '../../../../helpers/layers.ts';
import { openTeam, runToEnd, teamScenario } from '../../../../helpers/teams.ts';

const easyTask = { limit: 1, shape: 'apart', difficulty: 0, spread: 0, tools: 1 };

/** Every attempt at a step, in the order of the recording. */
function listAttempts(scenario: object): { agent: number; result: number }[] {
  const { account, agent, result } = record(scenario, [], 100).activities;
  const rows = [...account.keys()].filter((row) => account[row] === WORKING);
  return rows.map((row) => ({ agent: agent[row], result: result[row] }));
}

it('a budget for each of five agents equals five times that budget for the team', () => {
  const run = (budget: number, budgetFor: string) =>
    runToEnd(
      openTeam('centralized', {
        environment: { limit: 2 },
        architecture: { budget, budgetFor, tries: 'all', tests: false },
      }),
    )['architecture.inputTokens'];
  expect(run(4, 'each')).toBe(run(20, 'team'));
  expect(run(4, 'each')).toBeGreaterThan(run(4, 'team'));
});

it.each([0.1, 0.4])('a selfish agent’s utility falls by %d per turn at full effort', (effortCost) => {
  function learnFromOneTask(cost: number) {
    const { world, state } = openLayer<TeamState>(
      'architecture',
      teamScenario('independent', {
        agents: 1,
        environment: { ...easyTask, steps: 3 },
        population: { selfish: 1 },
        architecture: { effortCost: cost, tries: 'once', overlook: 0 },
      }),
    );
    runToEnd(world);
    // Only the level of effort that it tried has a utility.
    return {
      utility: state.effort.utility.reduce((sum, value) => sum + value),
      effort: state.effort.recent[0],
    };
  }
  const { utility, effort } = learnFromOneTask(0);
  expect(effort).toBeGreaterThan(0);
  expect(learnFromOneTask(effortCost).utility).toBeCloseTo(utility - 3 * effort * effortCost, 9);
});

it('two debaters who always yield exchange their results', () => {
  function resultsAfterOneRound(yields: number, seed: number): number[] {
    const scenario = teamScenario('decentralized', {
      agents: 2,
      environment: { ...easyTask, steps: 1, difficulty: 0.6 },
      architecture: { yields, tests: false },
    });
    const { world, state } = openLayer<TeamState>('architecture', { ...scenario, seed });
    // Reading and the attempt take a second each.
    world.advance(2.1);
    return [...(state.run?.results ?? [])];
  }
  const seeds = [1, 2, 3, 4, 5, 6, 7, 8];
  const own = seeds.map((seed) => resultsAfterOneRound(0, seed));
  const exchanged = own.map((results) => results.toReversed());
  expect(exchanged).not.toEqual(own);
  expect(seeds.map((seed) => resultsAfterOneRound(1, seed))).toEqual(exchanged);
});

it.each([1, 3])('in a hybrid team, %i other workers solve a step again', (peerChecks) => {
  const attempts = listAttempts(
    teamScenario('hybrid', {
      agents: 7,
      environment: { ...easyTask, steps: 1 },
      population: { skill: 1 },
      architecture: { peerChecks, tests: false, attempts: 6, falseAlarms: 0 },
    }),
  );
  expect(new Set(attempts.map(({ agent }) => agent)).size).toBe(1 + peerChecks);
});

// 13 = 1 + 12 = 1 + 3 + 9 < 1 + 2 + 4 + 8
it.each([
  { levels: 1, fanOut: 12 },
  { levels: 2, fanOut: 3 },
  { levels: 3, fanOut: 2 },
])('the head of 13 agents in $levels levels writes to $fanOut of them', ({ levels, fanOut }) => {
  const scenario = teamScenario('hierarchy', {
    agents: 13,
    environment: { ...easyTask, steps: 12 },
    architecture: { levels, budget: 200, overlook: 0 },
  });
  const { from, to } = record(scenario, [], 100).messages;
  expect(new Set(to.filter((_, row) => from[row] === 0)).size).toBe(fanOut);
});

it.each([1, 3])('a task joins the longer of two queues only if all %i choices fall on it', (choices) => {
  const { world, state } = openLayer<PoolState>(
    'architecture',
    teamScenario('pool', { agents: 2, architecture: { dispatch: 'lines', choices } }),
  );
  const step = { needs: [], skill: 0, difficulty: 0, work: 1, tools: 1, evidence: 1 };
  const task: Task = { serial: 0, arrivedAt: 0, deadline: Infinity, value: 1, steps: [step] };
  state.agentQueues[0] = Array.from({ length: 1000 }, () => task);
  for (let serial = 1; serial <= 500; serial++) world.layer('environment')?.host.offer({ ...task, serial });
  const started = state.runs[0] ? 1 : 0;
  expectBinomial(state.agentQueues[0].length + started - 1000, 500, 0.5 ** choices);
});

it('a task prefers an idle agent to a busy one whose queue is as short', () => {
  const step = { needs: [], skill: 0, difficulty: 0, work: 1, tools: 1, evidence: 1 };
  const scenario = teamScenario('pool', { agents: 2, architecture: { dispatch: 'lines', choices: 3 } });
  const areBothBusy = Array.from({ length: 100 }, (_, seed) => {
    const { world, state } = openLayer<PoolState>('architecture', { ...scenario, seed });
    for (const serial of [1, 2])
      world
        .layer('environment')
        ?.host.offer({ serial, arrivedAt: 0, deadline: Infinity, value: 1, steps: [step] });
    return state.runs.every(Boolean);
  });
  expectBinomial(areBothBusy.filter(Boolean).length, 100, 7 / 8);
});

it('agents give a checker the same answers as a vote only if it has its own random stream', () => {
  const answersOf = (architecture: object) =>
    listAttempts({
      ...teamScenario('sampling', { architecture }),
      environment: { id: 'attempts', limit: 6 },
    });
  const checker = { strategy: 'checker', testCatches: 0.6, testAlarms: 0.4 };
  const voted = answersOf({ strategy: 'vote' });
  expect(answersOf({ ...checker, sameAnswers: true })).toEqual(voted);
  expect(answersOf({ ...checker, sameAnswers: false })).not.toEqual(voted);
});

it.each([
  { lead: 2, calls: 2 },
  { lead: 4, calls: 4 },
  { lead: 9, calls: 5 },
])('a lead of $lead takes $calls of five unanimous agents', ({ lead, calls }) => {
  const scenario = teamScenario('sampling', { architecture: { strategy: 'lead', lead } });
  const environment = { id: 'attempts', preset: 'custom', accuracy: 1, correlation: 0, limit: 1 };
  expect(listAttempts({ ...scenario, environment })).toHaveLength(calls);
});

it('reading a task and three steps cost four times the output tokens of a turn', () => {
  function countTokens(baseTokens: number): number {
    const architecture = { baseTokens, tries: 'once', tests: false, overlook: 0 };
    return runToEnd(openTeam('single', { environment: { ...easyTask, steps: 3 }, architecture }))[
      'environment.tokens'
    ];
  }
  expect(countTokens(700) - countTokens(200)).toBeCloseTo(4 * 500, 6);
});

it('an overloaded approver signs off at exponential intervals', () => {
  const scenario = teamScenario('pool', {
    environment: { ...easyTask, steps: 1, arrivals: 'poisson', meanSeconds: 1, limit: 200 },
    architecture: { signOffSeconds: 50 },
  });
  const { world, host } = openLayer('architecture', scenario);
  const times: number[] = [];
  vi.spyOn(host, 'answer').mockImplementation(() => void times.push(host.now));
  world.advance(1e5);
  const intervals = times.slice(1).map((time, i) => time - times[i]);
  expectShare(intervals, (seconds) => seconds > 50, 1 / Math.E);
});
