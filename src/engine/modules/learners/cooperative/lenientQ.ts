import { choice, number, type ValuesOf } from '../../../contract/params.ts';
import { filled } from '../../../contract/resumable.ts';
import { exp } from '../../../math/index.ts';
import { showCoordination } from '../games/demos.ts';
import { addSample, createMean, meanMetric, type RunningMean } from '../shared/runningMean.ts';
import { epsilonGreedyProbabilities, maxValue, sampleIndex, softmax } from '../shared/actionSelection.ts';
import type { Context, Transition } from '../shared/algorithm.ts';
import { actionProbabilities, agentExploration } from '../shared/exploration.ts';
import { rlParams } from '../shared/params.ts';
import { createQTable, qRow, qTableHooks, qTableParams, tables, updateQ } from '../shared/qTable.ts';
import { defineRlLearner } from '../shared/rlLearner.ts';
import { GREEDY_RULES } from '../shared/rules.ts';
import { agentDiscount } from '../shared/traits.ts';
import { createLenientPictures, observeValues } from './lenientQScenes.ts';
import type { TracedTable } from './valueTrace.ts';

const params = {
  ...qTableParams,
  untried: choice({
    label: 'Untried actions',
    help: 'How an action is valued before it is first tried in a state.',
    default: 'first',
    options: [
      {
        value: 'first',
        label: 'Try first',
        help: 'Untried actions have priority, and their first update replaces the initial value (LMRL2).',
      },
      { value: 'value', label: 'Use initial Q-value', help: 'As in plain Q-learning.' },
    ],
  }),
  firstValue: { ...qTableParams.firstValue, when: { key: 'untried', is: ['value'] } },
  exploration: choice<string>({
    ...qTableParams.exploration,
    default: 'heat',
    options: [
      {
        value: 'heat',
        label: 'State temperature',
        help: 'Boltzmann exploration at the state’s mean temperature, turning greedy once it has cooled (LMRL2).',
      },
      ...qTableParams.exploration.options,
    ],
  }),
  warmth: number({
    label: 'Initial temperature',
    help: 'Initial temperature T of each state-action pair. Higher is more lenient.',
    default: 50,
    min: 0.1,
    max: 1000,
    scale: 'log',
  }),
  cooling: number({
    label: 'Temperature decay δ',
    help: 'Multiplies an action’s temperature each time it is taken.',
    default: 0.995,
    min: 0.5,
    max: 1,
    step: 0.001,
    live: true,
  }),
  diffusion: number({
    label: 'Temperature diffusion τ',
    help: 'Weight of the next state’s mean temperature in the temperature update.',
    default: 0.1,
    min: 0,
    max: 1,
    step: 0.01,
    live: true,
  }),
  moderation: number({
    label: 'Leniency factor θ',
    help: 'A negative update is applied with probability 1 − e^(−1/(θT)), so a higher θ is more lenient. The climbing game needs about 10⁷.',
    default: 1,
    min: 0.001,
    max: 1e8,
    scale: 'log',
    live: true,
  }),
  boldness: number({
    label: 'Action selection factor ω',
    help: 'Scales a state’s mean temperature during action selection.',
    default: 1,
    min: 0.001,
    max: 100,
    scale: 'log',
    live: true,
    when: { key: 'exploration', is: ['heat'] },
  }),
  cool: number({
    label: 'Min temperature',
    help: 'Mean state temperature below which the agent acts greedily.',
    default: 2,
    min: 0,
    max: 1000,
    live: true,
    when: { key: 'exploration', is: ['heat'] },
  }),
  tables,
  ...rlParams,
};

type Values = ValuesOf<typeof params>;

export interface LenientQMemory extends TracedTable {
  /** The temperature T of each state–action pair, laid out like `q`. */
  temperatures: Float64Array;
  /** 0 while an action still has LMRL2's infinite initial value. All 1 if a finite initial value is used. */
  tried: Uint8Array;
  leniency: RunningMean;
}

/** The mean temperature of the state whose entries start at `row`. */
function meanTemperature({ temperatures, actions }: LenientQMemory, row: number): number {
  let sum = 0;
  for (let i = 0; i < actions; i++) sum += temperatures[row + i];
  return sum / actions;
}

/** Strictness: the probability of applying an update that lowers Q (Wei & Luke 2016, section 4). */
export const negativeUpdateProbability = (theta: number, temperature: number): number =>
  1 - exp(-1 / (theta * temperature));

/** Actions that start at a finite Q-value count as tried from the start. */
const initialTriedFlag = ({ untried }: Values): number => (untried === 'value' ? 1 : 0);

function countUntried({ tried, actions }: LenientQMemory, row: number): number {
  let count = 0;
  for (let i = 0; i < actions; i++) count += 1 - tried[row + i];
  return count;
}

/**
 * Lenient Q-learning (LMRL2). Updates that raise Q always apply. Updates that lower it are mostly ignored
 * while the state–action pair's temperature is high, because teammates may still be exploring. The
 * temperature decays with each visit.
 */
