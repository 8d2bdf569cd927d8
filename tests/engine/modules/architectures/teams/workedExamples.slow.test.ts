import { expect, it } from 'vitest';
import { type Answer, isHandedIn } from '../../../../../src/engine/contract/task.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { voteError } from '../../../../../src/engine/modules/architectures/teams/shared/voteError.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { teamScenario } from '../../../../helpers/teams.ts';

interface Setup {
  agents?: number;
  /** The inputs of each step. By default, there are two independent steps. */
  needs?: number[][];
  deadline?: number;
  crash?: { agent: number; turn: number };
  [parameter: string]: unknown;
}

/** A turn costs 400 tokens, plus 200 for the task and for each own result; a message 100, plus 40 for each reader. */
const [READ, FIRST, SECOND, WRITE, HEAR] = [600, 600, 800, 100, 40];
const SOLO = READ + FIRST + SECOND;
const WORKER = READ + FIRST + WRITE + HEAR;
const TURN_SECONDS = 2;
const chained = [[], [0]];
const unchecked = { tests: false, falseAlarms: 0 };
const flawless = { overlook: 0, stateLoss: 0, handoffLoss: 0, testAlarms: 0, turnSeconds: TURN_SECONDS };

/** Gives flawless agents the same task twice, so that anything left over from the first shows. */
function solve(id: string, { agents = 1, needs = [[], []], deadline = Infinity, crash, ...values }: Setup) {
  const scenario = teamScenario(id, {
    agents,
    population: { skill: 1 },
    architecture: { ...flawless, ...values },
  });
  const world = openWorld({ ...scenario, environment: { id: 'requests', arrivals: 'regular', rate: 0.01 } });
  const { host } = world.layer('architecture') ?? expect.unreachable();
  const answers: Answer[] = [];
  host.answer = (answer) => void answers.push(answer);
  const steps = needs.map((inputs) => ({
    needs: inputs,
    skill: 0,
    difficulty: 0,
    work: 1,
    tools: 0,
    evidence: 1,
  }));
  for (const [serial, arrivedAt] of [0, 40].entries()) {
    world.advance(arrivedAt);
    host.offer({ serial, arrivedAt, deadline: arrivedAt + TURN_SECONDS * deadline, value: 1, steps });
    if (crash) {
      world.advance(arrivedAt + TURN_SECONDS * crash.turn);
      world.crash(crash.agent);
    }
    world.advance(arrivedAt + 39);
    if (crash) world.restart(crash.agent);
  }
  return { answers, metrics: metricValues(world) };
}

