import type { Parts } from '../../../src/engine/kernel/parts.ts';
import { World } from '../../../src/engine/kernel/world.ts';
import { transition } from '../../../src/engine/modules/environments/rl/gridMap.ts';
import { boards, parseMap } from '../../../src/engine/modules/environments/rl/gridWorld/formula.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { bestTimes, type Result, type Trial } from '../measure.ts';

const AGENTS = 16;
const ACTIONS = 4;
const STEPS = 30_000;
const LEARNER = { id: 'q-learning', alpha: 0.5, epsilon: 0.1, gamma: 0.95, roundSeconds: 1 };
const TARGET_RATIO = 6;

function engine(parts: Parts): Trial {
  const world = new World(parts);
  world.advance(STEPS - 1);
  return { operations: AGENTS * STEPS, kept: world };
}

/** ε-greedy Q-learning with a precomputed table of moves. It keeps no statistics. */
function plainLoop(): Trial {
  const { alpha, epsilon, gamma } = LEARNER;
  const map = parseMap(boards.maze.map);
  const width = map.cells.length * ACTIONS;
  const moves = Int32Array.from({ length: width }, (_, i) => {
    const { next, done } = transition(map, boards.maze, Math.floor(i / ACTIONS), i % ACTIONS);
    return done ? -1 : next;
  });
  const q = new Float64Array(AGENTS * width);
  const cells = new Int32Array(AGENTS).fill(map.start);
  const exploreBelow = Math.floor(epsilon * 2 ** 24);
  let bits = 1;
  for (let step = 0; step < STEPS; step++)
    for (let agent = 0; agent < AGENTS; agent++) {
      // One xorshift draw decides whether to explore, and gives the action that wins a tie.
      bits ^= bits << 13;
      bits ^= bits >>> 17;
      bits ^= bits << 5;
      const row = agent * width + cells[agent] * ACTIONS;
      let action = bits & (ACTIONS - 1);
      if (bits >>> 8 >= exploreBelow)
        for (let i = 0; i < ACTIONS; i++) if (q[row + i] > q[row + action]) action = i;
      const next = moves[cells[agent] * ACTIONS + action];
      let best = 0;
      if (next >= 0)
        for (let at = agent * width + next * ACTIONS, i = 0; i < ACTIONS; i++)
          if (q[at + i] > best) best = q[at + i];
      q[row + action] += alpha * ((next < 0 ? 1 : gamma * best) - q[row + action]);
      cells[agent] = next < 0 ? map.start : next;
    }
  return { operations: AGENTS * STEPS, kept: q };
}

export function tabularQLearning(): Result {
  const parts = partsOf({
    version: 1,
    seed: 1,
    agents: AGENTS,
    topology: { id: 'complete' },
    network: { id: 'constant' },
    protocol: { id: 'broadcast' },
    environment: { id: 'grid-world', board: 'maze' },
    learner: LEARNER,
  });
  const [ours, loop] = bestTimes(7, () => engine(parts), plainLoop);
  return {
    work: `Tabular Q-learning in a maze, ${AGENTS} agents, per agent step`,
    result: `${(ours / loop).toFixed(1)}× the time of a plain loop (${ours.toFixed(0)} ns against ${loop.toFixed(0)} ns)`,
    target: `≤ ${TARGET_RATIO}×`,
  };
}
