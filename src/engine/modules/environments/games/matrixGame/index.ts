/**
 * A repeated two-player game in normal form. Agents are matched in fixed or random pairs and play one round
 * per step. Each round is its own episode, unless agents observe the previous joint action (memory one) or
 * play matches of several rounds.
 */
import { perAgent } from '../../../../contract/channel.ts';
import { defineEnvironment } from '../../../../contract/environment.ts';
import type { Scaling, ScalingMeasure } from '../../../../contract/scaling.ts';
import { metrics } from './metrics.ts';
import { params, type Values } from './params.ts';
import { nameActions, findSymmetry, resolvePayoffs } from './payoffs.ts';
import { matrixGameScenes } from './scenes.ts';
import {
  agentPayoff,
  createState,
  haveSameShape,
  type MatrixGameState,
  NO_HISTORY,
  pairAtRandom,
  replacePayoffs,
} from './state.ts';
import { recordStrategies } from './strategies.ts';

/** The categories of the role channel. */
const [UNPAIRED, ROW_PLAYER, COLUMN_PLAYER] = [0, 1, 2];

/** The parameters that determine the payoffs. */
const PAYOFF_KEYS = new Set(['game', 'payoffs', 'column', 'columnPayoffs']);

const EXPLOITABILITY: ScalingMeasure = {
  id: 'exploitability',
  label: 'Exploitability',
  unit: '',
  help: 'Payoff that the players would gain by best responses at the end of a run. It is 0 at a Nash equilibrium.',
  kind: 'cost',
  compares: 'result',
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
        perAgent(host, (agent) => {
          if (partner[agent] < 0) return UNPAIRED;
          return isRow[agent] ? ROW_PLAYER : COLUMN_PLAYER;
        }),
    },
  ],
  metrics,
  warnings: ({ n }, values) => listWarnings(n, values),
  scenes: matrixGameScenes,
  scaling: matrixGameScaling,

  init: (host, values) => createState(host.n, resolvePayoffs(values)),

  changed(state, host, values, key) {
    if (!PAYOFF_KEYS.has(key)) return;
    const isReplaced = replacePayoffs(state, resolvePayoffs(values));
    if (isReplaced) host.note('payoffs', 'Payoffs changed.', undefined, 'command');
    else
      host.note(
        'payoffs',
        'The new game has a different size, so it applies after a restart.',
        undefined,
        'bad',
      );
  },

  actionCount: ({ actionCount }) => actionCount,
  actionNames: ({ actionCount }, _host, values) => nameActions(values, actionCount),
  // With memory, there is one state for the first round and one for each previous joint action.
  stateCount: ({ actionCount }, _host, values) => (values.remembers ? 1 + actionCount * actionCount : 1),
  // An agent's observation, or -1 for an agent that never gets a partner and so does not act.
  observe: (state, _host, values, agent) =>
    values.pairs === 'fixed' && state.partner[agent] < 0 ? -1 : state.observation[agent],
  partner: (state, _host, _values, agent) => state.partner[agent],
  payoff: (state, _host, _values, agent, action, partnerAction) =>
    agentPayoff(state, agent, action, partnerAction),

  // One round: every pair plays the game once.
  step(state, host, values, actions, rewards, done) {
    if (host.log) recordStrategies(state, host, values);
    const playsMatches = values.pairs === 'matches';
    const startsMatch = playsMatches && state.matchRound === 0;
    if (values.pairs === 'random' || startsMatch) pairAtRandom(state, host, actions);
    if (playsMatches) state.matchRound += 1;
    playRound(state, values, actions, rewards);
    // Outside matches, each round is an episode, except that with memory the episode never ends.
    const endsEpisode = playsMatches ? state.matchRound >= values.matchRounds : !values.remembers;
    for (let agent = 0; agent < host.n; agent++) if (actions[agent] >= 0) done[agent] = Number(endsEpisode);
    if (!endsEpisode) return;
    state.matchRound = 0;
    state.observation.fill(NO_HISTORY);
  },
});

/** Pays each agent, and counts the joint actions. An action of -1 means that the agent does not play. */
function playRound(
  state: MatrixGameState,
  { remembers }: Values,
  actions: Int32Array,
  rewards: Float64Array,
): void {
  const { jointCounts, latestJointCounts } = state;
  latestJointCounts.fill(0);
  for (let agent = 0; agent < state.partner.length; agent++) {
    const partner = state.partner[agent];
    const action = actions[agent];
    if (action < 0) continue;
    rewards[agent] = 0;
    if (partner < 0 || actions[partner] < 0) continue;
    rewards[agent] = agentPayoff(state, agent, action, actions[partner]);
    const jointAction = action * state.actionCount + actions[partner];
    // Observation 0 is NO_HISTORY.
    if (remembers) state.observation[agent] = 1 + jointAction;
    // A game is counted once, from the row player's side.
    if (state.isRow[agent]) latestJointCounts[jointAction] += 1;
  }
  for (let i = 0; i < jointCounts.length; i++) jointCounts[i] += latestJointCounts[i];
}

function matrixGameScaling(values: Values): Scaling {
  const evenSizes: Scaling = { sizeForm: { step: 2, offset: 0 } };
  const isZeroSum = findSymmetry(values) === 'opposite';
  if (!isZeroSum) return evenSizes;
  const hasExploitability = values.pairs === 'fixed' && !values.remembers;
  return {
    ...evenSizes,
    measures: hasExploitability ? [EXPLOITABILITY] : [],
    // The mean payoff of a zero-sum game is 0 at every step, so it has no learning curve.
    refine: { payoff: { against: undefined } },
  };
}

function listWarnings(n: number, { game, column, payoffs, columnPayoffs }: Values): string[] {
  const warnings: string[] = [];
  if (n % 2 === 1) warnings.push('agents: the number is odd, so one agent has no partner.');
  const isCustomGame = game === 'own';
  if (!isCustomGame) return warnings;
  // `payoffs` is the row player's matrix, and `column` says how the column player's is obtained.
  const isSquare = payoffs.length === payoffs[0].length;
  if (column === 'symmetric' && !isSquare)
    warnings.push(
      'environment.payoffs: a symmetric game needs a square matrix, so both players receive the same payoffs instead.',
    );
  if (column === 'separate' && !haveSameShape(payoffs, columnPayoffs))
    warnings.push(
      'environment.columnPayoffs: its shape differs from that of the row player’s payoffs, so its last row and column are repeated or the rest is ignored.',
    );
  return warnings;
}