it.each<[string, Setup, Partial<Answer>, Record<string, number>?]>([
  [
    'single',
    {},
    { tokens: SOLO, turns: 3 },
    {
      inputTokens: 800,
      agentTurns: 3,
      tokensUnderstanding: READ,
      timeWork: 4,
      timeWaiting: 0,
      redundantWork: 0,
      effort: 100,
      endedByBell: 0,
      endedByTokens: 0,
    },
  ],
  ['single', { notes: true, report: 0.5 }, { tokens: SOLO - 100, turns: 3 }],
  ['single', { firstTurn: 2 }, { tokens: SOLO + READ, turns: 4 }, { inputTokens: 1000 }],
  ['single', { baseTokens: 100, contextTokens: 50 }, { tokens: SOLO / 4, turns: 3 }],
  ['single', { budget: 2, deadline: 3 }, { tokens: SOLO, turns: 3 }],
  [
    'single',
    { budget: 1.9 },
    { tokens: READ + FIRST, partial: 0.5, cut: 'budget' },
    { endedByTokens: 100, failedByBudget: 100 },
  ],
  ['single', { budget: 1.1 }, { tokens: 0, partial: 0, cut: 'budget' }],
  [
    'single',
    { deadline: 2.5 },
    { turns: 2, partial: 0.5, cut: 'deadline' },
    { endedByBell: 100, failedByDeadline: 100 },
  ],
  ['single', { deadline: 1.5 }, { turns: 0, partial: 0, cut: 'deadline' }],
  [
    'single',
    { testAlarms: 1, attempts: 2 },
    { tokens: SOLO + FIRST + SECOND, turns: 5 },
    { tokensRework: FIRST + SECOND, redundantWork: 50, agentTurns: 5 },
  ],
  // A retry must leave enough for the step that has not begun.
  ['single', { testAlarms: 1, budget: 2.3 }, { tokens: SOLO, turns: 3 }],
  ['single', { testAlarms: 1, budget: 2.6 }, { tokens: SOLO + FIRST, turns: 4 }],
  ['single', { testAlarms: 1, deadline: 3.5 }, { tokens: SOLO, turns: 3 }],
  ['single', { testAlarms: 1, deadline: 4 }, { tokens: SOLO + FIRST, turns: 4 }],
  [
    'single',
    { ...unchecked, tries: 'reading' },
    { tokens: SOLO + 2 * WRITE, turns: 3.5 },
    { timeListening: 1 },
  ],
  [
    'single',
    { ...unchecked, tries: 'reading', falseAlarms: 1 },
    { tokens: SOLO + 2 * WRITE + FIRST + SECOND, turns: 5.5 },
  ],
  ['single', { ...unchecked, tries: 'reading', budget: 3 }, { tokens: SOLO + WRITE }],
  ['single', { ...unchecked, tries: 'reading', deadline: 5.5 }, { tokens: SOLO + WRITE }],
  [
    'single',
    { crash: { agent: 0, turn: 2.5 } },
    { tokens: SOLO, partial: 0.5, cut: 'crash' },
    { failedByCrash: 100 },
  ],
  ['pool', { agents: 2 }, { tokens: SOLO, turns: 3 }, { timeTotal: 6 }],
  ['pool', { agents: 2, crash: { agent: 0, turn: 0.5 } }, { partial: 0, cut: 'crash', turns: 0.5 }],
  [
    'centralized',
    { agents: 3 },
    { tokens: READ + 2 * WORKER, turns: 3.25 },
    { inputTokens: 1080, messageDensity: 4 / 5.5, timeTotal: 19.5, timeWaiting: 8.5, tokensListening: 280 },
  ],
  ['centralized', { agents: 3, word: 0.5 }, { tokens: READ + 2 * (WORKER + WRITE), turns: 3.5 }],
  [
    'centralized',
    { agents: 3, giving: 'bids' },
    { tokens: READ + 2 * WORKER + 4 * WRITE, turns: 3.5 },
    { messageDensity: 8 / 6 },
  ],
  ['centralized', { agents: 3, ...unchecked }, { tokens: READ + 2 * (WORKER + WRITE), turns: 3.75 }],
  // A review is made only if a redo would fit after it.
  ['centralized', { agents: 2, needs: [[]], ...unchecked, budget: 2.75 }, { tokens: READ + WORKER }],
  ['centralized', { agents: 2, needs: [[]], ...unchecked, deadline: 4.5 }, { tokens: READ + WORKER }],
  [
    'centralized',
    { agents: 2, needs: [[]], ...unchecked, falseAlarms: 1, budget: 2.8, deadline: 4.75 },
    { tokens: 2 * WORKER + WRITE, turns: 4.75 },
  ],
  ['centralized', { agents: 3, needs: chained }, { tokens: READ + 2 * WORKER, turns: 5.5 }, { handoffs: 1 }],
  [
    'centralized',
    { agents: 3, needs: chained, dividesChains: false },
    { tokens: READ + SOLO + 2 * (WRITE + HEAR), turns: 4.5 },
    { handoffs: 0 },
  ],
  ['centralized', { agents: 3, budget: 1.7 }, { tokens: 0, partial: 0, cut: 'budget' }],
  ['centralized', { agents: 3, budget: 1.8 }, { tokens: 2 * READ + FIRST, partial: 0.5, cut: 'budget' }],
  ['centralized', { agents: 3, deadline: 3 }, { tokens: 0, partial: 0, cut: 'deadline' }],
  [
    'centralized',
    { agents: 3, crash: { agent: 2, turn: 2.5 } },
    { tokens: READ + 2 * WORKER + SECOND, turns: 4.5 },
  ],
  [
    'hierarchy',
    { agents: 3 },
    { tokens: 2 * READ + SOLO + 4 * (WRITE + HEAR), turns: 5 },
    { messageDensity: 8 / 6 },
  ],
  ['hierarchy', { agents: 3, budget: 2.3 }, { tokens: 0, partial: 0, cut: 'budget' }],
  ['hierarchy', { agents: 3, levels: 1 }, { tokens: READ + 2 * WORKER, turns: 3.25 }],
  [
    'hybrid',
    { agents: 3, needs: [[]], ...unchecked, peerChecks: 1 },
    { tokens: READ + 2 * (WORKER + WRITE) + HEAR, turns: 5.75 },
    { inputTokens: 1120, messageDensity: 5 / 5.75 },
  ],
  ['decentralized', { agents: 2 }, { tokens: 2 * WORKER, turns: 2.25 }, { messageDensity: 2 / 4.5 }],
  ['decentralized', { agents: 2, inTurn: true }, { tokens: 2 * WORKER, turns: 3.25 }, { timeWork: 4 }],
  ['decentralized', { agents: 2, deadline: 2 }, { tokens: 2 * (READ + FIRST), turns: 2 }],
  ['decentralized', { agents: 3, budget: 4.15 }, { tokens: 3 * (WORKER + HEAR) }, { redundantWork: 100 / 3 }],
  ['decentralized', { agents: 3, budget: 4.1 }, { tokens: READ + 2 * (WORKER + HEAR) }],
  ['decentralized', { agents: 3, budget: 1.8 }, { tokens: 2 * READ + FIRST, partial: 0.5, cut: 'budget' }],
  ['chain', { agents: 2 }, { tokens: 2 * WORKER - WRITE, turns: 4.25 }, { intact: 100, timeListening: 1 }],
  [
    'chain',
    { agents: 2, ...unchecked, checks: 'end' },
    { tokens: 2 * WORKER + WRITE, turns: 4.75 },
    { messageDensity: 2 / 5 },
  ],
  ['chain', { agents: 2, ...unchecked, checks: 'end', budget: 4.1 }, { turns: 4.25 }],
  ['chain', { agents: 2, ...unchecked, checks: 'end', deadline: 6.5 }, { turns: 4.25 }],
  [
    'chain',
    { agents: 2, ...unchecked, checks: 'handover', reader: 'author' },
    { turns: 4.75 },
    { messageDensity: 1 / 5 },
  ],
  ['chain', { agents: 2, ...unchecked, checks: 'handover', reader: 'tests' }, { turns: 4.25 }],
  [
    'chain',
    { agents: 2, ...unchecked, checks: 'handover', falseAlarms: 1 },
    { turns: 6.75 },
    { tokensRework: 2 * FIRST + HEAR },
  ],
  [
    'chain',
    { agents: 2, needs: [[], [0], [1]], tests: false, stateLoss: 1 },
    { partial: 1 / 3 },
    { stateLost: 100 / 3, onErrors: 100 / 3, failedByStateLost: 100, intact: 0 },
  ],
  ['chain', { agents: 2, crash: { agent: 0, turn: 1.5 } }, { tokens: READ + FIRST + SOLO, turns: 4.5 }],
  // Merging takes a turn with both results in context.
  [
    'independent',
    { agents: 2 },
    { tokens: READ + SOLO + 1000, turns: 3 },
    { inputTokens: 1600, tokensRework: 0, redundantWork: 0, messageDensity: 1 / 5 },
  ],
  [
    'independent',
    { agents: 2, voting: 'alike' },
    { tokens: 2 * SOLO + 1000, turns: 4 },
    { redundantWork: 50 },
  ],
  [
    'independent',
    { agents: 2, voting: 'alike', budget: 4.9 },
    { tokens: 2 * (READ + FIRST) + SECOND, turns: 3 },
  ],
  [
    'independent',
    { agents: 2, voting: 'alike', deadline: 3.5 },
    { tokens: 2 * (READ + FIRST) + SECOND, turns: 3 },
  ],
  ['independent', { agents: 2, budget: 3.1 }, { tokens: SOLO, turns: 3 }],
])('%s with %j', (id, setup, answer, expected = {}) => {
  const { answers, metrics } = solve(id, setup);
  expect(answers).toMatchObject([0, 1].map((serial) => ({ serial, partial: 1, ...answer })));
  expect(answers[1].cut).toBe(answer.cut);
  expect(
    metrics['architecture.tokensUnderstanding'] +
      metrics['architecture.tokensWork'] +
      metrics['architecture.tokensListening'],
  ).toEqual(isHandedIn(answers[1]) ? expect.closeTo(answers[1].tokens, 6) : NaN);
  for (const [name, value] of Object.entries(expected))
    expect(metrics[`architecture.${name}`], name).toBeCloseTo(value, 6);
});

it.each([
  { voters: 3, sameError: 1, error: 0.064 + 0.288 },
  { voters: 3, sameError: 0, error: 0.064 + (2 / 3) * 0.288 },
  { voters: 3, sameError: 0.25, error: 0.064 + (0.25 + 0.75 * (2 / 3)) * 0.288 },
  { voters: 4, sameError: 1, error: 0.0256 + 0.1536 + 0.3456 / 2 },
])('a vote of agents who are right 60%% of the time: %j', ({ voters, sameError, error }) => {
  expect(voteError(voters, 0.6, sameError)).toBeCloseTo(error, 9);
});
