/**
 * The two-step cooperative game of the QMIX paper. In the first step, player 1 chooses which matrix game the
 * pair plays in the second. Game A always pays 7. Game B pays 8, but only if both players coordinate, which
 * an additive value function (VDN) cannot represent.
 */
import { perAgent } from '../../../../contract/channel.ts';
import { defineEnvironment } from '../../../../contract/environment.ts';
import type { Host } from '../../../../contract/host.ts';
import { listSurvivingPairs } from '../../../../contract/survivors.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import { recordStep, returnMetrics, type Returns, createReturns } from '../../rl/episodeReturns.ts';
import {
  ACTIONS,
  findGreedyOutcome,
  FIRST_STEP,
  GAME_A,
  GAME_B,
  listPayoffs,
  params,
  payoff,
  STAGE_NAMES,
  STAGES,
  type Values,
} from './game.ts';
import { twoStepScaling } from './scaling.ts';
import { payoffScenes } from './scenes.ts';

interface State extends Returns {
  /** The stage of each agent's pair: FIRST_STEP, GAME_A or GAME_B. */
  stage: Uint8Array;
  /** Completed episodes, by `outcomeIndex`. */
  outcomeCounts: Float64Array;
  /** Completed episodes that earned the highest possible payoff. */
  optimalEpisodes: number;
}

export const twoStepGame = defineEnvironment<typeof params, State>({
  id: 'two-step-game',
  label: 'Two-step game',
  summary:
    'Player 1 chooses which of two cooperative games the pair plays: a safe reward of 7, or up to 8 if they coordinate.',
  words: 'coordination game, QMIX benchmark, value factorization',
  source: 'Rashid et al., QMIX, ICML 2018, section 5 and table 1.',
  profile: { separates: 'pairs', charts: ['environment.return', 'environment.risky'] },
  demo: {
    topic: 'cooperation',
    tagline: 'Choose a safe payoff or a higher one that needs both',
    scenario: { agents: 16, learner: { id: 'qmix', alpha: 0.2, epsilon: 1, gamma: 0.99 } },
    view: {
      main: 'environment',
      panel: 'Choice of game',
      charts: ['environment.coordinationValue', 'environment.greedy'],
      controls: ['learner.epsilon', 'learner.alpha', 'environment.risky'],
      scaling: { measure: 'greedy', seconds: 2500, seeds: 2 },
      xAxis: 'learner.rounds',
      pace: 400,
      duration: 16_000,
    },
  },
  params,
  channels: [
    {
      id: 'role',
      label: 'Role',
      categories: ['unpaired', 'player 1 (chooses)', 'player 2'],
      colours: ['grey', 'blue', 'ochre'],
      read: (_state, host) =>
        perAgent(host, (agent) => (findPartner(agent, host.n) < 0 ? 0 : 1 + (agent % 2))),
    },
  ],
  metrics: [
    ...returnMetrics,
    {
      id: 'risky',
      label: 'Game B chosen',
      unit: '%',
      help: 'Percentage of all games in which game B was chosen.',
      primary: true,
      count: countEpisodes,
      read: (state) => percent(countRiskyEpisodes(state), countEpisodes(state)),
    },
    {
      id: 'best',
      label: 'Optimal episodes',
      unit: '%',
      help: 'Percentage of completed episodes with the highest possible return.',
      better: 'more',
      count: countEpisodes,
      read: (state) => percent(state.optimalEpisodes, countEpisodes(state)),
    },
    {
      id: 'greedy',
      label: 'Learned policy payoff',
      unit: '',
      help: 'Mean return over pairs if every agent took its highest-valued action, without exploring.',
      better: 'more',
      intermittent: true,
      read: (_state, host, values) => greedyReturn(host, values),
    },
    {
      id: 'coordinationValue',
      label: 'Learned value of coordinating',
      short: 'Value of coordinating',
      unit: '',
      help: 'What pairs expect from the best joint action of game B.',
      intermittent: true,
      read: (_state, host, values) => coordinationValue(host, values),
    },
    {
      id: 'optimalPairs',
      label: 'Pairs on the best move',
      unit: '%',
      help: 'Percentage of pairs whose learned policy earns the highest payoff.',
      better: 'more',
      intermittent: true,
      read: (_state, host, values) => percentOptimalPairs(host, values),
    },
  ],
  warnings: ({ n }) => (n % 2 === 1 ? ['agents: the number is odd, so one agent has no partner.'] : []),

  scenes: (_state, host, values) => payoffScenes(host, values),

  scaling: twoStepScaling,

  init: (host) => ({
    ...createReturns(host.n),
    stage: new Uint8Array(host.n),
    outcomeCounts: new Float64Array(2 * ACTIONS * ACTIONS),
    optimalEpisodes: 0,
  }),

  actionCount: () => ACTIONS,
  actionNames: () => ['1', '2'],
  stateCount: () => STAGES,
  stateName: (_state, _host, _values, stage) => STAGE_NAMES[stage],
  observe({ stage }, { n, alive }, _values, agent) {
    const partner = findPartner(agent, n);
    return partner >= 0 && alive[partner] ? stage[agent] : -1;
  },
  partner: (_state, host, _values, agent) => findPartner(agent, host.n),

  step(state, host, values, actions, rewards, done) {
    for (let first = 0; first + 1 < host.n; first += 2) {
      const second = first + 1;
      if (actions[first] < 0 || actions[second] < 0) {
        // If one player has crashed, the pair stays in its stage until it restarts.
        for (const agent of [first, second]) {
          rewards[agent] = 0;
          done[agent] = 0;
        }
        continue;
      }
      const stage = state.stage[first];
      const isTerminal = stage !== FIRST_STEP;
      const reward = isTerminal ? payoff(values, stage, actions[first], actions[second]) : 0;
      if (isTerminal) {
        state.outcomeCounts[outcomeIndex(stage, actions[first], actions[second])] += 1;
        if (reward >= maxPayoff(values)) state.optimalEpisodes += 1;
      }
      const chosenGame = actions[first] === 0 ? GAME_A : GAME_B;
      for (const agent of [first, second]) {
        rewards[agent] = reward;
        done[agent] = isTerminal ? 1 : 0;
        recordStep(state, host, agent, reward, isTerminal);
        state.stage[agent] = isTerminal ? FIRST_STEP : chosenGame;
      }
    }
  },
});

