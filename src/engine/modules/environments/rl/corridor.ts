/**
 * The short corridor with switched actions. Three states lead to a goal on the right, and the second one
 * swaps left and right. All three give the same observation (they are aliased), so the optimal policy is
 * stochastic.
 */
import { number } from '../../../contract/params.ts';
import { defineEnvironment } from '../../../contract/environment.ts';
import type { Host } from '../../../contract/host.ts';
import type { GridScene, PlotPoint, PlotPosition, PlotScene } from '../../../contract/scene.ts';
import { listSurvivors } from '../../../contract/survivors.ts';
import { EPISODE_LENGTH, recordStep, returnMetrics, type Returns, createReturns } from './episodeReturns.ts';

const NON_TERMINAL_STATES = 3;
const SWITCHED_STATE = 1;
const ACTION_LEFT = 0;
const ACTION_RIGHT = 1;
/** The metric and the plot read the policies of this many agents. */
const MAX_AGENTS_READ = 24;

const params = {
  step: number({
    label: 'Step reward',
    help: 'Reward for every step, including the last. The textbook uses −1.',
    default: -1,
    min: -10,
    max: 0,
    step: 0.1,
    live: true,
  }),
};

interface State extends Returns {
  position: Int32Array;
}

export const corridor = defineEnvironment<typeof params, State>({
  id: 'corridor',
  label: 'Short corridor',
  summary:
    'Three states look identical and the second reverses the actions. The optimal policy is stochastic: go right 59% of the time.',
  words: 'partial observability, POMDP, state aliasing, switched actions',
  source: 'Sutton & Barto, Reinforcement Learning, 2018, example 13.1.',
  profile: { separates: 'agents' },
  demo: {
    topic: 'control',
    tagline: 'Cells look alike, so the best policy is a random one',
    scenario: {
      agents: 12,
      learner: { id: 'reinforce', actorStep: 0.002, criticStep: 0.02, gamma: 1, lean: 2.5 },
    },
    view: {
      main: 'environment',
      charts: ['environment.right', 'environment.steps'],
      controls: ['learner.actorStep', 'environment.step', 'agents'],
      scaling: {
        measure: 'episode-length',
        against: 'learner.rounds',
        from: 200,
        to: 3200,
        steps: 5,
        spacing: 'log',
        seeds: 12,
      },
      xAxis: 'learner.rounds',
      pace: 150,
      duration: 6000,
      smoothing: 10,
    },
  },
  params,
  channels: [{ id: 'place', label: 'Position', read: ({ position }) => position }],
  metrics: [
    ...returnMetrics,
    {
      id: 'right',
      label: 'Chance of going right',
      unit: '%',
      help: 'Probability that the policy chooses right, averaged over the first agents. The best policy has 59%.',
      intermittent: true,
      read(_state, host) {
        const chances = readChances(host, listSurvivors(host, MAX_AGENTS_READ));
        return (100 * chances.reduce((sum, chance) => sum + chance, 0)) / chances.length;
      },
    },
  ],
  scaling: () => ({ sizes: [1, 16], measures: [EPISODE_LENGTH] }),
  scenes: ({ position }, host) => [corridorScene(position), ...policyScenes(host)],
  init: (host) => ({ ...createReturns(host.n), position: new Int32Array(host.n) }),
  actionCount: () => 2,
  actionNames: () => ['Left', 'Right'],
  stateCount: () => 1,
  observe: () => 0,
  step(state, host, values, actions, rewards, done) {
    for (let agent = 0; agent < host.n; agent++) {
      if (actions[agent] < 0) continue;
      // In the switched state, Left moves right and Right moves left.
      const movesRight = (actions[agent] === ACTION_RIGHT) !== (state.position[agent] === SWITCHED_STATE);
      const next = Math.max(0, state.position[agent] + (movesRight ? 1 : -1));
      const isTerminal = next === NON_TERMINAL_STATES;
      state.position[agent] = isTerminal ? 0 : next;
      rewards[agent] = values.step;
      done[agent] = isTerminal ? 1 : 0;
      recordStep(state, host, agent, values.step, isTerminal);
    }
  },
});

const corridorScene = (position: Int32Array): GridScene => ({
  kind: 'grid',
  label: 'Corridor',
  caption: 'an agent cannot tell which cell it is in',
  main: true,
  width: NON_TERMINAL_STATES + 1,
  height: 1,
  cells: Uint8Array.of(0, 1, 2, 3),
  cellKinds: ['start', 'switched', 'floor', 'goal'],
  styles: { switched: { label: 'Swaps left and right', colour: 'purple', pale: true } },
  moves: [
    [-1, 0],
    [1, 0],
  ],
  marks: Array.from({ length: NON_TERMINAL_STATES }, (_, cell) => ({
    cell,
    action: cell === SWITCHED_STATE ? ACTION_LEFT : ACTION_RIGHT,
    style: { label: 'Where Right leads', colour: 'ink' },
  })),
  places: position.slice(),
  placeable: [],
});

/**
 * The expected length of an episode for an agent that goes right with probability p. With q = 1 − p, the steps a, b
 * and c left in the three states satisfy a = 1 + qa + pb, b = 1 + pa + qc and c = 1 + qb. This is a.
 */
const expectedSteps = (p: number): number => (2 * (2 - p)) / (p * (1 - p));

/** The agents' probabilities of choosing right. Empty if the learner has no action probabilities. */
const readChances = (host: Host, agents: readonly number[]): number[] =>
  agents.flatMap((agent) => host.policy(agent, Int32Array.of(0))?.chances?.[ACTION_RIGHT] ?? []);

/** The p that minimizes `expectedSteps`: about 59%. */
const BEST_CHANCE = 2 - Math.SQRT2;
/** How far the line and the label of the best policy reach above the curve, in steps. */
const BEST_LINE_RISE = 15;
const BEST_LABEL_RISE = 21;

/** The point of the curve for probability p, which is clamped because the curve is infinite at 0 and 1. */
const locate = (p: number): PlotPosition => [100 * p, expectedSteps(Math.min(0.999, Math.max(0.001, p)))];

/** Places each agent on the curve of expected episode lengths, if the learner has action probabilities. */
function policyScenes(host: Host): PlotScene[] {
  const style = { label: 'Agent', colour: 'pink' } as const;
  const agents = listSurvivors(host, MAX_AGENTS_READ);
  const points = readChances(host, agents).map(
    (chance, i): PlotPoint => ({ name: `Agent ${agents[i]}`, at: locate(chance), style, agent: agents[i] }),
  );
  if (points.length === 0) return [];
  const [bestPercent, fewestSteps] = locate(BEST_CHANCE);
  return [
    {
      kind: 'plot',
      label: 'Policies',
      main: true,
      x: { label: 'Probability of going right', unit: '%', range: [0, 100] },
      y: { label: 'Expected episode length', unit: 'steps', range: [0, 60] },
      lines: [
        {
          // The curve from 1% to 99%.
          positions: Array.from({ length: 99 }, (_, percent) => locate((percent + 1) / 100)),
          style: { label: '', colour: 'ink' },
        },
        {
          positions: [
            [bestPercent, 0],
            [bestPercent, fewestSteps + BEST_LINE_RISE],
          ],
          style: { label: '', colour: 'green' },
          look: 'dashed',
        },
      ],
      points,
      landmarks: [
        { at: [bestPercent, fewestSteps + BEST_LABEL_RISE], text: `Best: ${Math.round(bestPercent)}%` },
      ],
    },
  ];
}
