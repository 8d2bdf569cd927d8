/**
 * Fixed memory-one strategies for a repeated two-action game, which spread by proportional imitation. After a
 * match, an agent looks at one neighbour and adopts its strategy with a probability proportional to how much
 * more it earned per round. In a large, fully connected population this gives the replicator dynamics.
 * Neighbours are observed directly, without messages.
 */
import { degree, neighbour } from '../../../../contract/graph.ts';
import type { Learner } from '../../../../contract/learner.ts';
import { number, type ValuesOf } from '../../../../contract/params.ts';
import type { Play } from '../../../../contract/play.ts';
import type { Context, RlRules } from '../../shared/algorithm.ts';
import { showScene } from '../../shared/demos.ts';
import { rlParams } from '../../shared/params.ts';
import { defineRlLearner } from '../../shared/rlLearner.ts';
import type { RlState } from '../../shared/state.ts';
import { imitationMetrics, imitationScaling } from './metrics.ts';
import { imitationScenes, observeMatch, recordMatches } from './scenes.ts';
import { createMatchRecord, type ImitationMemory, type MatchRecord, meanPoints } from './state.ts';
import {
  assignStrategies,
  chooseMove,
  COOPERATE,
  DEFECTOR,
  findCooperativeAction,
  gainOfSecondAction,
  STRATEGIES,
  TIT_FOR_TAT,
  translateMove,
  weightParams,
} from './strategies.ts';

const params = {
  ...weightParams,
  imitation: number({
    label: 'Imitation rate',
    help: 'Probability of copying a neighbour’s strategy, per point that it earned more in an average round.',
    words: 'selection strength',
    default: 0.2,
    min: 0,
    max: 1,
    step: 0.01,
    live: true,
  }),
  mistakes: number({
    label: 'Mistakes',
    help: 'Probability of making the opposite of the intended move.',
    words: 'noise, trembling hand',
    default: 0,
    min: 0,
    max: 0.5,
    percent: true,
    step: 0.01,
    live: true,
  }),
  ...rlParams,
};
type Values = ValuesOf<typeof params>;

const RULES = {
  select: { when: 'A round begins', action: 'Answer the last round as your strategy prescribes.' },
  update: { when: 'The payoff arrives', action: 'Add it to your points for this match.' },
  compare: { when: 'The match is over', action: 'Compare your points per round with a random neighbour’s.' },
  imitate: {
    when: 'The neighbour earned more',
    action: 'Perhaps copy its strategy: the larger its lead, the likelier.',
  },
} satisfies RlRules;

/** The recorded moves are left in place, because the next match overwrites them. */
function clearMatch(match: MatchRecord): void {
  match.rounds = 0;
  match.points = 0;
}

function abandonMatch({ matches, hasFinished }: ImitationMemory, agent: number): void {
  clearMatch(matches[agent]);
  hasFinished[agent] = 0;
}

/**
 * Counts a move for the metrics. An intended defection counts as exploitation if the agent's strategy is to always
 * defect, and otherwise as retaliation.
 */
function countMove(memory: ImitationMemory, agent: number, intended: number, move: number): void {
  memory.moves += 1;
  if (move === COOPERATE) memory.cooperativeMoves += 1;
  if (intended === COOPERATE) return;
  if (memory.strategy[agent] === DEFECTOR) memory.exploitations += 1;
  else memory.retaliations += 1;
}

/** Adds up the finished matches in which both players used tit for tat. */
function countMutualMatches(memory: ImitationMemory, play: Play): void {
  const { strategy, matches, hasFinished } = memory;
  for (let agent = 0; agent < strategy.length; agent++) {
    if (!hasFinished[agent] || strategy[agent] !== TIT_FOR_TAT) continue;
    if (strategy[play.partner?.(agent) ?? -1] !== TIT_FOR_TAT) continue;
    memory.mutualMoves += matches[agent].rounds;
    memory.mutualPoints += matches[agent].points;
  }
}

/**
 * Lets every agent whose match has ended imitate a neighbour. The changes take effect together, so that an agent copies
 * the strategy that earned the points and not one that its neighbour has just adopted.
 */
function finishMatches(memory: ImitationMemory, { host, play, values, frozen }: Context<Values>): void {
  const { matches, hasFinished } = memory;
  if (!hasFinished.includes(1)) return;
  countMutualMatches(memory, play);
  const nextStrategy = [...memory.strategy];
  for (let agent = 0; agent < host.n; agent++) {
    const canImitate = hasFinished[agent] && !frozen[agent] && host.alive[agent];
    if (!canImitate || degree(host.graph, agent) === 0) continue;
    const rng = host.chance.at(agent);
    const peer = neighbour(host.graph, agent, rng.below(degree(host.graph, agent)));
    host.log?.followed(agent, RULES.compare);
    const lead =
      hasFinished[peer] && host.alive[peer] ? meanPoints(matches[peer]) - meanPoints(matches[agent]) : 0;
    if (lead <= 0) continue;
    host.log?.followed(agent, RULES.imitate);
    if (rng.flip(Math.min(1, values.imitation * lead))) nextStrategy[agent] = memory.strategy[peer];
  }
  if (host.log) recordMatches(memory, play, nextStrategy);
  memory.strategy = nextStrategy;
  for (let agent = 0; agent < host.n; agent++) if (hasFinished[agent]) clearMatch(matches[agent]);
  hasFinished.fill(0);
}

