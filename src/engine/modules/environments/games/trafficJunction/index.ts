/**
 * The traffic junction task of the CommNet paper: an intersection without signals. Each agent drives one car
 * along a fixed route and chooses between gas and brake. Instead of the paper's 3 × 3 visual field, a car
 * observes its route, its position and whether its next cell is occupied or contested, and who arrived first.
 *
 * A car's `path` is the arm by which it entered × `ROUTES` + its route, or -1 while it is not on the grid. An agent
 * with a negative action takes no part in the step.
 */
import { perAgent } from '../../../../contract/channel.ts';
import type { Host } from '../../../../contract/host.ts';
import { defineEnvironment } from '../../../../contract/environment.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import { recordStep, returnMetrics, type Returns, createReturns } from '../../rl/episodeReturns.ts';
import { type Cars, createCars, cellOf, markCollisions, pathsFor, observeCar, countStates } from './cars.ts';
import { createHistory, type History, recordCollisions, recordDecisions } from './history.ts';
import { params, type Values } from './params.ts';
import { ARMS, ROUTES, STRAIGHT } from './roads.ts';
import { brakingScene, junctionScene } from './scenes.ts';

const BRAKE = 0;
/** Both lists follow the numbering of roads.ts. */
const ROUTE_NAMES = ['Right turn', 'Straight', 'Left turn'];
const ARM_NAMES = ['South', 'West', 'North', 'East'];
/** The categories of the status channel. */
const [WAITING, DRIVING, COLLIDED] = [0, 1, 2];

export interface JunctionState extends Returns {
  cars: Cars;
  /** Steps in the current episode, and whether it has had a collision. */
  episodeStep: number;
  hadCollision: boolean;
  /** Completed episodes, and those of them that had a collision. */
  finished: number;
  failed: number;
  collisions: number;
  history: History;
  /** Cars that have left the grid, and their total time on it. */
  trips: number;
  travelSteps: number;
  /** Cars that were still on the grid at the end of an episode. */
  stranded: number;
  /** The last observation of a car that was on the road at the step limit, or -1 if it left the grid. */
  truncatedAt: Int32Array;
}

export const trafficJunction = defineEnvironment<typeof params, JunctionState>({
  id: 'traffic-junction',
  label: 'Traffic junction',
  summary:
    'Cars enter a four-way intersection without signals and choose to drive or brake. Collisions cost much more than delay.',
  words: 'intersection, self-driving, autonomous vehicles, CommNet, MARL',
  source:
    'Sukhbaatar, Szlam & Fergus, Learning multiagent communication with backpropagation, NIPS 2016, section 4.3.',
  profile: { problem: 'teamGame' },
  demo: {
    topic: 'cooperation',
    tagline: 'Cars learn to cross a junction without signals',
    values: { size: '10', arrival: 0.3, steps: 50, time: -0.1 },
    scenario: { agents: 8, learner: { id: 'q-learning', alpha: 0.3, epsilon: 0.02, tables: 'common' } },
    view: {
      main: 'environment',
      charts: ['environment.collisions', 'environment.through'],
      controls: ['environment.arrival', 'agents', 'environment.senses'],
      xAxis: 'learner.rounds',
      pace: 40,
      start: 780,
      duration: 2000,
      window: 150,
    },
  },
  params,
  channels: [
    {
      id: 'role',
      label: 'Car status',
      categories: ['waiting', 'driving', 'collided'],
      colours: ['grey', 'blue', 'wrong'],
      read: ({ cars }, host) =>
        perAgent(host, (agent) => {
          if (cellOf(cars, pathsFor(cars.size), agent) < 0) return WAITING;
          return cars.collided[agent] ? COLLIDED : DRIVING;
        }),
    },
    {
      id: 'x',
      label: 'Column',
      read({ cars }, host) {
        const paths = pathsFor(cars.size);
        return perAgent(host, (agent) => {
          const cell = cellOf(cars, paths, agent);
          return cell < 0 ? -1 : cell % cars.size;
        });
      },
    },
    {
      id: 'y',
      label: 'Row',
      read({ cars }, host) {
        const paths = pathsFor(cars.size);
        return perAgent(host, (agent) => {
          const cell = cellOf(cars, paths, agent);
          return cell < 0 ? -1 : Math.floor(cell / cars.size);
        });
      },
    },
  ],
  metrics: [
    ...returnMetrics,
    {
      id: 'collisions',
      label: 'Collisions per car',
      unit: '/step',
      better: 'less',
      help: 'Collisions per car and step on the road.',
      count: countCarSteps,
      read: (state) => ratio(state.collisions, countCarSteps(state)),
    },
    {
      id: 'failed',
      label: 'Failed episodes',
      unit: '%',
      help: 'Share of completed episodes with at least one collision: the failure rate in the paper.',
      better: 'less',
      primary: true,
      count: ({ finished }) => finished,
      read: ({ failed, finished }) => (100 * failed) / finished,
    },
    {
      id: 'through',
      label: 'Travel time',
      unit: 'steps',
      help: 'Mean number of steps from entering the grid to leaving it.',
      kind: 'time',
      leavesOut: { metric: 'unserved', clause: 'of cars never get through' },
      better: 'less',
      primary: true,
      count: ({ trips }) => trips,
      read: ({ travelSteps, trips }) => travelSteps / trips,
    },
    {
      id: 'unserved',
      label: 'Stranded cars',
      unit: '%',
      help: 'Share of cars that were still on the grid when their episode ended.',
      better: 'less',
      count: ({ trips, stranded }) => trips + stranded,
      read: ({ trips, stranded }) => percent(stranded, trips + stranded),
    },
  ],

  scaling: () => ({
    sizes: [1, 16],
    measures: [
      {
        id: 'failed',
        label: 'Episodes with a collision',
        unit: '%',
        help: 'Each agent adds a car to the same junction. The time spent learning is included.',
        kind: 'score',
        better: 'less',
        metric: 'environment.failed',
        laws: [],
      },
    ],
  }),

  init: (host, values) => ({
    ...createReturns(host.n),
    cars: createCars(host.n, Number(values.size)),
    episodeStep: 0,
    hadCollision: false,
    finished: 0,
    failed: 0,
    collisions: 0,
    history: createHistory(Number(values.size)),
    trips: 0,
    travelSteps: 0,
    stranded: 0,
    truncatedAt: new Int32Array(host.n).fill(-1),
  }),
  begin: (state, host, values) => spawnCars(state.cars, host, values),

  actionCount: () => 2,
  actionNames: () => ['Brake', 'Drive'],
  stateCount: ({ cars }, _host, values) => countStates(cars.size, values),
  observe: ({ cars }, _host, values, agent) => observeCar(cars, values, agent),
  truncatedState: ({ truncatedAt }, _host, _values, agent) => truncatedAt[agent],

  step(state, host, values, actions, rewards, done) {
    const { cars } = state;
    if (host.log) recordDecisions(state.history, cars, actions, BRAKE);
    const hasExited = moveCars(state, host, actions);
    const collisions = markCollisions(cars);
    if (host.log) recordCollisions(state.history, cars);
    state.collisions += collisions;
    state.hadCollision ||= collisions > 0;
    state.episodeStep += 1;
    const { steps: stepLimit, time: delayReward, collision: collisionReward } = values;
    const isOver = state.episodeStep >= stepLimit;
    for (let agent = 0; agent < host.n; agent++) {
      if (actions[agent] < 0) continue;
      rewards[agent] = delayReward * cars.age[agent] + (cars.collided[agent] ? collisionReward : 0);
      done[agent] = hasExited[agent] || isOver ? 1 : 0;
      if (done[agent]) state.truncatedAt[agent] = hasExited[agent] ? -1 : observeCar(cars, values, agent);
      recordStep(state, host, agent, rewards[agent], done[agent] === 1);
    }
    if (isOver) finishEpisode(state);
    spawnCars(cars, host, values);
  },

  inspect({ cars }, _host, _values, agent) {
    const path = cars.path[agent];
    if (path < 0) return [];
    return [
      { label: 'Entered from', value: ARM_NAMES[Math.floor(path / ROUTES)] },
      { label: 'Route', value: ROUTE_NAMES[path % ROUTES] },
      { label: 'Time on the road', value: cars.age[agent], unit: 'steps' },
    ];
  },

  scenes: ({ cars, history }, _host, values) => [junctionScene(cars, history, values), brakingScene(history)],
});

