/**
 * A repeated two-player game in normal form. Agents are matched in fixed or random pairs and play one round
 * per step. Each round is its own episode, unless agents observe the previous joint action (memory one) or
 * play matches of several rounds.
 */
import { perAgent } from '../../../../contract/channel.ts';
import { defineEnvironment } from '../../../../contract/environment.ts';
import type { ScalingMeasure } from '../../../../contract/scaling.ts';
import type { Payoffs } from '../../../../math/matrixGames.ts';
import { metrics } from './metrics.ts';
import { params } from './params.ts';
import { nameActions, findSymmetry, resolvePayoffs } from './payoffs.ts';
import { matrixGameScenes } from './scenes.ts';
import { agentPayoff, type MatrixGameState, pairAgents, pairAtRandom } from './state.ts';
import { recordStrategies } from './strategies.ts';

const EXPLOITABILITY: ScalingMeasure = {
  id: 'exploitability',
  label: 'Exploitability',
  unit: '',
  help: 'Payoff that the players would gain by best responses at the end of a run. It is 0 at a Nash equilibrium.',
  kind: 'cost',
  metric: 'environment.exploitability',
  laws: [],
};

export const matrixGame = defineEnvironment<typeof params, MatrixGameState>({
  id: 'matrix-game',
  label: 'Matrix game',
  summary:
    'Pairs of agents repeatedly play a normal-form game, such as a coordination game or the prisoner’s dilemma.',
  words:
    "game theory, prisoner's dilemma, IPD, stag hunt, chicken, hawk-dove, matching pennies, Nash equilibrium, social dilemma, cooperation",
  source: 'Claus & Boutilier, AAAI 1998; Fudenberg & Levine, The Theory of Learning in Games, 1998.',
  profile: { separates: 'pairs' },
  demo: {
    topic: 'games',
    tagline: 'Two players choose at once, and a table gives the payoffs',
    values: { game: 'coordination' },
    scenario: { agents: 32, learner: { id: 'actor-critic', actorStep: 0.05 } },
    view: {
      main: 'environment',
      scaling: { measure: 'payoff' },
      charts: ['environment.welfare', 'environment.exploitability'],
      controls: ['learner.actorStep', 'environment.game', 'agents'],
      xAxis: 'learner.rounds',
      pace: 100,
      duration: 4000,
    },
  },
  params,
  channels: [
    {
      id: 'role',
      label: 'Role',
      categories: ['unpaired', 'row player', 'column player'],
      colours: ['grey', 'purple', 'ochre'],
      read: ({ partner, isRow }, host) =>
        perAgent(host, (agent) => (partner[agent] < 0 ? 0 : 2 - isRow[agent])),
    },
  ],
  metrics,
  warnings({ n }, values) {
    const warnings: string[] = [];
    if (n % 2 === 1) warnings.push('agents: the number is odd, so one agent has no partner.');
    if (
      values.game === 'own' &&
      values.column === 'symmetric' &&
      values.payoffs.length !== values.payoffs[0].length
    )
      warnings.push(
        'environment.payoffs: a symmetric game needs a square matrix, so both players receive the same payoffs instead.',
      );
    const { payoffs, columnPayoffs } = values;
    const hasSameShape =
      payoffs.length === columnPayoffs.length && payoffs[0].length === columnPayoffs[0].length;
    if (values.game === 'own' && values.column === 'separate' && !hasSameShape)
      warnings.push(
        'environment.columnPayoffs: its shape differs from that of the row player’s payoffs, so its last row and column are repeated or the rest is ignored.',
      );
    return warnings;
  },

  scenes: matrixGameScenes,

  scaling: (values) => ({
    sizeForm: { step: 2, offset: 0 },
    // The mean payoff of a zero-sum game is 0 at every step, so it has no learning curve.
    ...(findSymmetry(values) === 'opposite' && {
      measures: values.pairs === 'fixed' && !values.remembers ? [EXPLOITABILITY] : [],
      refine: { payoff: { against: undefined } },
    }),
  }),

  init(host, values) {
    const { row, column } = resolvePayoffs(values);
    const actionCount = Math.max(row.length, row[0].length);
    const state: MatrixGameState = {
      row: copyMatrix(row),
      column: copyMatrix(column),
      actionCount,
      partner: new Int32Array(host.n).fill(-1),
      isRow: new Uint8Array(host.n),
      observation: new Int32Array(host.n),
      jointCounts: new Float64Array(actionCount * actionCount),
      latestJointCounts: new Float64Array(actionCount * actionCount),
      matchRound: 0,
      trail: [],
    };
    for (let agent = 0; agent + 1 < host.n; agent += 2) pairAgents(state, agent, agent + 1);
    return state;
  },

  changed(state, host, values, key) {
    const { row, column } = resolvePayoffs(values);
    if (!['game', 'payoffs', 'column', 'columnPayoffs'].includes(key)) return;
    if (row.length === state.row.length && row[0].length === state.row[0].length) {
      Object.assign(state, { row: copyMatrix(row), column: copyMatrix(column) });
      host.note('payoffs', 'Payoffs changed.', undefined, 'command');
    } else
      host.note(
        'payoffs',
        'The new game has a different size, so it applies after a restart.',
        undefined,
        'bad',
      );
  },

  actionCount: ({ actionCount }) => actionCount,
  actionNames: ({ actionCount }, _host, values) => nameActions(values, actionCount),
  stateCount: ({ actionCount }, _host, values) => (values.remembers ? 1 + actionCount * actionCount : 1),
  sense: (state, _host, values, agent) =>
    values.pairs === 'fixed' && state.partner[agent] < 0 ? -1 : state.observation[agent],
  partner: (state, _host, _values, agent) => state.partner[agent],
  payoff: (state, _host, _values, agent, action, partnerAction) =>
    agentPayoff(state, agent, action, partnerAction),

  perform(state, host, values, actions, rewards, done) {
    if (host.log) recordStrategies(state, host, values);
    const playsMatches = values.pairs === 'matches';
    if (values.pairs === 'random' || (playsMatches && state.matchRound === 0))
      pairAtRandom(state, host, actions);
    if (playsMatches) state.matchRound += 1;
    const isLastRound = playsMatches ? state.matchRound >= values.matchRounds : !values.remembers;
    const { jointCounts, latestJointCounts } = state;
    latestJointCounts.fill(0);
    for (let agent = 0; agent < host.n; agent++) {
      const partner = state.partner[agent];
      const action = actions[agent];
      if (action < 0) continue;
      done[agent] = Number(isLastRound);
      rewards[agent] = 0;
      if (partner < 0 || actions[partner] < 0) continue;
      rewards[agent] = agentPayoff(state, agent, action, actions[partner]);
      const jointAction = action * state.actionCount + actions[partner];
      if (values.remembers) state.observation[agent] = 1 + jointAction;
      if (state.isRow[agent]) latestJointCounts[jointAction] += 1;
    }
    for (let i = 0; i < jointCounts.length; i++) jointCounts[i] += latestJointCounts[i];
    if (!isLastRound) return;
    state.matchRound = 0;
    state.observation.fill(0);
  },
});

const copyMatrix = (matrix: Payoffs['row']): number[][] => matrix.map((payoffs) => [...payoffs]);
