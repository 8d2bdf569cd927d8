import type { Wording } from '../../../src/content/examples/finding.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { exampleOf } from '../../../src/document/links/exampleLink.ts';
import { findReason } from '../../../src/findings/compare/reasons/reason.ts';
import { type RunPair, setUpReason } from '../../../src/findings/compare/reasons/setup.ts';
import { findQuotedSize, simulatedCurves } from '../../../src/findings/curves/reading.ts';
import { withFurtherValues } from '../../../src/findings/points/setup.ts';
import { scalingStudies } from '../../../src/findings/points/studies.ts';
import { readLists, trialRunnerFor } from '../../../src/node/generate/exampleLists.ts';
import { runnerFor } from '../../../src/node/generate/headlines.ts';
import { scenarioService } from '../../../src/worker/studies/scenarioService.ts';

export const textOf = (wording: Wording = []) => wording.map(({ text }) => text).join('');

/** The pair that is asked about, or else the headline's, and its reason. Only the dots of the curves are run. */
export async function readReason(document: PlaygroundDocument, asked?: RunPair) {
  const runner = trialRunnerFor(document);
  const whole = withFurtherValues(await runnerFor(document).setUp(document));
  const studies = scalingStudies(whole, [findQuotedSize(whole)]);
  const results = await Promise.all(studies.map((study) => runner.measure(study)));
  const setup = setUpReason(whole, simulatedCurves(whole, results), asked);
  if (!setup) return { text: '' };
  const example = exampleOf(document);
  const shipped = example && readLists(example)[setup.list.key];
  const reason = await findReason({ ...runner, measureGraph: scenarioService.measureGraph, shipped }, setup);
  return { setup, reason, text: textOf(reason?.sentence) };
}