/** Agents are paired as 0 and 1, 2 and 3, and so on. Returns -1 for an unpaired last agent. */
function findPartner(agent: number, n: number): number {
  if (agent % 2 === 1) return agent - 1;
  return agent + 1 < n ? agent + 1 : -1;
}

/** What each pair earns without exploring. Empty if there is no policy to evaluate. */
function listGreedyPayoffs(host: Host, values: Values): number[] {
  if (!host.actionScores(0, FIRST_STEP)) return [];
  return listSurvivingPairs(host).map((first) => payoff(values, ...findGreedyOutcome(host, first)));
}

function greedyReturn(host: Host, values: Values): number {
  const payoffs = listGreedyPayoffs(host, values);
  return ratio(
    payoffs.reduce((sum, earned) => sum + earned, 0),
    payoffs.length,
  );
}

function percentOptimalPairs(host: Host, values: Values): number {
  const payoffs = listGreedyPayoffs(host, values);
  const best = maxPayoff(values);
  return percent(payoffs.filter((earned) => earned === best).length, payoffs.length);
}

/** NaN if the learner has no action values. */
function coordinationValue(host: Host, values: Values): number {
  const payoffs = listPayoffs(values, GAME_B);
  const bestJointAction = payoffs.indexOf(Math.max(...payoffs));
  const pairs = listSurvivingPairs(host);
  let total = 0;
  for (const first of pairs)
    total += host.jointValues(first, first + 1, GAME_B)?.values[bestJointAction] ?? Number.NaN;
  return total / pairs.length;
}

/** `safe` and `risky` are the payoff matrices of games A and B. */
function maxPayoff({ safe, risky }: Values): number {
  let max = -Infinity;
  for (const row of safe) for (const reward of row) max = Math.max(max, reward);
  for (const row of risky) for (const reward of row) max = Math.max(max, reward);
  return max;
}

const outcomeIndex = (stage: number, row: number, column: number): number =>
  ((stage - GAME_A) * ACTIONS + row) * ACTIONS + column;

/** How often game B has been played. */
function countRiskyEpisodes({ outcomeCounts }: State): number {
  return outcomeCounts.subarray(outcomeIndex(GAME_B, 0, 0)).reduce((sum, count) => sum + count, 0);
}

function countEpisodes({ outcomeCounts }: State): number {
  return outcomeCounts.reduce((sum, count) => sum + count, 0);
}
