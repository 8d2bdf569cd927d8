/** Formats numbers for the tables that show what a learner in a game has computed. */
import { formatFixed } from '../../../contract/format.ts';
import type { MatrixCell } from '../../../contract/scene.ts';
import { textCell } from '../shared/workings.ts';

/** A number with an arrow and a colour for its sign. */
export function changeCell(change: number): MatrixCell {
  const text = formatFixed(Math.abs(change));
  if (Number(text) === 0) return textCell(text);
  return change > 0
    ? textCell(`↑ ${text}`, { label: '', colour: 'green', pale: true })
    : textCell(`↓ ${text}`, { label: '', colour: 'wrong', pale: true });
}
