/**
 * A Markov reward process for testing value prediction. Each agent starts in the middle of a chain and moves
 * left or right with equal probability. Only the right end gives a reward (1), so the value of a state is the
 * probability of terminating on the right.
 */
import { integer } from '../../../contract/params.ts';
import { defineEnvironment } from '../../../contract/environment.ts';
import type { Host } from '../../../contract/host.ts';
import type { GridScene, PlotScene } from '../../../contract/scene.ts';
import { listSurvivors } from '../../../contract/survivors.ts';
import { meanReturn, recordStep, returnMetrics, type Returns, createReturns } from './episodeReturns.ts';

/** The error is averaged over this many agents at most, because it is read at every sample. */
const MAX_AGENTS_MEASURED = 8;
/** With more states, their points are drawn small. */
const MAX_LARGE_POINTS = 30;

const params = {
  states: integer({
    label: 'States',
    help: 'Number of non-terminal states. Episodes start in the middle.',
    default: 5,
    min: 1,
    max: 1001,
  }),
};

interface State extends Returns {
  position: Int32Array;
}

const startState = (states: number): number => Math.floor((states - 1) / 2);

export const randomWalk = defineEnvironment<typeof params, State>({
  id: 'random-walk',
  label: 'Random walk',
  summary:
    'Agents move randomly along a chain of n states. Only the right end gives a reward, so state i has value i/(n + 1).',
  words: 'Markov reward process, Markov chain, TD prediction, policy evaluation',
  source: 'Sutton & Barto, Reinforcement Learning, 2018, example 6.2.',
  profile: { separates: 'agents' },
  demo: {
    topic: 'control',
    tagline: 'Predict at which end a random walk will finish',
    values: { states: 7 },
    scenario: { agents: 1, learner: { id: 'q-learning', gamma: 1, alpha: 0.1, firstValue: 0.5 } },
    view: {
      main: 'environment',
      charts: ['environment.error', 'environment.endsRight'],
      controls: ['environment.states', 'learner.alpha', 'agents'],
      xAxis: 'learner.rounds',
      pace: 40,
      duration: 1600,
    },
  },
  params,
  channels: [{ id: 'place', label: 'State', read: ({ position }) => position }],
  metrics: [
    ...returnMetrics,
    {
      id: 'error',
      label: 'Value error',
      unit: '',
      help: 'Root mean square difference between the first agents’ state values and the true ones without discounting. A learner without values counts as estimating 0.',
      better: 'less',
      intermittent: true,
      read: (_state, host, { states }) => measureError(host, states),
    },
    {
      id: 'endsRight',
      label: 'Walks ending on the right',
      short: 'Ending on the right',
      unit: '%',
      help: 'Share of all completed walks that earned the reward. It approaches the true value of the start state.',
      sinceStartOnly: true,
      read: (state) => 100 * meanReturn(state),
    },
  ],

  scenes: ({ position }, host, { states }, agent) => [
    chainScene(position, states),
    valuesScene(host, states, agent),
  ],

  scaling: () => ({
    sizes: [1, 16],
    measures: [
      {
        id: 'value-error',
        label: 'Value error',
        unit: '',
        help: 'Root mean square difference between the learned and the true state values at the end of a run.',
        kind: 'cost',
        compares: 'result',
        metric: 'environment.error',
        laws: [],
      },
    ],
  }),

  init: (host, values) => ({
    ...createReturns(host.n),
    position: new Int32Array(host.n).fill(startState(values.states)),
  }),

  actionCount: () => 1,
  actionNames: () => ['Step'],
  stateCount: (_state, _host, values) => values.states,
  observe: ({ position }, _host, _values, agent) => position[agent],

  step(state, host, values, actions, rewards, done) {
    for (let agent = 0; agent < host.n; agent++) {
      if (actions[agent] < 0) continue;
      const next = state.position[agent] + (host.chance.at(agent).flip(0.5) ? 1 : -1);
      const isTerminal = next < 0 || next >= values.states;
      rewards[agent] = next >= values.states ? 1 : 0;
      done[agent] = isTerminal ? 1 : 0;
      state.position[agent] = isTerminal ? startState(values.states) : next;
      recordStep(state, host, agent, rewards[agent], isTerminal);
    }
  },
});

const trueValue = (state: number, states: number): number => (state + 1) / (states + 1);

/** An agent's estimate of the value of each state, or zeros if its learner has none. */
function readValues(host: Host, states: number, agent: number): number[] {
  const all = Int32Array.from({ length: states }, (_, state) => state);
  const view = host.policy(agent, all);
  // `worth` holds state values. Action values serve as well, because there is only one action.
  const stateValues = view?.worth ?? view?.values;
  return [...(stateValues ?? new Float32Array(states))];
}

function measureError(host: Host, states: number): number {
  const agents = listSurvivors(host, MAX_AGENTS_MEASURED);
  let squares = 0;
  for (const agent of agents)
    for (const [state, value] of readValues(host, states, agent).entries()) {
      const error = value - trueValue(state, states);
      squares += error * error;
    }
  return Math.sqrt(squares / (agents.length * states));
}

/** The chain, with a cell for each end. */
function chainScene(position: Int32Array, states: number): GridScene {
  const cells = new Uint8Array(states + 2);
  const cellKinds = ['floor', 'left end', 'right end'];
  cells[0] = cellKinds.indexOf('left end');
  cells[states + 1] = cellKinds.indexOf('right end');
  return {
    kind: 'grid',
    label: 'States',
    caption: 'each step goes left or right at random',
    main: true,
    width: states + 2,
    height: 1,
    cells,
    cellKinds,
    styles: {
      'left end': { label: 'Ends with reward 0', colour: 'grey', glyph: '0' },
      'right end': { label: 'Ends with reward 1', colour: 'green', glyph: '+1' },
    },
    marks: Array.from({ length: states }, (_, state) => ({
      cell: state + 1,
      style: { label: '', colour: 'grey' },
      weight: 0,
      text: String(state + 1),
    })),
    places: position.map((state) => state + 1),
    placeable: [],
  };
}

const valuesScene = (host: Host, states: number, agent: number): PlotScene => ({
  kind: 'plot',
  label: `Agent ${agent}’s values`,
  main: true,
  x: {
    label: 'State',
    range: [-1, states],
    categories: Array.from({ length: states }, (_, state) => String(state + 1)),
  },
  y: { label: 'Chance of ending on the right', range: [0, 1] },
  lines: [
    {
      positions: [
        [-1, 0],
        [states, 1],
      ],
      style: { label: 'True value', colour: 'ink' },
      look: 'dashed',
    },
  ],
  points: readValues(host, states, agent).map((value, state) => ({
    name: `State ${state + 1}`,
    at: [state, value],
    style: { label: 'Estimate', colour: 'purple' },
    ...(states > MAX_LARGE_POINTS && { size: 'small' }),
  })),
});
