/**
 * The pictures of the imitation learner, and the records of matches that they need. No learner reads these
 * records.
 */
import { formatRounded } from '../../../../contract/format.ts';
import { NO_AGENT } from '../../../../contract/host.ts';
import type { Play } from '../../../../contract/play.ts';
import type { MatrixRow, MatrixScene, Scene, SceneStyle } from '../../../../contract/scene.ts';
import type { Context } from '../../shared/algorithm.ts';
import { defineObserver } from '../../shared/latestUpdate.ts';
import { numberCell, textCell, workingsScene } from '../../shared/workings.ts';
import { populationScene } from './populationScene.ts';
import type { ImitationMemory, MatchRecord } from './state.ts';
import { COOPERATE, DEFECT, DEFECTOR, STRATEGIES } from './strategies.ts';

/** The scene shows this many of a match's first rounds. */
const MAX_ROUNDS_SHOWN = 20;

/** Indexed by COOPERATE and DEFECT. */
const MOVE_STYLES: readonly SceneStyle[] = [
  { label: 'Cooperates', colour: 'blue', pale: true, glyph: 'C' },
  { label: 'Defects', colour: 'wrong', pale: true, glyph: 'D' },
];

/** Records the first moves of every agent's current match. */
export const observeMatch = defineObserver(
  ({ matches }: ImitationMemory, _context: Context<unknown>, agent) => ({
    moved(round: number, move: number, payoff: number): void {
      if (round >= MAX_ROUNDS_SHOWN) return;
      matches[agent].moves[round] = move;
      matches[agent].payoffs[round] = payoff;
    },
  }),
  // The number of agents to record.
  Infinity,
);

/** The strategies of the two players in a match. */
type Pairing = readonly [own: number, other: number];

/** The key of two strategies in `latestMatches`. */
const pairingKey = (own: number, other: number): number => own * STRATEGIES.length + other;

const copyMatch = (match: MatchRecord): MatchRecord => ({
  ...match,
  moves: match.moves.slice(0, match.rounds),
  payoffs: match.payoffs.slice(0, match.rounds),
});

/** Copies the last finished match of each pairing of strategies. */
function keepLatestMatches(memory: ImitationMemory, play: Play): void {
  const { strategy, matches, hasFinished, latestMatches } = memory;
  const isKept = new Uint8Array(STRATEGIES.length * STRATEGIES.length);
  // Of the matches of a pairing that ended together, that of the highest-numbered agent is kept.
  for (let agent = strategy.length - 1; agent >= 0; agent--) {
    if (!hasFinished[agent]) continue;
    const partner = play.partner?.(agent) ?? NO_AGENT;
    if (partner === NO_AGENT || !hasFinished[partner]) continue;
    const pairing = pairingKey(strategy[agent], strategy[partner]);
    if (isKept[pairing]) continue;
    isKept[pairing] = 1;
    latestMatches.set(pairing, [copyMatch(matches[agent]), copyMatch(matches[partner])]);
  }
}

/** Totals by strategy: its points and rounds, and how many agents adopted and dropped it. */
function recordResults(memory: ImitationMemory, next: readonly number[]): void {
  const results = STRATEGIES.map(() => ({ points: 0, rounds: 0, copied: 0, dropped: 0 }));
  memory.strategy.forEach((own, agent) => {
    if (!memory.hasFinished[agent]) return;
    results[own].points += memory.matches[agent].points;
    results[own].rounds += memory.matches[agent].rounds;
    if (next[agent] === own) return;
    results[own].dropped += 1;
    results[next[agent]].copied += 1;
  });
  memory.results = results;
}

/** Call it in recorded runs, before the agents whose match has ended take on their `next` strategies. */
export function recordMatches(memory: ImitationMemory, play: Play, next: readonly number[]): void {
  keepLatestMatches(memory, play);
  recordResults(memory, next);
}

/** The latest match of each pairing that has met, with a row for each player. */
function matchesScene({ latestMatches }: ImitationMemory, pairings: readonly Pairing[]): MatrixScene {
  const rows: MatrixRow[] = [];
  for (const pairing of pairings) {
    const records = latestMatches.get(pairingKey(...pairing)) ?? [];
    for (const [player, { moves, points }] of records.entries())
      rows.push({
        label: STRATEGIES[pairing[player]].label,
        cells: moves.map((move) => ({ style: MOVE_STYLES[move] })),
        note: `earns ${formatRounded(points, 1)}`,
        startsGroup: player === 0,
      });
  }
  const rounds = Math.max(0, ...rows.map(({ cells }) => cells.length));
  return {
    kind: 'matrix',
    label: 'Sample matches',
    columns: Array.from({ length: rounds }, (_, round) => `Round ${round + 1}`),
    hidesColumns: true,
    minWidth: 230,
    rows,
  };
}

/**
 * How often the first player cooperated while the second defected. Undefined unless the whole match was
 * recorded.
 */
function describeExploitation({ latestMatches }: ImitationMemory, [own, other]: Pairing): string | undefined {
  const [first, second] = latestMatches.get(pairingKey(own, other)) ?? [];
  if (!first || first.moves.length < first.rounds) return undefined;
  const exploited = first.moves.filter(
    (move, round) => move === COOPERATE && second?.moves[round] === DEFECT,
  );
  const rounds = first.rounds === 1 ? '1 round' : `${first.rounds} rounds`;
  return `${STRATEGIES[own].label.toLowerCase()} is exploited in ${exploited.length} of ${rounds}`;
}

function copyingScene({ results }: ImitationMemory, used: readonly number[]): MatrixScene {
  const shown = results.length > 0 ? used.map((strategy) => results[strategy]) : [];
  return workingsScene({
    label: 'Copying',
    caption: 'after the latest matches, agents copied higher earners',
    columns: used.map((strategy) => STRATEGIES[strategy].label),
    rows: [
      {
        label: 'Points per round',
        cells: shown.map(({ points, rounds }) => (rounds > 0 ? numberCell(points / rounds) : textCell('–'))),
      },
      { label: 'Agents gained', cells: shown.map(({ copied }) => textCell(String(copied))) },
      { label: 'Agents lost', cells: shown.map(({ dropped }) => textCell(String(dropped))) },
    ],
  });
}

export function imitationScenes(memory: ImitationMemory): Scene[] {
  const used = [...STRATEGIES.keys()].filter((strategy) => memory.initialStrategy.includes(strategy));
  // The last strategy in use, tit for tat by default, is shown against a defector and against itself.
  const featured = used[used.length - 1];
  const againstDefector = used.filter((own) => own !== DEFECTOR).map((own): Pairing => [own, DEFECTOR]);
  return [
    populationScene(memory.strategy, {
      featured,
      againstDefector: memory.latestMatches.get(pairingKey(DEFECTOR, featured)),
      againstItself: memory.latestMatches.get(pairingKey(featured, featured))?.[0],
    }),
    {
      ...matchesScene(memory, [...againstDefector, [featured, featured]]),
      caption: describeExploitation(memory, [featured, DEFECTOR]),
    },
    { ...copyingScene(memory, used), main: false },
  ];
}