/** Advances every car that does not brake by one cell. Returns 1 for each car that has left the grid. */
function moveCars(state: JunctionState, { n }: Host, actions: Int32Array): Uint8Array {
  const { cars } = state;
  const paths = pathsFor(cars.size);
  const hasExited = new Uint8Array(n);
  for (let agent = 0; agent < n; agent++) {
    if (cars.path[agent] < 0) continue;
    cars.age[agent] += 1;
    // The car of a crashed agent does not move.
    cars.braked[agent] = Number(actions[agent] < 0 || actions[agent] === BRAKE);
    if (cars.braked[agent]) continue;
    cars.position[agent] += 1;
    if (cars.position[agent] < paths[cars.path[agent]].length) continue;
    hasExited[agent] = 1;
    cars.path[agent] = -1;
    state.trips += 1;
    state.travelSteps += cars.age[agent];
  }
  return hasExited;
}

/** Spawns a car at each free entry with the arrival probability, driven by a random waiting agent. */
function spawnCars(cars: Cars, host: Host, values: Values): void {
  const paths = pathsFor(cars.size);
  const waiting: number[] = [];
  for (let agent = 0; agent < host.n; agent++)
    if (cars.path[agent] < 0 && host.alive[agent]) waiting.push(agent);
  for (let arm = 0; arm < ARMS; arm++) {
    if (!host.moduleRandom.flip(values.arrival) || waiting.length === 0) continue;
    const route = values.routes === 'straight' ? STRAIGHT : host.moduleRandom.below(ROUTES);
    const entry = paths[arm * ROUTES][0];
    if (cars.path.some((_, agent) => cellOf(cars, paths, agent) === entry)) continue;
    const [agent] = waiting.splice(host.moduleRandom.below(waiting.length), 1);
    cars.path[agent] = arm * ROUTES + route;
    cars.position[agent] = 0;
    cars.age[agent] = 0;
    cars.braked[agent] = 0;
  }
}

function finishEpisode(state: JunctionState): void {
  state.finished += 1;
  if (state.hadCollision) state.failed += 1;
  state.hadCollision = false;
  state.episodeStep = 0;
  state.stranded += state.cars.path.filter((path) => path >= 0).length;
  state.cars.path.fill(-1);
  state.cars.collided.fill(0);
}

/** The steps of all cars on the road, in finished trips and in current ones. */
function countCarSteps({ totalSteps: finished, steps }: JunctionState): number {
  let sum = 0;
  for (let agent = 0; agent < steps.length; agent++) sum += finished[agent] + steps[agent];
  return sum;
}
