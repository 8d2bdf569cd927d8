/** Helpers for the small tables that show a learner's calculation (its workings): cells, numbers and names. */
import { formatFixed } from '../../../contract/format.ts';
import type { Play } from '../../../contract/play.ts';
import type { MatrixCell, MatrixScene, SceneStyle } from '../../../contract/scene.ts';

/** With more actions, a table has no room for its numbers. */
export const MAX_ACTIONS_SHOWN = 6;

const PLAIN: SceneStyle = { label: '', colour: 'grey', pale: true };
const STRESSED: SceneStyle = { label: '', colour: 'purple', pale: true };

export const numberCell = (value: number, isStressed = false): MatrixCell => ({
  text: formatFixed(value),
  style: isStressed ? STRESSED : PLAIN,
});

export const textCell = (text: string, style = PLAIN): MatrixCell => ({ text, style });

export const formatSigned = (value: number, digits = 2): string =>
  (Number(value.toFixed(digits)) > 0 ? '+' : '') + formatFixed(value, digits);

export const actionNames = (play: Play): readonly string[] =>
  play.actionNames?.() ?? Array.from({ length: play.actionCount() }, (_, action) => `Action ${action + 1}`);

export const stateName = (play: Play, state: number): string =>
  play.stateName?.(state) ?? `State ${state + 1}`;

/** A small table of the numbers that an algorithm works with, under the environment's picture. */
export const workingsScene = (
  table: Pick<MatrixScene, 'label' | 'isHeld' | 'caption' | 'columns' | 'rows'>,
): MatrixScene => ({ kind: 'matrix', main: true, yields: true, isFooter: true, ...table });
