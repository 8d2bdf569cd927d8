import { formatFixed, formatShare } from '../../../contract/format.ts';
import { filled } from '../../../contract/resumable.ts';
import type { MatrixScene, SceneStyle } from '../../../contract/scene.ts';
import { showCoordination } from '../games/demos.ts';
import { addSample, createMean, meanMetric, type RunningMean } from '../shared/runningMean.ts';
import { type Context, readPartnerAction } from '../shared/algorithm.ts';
import {
  actionProbabilities,
  agentExploration,
  explorationParams,
  sampleAction,
  scheduledExploration,
} from '../shared/exploration.ts';
import { rlParams } from '../shared/params.ts';
import { qTableParams } from '../shared/qTable.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { rowIndex } from '../shared/tableLayout.ts';
import { agentDiscount, agentLearningRate } from '../shared/traits.ts';
import { actionNames, MAX_ACTIONS_SHOWN, numberCell, textCell } from '../shared/workings.ts';

const { alpha, gamma, firstValue } = qTableParams;
const params = { alpha, gamma, firstValue, ...explorationParams, ...rlParams };

export interface JointActionMemory {
  states: number;
  actions: number;
  /** Q(state, own action, partner's action): agents × states × actions × actions. */
  q: Float64Array;
  /** The partner's action counts by agent, state and action, starting at 1. */
  counts: Float64Array;
  explorationRate: number;
  /** Scratch space for one state. */
  expected: Float64Array;
  probabilities: Float64Array;
  prediction: RunningMean;
}

// `row` is the index in `counts` of an agent's first action in a state. With a as its own action and b as the
// partner's, the count of b is at row + b, and Q(a, b) is at (row + a) × actions + b.

function totalCount({ counts, actions }: Pick<JointActionMemory, 'counts' | 'actions'>, row: number): number {
  let sum = 0;
  for (let b = 0; b < actions; b++) sum += counts[row + b];
  return sum;
}

/**
 * Each action's expected value against the partner's observed frequencies: Σ_b Q(a, b) count(b) / Σ count.
 */
export function expectedValues(
  { q, counts, actions, states }: JointActionMemory,
  agent: number,
  state: number,
  into: Float64Array,
): void {
  const row = rowIndex({ states, actions }, agent, state);
  const sum = totalCount({ counts, actions }, row);
  for (let a = 0; a < actions; a++) {
    let value = 0;
    for (let b = 0; b < actions; b++) value += q[(row + a) * actions + b] * counts[row + b];
    into[a] = value / sum;
  }
}

/**
 * Joint-action learner (JAL). The agent learns Q for pairs of its own and its partner's actions, counts the
 * partner's actions, and selects its own by their expected value against those frequencies.
 */
