import { expect, it } from 'vitest';
import {
  earnRetryToken,
  mayRetry,
  spendRetryToken,
} from '../../../../src/engine/modules/architectures/services/callLimits.ts';
import {
  canAffordExtra,
  passLimits,
} from '../../../../src/engine/modules/architectures/teams/shared/limits.ts';
import { partial } from '../../../helpers/partial.ts';

it.each([
  [3, 0],
  [4, 1],
  [11, 2],
  [100, 10],
])('%i calls earn %i retries at a budget of a quarter, up to ten', (calls, retries) => {
  const [deployment, call] = partial<Parameters<typeof mayRetry>>([
    { state: { retryTokens: new Float64Array(1) }, values: { retryBudget: 0.25, retries: 1 } },
    { caller: 0, service: 0, attempt: 1 },
  ]);
  for (let i = 0; i < calls; i++) earnRetryToken(deployment, call);
  for (let i = 0; i < retries; i++) {
    expect(mayRetry(deployment, call)).toBe(true);
    spendRetryToken(deployment, call);
  }
  expect(mayRetry(deployment, call)).toBe(false);
});

it.each([
  { without: [], budget: 6000 },
  { without: [0], budget: 4000 },
  { without: [0, 1, 2], budget: 2000 },
])('a budget per agent counts those who may work, and at least one: %j', ({ without, budget }) => {
  const limits = passLimits(
    partial({
      values: { budget: 2, budgetFor: 'each' },
      run: { agentCount: 3, task: { without, deadline: 9 } },
    }),
  );
  expect(limits).toEqual({ budget, deadline: 9 });
});

// The first of three chained steps has had one attempt. Another takes 10 tokens and 2 s; a first takes 100 tokens.
it.each([
  { reason: 'two attempts at each later step', members: [0], tokens: 410, seconds: 10 },
  { reason: 'the chain that waits', members: [0, 1], tokens: 410, seconds: 2 + 2 * (2 + 1) * 3 },
  { reason: 'no overlooked step', members: [0], overlooked: [2], tokens: 210, seconds: 6 },
  { reason: 'no step behind a failed test', members: [0], hasTests: true, tokens: 10, seconds: 2 },
  {
    reason: 'the steps behind a pending test',
    members: [0, 1],
    hasTests: true,
    running: 1,
    tokens: 410,
    seconds: 6,
  },
])(
  'an extra attempt reserves for $reason',
  ({ members, overlooked = [], hasTests, running = 0, tokens, seconds }) => {
    const steps = [[], [0], [1]].map((needs) => ({ needs, work: 2 }));
    const affords = (budget: number, time: number) =>
      canAffordExtra(
        partial({
          host: { now: 1 },
          values: { hasTests, messageTurns: 1, turnSeconds: 3 },
          run: { task: { steps } },
        }),
        partial({
          members,
          overlooked,
          spent: 5,
          budget: 5 + budget,
          deadline: 1 + time,
          attemptsStarted: [1, 0, 0],
          attemptsRunning: [running, 0, 0],
          accepted: [],
        }),
        0,
        10,
        2,
        100,
      );
    expect(affords(tokens, seconds)).toBe(true);
    expect(affords(tokens - 1, seconds)).toBe(false);
    expect(affords(tokens, seconds - 0.1)).toBe(false);
  },
);
