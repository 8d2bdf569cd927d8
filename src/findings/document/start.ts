/** The settings against which the page holds what a visitor has changed. */
import type { PlaygroundDocument } from '../../content/documents/document.ts';
import { originalOf } from '../../content/documents/exampleLink.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { designOf } from './designs.ts';
import { withLiveValues } from './parameters.ts';

/** The run that was kept last, or else the current run as its document opened. */
export function startOf(document: PlaygroundDocument): Scenario {
  const { scenario, commands } =
    document.pinned.findLast(({ linked }) => !linked) ??
    designOf(document, document) ??
    originalOf(document) ??
    document;
  return withLiveValues(scenario, commands);
}