export const jointAction = defineRlLearner<typeof params, JointActionMemory>({
  id: 'joint-action',
  label: 'Joint-action learner',
  summary: 'Learns Q-values of joint actions and best-responds to the partner’s observed action frequencies.',
  words: 'JAL, opponent modelling, fictitious play, MARL, cooperation',
  source: 'Claus & Boutilier, AAAI 1998, section 3.',
  profile: { problem: 'twoPlayerGame' },
  demo: {
    topic: 'cooperation',
    tagline: 'Value pairs of actions and predict the partner’s',
    values: { exploration: 'boltzmann', temperature: 16, decay: 0.98 },
    ...showCoordination('penalty', {
      charts: ['environment.optimal', 'learner.prediction'],
      controls: ['learner.temperature', 'learner.decay', 'learner.alpha'],
      pace: 30,
    }),
  },
  quantityName: 'Q',
  params,
  rules: {
    select: {
      when: 'Choosing',
      action: 'Prefer the action that does best against the partner’s past actions.',
    },
    update: {
      when: 'After a step',
      action: 'Count the partner’s action, and update the value of the pair of actions.',
    },
  },
  metrics: [
    meanMetric({
      id: 'prediction',
      label: 'Partner predicted',
      unit: '%',
      better: 'more',
      help: 'Probability that an agent’s counts gave to the action that its partner then took.',
    }),
  ],
  *init({ play, host, values }) {
    const states = play.stateCount();
    const actions = play.actionCount();
    return {
      states,
      actions,
      q: yield* filled(new Float64Array(host.n * states * actions * actions), values.firstValue),
      counts: yield* filled(new Float64Array(host.n * states * actions), 1),
      explorationRate: scheduledExploration(values, 0),
      expected: new Float64Array(actions),
      probabilities: new Float64Array(actions),
      prediction: createMean(),
    };
  },
  beforeStep(memory, { values, time }) {
    memory.explorationRate = scheduledExploration(values, time);
  },
  selectAction(memory, context, agent, state) {
    const { host, values } = context;
    expectedValues(memory, agent, state, memory.expected);
    return sampleAction(
      values,
      agentExploration(memory.explorationRate, context, agent),
      memory.expected,
      0,
      memory.actions,
      host.chance.at(agent),
      memory.probabilities,
    );
  },
  update(memory, context, agent, { state, action, reward, next, terminal }) {
    const { values } = context;
    const row = rowIndex(memory, agent, state);
    const partnerAction = readPartnerAction(context, agent);
    if (partnerAction < 0) return 0;
    let futureValue = 0;
    if (!terminal) {
      expectedValues(memory, agent, next, memory.expected);
      futureValue = agentDiscount(context, agent, values.gamma) * Math.max(...memory.expected);
    }
    const index = (row + action) * memory.actions + partnerAction;
    memory.q[index] +=
      agentLearningRate(context, agent, values.alpha) * (reward + futureValue - memory.q[index]);
    addSample(memory.prediction, (100 * memory.counts[row + partnerAction]) / totalCount(memory, row));
    memory.counts[row + partnerAction] += 1;
    return memory.q[index];
  },
  actionValues: (memory, _context, agent, state, into) => expectedValues(memory, agent, state, into),
  policy(memory, context, agent, state, into) {
    const expected = new Float64Array(memory.actions);
    expectedValues(memory, agent, state, expected);
    const explorationRate = agentExploration(memory.explorationRate, context, agent);
    actionProbabilities(context.values, explorationRate, expected, 0, memory.actions, into);
  },
  scene: jointValuesScene,
  reset(memory, { values }, agent) {
    const width = memory.states * memory.actions;
    memory.q.fill(values.firstValue, agent * width * memory.actions, (agent + 1) * width * memory.actions);
    memory.counts.fill(1, agent * width, (agent + 1) * width);
  },
  startWarnings: ({ partner }) =>
    partner === null
      ? ['This environment has no partners, so the partner’s action is always treated as action 1.']
      : [],
});

/** In pixels. */
const ROW_LABEL_WIDTH = 60;
const COLUMN_WIDTH = 65;
const PARTNER_SHARE: SceneStyle = { label: 'Partner’s past actions', colour: 'ochre', pale: true };

/** A table of Q for each pair of actions, with the partner's frequencies below and the expected values beside it. */
function jointValuesScene(
  memory: JointActionMemory,
  { play }: Context<unknown>,
  agent: number,
  observations: Int32Array,
): MatrixScene | null {
  const { q, actions } = memory;
  if (actions > MAX_ACTIONS_SHOWN || play.partner === null) return null;
  const row = rowIndex(memory, agent, observations[agent]);
  const counts = [...memory.counts.subarray(row, row + actions)];
  const total = totalCount(memory, row);
  const expected = new Float64Array(actions);
  expectedValues(memory, agent, observations[agent], expected);
  const best = Math.max(...expected);
  const names = actionNames(play);
  return {
    kind: 'matrix',
    label: `Agent ${agent}’s joint-action values`,
    caption: 'weighted by how often its partner takes each action',
    main: true,
    minWidth: ROW_LABEL_WIDTH + COLUMN_WIDTH * (actions + 1),
    rowTitle: 'It plays',
    columnTitle: 'Its partner plays',
    columns: [...names, 'Expected'],
    rows: [
      ...names.map((label, action) => ({
        label,
        cells: [
          ...counts.map((_, partnerAction) =>
            textCell(formatFixed(q[(row + action) * actions + partnerAction], 1)),
          ),
          numberCell(expected[action], expected[action] === best),
        ],
      })),
      {
        label: 'So far',
        cells: counts.map((count) => textCell(formatShare(count / total), PARTNER_SHARE)),
        isSummary: true,
      },
    ],
  };
}
