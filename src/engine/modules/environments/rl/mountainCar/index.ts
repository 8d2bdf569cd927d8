/**
 * Mountain car. The engine is too weak to climb the hill directly, so the car must first reverse to build
 * momentum. Every step has reward −1. The dynamics are continuous, as in the textbook, but agents observe
 * position and velocity on a 64 × 64 grid, and episodes have a step limit.
 */
import { integer } from '../../../../contract/params.ts';
import { defineEnvironment } from '../../../../contract/environment.ts';
import type { Host } from '../../../../contract/host.ts';
import { cos } from '../../../../math/index.ts';
import { EPISODE_LENGTH, recordStep, returnMetrics, type Returns, createReturns } from '../episodeReturns.ts';
import { countTiles, writeActiveTiles } from '../tiles.ts';
import { type Cars, GOAL_POSITION, GRAVITY, MAX_SPEED, MIN_POSITION, percentOfGoalEnergy } from './cars.ts';
import { BINS, discretize, tiling } from './observation.ts';
import { mountainCarScenes, recordTrail, THROTTLES } from './scenes.ts';

const ENGINE_FORCE = 0.001;

const params = {
  longest: integer({
    label: 'Max episode length',
    help: 'The episode restarts if the car has not reached the goal after this many steps.',
    unit: 'steps',
    default: 5000,
    min: 100,
    max: 1e6,
    scale: 'log',
  }),
};

interface State extends Returns, Cars {
  /** The last observation of an episode that hit the step limit, or -1 if the car reached the goal. */
  truncatedAt: Int32Array;
}

/** Uniform in [−0.6, −0.4). */
const sampleStartPosition = (host: Host, agent: number): number =>
  host.chance.at(agent).uniform() * 0.2 - 0.6;

export const mountainCar = defineEnvironment<typeof params, State>({
  id: 'mountain-car',
  label: 'Mountain car',
  summary:
    'An underpowered car must build momentum to leave a valley. Its many position and velocity states call for function approximation.',
  words: 'MountainCar, classic control, continuous state, tile coding',
  source:
    'Sutton & Barto 2018, example 10.1; Moore 1990. Position and speed are discretized into 64 levels; 8 tilings of 8 × 8 tiles.',
  profile: { separates: 'agents', stepsPerSecond: 400 },
  demo: {
    topic: 'control',
    tagline: 'Swing back and forth to climb out of a valley',
    scenario: { agents: 1, learner: { id: 'linear-td', alpha: 0.5, gamma: 1, epsilon: 0 } },
    view: {
      main: 'environment',
      charts: ['environment.steps', 'environment.energy'],
      controls: ['learner.alpha', 'agents', 'environment.longest'],
      scaling: {
        measure: 'episode-length',
        against: 'learner.rounds',
        from: 3000,
        to: 24_000,
        steps: 4,
        spacing: 'log',
      },
      xAxis: 'learner.rounds',
      pace: 100,
      start: 1800,
      duration: 6800,
    },
  },
  params,
  channels: [
    { id: 'position', label: 'Position', read: ({ position }) => position },
    { id: 'speed', label: 'Velocity', read: ({ velocity }) => velocity },
  ],
  metrics: [
    ...returnMetrics,
    {
      id: 'energy',
      label: 'Energy for the climb',
      unit: '%',
      help: 'A car’s kinetic plus potential energy, as a share of what it needs to coast to the goal, averaged over cars.',
      intermittent: true,
      read: percentOfGoalEnergy,
    },
  ],
  scaling: () => ({ sizes: [1, 16], measures: [EPISODE_LENGTH] }),
  scenes: mountainCarScenes,
  init(host) {
    const state: State = {
      ...createReturns(host.n),
      position: new Float64Array(host.n),
      velocity: new Float64Array(host.n),
      throttle: new Int8Array(host.n),
      trail: [],
      truncatedAt: new Int32Array(host.n).fill(-1),
    };
    for (let agent = 0; agent < host.n; agent++) state.position[agent] = sampleStartPosition(host, agent);
    return state;
  },
  actionCount: () => 3,
  actionNames: () => THROTTLES.map(({ label }) => label),
  stateCount: () => BINS * BINS,
  observe: ({ position, velocity }, _host, _values, agent) => discretize(position[agent], velocity[agent]),
  truncatedState: ({ truncatedAt }, _host, _values, agent) => truncatedAt[agent],
  featureCount: () => countTiles(tiling),
  maxActiveFeatures: () => tiling.tilings,
  features: (_state, _host, _values, observation, out) => writeActiveTiles(tiling, observation, out),

  step(state, host, values, actions, rewards, done) {
    const { position, velocity, steps } = state;
    for (let agent = 0; agent < host.n; agent++) {
      if (actions[agent] < 0) continue;
      // Actions 0, 1 and 2 are reverse, coast and forward.
      const throttle = actions[agent] - 1;
      state.throttle[agent] = throttle;
      const unclamped = velocity[agent] + ENGINE_FORCE * throttle - GRAVITY * cos(3 * position[agent]);
      velocity[agent] = Math.min(MAX_SPEED, Math.max(-MAX_SPEED, unclamped));
      position[agent] += velocity[agent];
      if (position[agent] < MIN_POSITION) {
        position[agent] = MIN_POSITION;
        velocity[agent] = 0;
      }
      const isAtGoal = position[agent] >= GOAL_POSITION;
      const isOver = isAtGoal || steps[agent] + 1 >= values.longest;
      rewards[agent] = -1;
      done[agent] = isOver ? 1 : 0;
      recordStep(state, host, agent, -1, isOver);
      if (agent === 0 && host.log) recordTrail(state, isOver);
      if (!isOver) continue;
      state.truncatedAt[agent] = isAtGoal ? -1 : discretize(position[agent], velocity[agent]);
      position[agent] = sampleStartPosition(host, agent);
      velocity[agent] = 0;
    }
  },
});