export const lenientQ = defineRlLearner<typeof params, LenientQMemory>({
  id: 'lenient-q',
  label: 'Lenient Q-learning',
  summary:
    'Q-learning that initially ignores low rewards, which may be caused by exploring teammates, and becomes stricter over time.',
  words: 'LMRL2, leniency, relative overgeneralization, cooperative MARL',
  source:
    'Wei & Luke, Lenient learning in independent-learner stochastic cooperative games, JMLR 17(84), 2016, section 4: LMRL2, with infinite initial values; leniency: Panait, Sullivan & Luke, AAMAS 2006.',
  demo: {
    topic: 'cooperation',
    tagline: 'Forgive a partner’s early mistakes, then less and less',
    values: { cooling: 0.94, moderation: 30, cool: 0.7 },
    ...showCoordination('stag-hunt', {
      charts: ['environment.optimal', 'learner.leniency'],
      controls: ['learner.cooling', 'learner.moderation', 'learner.alpha'],
      scaling: {
        measure: 'payoff',
        against: 'learner.rounds',
        from: 200,
        to: 1600,
        steps: 4,
        spacing: 'log',
        seeds: 6,
      },
      pace: 35,
      duration: 700,
    }),
  },
  params,
  rules: {
    ...GREEDY_RULES,
    update: {
      when: 'After a step',
      action:
        'Raise the value after a good outcome. Ignore most bad outcomes until the action has been tried often.',
    },
  },
  quantityName: 'Q',
  metrics: [
    meanMetric({
      id: 'leniency',
      label: 'Leniency',
      unit: '%',
      help: 'Probability of ignoring a bad outcome, averaged over the actions taken. It falls as they cool.',
    }),
  ],
  *init(context) {
    const table = yield* createQTable(context);
    const { warmth: initialTemperature } = context.values;
    return {
      ...table,
      trace: [],
      leniency: createMean(),
      temperatures: yield* filled(new Float64Array(table.q.length), initialTemperature),
      tried: yield* filled(new Uint8Array(table.q.length), initialTriedFlag(context.values)),
    };
  },
  beforeStep: qTableHooks.beforeStep,
  selectAction(memory, context, agent, state) {
    lenientProbabilities(memory, context, agent, state, memory.probabilities);
    return sampleIndex(memory.probabilities, memory.actions, context.host.chance.at(agent));
  },
  update(memory, context, agent, transition) {
    const { values, host } = context;
    const { moderation: theta } = values;
    const { q, temperatures, tried } = memory;
    const index = qRow(memory, agent, transition.state) + transition.action;
    const target = transition.reward + futureValue(memory, context, agent, transition);
    // For the picture. An untried action has no value yet, so it starts at the target.
    const before = tried[index] ? q[index] : target;
    const strictness = negativeUpdateProbability(theta, temperatures[index]);
    if (tried[index] === 0) {
      tried[index] = 1;
      q[index] = target;
    } else if (q[index] <= target || host.chance.at(agent).flip(strictness))
      updateQ(memory, values, index, target, agent);
    addSample(memory.leniency, 100 * (1 - strictness));
    observeValues(memory, context, agent)?.updated(index, target, before);
    decayTemperature(memory, values, agent, transition);
    return q[index];
  },
  policy: (memory, context, agent, state, into) => lenientProbabilities(memory, context, agent, state, into),
  actionValues: qTableHooks.actionValues,
  ...createLenientPictures(negativeUpdateProbability),
  reset(memory, context, agent) {
    qTableHooks.reset(memory, context, agent);
    if (memory.isShared) return;
    const width = memory.states * memory.actions;
    const { warmth: initialTemperature } = context.values;
    memory.temperatures.fill(initialTemperature, agent * width, (agent + 1) * width);
    memory.tried.fill(initialTriedFlag(context.values), agent * width, (agent + 1) * width);
  },
});

/** γ max Q(next, ·). It is 0 while the next state has an untried action, whose value is infinite. */
function futureValue(
  memory: LenientQMemory,
  context: Context<Values>,
  agent: number,
  { next, terminal }: Transition,
): number {
  const nextRow = qRow(memory, agent, next);
  if (terminal || countUntried(memory, nextRow) > 0) return 0;
  return agentDiscount(context, agent, context.values.gamma) * maxValue(memory.q, nextRow, memory.actions);
}

/** T ← δ ((1 − τ) T + τ · the next state's mean T), or T ← δ T at the end of an episode. */
function decayTemperature(
  memory: LenientQMemory,
  { cooling: delta, diffusion: tau }: Values,
  agent: number,
  { state, action, next, terminal }: Transition,
): void {
  const index = qRow(memory, agent, state) + action;
  let temperature = memory.temperatures[index];
  if (!terminal)
    temperature = (1 - tau) * temperature + tau * meanTemperature(memory, qRow(memory, agent, next));
  memory.temperatures[index] = delta * temperature;
}

/**
 * Writes the policy into `into`. Untried actions come first. After that the selected exploration strategy applies. An
 * agent that the user has told to exploit takes the best action that it has tried, if there is one.
 */
function lenientProbabilities(
  memory: LenientQMemory,
  context: Context<Values>,
  agent: number,
  state: number,
  into: Float64Array,
): void {
  const { q, tried, actions } = memory;
  const { values, exploiting } = context;
  const row = qRow(memory, agent, state);
  const untried = countUntried(memory, row);
  if (untried === actions || (untried > 0 && !exploiting[agent])) {
    for (let i = 0; i < actions; i++) into[i] = (1 - tried[row + i]) / untried;
    return;
  }
  if (exploiting[agent]) {
    const triedValues = Float64Array.from(tried.subarray(row, row + actions), (wasTried, i) =>
      wasTried ? q[row + i] : -Infinity,
    );
    greedyProbabilities(triedValues, 0, actions, into);
  } else if (values.exploration === 'heat') {
    const { cool: minTemperature, boldness: omega } = values;
    const temperature = meanTemperature(memory, row);
    if (temperature < minTemperature) greedyProbabilities(q, row, actions, into);
    else softmax(q, row, actions, omega * temperature, into);
  } else {
    const exploration = agentExploration(memory.explorationRate, context, agent);
    actionProbabilities(values, exploration, q, row, actions, into);
  }
}

function greedyProbabilities(q: Float64Array, row: number, actions: number, into: Float64Array): void {
  const epsilon = 0;
  epsilonGreedyProbabilities(q, row, actions, epsilon, into);
}
