import type { BarsScene, MatrixRow, MatrixScene, Scene, SceneStyle } from '../../../../contract/scene.ts';
import { numberCell, textCell, workingsScene } from '../../shared/workings.ts';
import type { ImitationMemory } from './state.ts';
import { DEFECTOR, STRATEGIES } from './strategies.ts';

/** By move, in the colour of the strategy that always makes it. */
const MOVE_STYLES: readonly SceneStyle[] = [
  { label: 'Cooperates', colour: 'cyan', glyph: 'C' },
  { label: 'Defects', colour: 'wrong', glyph: 'D' },
];

export const percentWithStrategy = ({ strategy }: ImitationMemory, wanted: number): number =>
  (100 * strategy.filter((own) => own === wanted).length) / strategy.length;

/** Each strategy against a defector, and the last one against itself. */
function matchesScene({ latestMatches }: ImitationMemory, used: readonly number[]): MatrixScene {
  const last = used[used.length - 1];
  const pairings = [...used.filter((own) => own !== DEFECTOR).map((own) => [own, DEFECTOR]), [last, last]];
  const rows = pairings.flatMap((pairing) =>
    (latestMatches.get(pairing[0] * STRATEGIES.length + pairing[1]) ?? []).map(
      ({ moves, points }, player): MatrixRow => ({
        label: STRATEGIES[pairing[player]].label,
        cells: moves.map((move) => ({ style: MOVE_STYLES[move] })),
        note: String(Number(points.toFixed(1))).replace('-', '−'),
        startsGroup: player === 0,
      }),
    ),
  );
  const rounds = Math.max(0, ...rows.map(({ cells }) => cells.length));
  return {
    kind: 'matrix',
    label: 'Sample matches',
    caption: 'moves by round, then points earned',
    main: true,
    columns: Array.from({ length: rounds }, (_, round) => String(round + 1)),
    minWidth: 230,
    rows,
  };
}

function sharesScene(memory: ImitationMemory, used: readonly number[]): BarsScene {
  return {
    kind: 'bars',
    label: 'Share of agents',
    main: true,
    bars: used.map((strategy) => {
      const { label, colour } = STRATEGIES[strategy];
      return { label, colour, value: Math.round(percentWithStrategy(memory, strategy)), unit: '%' };
    }),
  };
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
  return [matchesScene(memory, used), sharesScene(memory, used), copyingScene(memory, used)];
}
