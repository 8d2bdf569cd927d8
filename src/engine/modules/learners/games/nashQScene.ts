/** A table of the game that a Nash-Q agent has learned for one state. */
import { formatFixed, formatShare } from '../../../contract/format.ts';
import type { Play } from '../../../contract/play.ts';
import type { MatrixScene } from '../../../contract/scene.ts';
import { actionNames, MAX_ACTIONS_SHOWN, textCell, workingsScene } from '../shared/workings.ts';
import type { Equilibrium } from './bimatrix.ts';

/** `own` and `other` are the two players' payoffs, indexed by own action × actions + the opponent's action. */
export function stageGameScene(
  play: Play,
  agent: number,
  { own, other }: { own: Float64Array; other: Float64Array },
  equilibrium: Equilibrium,
): MatrixScene | null {
  const actions = play.actionCount();
  if (actions > MAX_ACTIONS_SHOWN) return null;
  const names = actionNames(play);
  const payoffCell = (index: number) =>
    textCell(`${formatFixed(own[index], 1)}, ${formatFixed(other[index], 1)}`);
  return workingsScene({
    label: `The game as agent ${agent} has learned it`,
    caption: 'both payoffs, and the equilibrium mix',
    columns: names.map((name, reply) => `${name} ${formatShare(equilibrium.column[reply])}`),
    rows: names.map((name, action) => ({
      label: `${name} ${formatShare(equilibrium.row[action])}`,
      cells: names.map((_, reply) => payoffCell(action * actions + reply)),
    })),
  });
}
