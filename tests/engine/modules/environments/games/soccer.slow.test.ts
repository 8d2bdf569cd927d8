import { openWorld } from '../../../../../src/engine/open.ts';
import { describe, expect, it } from 'vitest';
import {
  CELLS,
  COLUMNS,
  type Game,
  decodeState,
  kickOff,
  MOVES,
  playStep,
  encodeState,
  STATE_COUNT,
} from '../../../../../src/engine/modules/environments/games/soccer/rules.ts';
import { solveZeroSum } from '../../../../../src/engine/modules/learners/games/zeroSum.ts';
import { evaluateAgainstBestResponse } from '../../../../../src/extras/evidence/theory/soccerBestResponse.ts';
import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';

const [NORTH, EAST, , WEST, STAND] = [0, 1, 2, 3, 4];
const at = (row: number, column: number): number => row * COLUMNS + column;

describe('the rules of soccer', () => {
  it('count a goal only with the ball, in the middle rows, at the opponent’s end', () => {
    const score = (cells: [number, number], ball: 0 | 1, action: number): number =>
      playStep({ cells, ball }, [action, STAND], 0);
    expect(score([at(1, 0), at(2, 2)], 0, WEST)).toBe(0);
    expect(score([at(2, 0), at(1, 2)], 0, WEST)).toBe(0);
    expect(score([at(0, 0), at(2, 2)], 0, WEST)).toBe(-1);
    expect(score([at(1, 0), at(2, 2)], 1, WEST)).toBe(-1);
    expect(score([at(1, 4), at(2, 2)], 0, EAST)).toBe(-1);
    expect(playStep({ cells: [at(0, 0), at(2, 4)], ball: 1 }, [STAND, EAST], 0)).toBe(1);
  });

  it('block a move into the opponent and give the opponent the ball', () => {
    const game: Game = { cells: [at(1, 2), at(1, 1)], ball: 0 };
    expect(playStep(game, [WEST, STAND], 0)).toBe(-1);
    expect(game).toEqual({ cells: [at(1, 2), at(1, 1)], ball: 1 });
  });

  it('make collisions depend on the order of the moves', () => {
    const chase = (first: 0 | 1): Game => {
      const game: Game = { cells: [at(1, 2), at(1, 1)], ball: 0 };
      playStep(game, [NORTH, EAST], first);
      return game;
    };
    expect(chase(0)).toEqual({ cells: [at(0, 2), at(1, 2)], ball: 0 });
    expect(chase(1)).toEqual({ cells: [at(0, 2), at(1, 1)], ball: 0 });
  });

  it('encode every game as a unique state that decodes correctly for both players', () => {
    const seen = new Set<number>();
    for (const ball of [0, 1] as const)
      for (let a = 0; a < CELLS; a++)
        for (let b = 0; b < CELLS; b++) {
          const game: Game = { cells: [a, b], ball };
          for (const player of [0, 1] as const)
            expect(decodeState(encodeState(game, player), player)).toEqual(game);
          seen.add(encodeState(game, 0));
        }
    expect(seen.size).toBe(STATE_COUNT);
    expect(Math.max(...seen)).toBe(STATE_COUNT - 1);
  });
});

describe('the solved game', () => {
  it('is fair: the minimax policy from Shapley’s value iteration ties with its best response', () => {
    const actions = MOVES.length;
    const policy = new Float64Array(STATE_COUNT * actions);
    const values = new Float64Array(STATE_COUNT);
    for (let sweep = 0; sweep < 80; sweep++)
      for (let state = 0; state < STATE_COUNT; state++) {
        // Skip the impossible states in which both players share a cell.
        if (Math.floor(state / 2 / CELLS) === Math.floor(state / 2) % CELLS) continue;
        const payoffs = new Float64Array(actions * actions);
        for (let cell = 0; cell < payoffs.length; cell++)
          for (const first of [0, 1] as const) {
            const game = decodeState(state, 0);
            const scorer = playStep(game, [Math.floor(cell / actions), cell % actions], first);
            payoffs[cell] += 0.5 * (scorer < 0 ? 0.9 * values[encodeState(game, 0)] : scorer === 0 ? 1 : -1);
          }
        const { row, value } = solveZeroSum(payoffs, actions, actions);
        policy.set(row, state * actions);
        values[state] = value;
      }
    expect(values[encodeState(kickOff(0), 0)]).toBeCloseTo(-values[encodeState(kickOff(1), 0)], 3);
    const { won, lost, drawn } = evaluateAgainstBestResponse(policy, 0.1);
    expect(won).toBeCloseTo(lost, 3);
    expect(won + lost + drawn).toBeCloseTo(1, 8);
  });

  it('is never won by a deterministic policy against its best response', () => {
    const policy = new Float64Array(STATE_COUNT * MOVES.length);
    for (let state = 0; state < STATE_COUNT; state++) policy[state * MOVES.length + WEST] = 1;
    const { won, lost } = evaluateAgainstBestResponse(policy, 0.1);
    expect(won).toBe(0);
    expect(lost).toBeGreaterThan(0.3);
  });
});

describe('soccer with several pairs', () => {
  const world = openWorld({
    version: 1,
    seed: 3,
    agents: 5,
    topology: { id: 'complete' },
    network: { id: 'constant', meanSeconds: 0.1 },
    protocol: { id: 'broadcast' },
    environment: { id: 'soccer', draw: 0.01 },
    learner: { id: 'q-learning', epsilon: 1 },
  });

  it('reports win rates over the games of all pairs', () => {
    world.advance(3000);
    const { 'environment.won': won, 'environment.lost': lost } = metricValues(world);
    expect(won + lost).toBeGreaterThan(5);
    expect(won + lost).toBeLessThan(100);
  });
});
