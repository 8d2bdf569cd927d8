/** Computes the Scaling tab of a document as the page does, without a browser. */
import { plainText } from '../../../src/content/examples/finding.ts';
import { wordFinding } from '../../../src/findings/words.ts';
import {
  explainCurve,
  type SimulatedCurve,
  simulatedCurves,
  withLaw,
} from '../../../src/findings/curves/reading.ts';
import type { ScalingSetup } from '../../../src/findings/points/setup.ts';
import { scalingStudies } from '../../../src/findings/points/studies.ts';
import { setUpScaling } from '../../../src/findings/points/planning.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { simulateCells } from '../../../src/node/generate/computePoint.ts';
import { scenarioService } from '../../../src/worker/studies/scenarioService.ts';
import { catalog, timesOf } from '../../helpers/demos.ts';

/** Fresh seeds start this far after the scenario's. */
const FRESH_SEEDS = 1000;
/** Recorded wherever a scenario has it, so that the checks do not rely on a measure to declare its failures. */
export const FAILED_RUNS = 'environment.failed';

export interface ScalingTab {
  document: PlaygroundDocument;
  setup: ScalingSetup;
  curves: SimulatedCurve[];
}

function simulate(setup: ScalingSetup, values: readonly number[], firstSeed: number): SimulatedCurve[] {
  const results = scalingStudies(setup, values).map((study, i) => {
    const canFail = setup.variants[i].plan.metrics.some(({ id }) => id === FAILED_RUNS);
    const measure = canFail ? [...new Set([...study.measure, FAILED_RUNS])] : study.measure;
    return { samples: simulateCells({ ...study, measure }, firstSeed), progress: 1 };
  });
  return simulatedCurves(setup, results);
}

const setUp = (document: PlaygroundDocument): Promise<ScalingSetup> =>
  setUpScaling(scenarioService, catalog, document, document.view.duration ?? timesOf(document).horizon);

/** Undefined if the tab only says why it has no curve. */
export async function openScalingTab(document: PlaygroundDocument): Promise<ScalingTab | undefined> {
  const setup = await setUp(document);
  const { axis, settings } = setup;
  const { problem, sizeless } = setup.gaps;
  if (problem || (sizeless && axis.path === 'agents' && settings.against === undefined)) return undefined;
  const curves = simulate(setup, axis.values, document.scenario.seed);
  return { document, setup, curves: curves.map((curve) => withLaw(setup, curve)) };
}

/** One design on fresh seeds at the axis value `at`, or at the largest that is allowed. */
export async function simulateFresh(
  { document, setup }: ScalingTab,
  { variant }: SimulatedCurve,
  at: number,
  seeds: number,
): Promise<SimulatedCurve> {
  const { settings, measure, axis } = setup;
  const { target } = setup.sampling;
  const scaling = {
    ...settings,
    measure: measure.id,
    against: axis.path,
    from: axis.values[0],
    to: at,
    target,
    seeds,
  };
  const wider = await setUp({ ...document, view: { ...document.view, scaling } });
  const alone = { ...wider, variants: wider.variants.filter(({ index }) => index === variant.index) };
  return simulate(alone, wider.axis.values.slice(-1), document.scenario.seed + FRESH_SEEDS)[0];
}

/** What the tab says while it explains one of its curves. */
export function readSentences({ setup, curves }: ScalingTab, curve: SimulatedCurve): string {
  const headline = plainText(wordFinding(setup, curves).phrase);
  return [headline, explainCurve(setup, curve, curves).cause].filter(Boolean).join(' ');
}
