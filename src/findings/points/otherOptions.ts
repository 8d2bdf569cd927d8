/** For a design that is built from rows: its experiment together with the other options of the row that was used last. */
import { findOption, findTouchedRow } from '../../document/rows.ts';
import type { ScalingSetup } from './setup.ts';

/** The options are compared as any designs are, and the user's own goes by the name of its option. */
export function withOtherOptions(setup: ScalingSetup): ScalingSetup {
  const { catalog, document, variants, otherOptions } = setup;
  const row = findTouchedRow(catalog, document);
  if (!row || otherOptions.length === 0) return setup;
  const label = findOption(catalog, document.scenario, row)?.label ?? 'Your own';
  return { ...setup, variants: [{ ...variants[0], label }, ...otherOptions], otherOptions: [] };
}
