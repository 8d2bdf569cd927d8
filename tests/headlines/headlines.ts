/** Computes a document's headline as the page does, on this thread and without a time limit. */
import { type Runner, stateSettings, stateThisRun } from '../../src/app/playground/result/store/compute.ts';
import {
  type Headline,
  runsOf,
  settle,
  withoutViewChoices,
} from '../../src/app/playground/result/store/request.ts';
import { type ScalingService, setUpScaling } from '../../src/app/playground/scaling/store/setup.ts';
import { type ShippedCurves, shippedKey } from '../../src/app/playground/scaling/store/shippedCurves.ts';
import { exampleOf } from '../../src/app/playground/store/presentation.ts';
import type { PlaygroundDocument } from '../../src/content/documents/document.ts';
import type { Example } from '../../src/content/examples/example.ts';
import { atOnce } from '../../src/engine/contract/resumable.ts';
import { partsOf } from '../../src/engine/open.ts';
import { MetricRun } from '../../src/engine/session/metricRun.ts';
import { scenarioService } from '../../src/worker/studies/scenarioService.ts';
import { computeSamples, readCurves } from '../curves/exampleCurves.ts';
import { catalog, timesOf } from '../helpers/demos.ts';

const durationOf = (document: PlaygroundDocument): number =>
  document.view.duration ?? timesOf(document).horizon;

/** Changes with an example's runs and with how they are measured, though not with its wording. */
export function inputsOf({ document, answer }: Example): string {
  const runs = runsOf(document).map(({ scenario, commands }) => [scenario, commands]);
  const { duration, seeds, scaling } = document.view;
  return shippedKey([runs, duration, seeds, scaling, answer]);
}

/** Like the page, it takes what it can from the example's shipped curves. */
export function runnerFor(document: PlaygroundDocument): Runner {
  const example = exampleOf(document);
  const { samples, targets }: ShippedCurves = example ? readCurves(example) : { samples: {}, targets: {} };
  const service: ScalingService = {
    ...scenarioService,
    findTarget: (...args) => targets[shippedKey(args)] ?? scenarioService.findTarget(...args),
  };
  return {
    catalog,
    service,
    setUp: (settled) => setUpScaling(service, catalog, settled, durationOf(settled)),
    findSamples: (study) => samples[shippedKey(study)] ?? [],
    measure: async (study) => (samples[shippedKey(study)] ??= computeSamples(study)),
    async finish({ scenario, commands }, seconds) {
      const timer = { now: () => 0, isLate: () => false };
      const run = new MetricRun(partsOf(scenario), commands, timer, { horizon: document.view.duration });
      return atOnce(run.advance(seconds, Infinity));
    },
  };
}

export const thisRunOf = (document: PlaygroundDocument, seconds = durationOf(document)): Promise<Headline> =>
  stateThisRun(runnerFor(document), withoutViewChoices(document), seconds);

export async function headlineOf(
  document: PlaygroundDocument,
  runner = runnerFor(document),
): Promise<Headline> {
  const settled = settle(withoutViewChoices(document));
  return (settled && (await stateSettings(runner, settled, durationOf(document)))) ?? thisRunOf(document);
}
