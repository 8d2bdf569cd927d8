/**
 * Littman's grid soccer, a zero-sum Markov game. Both players choose an action, and the two moves are
 * executed in random order. A defender can block any deterministic attacker, so the optimal policy is mixed.
 * Each pair of agents plays on its own field.
 */
import { perAgent } from '../../../../contract/channel.ts';
import { sum } from '../../../../math/sum.ts';
import { number, percentage } from '../../../../contract/params.ts';
import type { Host } from '../../../../contract/host.ts';
import { defineEnvironment } from '../../../../contract/environment.ts';
import {
  COLUMNS,
  encodeState,
  type Game,
  kickOff,
  MOVE_NAMES,
  MOVES,
  type Player,
  playStep,
  type Scorer,
  STATE_COUNT,
  STAND,
} from './rules.ts';
import { recordStep, returnMetrics, type Returns, createReturns } from '../../rl/episodeReturns.ts';
import { fieldScene, movesScene } from './scenes.ts';

const params = {
  draw: percentage({
    label: 'Draw chance per step',
    help: 'Probability that a game ends in a draw after each step, equivalent to a discount factor of 1 minus this value.',
    default: 0.1,
    live: true,
  }),
  goal: number({
    label: 'Goal reward',
    help: 'Reward for the scorer. The opponent receives its negative.',
    default: 1,
    min: -100,
    max: 100,
    step: 0.1,
    live: true,
  }),
};

export interface SoccerState extends Returns {
  /** Game k is played by agents 2k and 2k + 1. */
  games: Game[];
  /** Per pair: the games that its first agent won, lost and drew. */
  won: Float64Array;
  lost: Float64Array;
  drawn: Float64Array;
}

const countGames = ({ won, lost, drawn }: SoccerState): number => sum(won) + sum(lost) + sum(drawn);

const countPairs = (n: number): number => Math.floor(n / 2);

const pairOf = (agent: number): number => agent >> 1;

const playerOf = (agent: number): Player => (agent % 2 === 0 ? 0 : 1);

/** With an odd number of agents, the last has no opponent. */
const isPaired = ({ n }: Host, agent: number): boolean => agent < 2 * countPairs(n);

const randomPlayer = (host: Host): Player => (host.moduleRandom.below(2) === 0 ? 0 : 1);

