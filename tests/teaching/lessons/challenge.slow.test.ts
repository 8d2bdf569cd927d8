import { expect, it } from 'vitest';
import type { Command } from '../../../src/engine/contract/command.ts';
import { type Runners, verifySolution } from '../../../src/app/lessons/results/store/verify.ts';
import { MODEL_REVISION } from '../../../src/document/links/savedFile.ts';
import type { Goal, Solution } from '../../../src/teaching/lessons/lesson.ts';
import { attemptOf } from '../../../src/app/lessons/store/challenge.ts';
import { gossip as scenario } from '../../app/session/helpers.ts';
import { challengeOf, check, crash, probe } from './helpers.ts';

const setFanout = (time: number, value: number): Command => ({
  time,
  do: 'set',
  path: 'protocol.fanout',
  value,
});

it('applies a slider from time 0, whenever it was moved', async () => {
  const step = challengeOf('gossip');
  const { goals } = await check(step, { commands: [setFanout(3, 5), setFanout(9, 2)] });
  expect(goals[1].value).toBe(probe(step).read('world.sent', { set: { 'protocol.fanout': 2 } }));
});

it.each(['learning', 'microservices', 'consensus', 'robustness'])(
  'measures the goals of %s as the run with its charts does',
  async (id) => {
    const step = challengeOf(id);
    const { solution } = step.challenge ?? {};
    expect(await check(step, solution)).toEqual(await check(step, solution, true));
  },
);

it('takes the steps of agents that are still learning for a lower bound only', async () => {
  const step = challengeOf('learning');
  const steps: Goal = { label: 'Steps', kind: 'metric', id: 'environment.stepsToKnow' };
  const goals = [
    { ...steps, atMost: 1e6 },
    { ...steps, atLeast: 1 },
  ];
  const result = await check({ ...step, challenge: { ...step.challenge, seconds: 2, goals } });
  expect(result.goals.map(({ isMet }) => isMet)).toEqual([false, true]);
});

it('lets a debate’s cost meet no upper limit, unless the solution is of an earlier revision', async () => {
  const cost: Goal = { label: 'Cost', kind: 'metric', id: 'environment.cost' };
  const challenge = {
    seconds: 600,
    goals: [
      { ...cost, atMost: 1000 },
      { ...cost, atLeast: 1 },
    ],
  };
  const step = { ...challengeOf('attempts'), challenge };
  const set = { 'architecture.strategy': 'debate' };
  const met = async (changes: Solution) => (await check(step, changes)).goals.map(({ isMet }) => isMet);
  expect(await met({})).toEqual([true, true]);
  expect(await met({ set })).toEqual([false, true]);

  const runners: Runners = {
    findAdjustments: async () => ({}),
    meetsGoals: async (checked) => (await check({ ...step, challenge: checked }, { set })).isSolved,
    passesCheck: async () => false,
  };
  const verify = (revision: number) =>
    verifySolution(step, { solution: { set, actions: [] } }, revision, runners, new AbortController().signal);
  expect(await verify(8)).toEqual({ outcome: 'verified' });
  expect(await verify(MODEL_REVISION)).toEqual({ outcome: 'failed' });
});

it('keeps the faults of a step after Reset, without counting them as actions', () => {
  const attempt = attemptOf({ scenario, commands: crash(2, 0) }, { scenario, commands: crash(1, 3) });
  expect(attempt.commands).toEqual([...crash(1, 3), ...crash(2, 0)]);
  expect(attempt.actions).toEqual(crash(1, 3));
});

it('lets the learner override a slider change that the author captured', () => {
  const start = { scenario, commands: [setFanout(1, 4)] };
  expect(attemptOf(start, start).commands).toEqual(start.commands);
  const attempt = attemptOf(start, { scenario, commands: [...start.commands, setFanout(5, 2)] });
  expect(attempt).toMatchObject({ scenario: { protocol: { fanout: 2 } }, commands: [] });
});

it('does not accept other actions in place of the counted ones', async () => {
  const commands = [0, 1, 2].map((agent): Command => ({ time: 0.6, do: 'isolate', agent }));
  const result = await check(challengeOf('consensus'), { commands });
  expect(result.goals.map(({ isMet }) => isMet)).toEqual([true, true]);
  expect(result).toMatchObject({ isSolved: false, problem: expect.stringContaining('not “isolate”') });
});

it('says so when actions came too late', async () => {
  const result = await check(challengeOf('consensus'), { commands: crash(4, 0, 1, 2) });
  expect(result).toMatchObject({ isSolved: false, problem: expect.stringContaining('before 3 s') });
});

it('does not count a metric without a value as met', async () => {
  const goals: Goal[] = [{ label: 'Time', kind: 'metric', id: 'environment.allKnow', atMost: 100 }];
  const result = await check({ ...challengeOf('gossip'), challenge: { seconds: 2, goals } });
  expect(result.goals).toEqual([{ value: Number.NaN, isMet: false }]);
});
