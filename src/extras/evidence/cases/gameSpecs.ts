// Reads a case on a matrix game into a `GameSpec`, which games.ts runs. The format of cases.json describes an
// experiment in words, such as { game: "hawk-dove", dynamics: "replicator from x0=0.9" }.

import type { JsonObject } from '../../../engine/contract/values.ts';
import { numberInOr, textOf } from '../summary.ts';
import type { Case } from '../types.ts';

/** Plays before the greedy joint action is read, if a case gives no number. */
const DEFAULT_PLAYS = 2000;
/** How far from the equilibrium at 0.5 an "infinitesimal" orbit starts. */
const SMALL_ORBIT_RADIUS = 1e-3;
const DEFAULT_INITIAL_FRACTION = 0.9;

export type Matrix = number[][];

const isMatrix = (value: unknown): value is Matrix => Array.isArray(value) && Array.isArray(value[0]);

export interface Game {
  /** The scenario's environment that plays this game. */
  environment: JsonObject;
  /** Each player's payoffs, by the row player's action and then the column player's. */
  row: Matrix;
  column: Matrix;
}

/** Pairs of learners play a game repeatedly, and should end at a target. */
export interface ConvergenceSpec {
  kind: 'convergence';
  game: Game;
  learner: JsonObject;
  plays: number;
  isTarget: JointActionTest;
}

/** Replicator dynamics in a game with two actions. */
export interface ReplicatorSpec {
  kind: 'replicator';
  game: Game;
  population: 'one' | 'two';
  initialFractions: number[];
  measure: 'period' | 'conserved product' | 'final fraction';
}

/** What a value decomposition network (VDN) learns: the closest sum of one value per agent to the joint payoffs. */
type AdditiveSpec =
  { kind: 'additive fit' | 'additive choice'; payoffs: Matrix } | { kind: 'two-step choice' };

type GameSpec = ConvergenceSpec | ReplicatorSpec | AdditiveSpec;

/** Null if the case describes no experiment that can be run. */
export function parseGameCase({ scenario: fields, metric }: Case): GameSpec | null {
  const dynamics = textOf(fields.dynamics).toLowerCase();
  if (dynamics.includes('replicator')) return parseReplicator(fields, dynamics, metric);
  if (/vdn/i.test(textOf(fields.method)) || /vdn/i.test(metric)) return parseAdditive(fields, metric);
  return fields.game === undefined ? null : parseConvergence(fields, metric);
}

function parseConvergence(fields: JsonObject, metric: string): ConvergenceSpec | null {
  const game = parseGame(fields);
  const learner = parseLearner(fields);
  if (game === null || learner === null) return null;
  const plays = Number(fields.T ?? DEFAULT_PLAYS);
  return { kind: 'convergence', game, learner, plays, isTarget: parseTarget(metric, game) };
}

/** The learner module that a case names, with Boltzmann exploration. Null if the name is unknown. */
function parseLearner(fields: JsonObject): JsonObject | null {
  const text = textOf(fields.learner).toLowerCase();
  const common = {
    exploration: 'boltzmann',
    alpha: Number(fields.alpha ?? 0.1),
    temperature: Number(fields.tau0 ?? 16),
    decay: Number(fields.decay ?? 0.995),
    // The temperature τ decays to this floor.
    least: Number(fields.tau_min ?? 0.05),
    roundSeconds: 1,
  };
  if (/^iql|independent/.test(text)) return { id: 'q-learning', ...common };
  if (/^jal|joint/.test(text)) return { id: 'joint-action', ...common };
  if (text.includes('hyster')) return { id: 'hysteretic-q', beta: Number(fields.beta ?? 0.01), ...common };
  if (text.includes('lenient')) return { id: 'lenient-q', ...common };
  return null;
}

/** The actions of the prisoner's dilemma by the names that a metric may use. */
const ACTIONS: Record<string, number> = { cooperate: 0, c: 0, defect: 1, d: 1 };
/** Matches the two action names in a text such as "= (defect, defect)". */
const JOINT_ACTION = /=\s*\(?(\w+)\s*,\s*(\w+)\)?/;

type JointActionTest = (rowAction: number, columnAction: number) => boolean;

/** Tests for the joint action that the metric names, or else for one with the highest total payoff. */
function parseTarget(metric: string, { row, column }: Game): JointActionTest {
  const named = JOINT_ACTION.exec(metric.toLowerCase());
  if (named && named[1] in ACTIONS) {
    const [, rowName, columnName] = named;
    return (i, j) => i === ACTIONS[rowName] && j === ACTIONS[columnName];
  }
  const totals = row.map((payoffs, i) => payoffs.map((payoff, j) => payoff + column[i][j]));
  const bestTotal = Math.max(...totals.flat());
  return (i, j) => totals[i][j] === bestTotal;
}

