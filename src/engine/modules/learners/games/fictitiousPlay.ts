import { formatRounded, formatShare } from '../../../contract/format.ts';
import { NO_AGENT } from '../../../contract/host.ts';
import { number } from '../../../contract/params.ts';
import { filled } from '../../../contract/resumable.ts';
import type { MatrixScene } from '../../../contract/scene.ts';
import {
  argmaxRandomTies,
  epsilonGreedyProbabilities,
  sampleIndex,
  softmax,
} from '../shared/actionSelection.ts';
import type { Context } from '../shared/algorithm.ts';
import { rlParams } from '../shared/params.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { rowIndex } from '../shared/tableLayout.ts';
import { actionNames, MAX_ACTIONS_SHOWN, numberCell, textCell, workingsScene } from '../shared/workings.ts';
import { showStrategies } from './demos.ts';

const params = {
  weight: number({
    label: 'Prior count',
    help: 'Initial count for each of the opponent’s actions.',
    default: 1,
    min: 0.001,
    max: 1000,
    scale: 'log',
  }),
  temperature: number({
    label: 'Temperature',
    help: '0 plays a best response. Higher values sample from a softmax of expected payoffs (smooth fictitious play).',
    default: 0,
    min: 0,
    max: 100,
    step: 0.1,
    live: true,
  }),
  ...rlParams,
};

export interface FictitiousPlayMemory {
  states: number;
  actions: number;
  /** Counts of the opponent’s actions by agent and state, including the prior. */
  counts: Float64Array;
  /** Scratch space for one state. */
  expected: Float64Array;
  probabilities: Float64Array;
  /** Agent 0’s latest action, and how many times in a row it has taken it. */
  streak: { action: number; length: number };
}

/**
 * Fictitious play. An agent counts its opponent’s actions in each state, treats their frequencies as the
 * opponent’s mixed strategy, and plays a best response. It reads the payoff matrix from the environment
 * instead of learning it.
 *
 * Counts start at a uniform prior, and ties are broken at random. A positive temperature gives smooth
 * fictitious play.
 */
export const fictitiousPlay = defineRlLearner<typeof params, FictitiousPlayMemory>({
  id: 'fictitious-play',
  label: 'Fictitious play',
  summary:
    'Each agent knows the payoff matrix and plays a best response to its opponent’s past action frequencies.',
  words: 'best response, game theory, opponent modelling',
  source: 'Brown 1951; Fudenberg & Levine, The Theory of Learning in Games, 1998, chapters 2 and 4 (smooth).',
  profile: { problem: 'matrixGame' },
  demo: {
    topic: 'games',
    tagline: 'Play the best response to the opponent’s history',
    ...showStrategies(
      { game: 'rock-paper-scissors' },
      {
        charts: ['environment.exploitability', 'learner.streak'],
        controls: ['learner.temperature', 'learner.weight', 'environment.game'],
        pace: 12,
      },
    ),
  },
  strategy: 'frequencies',
  quantityName: 'the count',
  params,
  rules: {
    select: { when: 'Choosing', action: 'Play the best response to the opponent’s past actions.' },
    update: { when: 'After a step', action: 'Count the opponent’s action.' },
  },
  metrics: [
    {
      id: 'streak',
      label: 'Repeats of one action',
      unit: '',
      help: 'How many times in a row agent 0 has taken its latest action. The more it has counted, the longer a best response lasts.',
      read: ({ streak }) => streak.length,
    },
  ],
  *init({ play, host, values }) {
    const states = play.stateCount();
    const actions = play.actionCount();
    return {
      states,
      actions,
      counts: yield* filled(new Float64Array(host.n * states * actions), values.weight),
      expected: new Float64Array(actions),
      probabilities: new Float64Array(actions),
      streak: { action: -1, length: 0 },
    };
  },
  selectAction(memory, context, agent, state) {
    const { values, host } = context;
    const chance = host.chance.at(agent);
    expectedPayoffs(memory, context, agent, state, memory.expected);
    if (values.temperature === 0 || context.exploiting[agent])
      return argmaxRandomTies(memory.expected, 0, memory.actions, chance);
    softmax(memory.expected, 0, memory.actions, values.temperature, memory.probabilities);
    return sampleIndex(memory.probabilities, memory.actions, chance);
  },
  update(memory, { play, actions }, agent, { state, action }) {
    if (agent === 0) extendStreak(memory.streak, action);
    const opponent = play.partner?.(agent) ?? NO_AGENT;
    const hasOpponentActed = opponent >= 0 && actions[opponent] >= 0;
    if (!hasOpponentActed) return 0;
    const index = rowIndex(memory, agent, state) + actions[opponent];
    memory.counts[index] += 1;
    return memory.counts[index];
  },
  actionValues: expectedPayoffs,
  policy(memory, context, agent, state, into) {
    const expected = new Float64Array(memory.actions);
    expectedPayoffs(memory, context, agent, state, expected);
    if (context.values.temperature === 0 || context.exploiting[agent])
      epsilonGreedyProbabilities(expected, 0, memory.actions, 0, into);
    else softmax(expected, 0, memory.actions, context.values.temperature, into);
  },
  scene: reasoningScene,
  reset(memory, { values }, agent) {
    const width = memory.states * memory.actions;
    memory.counts.fill(values.weight, agent * width, (agent + 1) * width);
  },
  startWarnings: ({ payoff }) =>
    payoff === null ? ['This environment has no payoff matrix, so fictitious play acts at random.'] : [],
});

function extendStreak(streak: FictitiousPlayMemory['streak'], action: number): void {
  streak.length = action === streak.action ? streak.length + 1 : 1;
  streak.action = action;
}

/** Writes each action's expected payoff against the opponent's counted actions. */
function expectedPayoffs(
  memory: FictitiousPlayMemory,
  { play }: Context<unknown>,
  agent: number,
  state: number,
  into: Float64Array,
): void {
  const row = rowIndex(memory, agent, state);
  let totalCount = 0;
  for (let reply = 0; reply < memory.actions; reply++) totalCount += memory.counts[row + reply];
  for (let action = 0; action < memory.actions; action++) {
    let totalPayoff = 0;
    for (let reply = 0; reply < memory.actions; reply++)
      totalPayoff += (play.payoff?.(agent, action, reply) ?? 0) * memory.counts[row + reply];
    into[action] = totalPayoff / totalCount;
  }
}

/** A table of the opponent's counted actions, and of what each own action earns against them. */
function reasoningScene(
  memory: FictitiousPlayMemory,
  context: Context<unknown>,
  agent: number,
  observations: Int32Array,
): MatrixScene | null {
  const { actions } = memory;
  if (actions > MAX_ACTIONS_SHOWN || context.play.payoff === null) return null;
  const row = rowIndex(memory, agent, observations[agent]);
  const counts = [...memory.counts.subarray(row, row + actions)];
  const total = counts.reduce((sum, count) => sum + count, 0);
  const expected = new Float64Array(actions);
  expectedPayoffs(memory, context, agent, observations[agent], expected);
  const best = Math.max(...expected);
  return workingsScene({
    label: `Agent ${agent}’s reasoning`,
    caption: 'count the opponent’s moves, and play what pays most',
    columns: ['Count + prior', 'Predicted', 'Own payoff'],
    rows: actionNames(context.play).map((label, action) => ({
      label,
      cells: [
        textCell(formatRounded(counts[action], 1)),
        textCell(formatShare(counts[action] / total)),
        numberCell(expected[action], expected[action] === best),
      ],
      note: expected[action] === best ? 'Best response' : '',
    })),
  });
}
