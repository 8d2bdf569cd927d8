import { choice, integer, table, text, toggle, type ValuesOf } from '../../../../contract/params.ts';
import { type GameId, games } from '../../../../math/matrixGames.ts';

const gameIds = Object.keys(games) as GameId[];

export const params = {
  game: choice<GameId | 'own'>({
    label: 'Game',
    help: 'The payoff matrix of the two-player game.',
    default: 'climbing',
    options: [
      ...gameIds.map((id) => ({ value: id, label: games[id].label, help: games[id].help })),
      { value: 'own', label: 'Custom' },
    ],
    live: true,
  }),
  payoffs: table({
    label: 'Row player payoffs',
    help: 'One row for each action of the row player, one column for each of the column player.',
    default: [
      [3, 0],
      [5, 1],
    ],
    min: -1e6,
    max: 1e6,
    maxRows: 12,
    maxColumns: 12,
    live: true,
    when: { key: 'game', is: ['own'] },
  }),
  column: choice({
    label: 'Column player payoffs',
    help: 'How they are derived from the row player’s payoffs.',
    default: 'symmetric',
    options: [
      {
        value: 'symmetric',
        label: 'Symmetric',
        help: 'The transposed matrix, which must be square.',
      },
      { value: 'common', label: 'Common payoff', help: 'Both players receive the same reward.' },
      { value: 'opposite', label: 'Zero-sum', help: 'The negated matrix.' },
      { value: 'separate', label: 'Separate', help: 'A matrix of its own, for asymmetric games.' },
    ],
    when: { key: 'game', is: ['own'] },
    live: true,
  }),
  columnPayoffs: table({
    label: 'Separate column payoffs',
    help: 'The column player’s payoffs, laid out like the row player’s.',
    default: [
      [3, 5],
      [0, 1],
    ],
    min: -1e6,
    max: 1e6,
    maxRows: 12,
    maxColumns: 12,
    live: true,
    when: { key: 'column', is: ['separate'] },
  }),
  actions: text({
    label: 'Action names',
    help: 'Separated by commas. They only label the views.',
    default: '',
    placeholder: 'Cooperate, Defect',
    maxLength: 400,
    live: true,
    when: { key: 'game', is: ['own'] },
  }),
  pairs: choice({
    label: 'Matching',
    help: 'How agents are paired.',
    default: 'fixed',
    options: [
      {
        value: 'fixed',
        label: 'Fixed pairs',
        help: 'Agents 0 and 1, 2 and 3, and so on; the first of a pair is the row player.',
      },
      {
        value: 'random',
        label: 'Random each step',
        help: 'All running agents are paired at random, and the first drawn is the row player.',
      },
      {
        value: 'matches',
        label: 'Random each match',
        help: 'A random pair stays together for a match of several rounds, which is one episode.',
      },
    ],
  }),
  matchRounds: integer({
    label: 'Rounds per match',
    help: 'Rounds that a pair plays before all agents get new partners and forget the last actions.',
    words: 'shadow of the future, repeated game length',
    default: 10,
    min: 1,
    max: 1000,
    scale: 'log',
    live: true,
    when: { key: 'pairs', is: ['matches'] },
  }),
  remembers: toggle({
    label: 'Observe last actions',
    help: 'Agents observe the previous joint action in a repeated game. Otherwise each game is one-shot.',
    words: 'iterated game, memory-one',
    default: false,
  }),
};

export type Values = ValuesOf<typeof params>;
