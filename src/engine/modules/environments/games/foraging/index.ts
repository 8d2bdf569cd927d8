/**
 * Level-based foraging. Agents and food items have levels, and an item is collected when the levels of the
 * adjacent agents that load it add up to its own. Instead of the full grid, an agent observes a compact
 * summary (see observation.ts), so that tabular learners can be used.
 */
import { defineEnvironment } from '../../../../contract/environment.ts';
import type { Host } from '../../../../contract/host.ts';
import { percent } from '../../../../math/ratio.ts';
import { beginStep, endStep, EPISODE_LABEL, type Episodes, episodeScene } from './episode.ts';
import { type Field, createField, loadFood, resetField, moveAgents } from './field.ts';
import { params, type Values } from './params.ts';
import { countFeatures, observe, countStates, writeFeatures } from './observation.ts';
import { ACTIVITIES, type Attempt, attemptsScene, fieldScene, recordAttempts } from './scenes.ts';
import { DIRECTION_NAMES, DIRECTIONS } from '../../rl/gridMap.ts';
import { recordStep, returnMetrics, type Returns, createReturns } from '../../rl/episodeReturns.ts';

/** Actions after the four moves. */
const STAY = DIRECTIONS.length;
const LOAD = STAY + 1;

/** Values of `activity`, which index `ACTIVITIES` and the categories of the channel `role`. */
const [MOVED, FAILED_TO_LOAD, LOADED] = [0, 1, 2];

export interface ForagingState extends Returns {
  field: Field;
  episodeStep: number;
  /** Completed episodes, and the food items collected and spawned in them. */
  finished: number;
  collected: number;
  spawned: number;
  collectedThisEpisode: number;
  /** What each agent did in the last step. */
  activity: Uint8Array;
  /** For scenes: the latest attempts to load food, oldest first. */
  attempts: Attempt[];
  shownEpisodes: Episodes;
  /** Each agent's last observation of an episode that hit the step limit, or -1 if all food was collected. */
  truncatedAt: Int32Array;
}

