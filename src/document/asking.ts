/** Which documents Ask first applies to, and where their runs wait. */
import type { PlaygroundDocument } from '../content/schema/document.ts';
import type { Catalog } from './parameters.ts';
import { hasSteps, showsTableAlone } from './presentation.ts';
import { ownCommands } from './settle.ts';

/** Your system and measured results are no demonstrations, so Ask first leaves them alone. */
export const canAsk = (catalog: Catalog, document: PlaygroundDocument): boolean =>
  !hasSteps(catalog, document.scenario) && !showsTableAlone(document) && !document.view.studies;

/**
 * Where a run waits for the guess, in place of `time`: at its start, where the picture shows no result. Values that were
 * set during the run hold only from then on, so such a run waits at the last of those changes.
 */
export const findAskingTime = (document: PlaygroundDocument, time: number): number =>
  ownCommands(document).findLast((one) => one.do === 'set' && one.time <= time)?.time ?? 0;
