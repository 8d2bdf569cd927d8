/** States that are one choice away from an example, read as the page reads them. */
import { plainText } from '../../src/content/examples/finding.ts';
import type { PlaygroundDocument, ScalingSettings } from '../../src/content/schema/document.ts';
import { withEnoughSeeds } from '../../src/document/seeds.ts';
import { settle } from '../../src/document/settle.ts';
import { wordFinding } from '../../src/findings/words.ts';
import { simulatedCurves } from '../../src/findings/curves/reading.ts';
import { scalingStudies } from '../../src/findings/points/studies.ts';
import { runnerFor } from '../../src/node/generate/headlines.ts';
import { catalog, findExample } from '../app/playground/tweaks.ts';
import { addFault } from './walks.ts';

export const withScaling = (document: PlaygroundDocument, chosen: ScalingSettings): PlaygroundDocument =>
  withEnoughSeeds(catalog, document, {
    ...document,
    view: { ...document.view, scaling: { ...document.view.scaling, ...chosen } },
  });

export const plotting = (id: string, chosen: ScalingSettings) =>
  withScaling(findExample(id).document, chosen);

export const withFault = (id: string, fault: string, values = {}) =>
  addFault(findExample(id).document, fault, values);

export const setUp = (document: PlaygroundDocument) => runnerFor(document).setUp(settle(document));

/** The curves and their headline. `values` replace those of the axis, which keeps a test quick. */
export async function readState(document: PlaygroundDocument, values?: number[]) {
  const planned = await setUp(document);
  const setup = { ...planned, axis: { ...planned.axis, values: values ?? planned.axis.values } };
  const curves = simulatedCurves(setup, await runnerFor(document).measure(scalingStudies(setup), 'curve'));
  return { setup, curves, text: plainText(wordFinding(setup, curves).phrase) };
}
