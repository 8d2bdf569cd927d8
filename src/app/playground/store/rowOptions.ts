import type { Row, RowOption } from '../../../content/schema/display.ts';
import { findComparedRow, PRESETS } from '../../../content/schema/rows.ts';
import { withSettings } from '../../../document/rows.ts';
import type { PlaygroundController } from './controller.ts';
import { revealSettings } from './pinning.ts';

/** Starts the run again with one of a row's options, as one undo step. */
export function chooseOption(controller: PlaygroundController, row: Row, { set }: RowOption): Promise<void> {
  const value = set[row.id];
  // The page already has the curve of each compared option, and shows it while the run is still opening.
  if (findComparedRow(controller.state.document.display)?.id === row.id && typeof value !== 'object')
    return controller.setParameter(row.id, value);
  revealSettings(controller, Object.keys(set));
  const touched = row.id === PRESETS ? undefined : { view: { row: row.id } };
  return controller.restart((settings) => withSettings(settings, set), touched);
}
