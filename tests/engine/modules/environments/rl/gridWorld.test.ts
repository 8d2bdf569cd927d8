import { describe, expect, it } from 'vitest';
import {
  boards,
  GOAL,
  parseMap,
  START,
} from '../../../../../src/engine/modules/environments/rl/gridWorld/formula.ts';
import { shortestPathLength } from '../../../../../src/engine/modules/environments/rl/gridWorld/convergence.ts';
import { record } from '../../../../../src/engine/open.ts';
import { drive } from '../../../../app/session/helpers.ts';

const scenario = {
  version: 1,
  seed: 1,
  agents: 2,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 0.001 },
  protocol: { id: 'broadcast' },
  environment: { id: 'grid-world', board: 'maze', ends: 'known' },
  learner: { id: 'q-learning', alpha: 0.5, epsilon: 0.1, shares: 'policy' },
};

describe('shortestPathLength', () => {
  it('matches the textbook: 14 steps in the Dyna maze and 13 in cliff walking', () => {
    expect([
      shortestPathLength(parseMap(boards.maze.map)),
      shortestPathLength(parseMap(boards.cliff.map)),
    ]).toEqual([14, 13]);
  });

  it('is Infinity when walls block the goal', () => {
    expect(shortestPathLength(parseMap('S#G'))).toBe(Infinity);
  });
});

describe('a recorded gridworld run', () => {
  const run = record(scenario);

  it('stops when every agent has completed three consecutive near-optimal episodes', () => {
    expect(run.verdict).toMatchObject({
      state: 'done',
      text: 'Every agent has learned a near-optimal path.',
    });
    const lengthChannel = run.channels.findIndex(({ id }) => id === 'walk');
    const lastLengths = [0, 1].map((agent) => {
      const { states } = run;
      const lengths = [...states.value].filter(
        (_, i) => states.channel[i] === lengthChannel && states.agent[i] === agent,
      );
      return lengths.at(-1);
    });
    for (const steps of lastLengths) expect(steps).toBeLessThan(60);
    const metricIndex = run.metrics.findIndex(({ id }) => id === 'environment.stepsToKnow');
    const stepsToConverge = run.series.values.at(metricIndex - run.metrics.length) ?? 0;
    expect(stepsToConverge).toBeGreaterThan(3 * 14);
    expect(stepsToConverge).toBeLessThanOrEqual(run.seconds + 1);
  });

  it('records a path of adjacent cells from the start to the goal, then restarts', () => {
    const { places, board } = run;
    const path = [...places.cell].filter((_, i) => places.agent[i] === 0);
    const [start, goal] = [START, GOAL].map((kind) => board?.cells.indexOf(kind));
    expect(path[0]).toBe(start);
    const arrivals = path.flatMap((cell, i) => (cell === goal ? [i] : []));
    expect(arrivals.length).toBeGreaterThan(2);
    for (const i of arrivals.slice(0, -1)) expect(path[i + 1]).toBe(start);
    const { width } = board ?? { width: 0 };
    for (let i = 1; i <= arrivals[0]; i++) expect([0, 1, width]).toContain(Math.abs(path[i] - path[i - 1]));
  });
});

it.each([2, 5])('an open room with a side of %i has its goal in the far corner', (side) => {
  const environment = { id: 'grid-world', board: 'room', side };
  const grid = drive({ ...scenario, version: 1, environment })
    .seek(1)
    .current.scenes?.find((scene) => scene.kind === 'grid');
  expect([grid?.width, grid?.height]).toEqual([side, side]);
  expect([grid?.cells.indexOf(START), grid?.cells.indexOf(GOAL)]).toEqual([side * (side - 1), side - 1]);
});
