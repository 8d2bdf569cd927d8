import { expect, it } from 'vitest';
import { blankDocument } from '../../src/document/presentation.ts';
import { simulatedCurves, withLaw } from '../../src/findings/curves/reading.ts';
import { placeRuns } from '../../src/findings/curves/scores.ts';
import { describeCell, describeMap } from '../../src/findings/map/words.ts';
import { listRowPaths, planMap, readMap } from '../../src/findings/map/plan.ts';
import { wordFinding } from '../../src/findings/words.ts';
import { plainText } from '../../src/content/examples/finding.ts';
import { setUpScaling } from '../../src/findings/points/planning.ts';
import { withFurtherValues, withShownValues } from '../../src/findings/points/setup.ts';
import { withControls } from '../../src/findings/points/withControls.ts';
import { scenarioCurves } from '../../src/app/playground/scaling/draw/scenarioCurves.ts';
import { scenarioService } from '../../src/worker/studies/scenarioService.ts';
import { catalog } from '../app/playground/tweaks.ts';

it('puts the points and the dot of a hypercube at the sizes that run', async () => {
  const scenario = { ...blankDocument.scenario, agents: 100, topology: { id: 'hypercube' } };
  const view = { ...blankDocument.view, scaling: { against: 'agents', from: 10, to: 300 } };
  const setup = await setUpScaling(scenarioService, catalog, { ...blankDocument, scenario, view }, 10);
  for (const { axis } of [setup, withShownValues(setup), withFurtherValues(setup)])
    expect(axis.values).toEqual([8, 16, 32, 64, 128, 256]);
  expect(placeRuns(setup)).toEqual([{ line: 0, at: 128 }]);
  expect(withControls(setup, { agents: 40 }).parameter.value).toBe(32);
});

async function setUp(agents: number, current: string, ...compared: string[]) {
  const scenarioOn = (id: string) => ({ ...blankDocument.scenario, agents, topology: { id } });
  const pinned = compared.map((id) => ({ scenario: scenarioOn(id), commands: [] }));
  const view = { ...blankDocument.view, scaling: { against: 'agents', from: 10, to: 300 } };
  const document = { ...blankDocument, scenario: scenarioOn(current), pinned, view };
  return withFurtherValues(await setUpScaling(scenarioService, catalog, document, 10));
}

it('draws and fits a compared hypercube at the sizes that ran, each of them once', async () => {
  const setup = await setUp(100, 'ring', 'hypercube');
  const samples = setup.axis.values.map((at) => ({ design: '', at, outcomes: [1, 2], means: {} }));
  const results = setup.variants.map(() => ({ samples, progress: 1 }));
  const curves = simulatedCurves(setup, results).map((curve) => ({ ...curve, isWhole: true }));
  const [chart] = scenarioCurves({
    document: setup.document,
    setup,
    curves,
    hasStage: false,
    snapshot: undefined,
  });
  const powers = [8, 16, 32, 64, 128, 256];
  expect(chart.lines.map(({ x }) => x)).toEqual([setup.axis.values, powers]);
  expect(chart.dots.map(({ x }) => x)).toEqual([100, 128]);
  expect(withLaw(setup, curves[1]).measurements.map(([n]) => n)).toEqual(powers.flatMap((n) => [n, n]));
});

const resultOf = (values: readonly number[], mean: number) => ({
  samples: values.map((at) => ({ design: '', at, outcomes: [mean, mean, mean], means: {} })),
  progress: 1,
});

it('compares a ring with a hypercube only where the headline can give both sizes', async () => {
  const setup = await setUp(100, 'ring', 'hypercube');
  const curves = simulatedCurves(
    setup,
    [3, 0.5].map((mean) => resultOf(setup.axis.values, mean)),
  );
  expect(plainText(wordFinding(setup, curves).phrase)).toBe('Hypercube with 128 agents beats Ring by 6×.');
});

it('gives the size that ran, and one unit, in the sentences of a map', async () => {
  const setup = await setUp(100, 'ring', 'hypercube');
  const plan = planMap(setup, listRowPaths(setup)[0])!;
  const { values } = plan.columns;
  const at = (study: number) => [values[Math.floor(study / 2) % values.length]];
  const map = readMap(
    plan,
    plan.studies.map((_, i) => resultOf(at(i), i % 2 ? 0.5 : 3)),
  );
  const column = values.indexOf(100);
  expect(describeCell({ ...map, measure: { ...map.measure, unit: 's' } }, { row: 0, column })).toContain(
    '3 s for Ring, 0.5 s for Hypercube with 128 agents.',
  );
  expect(plainText(describeMap(map, column))).toContain('the winner is Hypercube with 128 agents');
});

it('gives the map of a hypercube columns of the sizes that run', async () => {
  const scenario = { ...blankDocument.scenario, agents: 100, topology: { id: 'hypercube' } };
  const setup = await setUpScaling(scenarioService, catalog, { ...blankDocument, scenario }, 10);
  const values = planMap(setup, listRowPaths(setup)[0])?.columns.values;
  expect(values).toContain(128);
  expect(values?.filter((at) => !Number.isInteger(Math.log2(at)))).toEqual([]);
});

it('does not round a ring because it is compared with a hypercube', async () => {
  expect(placeRuns(await setUp(100, 'hypercube', 'ring'))?.[1]).toEqual({ line: 1, at: 100 });
});

it('rounds as the topology does, which need not be to the nearest size that it can have', async () => {
  expect(placeRuns(await setUp(14, 'torus'))).toEqual([{ line: 0, at: 16 }]);
});

it('gives a hypercube that is too large for a study no figure from a smaller one', async () => {
  expect(placeRuns(await setUp(2 ** 15, 'hypercube'))).toBeUndefined();
});