export const soccer = defineEnvironment<typeof params, SoccerState>({
  id: 'soccer',
  label: 'Grid soccer',
  summary:
    'Littman’s two-player zero-sum game on a 4 × 5 grid. Deterministic policies can be blocked, so optimal play is mixed.',
  words: 'football, Markov game, competitive, zero-sum',
  source:
    'Littman, Markov games as a framework for multi-agent reinforcement learning, ICML 1994, section 4.2 and figure 2.',
  profile: { separates: 'pairs', hasOwnPicture: true, stepsPerSecond: 100 },
  demo: {
    topic: 'games',
    tagline: 'Carry the ball past an opponent into the goal',
    values: { draw: 0.02 },
    scenario: { agents: 2, learner: { id: 'q-learning', alpha: 0.5, gamma: 0.9, epsilon: 0.2 } },
    view: {
      main: 'environment',
      charts: ['environment.goals', 'environment.won'],
      controls: ['environment.draw', 'learner.epsilon', 'learner.alpha'],
      xAxis: 'learner.rounds',
      pace: 150,
      start: 2800,
      duration: 8800,
      window: 1500,
    },
  },
  params,
  channels: [
    {
      id: 'role',
      label: 'Role',
      categories: ['unpaired', 'player 1 (scores left)', 'player 2 (scores right)'],
      colours: ['grey', 'purple', 'ochre'],
      read: (_state, host) => perAgent(host, (agent) => (isPaired(host, agent) ? 1 + playerOf(agent) : 0)),
    },
    {
      id: 'ball',
      label: 'Possession',
      categories: ['no ball', 'has the ball'],
      colours: ['grey', 'green'],
      read: ({ games }, host) =>
        perAgent(host, (agent) => (games[pairOf(agent)]?.ball === playerOf(agent) ? 1 : 0)),
    },
    {
      id: 'x',
      label: 'Column',
      read: (state, host) => perAgent(host, (agent) => agentCell(state, agent) % COLUMNS),
    },
    {
      id: 'y',
      label: 'Row',
      read: (state, host) => perAgent(host, (agent) => Math.floor(agentCell(state, agent) / COLUMNS)),
    },
  ],
  metrics: [
    {
      id: 'won',
      label: 'Player 1 win rate',
      quantity: 'win rate',
      unit: '%',
      help: 'Percentage of completed games won by the first player of a pair.',
      primary: true,
      count: countGames,
      read: (state) => (100 * sum(state.won)) / countGames(state),
    },
    {
      id: 'lost',
      label: 'Player 2 win rate',
      quantity: 'win rate',
      unit: '%',
      help: 'Percentage of completed games won by the second player of a pair.',
      primary: true,
      count: countGames,
      read: (state) => (100 * sum(state.lost)) / countGames(state),
    },
    // The returns of two opponents cancel out, so their mean says nothing.
    ...returnMetrics.filter(({ id }) => id !== 'return'),
    {
      id: 'goals',
      label: 'Games with a goal',
      unit: '%',
      help: 'Percentage of completed games that ended in a goal and not in a draw.',
      count: countGames,
      read: (state) => (100 * (sum(state.won) + sum(state.lost))) / countGames(state),
    },
  ],
  scaling: () => ({
    sizeForm: { step: 2, offset: 0 },
    measures: [
      {
        id: 'goals',
        label: 'Games with a goal',
        unit: '%',
        help: 'Share of all games of a run that ended in a goal, including the time spent learning.',
        kind: 'score',
        metric: 'environment.goals',
        seeds: 4,
        laws: [],
      },
    ],
  }),
  warnings({ n }, _values, scenario) {
    const warnings = n % 2 === 1 ? ['agents: the number is odd, so one agent has no opponent.'] : [];
    const shares = scenario?.learner?.shares ?? 'nothing';
    if (scenario?.learner?.tables === 'common' || (shares !== 'nothing' && shares !== 'sensation'))
      warnings.push(
        'The players attack opposite goals and do not observe their side, so a shared table, policy or experience misleads them.',
      );
    return warnings;
  },

  scenes({ games, won, lost }, host, _values, agent) {
    const pair = pairOf(agent);
    if (!games[pair]) return [];
    return [
      fieldScene(games[pair], host, 2 * pair),
      movesScene(games[pair], host, 2 * pair, [won[pair], lost[pair]]),
    ];
  },

  init(host) {
    const pairs = countPairs(host.n);
    return {
      ...createReturns(host.n),
      games: Array.from({ length: pairs }, () => kickOff(randomPlayer(host))),
      won: new Float64Array(pairs),
      lost: new Float64Array(pairs),
      drawn: new Float64Array(pairs),
    };
  },

  actionCount: () => MOVES.length,
  actionNames: () => MOVE_NAMES,
  stateCount: () => STATE_COUNT,
  observe: ({ games }, host, _values, agent) =>
    isPaired(host, agent) ? encodeState(games[pairOf(agent)], playerOf(agent)) : -1,
  partner: (_state, host, _values, agent) => {
    if (!isPaired(host, agent)) return -1;
    return agent % 2 === 0 ? agent + 1 : agent - 1;
  },

  step(state, host, values, actions, rewards, done) {
    state.games.forEach((game, pair) => {
      const agents = [2 * pair, 2 * pair + 1] as const;
      // A crashed agent has a negative action, and stands still.
      const moves = agents.map((agent) => (actions[agent] >= 0 ? actions[agent] : STAND));
      const scorer = playStep(game, [moves[0], moves[1]], randomPlayer(host));
      // `scorer` is -1 if there was no goal.
      const isOver = scorer >= 0 || (values.draw > 0 && host.moduleRandom.flip(values.draw));
      if (isOver) finishGame(state, host, pair, scorer);
      agents.forEach((agent, player) => {
        if (actions[agent] < 0) return;
        const goalReward = scorer === player ? values.goal : -values.goal;
        rewards[agent] = scorer < 0 ? 0 : goalReward;
        done[agent] = isOver ? 1 : 0;
        recordStep(state, host, agent, rewards[agent], isOver);
      });
    });
  },
});

/** An agent's position, or 0 if it is unpaired. */
const agentCell = ({ games }: SoccerState, agent: number): number =>
  games[pairOf(agent)]?.cells[playerOf(agent)] ?? 0;

function finishGame(state: SoccerState, host: Host, pair: number, scorer: Scorer): void {
  if (scorer === 0) state.won[pair] += 1;
  else if (scorer === 1) state.lost[pair] += 1;
  else state.drawn[pair] += 1;
  state.games[pair] = kickOff(randomPlayer(host));
}
