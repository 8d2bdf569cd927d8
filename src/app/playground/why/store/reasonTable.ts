/** The tests of why one design is behind another, as Why? and the slide show them, and their Try. */
import type { Wording } from '../../../../content/examples/finding.ts';
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import { withOwnValues } from '../../../../document/ownEdits.ts';
import { withLiveValues } from '../../../../document/parameters.ts';
import { canChange, type Change, withChanges } from '../../../../findings/compare/reasons/gap.ts';
import type { Reason } from '../../../../findings/compare/reasons/reason.ts';
import { prefersReducedMotion } from '../../../common/store/motion.ts';
import type { CauseTable } from '../../../views/export/draw/slide/slide.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { acceptedSettings } from '../../store/state.ts';

export function titleReason({ loser, leader }: Reason): string {
  const [behind, ahead] = [loser, leader].map((name) => name.map(({ text }) => text).join(''));
  return `Why is ${behind} behind ${ahead}?`;
}

/** A name such as "the setup with no liars" heads its column with only the words that have the run's colour. */
function nameColumn(name: Wording): CauseTable['columns'][number] {
  const { text, colourIndex = 0 } = name.find((piece) => piece.colourIndex !== undefined) ?? name[0];
  return { label: text, colourIndex };
}

/** Undefined if the reason rests on no test. */
export function tabulateReason({ loser, leader, rows }: Reason): CauseTable | undefined {
  if (rows.length < 2) return undefined;
  return {
    columns: [loser, leader].map(nameColumn),
    rows: rows.map(({ label, figures }) => ({
      label,
      cells: figures.map((value) => ({ value, isFigure: true, isWinner: false })),
    })),
  };
}

/**
 * Starts again with a test's changes in every design that has such settings, as one undo step. Kept runs stay, and so
 * does the number of seeds, so that the page shows the figures of the test's row.
 */
export function tryTest(controller: PlaygroundController, changes: readonly Change[]): Promise<void> {
  const { catalog } = controller.state;
  /** A linked run has already followed the current one in what they share. */
  function changeOwnSettings(document: PlaygroundDocument, index: number): PlaygroundDocument {
    const { scenario, commands, linked } = document.pinned[index];
    const own = changes.filter((change) => canChange(catalog, withLiveValues(scenario, commands), change));
    if (!linked || own.length === 0) return document;
    const values = Object.fromEntries(own.map(({ path, value }) => [path, value]));
    return { ...document, pinned: withOwnValues(catalog, document, index + 1, values) };
  }
  const adapt = (revised: PlaygroundDocument): PlaygroundDocument =>
    [...revised.pinned.keys()].reduce(changeOwnSettings, revised);
  return controller.edit((edit) =>
    edit.restart(withChanges(catalog, acceptedSettings(controller.state), changes), {
      play: !prefersReducedMotion(),
      adapt,
      keepsSeeds: true,
    }),
  );
}
