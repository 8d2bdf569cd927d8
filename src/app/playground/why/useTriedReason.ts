import { useEffect } from 'react';
import type { Wording } from '../../../content/examples/finding.ts';
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import { isDesign, runsOf } from '../../../document/designs.ts';
import { scenarioDifferences } from '../../../document/differences.ts';
import { type Catalog, withLiveValues } from '../../../document/parameters.ts';
import { type Change, withChanges } from '../../../findings/compare/reasons/gap.ts';
import type { Reason } from '../../../findings/compare/reasons/reason.ts';
import { useController, usePlayground } from '../context.ts';
import type { PlaygroundController } from '../store/controller.ts';

/** The latest reason with a test, and the document that it explained. It outlasts the line, which a restart may remove. */
const latest = new WeakMap<PlaygroundController, { document: PlaygroundDocument; tried: Reason['tried'] }>();

/** Whether two documents are about the same designs, and differ only in `changes`. */
function isTestOf(
  catalog: Catalog,
  before: PlaygroundDocument,
  after: PlaygroundDocument,
  changes: readonly Change[],
): boolean {
  const [earlier, present] = [before, after].map((document) =>
    runsOf(document)
      .filter((run) => isDesign(document, run))
      .map(({ scenario, commands }) => withLiveValues(scenario, commands)),
  );
  return (
    before.view.selected === after.view.selected &&
    earlier.length === present.length &&
    earlier.every(
      (settings, run) =>
        scenarioDifferences(catalog, withChanges(catalog, settings, changes), present[run]).length === 0,
    )
  );
}

/** The reason whose test the user has just made. That has removed the cause, so the present runs cannot show it. */
export function useTriedReason(reason?: Reason): Wording | undefined {
  const controller = useController();
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  useEffect(() => {
    if (reason?.tried) latest.set(controller, { document: controller.state.document, tried: reason.tried });
  }, [controller, reason]);
  const { document: before, tried } = latest.get(controller) ?? {};
  return before && tried && isTestOf(catalog, before, document, tried.changes) ? tried.sentence : undefined;
}
