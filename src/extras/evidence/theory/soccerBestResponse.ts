/** The exact best response to a fixed policy in grid soccer: the limit of the challenger in Littman 1994. */
import {
  CELLS,
  decodeState,
  encodeState,
  kickOff,
  MOVES,
  playStep,
  type Scorer,
  STATE_COUNT,
} from '../../../engine/modules/environments/games/soccer/rules.ts';

const MAX_SWEEPS = 2000;
const ACTIONS = MOVES.length;
/** The players' numbers. A state is encoded from the side of one of them. */
const FIXED_PLAYER = 0;
const CHALLENGER = 1;

/** Probabilities that the fixed player wins, loses and draws a game. */
export interface GameResults {
  won: number;
  lost: number;
  drawn: number;
}

interface Outcome {
  /** The challenger's next state. */
  next: number;
  /** The player who scored, or negative if there was no goal. */
  scorer: Scorer;
}

/** The game as the challenger sees it. States are encoded from its side. */
interface Match {
  /** The states in which the players stand on different cells. */
  states: readonly number[];
  drawProbability: number;
  /** The fixed player's action probabilities. */
  fixedPolicyAt(this: void, state: number): Float64Array;
  outcomesOf(this: void, state: number, challengerAction: number, fixedAction: number): readonly Outcome[];
}

/** The two equally likely outcomes of a joint action, one for each move order. */
function listOutcomes(state: number, challengerAction: number, fixedAction: number): Outcome[] {
  return ([0, 1] as const).map((first) => {
    const game = decodeState(state, CHALLENGER);
    const scorer = playStep(game, [fixedAction, challengerAction], first);
    return { next: encodeState(game, CHALLENGER), scorer };
  });
}

/** A state's number packs both players' cells and, in its lowest bit, who has the ball. */
const hasDistinctCells = (state: number): boolean =>
  Math.floor(state / 2 / CELLS) !== Math.floor(state / 2) % CELLS;

/**
 * The results of player 0 against its best response, which is found by value iteration. `policy` holds player
 * 0's action probabilities by state and action. A step without a goal ends in a draw with `drawProbability`.
 */
export function evaluateAgainstBestResponse(policy: Float64Array, drawProbability: number): GameResults {
  const match = createMatch(policy, drawProbability);
  return evaluateMatch(match, findBestResponse(match));
}

function createMatch(policy: Float64Array, drawProbability: number): Match {
  const states = Array.from({ length: STATE_COUNT }, (_, state) => state).filter(hasDistinctCells);
  // Outcomes by state, challenger's action and fixed player's action.
  const outcomes: Outcome[][][][] = [];
  for (const state of states)
    outcomes[state] = MOVES.map((_, own) => MOVES.map((_move, fixed) => listOutcomes(state, own, fixed)));
  return {
    states,
    drawProbability,
    fixedPolicyAt(challengerState) {
      const state = encodeState(decodeState(challengerState, CHALLENGER), FIXED_PLAYER);
      return policy.subarray(state * ACTIONS, (state + 1) * ACTIONS);
    },
    outcomesOf: (state, challengerAction, fixedAction) => outcomes[state][challengerAction][fixedAction],
  };
}

/** The challenger's expected result of an action, where a win counts 1 and a loss -1. */
function actionValue(match: Match, values: Float64Array, state: number, action: number): number {
  const probabilities = match.fixedPolicyAt(state);
  let value = 0;
  for (let fixedAction = 0; fixedAction < ACTIONS; fixedAction++)
    for (const { next, scorer } of match.outcomesOf(state, action, fixedAction)) {
      const goalValue = scorer === CHALLENGER ? 1 : -1;
      const result = scorer < 0 ? (1 - match.drawProbability) * values[next] : goalValue;
      // Each of the two move orders has probability 1/2.
      value += (probabilities[fixedAction] / 2) * result;
    }
  return value;
}

/** The challenger's best action in each state, by value iteration. */
function findBestResponse(match: Match): Int32Array {
  const values = new Float64Array(STATE_COUNT);
  const bestResponse = new Int32Array(STATE_COUNT);
  for (let sweep = 0; sweep < MAX_SWEEPS; sweep++) {
    let maxChange = 0;
    for (const state of match.states) {
      let best = -Infinity;
      for (let action = 0; action < ACTIONS; action++) {
        const value = actionValue(match, values, state, action);
        if (value > best + 1e-12) {
          best = value;
          bestResponse[state] = action;
        }
      }
      maxChange = Math.max(maxChange, Math.abs(best - values[state]));
      values[state] = best;
    }
    if (maxChange < 1e-10) break;
  }
  return bestResponse;
}

/** Propagates the state distribution from kick-off until almost all games have ended. */
function evaluateMatch(
  { fixedPolicyAt, outcomesOf, drawProbability }: Match,
  bestResponse: Int32Array,
): GameResults {
  const results: GameResults = { won: 0, lost: 0, drawn: 0 };
  let distribution = new Float64Array(STATE_COUNT);
  for (const ball of [0, 1] as const) distribution[encodeState(kickOff(ball), CHALLENGER)] += 0.5;
  for (let undecided = 1; undecided > 1e-9;) {
    const nextDistribution = new Float64Array(STATE_COUNT);
    undecided = 0;
    for (let state = 0; state < STATE_COUNT; state++) {
      if (distribution[state] === 0) continue;
      const probabilities = fixedPolicyAt(state);
      for (let fixedAction = 0; fixedAction < ACTIONS; fixedAction++)
        for (const { next, scorer } of outcomesOf(state, bestResponse[state], fixedAction)) {
          const mass = (distribution[state] * probabilities[fixedAction]) / 2;
          if (scorer === FIXED_PLAYER) results.won += mass;
          else if (scorer === CHALLENGER) results.lost += mass;
          else {
            results.drawn += mass * drawProbability;
            nextDistribution[next] += mass * (1 - drawProbability);
            undecided += mass * (1 - drawProbability);
          }
        }
    }
    distribution = nextDistribution;
  }
  return results;
}