const learner = defineRlLearner<typeof params, ImitationMemory>({
  id: 'imitation',
  label: 'Tit for tat and rivals',
  summary: 'Agents play fixed strategies in a repeated game, and copy those of neighbours that earn more.',
  words:
    'Axelrod, evolution of cooperation, imitation, Pavlov, grim trigger, reciprocity, evolutionary game theory',
  source:
    'Axelrod & Hamilton, Science 211, 1981; Schlag, Journal of Economic Theory 78, 1998 (proportional imitation).',
  profile: { problem: 'matrixGame', readsLinks: true },
  demo: {
    topic: 'games',
    tagline: 'Copy the strategy of an agent that earns more',
    ...showScene(
      300,
      { id: 'matrix-game', game: 'prisoners-dilemma', pairs: 'matches', remembers: true },
      {
        charts: ['learner.cooperation', 'learner.defectors'],
        controls: ['environment.matchRounds', 'learner.imitation', 'learner.mistakes'],
        scaling: {
          measure: 'intended-cooperation',
          against: 'environment.matchRounds',
          from: 1,
          to: 10,
          steps: 4,
          seconds: 600,
          seeds: 4,
        },
        pace: 70,
        window: 20,
      },
    ),
  },
  quantityName: 'the mean payoff',
  params,
  rules: RULES,
  init({ host, values }) {
    const strategy = assignStrategies(values, host.n);
    host.moduleRandom.shuffle(strategy);
    return {
      strategy,
      initialStrategy: [...strategy],
      cooperativeAction: COOPERATE,
      matches: strategy.map(createMatchRecord),
      hasFinished: new Uint8Array(host.n),
      latestMatches: new Map(),
      results: [],
      moves: 0,
      cooperativeMoves: 0,
      exploitations: 0,
      retaliations: 0,
      mutualMoves: 0,
      mutualPoints: 0,
    };
  },
  startWarnings(play) {
    if (!play.partner || play.actionCount() !== 2)
      return ['These strategies need a matrix game with two actions, of which one is to cooperate.'];
    return gainOfSecondAction(play, 0) === 0
      ? ['Neither action of this game is better for a pair, so the first counts as cooperation.']
      : [];
  },
  warnings(_host, _values, scenario) {
    const isEndless = scenario?.environment.remembers === true && scenario.environment.pairs !== 'matches';
    return isEndless
      ? ['environment.pairs: agents imitate after a match, and this game never ends. Pair them for matches.']
      : [];
  },
  beforeStep(memory, context) {
    finishMatches(memory, context);
    // The game can change during a run.
    memory.cooperativeAction = findCooperativeAction(context.play, context.host.n);
  },
  selectAction(memory, { host, play, values, exploiting }, agent, state) {
    const intended = chooseMove(memory.strategy[agent], state, play.stateCount(), memory.cooperativeAction);
    // An agent that the user has told to exploit makes no mistakes.
    const errs = !exploiting[agent] && values.mistakes > 0 && host.chance.at(agent).flip(values.mistakes);
    // The moves are 0 and 1, but an unsuitable environment may have only one action.
    const move = Math.min(errs ? 1 - intended : intended, play.actionCount() - 1);
    countMove(memory, agent, intended, move);
    return translateMove(move, memory.cooperativeAction);
  },
  update(memory, context, agent, { action, reward, done }) {
    const match = memory.matches[agent];
    const move = translateMove(action, memory.cooperativeAction);
    observeMatch(memory, context, agent)?.moved(match.rounds, move, reward);
    match.rounds += 1;
    match.points += reward;
    memory.hasFinished[agent] = Number(done);
    return meanPoints(match);
  },
  reset(memory, _context, agent) {
    memory.strategy[agent] = memory.initialStrategy[agent];
    abandonMatch(memory, agent);
  },
  interrupt: abandonMatch,
});

export const imitation: Learner<typeof params, RlState<ImitationMemory>> = {
  ...learner,
  // A fixed strategy has no values or probabilities to show.
  policy: undefined,
  channels: [
    {
      id: 'strategy',
      label: 'Strategy',
      categories: STRATEGIES.map(({ label }) => label),
      colours: STRATEGIES.map(({ colour }) => colour),
      read: ({ memory }, { n }) => (memory ? Uint8Array.from(memory.strategy) : new Uint8Array(n)),
    },
    ...(learner.channels ?? []),
  ],
  metrics: [...(learner.metrics ?? []), ...imitationMetrics],
  scaling: imitationScaling,
  scenes: ({ memory }) => (memory ? imitationScenes(memory) : []),
};