function parseReplicator(fields: JsonObject, dynamics: string, metric: string): ReplicatorSpec | null {
  const game = parseGame(fields);
  if (game === null || game.row.length !== 2) return null;
  const initialFractions = parseInitialFractions(fields, dynamics);
  if (!initialFractions.every((x) => x >= 0 && x <= 1)) return null;
  const population = dynamics.includes('two') || textOf(fields.game).includes('pennies') ? 'two' : 'one';
  return { kind: 'replicator', game, population, initialFractions, measure: parseOrbitMeasure(metric) };
}

/** For each population, the fraction that plays the first action at the start. */
function parseInitialFractions(fields: JsonObject, dynamics: string): number[] {
  if (dynamics.includes('infinitesimal')) return [0.5 + SMALL_ORBIT_RADIUS, 0.5];
  if (Array.isArray(fields.x0)) return fields.x0.map(Number);
  return [Number(fields.x0 ?? numberInOr(dynamics, 'x0', DEFAULT_INITIAL_FRACTION))];
}

function parseOrbitMeasure(metric: string): ReplicatorSpec['measure'] {
  if (metric.includes('period')) return 'period';
  return metric.includes('x(1-x)y(1-y)') ? 'conserved product' : 'final fraction';
}

function parseAdditive({ payoff, game }: JsonObject, metric: string): AdditiveSpec | null {
  if (isMatrix(payoff))
    return { kind: metric.includes('greedy') ? 'additive choice' : 'additive fit', payoffs: payoff };
  return /two-?step/i.test(textOf(game)) ? { kind: 'two-step choice' } : null;
}

/** A game from the row player's payoffs. The column player's are the same, their transpose or their negation. */
function customGame(payoffs: Matrix, kind: 'common' | 'symmetric' | 'opposite'): Game {
  const environment = { id: 'matrix-game', game: 'own', payoffs, column: kind };
  if (kind === 'common') return { environment, row: payoffs, column: payoffs };
  const transposed = payoffs[0].map((_, j) => payoffs.map((cells) => cells[j]));
  const negated = payoffs.map((cells) => cells.map((payoff) => -payoff));
  return { environment, row: payoffs, column: kind === 'symmetric' ? transposed : negated };
}

/** The game that a case gives as a common-payoff matrix or by name. Null if the name is unknown. */
export function parseGame(fields: JsonObject): Game | null {
  if (isMatrix(fields.game)) return customGame(fields.game, 'common');
  if (isMatrix(fields.payoff)) return customGame(fields.payoff, 'common');
  const text = textOf(fields.game).toLowerCase();
  if (/prisoner|^pd\b/.test(text)) {
    // The payoffs are written as in "T=5,R=3,P=1,S=0". The first action is to cooperate.
    const temptation = numberInOr(text, '\\bt', 5);
    const reward = numberInOr(text, '\\br', 3);
    const punishment = numberInOr(text, '\\bp', 1);
    const sucker = numberInOr(text, '\\bs', 0);
    return customGame(
      [
        [reward, sucker],
        [temptation, punishment],
      ],
      'symmetric',
    );
  }
  if (text.includes('pennies'))
    return customGame(
      [
        [1, -1],
        [-1, 1],
      ],
      'opposite',
    );
  if (/rock|rps/.test(text))
    return customGame(
      [
        [0, -1, 1],
        [1, 0, -1],
        [-1, 1, 0],
      ],
      'opposite',
    );
  if (text.includes('hawk')) {
    const value = Number(fields.V ?? 2);
    const cost = Number(fields.C ?? 4);
    return customGame(
      [
        [(value - cost) / 2, value],
        [0, value / 2],
      ],
      'symmetric',
    );
  }
  if (text.includes('stag'))
    return customGame(
      [
        [4, 0],
        [3, 3],
      ],
      'symmetric',
    );
  if (text.includes('coordination'))
    return customGame(
      [
        [1, 0],
        [0, 1],
      ],
      'common',
    );
  if (text.includes('climbing'))
    return customGame(
      [
        [11, -30, 0],
        [-30, 7, 6],
        [0, 0, 5],
      ],
      'common',
    );
  if (text.includes('penalty')) {
    const k = Number(fields.k ?? numberInOr(text, 'k', -10));
    return customGame(
      [
        [10, 0, k],
        [0, 2, 0],
        [k, 0, 10],
      ],
      'common',
    );
  }
  return null;
}