export const foraging = defineEnvironment<typeof params, ForagingState>({
  id: 'foraging',
  label: 'Level-based foraging',
  summary:
    'Agents collect food on a grid. Loading an item needs adjacent agents whose levels add up to its level, so they must cooperate.',
  words: 'LBF, multi-agent reinforcement learning, MARL, cooperation, ants, swarm robots',
  source:
    'Albrecht & Ramamoorthy, AAMAS 2013; Papoudakis, Christianos, Schäfer & Albrecht, NeurIPS 2021 (level-based foraging).',
  profile: { problem: 'teamGame', stepsPerSecond: 400 },
  demo: {
    topic: 'cooperation',
    tagline: 'Collect food that is too heavy for one agent',
    values: { size: 5, food: 1, senses: 'food' },
    scenario: { agents: 2, learner: { id: 'q-learning', alpha: 0.3, gamma: 0.9, epsilon: 0.2 } },
    view: {
      main: 'environment',
      panel: EPISODE_LABEL,
      charts: ['environment.gathered', 'environment.steps'],
      controls: ['environment.size', 'environment.food', 'environment.together'],
      xAxis: 'learner.rounds',
      pace: 200,
      start: 2600,
      duration: 9000,
      window: 600,
      smoothing: 10,
    },
  },
  params,
  channels: [
    {
      id: 'role',
      label: 'Last action',
      categories: ['moving', 'failed load', 'loaded food'],
      colours: ACTIVITIES.map(({ colour }) => colour),
      read: ({ activity }) => activity,
    },
    { id: 'x', label: 'Column', read: ({ field }, _host, { size }) => field.cell.map((cell) => cell % size) },
    {
      id: 'y',
      label: 'Row',
      read: ({ field }, _host, { size }) => field.cell.map((cell) => Math.floor(cell / size)),
    },
  ],
  metrics: [
    ...returnMetrics,
    {
      id: 'gathered',
      label: 'Food collected',
      unit: '%',
      better: 'more',
      help: 'Share of the food in completed episodes that was collected.',
      primary: true,
      count: ({ spawned }) => spawned,
      read: ({ collected, spawned }) => percent(collected, spawned),
    },
  ],
  warnings: ({ n }, values) =>
    n > (values.size * values.size) / 2
      ? ['environment.size: agents occupy most cells and will block each other.']
      : [],

  scaling: () => ({
    sizes: [2, 8],
    measures: [
      {
        id: 'gathered',
        label: 'Food collected',
        unit: '%',
        help: 'Share of the food that a team collects on the same field, including the time spent learning.',
        kind: 'score',
        metric: 'environment.gathered',
        // A team either learns to load together or collects almost nothing, so runs differ widely.
        seeds: 16,
        laws: [],
      },
    ],
  }),

  init(host, values) {
    const field = createField(host.n, values.food);
    resetField(field, host, values);
    return {
      ...createReturns(host.n),
      field,
      episodeStep: 0,
      finished: 0,
      collected: 0,
      spawned: 0,
      collectedThisEpisode: 0,
      activity: new Uint8Array(host.n),
      attempts: [],
      shownEpisodes: { current: null, finished: null },
      truncatedAt: new Int32Array(host.n).fill(-1),
    };
  },

  actionCount: () => LOAD + 1,
  actionNames: () => [...DIRECTION_NAMES, 'Stay', 'Load'],
  stateCount: (_state, _host, values) => countStates(values),
  observe: ({ field }, host, values, agent) => observe(field, values, agent, host.alive),
  truncatedState: ({ truncatedAt }, _host, _values, agent) => truncatedAt[agent],
  featureCount: (_state, _host, values) => countFeatures(values),
  // One active feature per part of the observation, which with 'fellow' includes the nearest other agent.
  maxActiveFeatures: (_state, _host, values) => (values.senses === 'fellow' ? 3 : 2),
  features: (_state, _host, values, observation, out) => writeFeatures(values, observation, out),

  step(state, host, values, actions, rewards, done) {
    const { field, activity } = state;
    // An agent that does not act in this step has a negative action.
    // Per agent: 1 if it tries to load, and its direction or -1 if it does not move.
    const loads = new Uint8Array(host.n);
    const moves = new Int32Array(host.n).fill(-1);
    for (let agent = 0; agent < host.n; agent++) {
      rewards[agent] = 0;
      if (actions[agent] >= 0 && actions[agent] < STAY) moves[agent] = actions[agent];
      loads[agent] = actions[agent] === LOAD ? 1 : 0;
    }
    if (host.log) {
      recordAttempts(state.attempts, field, values.size, loads);
      beginStep(state.shownEpisodes, field);
    }
    // Loading is resolved before movement, from the positions at which it was chosen.
    state.collectedThisEpisode += loadFood(field, values.size, loads, rewards, values.penalty);
    moveAgents(field, values.size, moves);
    state.episodeStep += 1;
    const isOver = countRemainingFood(field) === 0 || state.episodeStep >= values.steps;
    for (let agent = 0; agent < host.n; agent++) {
      // Only collected food is rewarded.
      const loadOutcome = rewards[agent] > 0 ? LOADED : FAILED_TO_LOAD;
      activity[agent] = loads[agent] ? loadOutcome : MOVED;
      if (actions[agent] < 0) continue;
      done[agent] = isOver ? 1 : 0;
      recordStep(state, host, agent, rewards[agent], isOver);
    }
    endStep(state.shownEpisodes, field, rewards, isOver);
    if (isOver) finishEpisode(state, host, values);
  },

  inspect: ({ field, episodeStep }, _host, _values, agent) => [
    { label: 'Level', value: field.level[agent] },
    { label: 'Episode step', value: episodeStep },
    {
      label: 'Levels of remaining food',
      value: field.foodLevel.filter((_, item) => field.food[item] >= 0).join(', '),
    },
  ],

  scenes: ({ field, activity, attempts, shownEpisodes }, _host, { size }) => [
    fieldScene(field, activity, size),
    attemptsScene(attempts),
    episodeScene(shownEpisodes, field, size),
  ],
});

function countRemainingFood({ food }: Field): number {
  let count = 0;
  for (const cell of food) if (cell >= 0) count += 1;
  return count;
}

/** Adds the episode to the totals and starts the next one. */
function finishEpisode(state: ForagingState, host: Host, values: Values): void {
  const { field } = state;
  const remaining = countRemainingFood(field);
  for (let agent = 0; agent < host.n; agent++)
    state.truncatedAt[agent] = remaining === 0 ? -1 : observe(field, values, agent, host.alive);
  state.finished += 1;
  state.collected += state.collectedThisEpisode;
  // Counted from the field, because an item that found no free cell was never placed.
  state.spawned += Math.min(values.food, state.collectedThisEpisode + remaining);
  state.collectedThisEpisode = 0;
  state.episodeStep = 0;
  resetField(field, host, values);
}
