import type { Row } from '../../content/schema/display.ts';
import { findOption, listUsableRows, withSettings } from '../../document/rows.ts';
import type { Candidate, TrialSetup } from './trials.ts';

/** Another option of a row, or a remedy in its other position. */
export interface SingleChange extends Candidate {
  action: 'choose' | 'switch on' | 'switch off';
  row?: Row;
}

/** The other options of each row. */
export function listRowChanges({ catalog, controls, present }: TrialSetup): SingleChange[][] {
  return listUsableRows(catalog, controls.display, present).map((row) =>
    row.options
      .filter((option) => option !== findOption(catalog, present, row))
      .map(({ label, set }) => ({ label, scenario: withSettings(present, set), action: 'choose', row })),
  );
}
