/** The payoffs of the row player and the column player, both indexed by [row action][column action]. */
export interface Payoffs {
  row: readonly (readonly number[])[];
  column: readonly (readonly number[])[];
}

type Table = readonly (readonly number[])[];

const transpose = (table: Table): number[][] => table[0].map((_, j) => table.map((row) => row[j]));
const negate = (table: Table): number[][] => table.map((row) => row.map((x) => 0 - x));
const common = (table: Table) => ({ row: table, column: table, symmetry: 'common' }) as const;
const symmetric = (table: Table) =>
  ({ row: table, column: transpose(table), symmetry: 'symmetric' }) as const;
const zeroSum = (table: Table) => ({ row: table, column: negate(table), symmetry: 'opposite' }) as const;

/** Ways to derive both players' payoffs from the row player's matrix. */
export const completions = { symmetric, common, opposite: zeroSum };

/** Classic two-player normal-form games. `actions` holds the names of the actions, separated by commas. */
export const games = {
  coordination: {
    label: 'Coordination',
    actions: 'Left, Right',
    payoffs: common([
      [1, 0],
      [0, 1],
    ]),
    help: 'Both players are rewarded for choosing the same action.',
  },
  'prisoners-dilemma': {
    label: 'Prisoner’s dilemma',
    actions: 'Cooperate, Defect',
    payoffs: symmetric([
      [3, 0],
      [5, 1],
    ]),
    help: 'Action 1 cooperates, action 2 defects; defecting is better whatever the other does, and worse for both together.',
  },
  'stag-hunt': {
    label: 'Stag hunt',
    actions: 'Stag, Hare',
    payoffs: symmetric([
      [4, 0],
      [3, 3],
    ]),
    help: 'Action 1 hunts the stag, which needs both players; action 2 hunts the hare, which is safe alone.',
  },
  'matching-pennies': {
    label: 'Matching pennies',
    actions: 'Heads, Tails',
    payoffs: zeroSum([
      [1, -1],
      [-1, 1],
    ]),
    help: 'The row player wins if the actions match, and the column player if they differ.',
  },
  'rock-paper-scissors': {
    label: 'Rock, paper, scissors',
    actions: 'Rock, Paper, Scissors',
    payoffs: zeroSum([
      [0, -1, 1],
      [1, 0, -1],
      [-1, 1, 0],
    ]),
    help: 'Each action beats the one before it.',
  },
  'hawk-dove': {
    label: 'Hawk-dove',
    actions: 'Hawk, Dove',
    payoffs: symmetric([
      [-1, 2],
      [0, 1],
    ]),
    help: 'A fight over a value of 2 at a cost of 4: action 1 is the hawk.',
  },
  climbing: {
    label: 'Climbing game',
    actions: 'A, B, C',
    payoffs: common([
      [11, -30, 0],
      [-30, 7, 6],
      [0, 0, 5],
    ]),
    help: 'Miscoordination around the optimal joint action is heavily penalized (Claus & Boutilier 1998).',
  },
  penalty: {
    label: 'Penalty game',
    actions: 'A, B, C',
    payoffs: common([
      [10, 0, -10],
      [0, 2, 0],
      [-10, 0, 10],
    ]),
    help: 'Two optimal joint actions, with a payoff of −10 for miscoordination (Claus & Boutilier 1998).',
  },
} as const;

export type GameId = keyof typeof games;
