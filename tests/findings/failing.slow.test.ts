/** No design is ahead because its work fails, in any example and by any of its measures. */
import { describe, expect, it } from 'vitest';
import { meanOf } from '../../src/analysis/statistics/interval.ts';
import { wordLeftOut } from '../../src/analysis/statistics/leftOut.ts';
import { betterOf, comparedIn } from '../../src/analysis/studies/scaling/experiment.ts';
import { samplesOfQuantity } from '../../src/analysis/studies/scaling/quantity.ts';
import { failingSamples } from '../../src/analysis/studies/scaling/shortfalls.ts';
import { scenarioCurves } from '../../src/app/playground/scaling/draw/scenarioCurves.ts';
import { plainText } from '../../src/content/examples/finding.ts';
import { examples } from '../../src/content/examples/index.ts';
import type { PlaygroundDocument, ScalingSettings } from '../../src/content/schema/document.ts';
import type { Scenario } from '../../src/engine/contract/scenario.ts';
import { completeScenario } from '../../src/engine/scenario/parse.ts';
import { deriveSamples, rulesOf, simulatedCurves, withLaw } from '../../src/findings/curves/reading.ts';
import { planPoint, pointStudy } from '../../src/findings/points/point.ts';
import { type ScalingSetup, withSeeds } from '../../src/findings/points/setup.ts';
import { scalingStudies } from '../../src/findings/points/studies.ts';
import { markWinner } from '../../src/findings/scores.ts';
import { findRemedies } from '../../src/findings/why/remedies.ts';
import type { Trial } from '../../src/findings/why/trials.ts';
import { wordFinding } from '../../src/findings/words.ts';
import { runnerFor } from '../../src/node/generate/headlines.ts';
import { findExample, tweak } from '../app/playground/tweaks.ts';
import { sampledById } from '../helpers/sample.ts';
import { readHeaders } from './compare/headers.ts';
import { openList } from './compare/lists.ts';
import { openTrials } from './why/open.ts';

const SEEDS = 2;
const FAULTS = [
  { id: 'crash', many: 0.4, law: 'once', atSeconds: 0.5, lastsSeconds: 0 },
  { id: 'hang', many: 0.4, law: 'once', atSeconds: 0.5, lastsSeconds: 0 },
];
/** Percentages of lost work, which are read whether or not a measure declares them. */
const LOST = /\.(unserved|failed|missed)$/;
const CLEARLY_MORE = 5;

const plotting = (document: PlaygroundDocument, scaling: ScalingSettings): PlaygroundDocument => ({
  ...document,
  view: { ...document.view, scaling },
});

function listHarmed(scenario: Scenario): [name: string, scenario: Scenario][] {
  const { faults = [], network } = scenario;
  return [
    ...FAULTS.map((fault): [string, object] => [fault.id, { faults: [...faults, fault] }]),
    ['loss', { network: { ...network, loss: 0.4 } }] as const,
  ].map(([name, harm]) => [name, completeScenario({ ...scenario, ...harm })]);
}

/** Its outcomes are its mean in every seed, so that no noise can hide a lead. Undefined without a mean. */
async function measure(runner: ReturnType<typeof runnerFor>, setup: ScalingSetup, scenario: Scenario) {
  const point = await planPoint(runner.service, setup, { scenario, commands: [] }, 'run');
  if (!point) return undefined;
  const lost = point.plan.metrics.filter(({ id, unit }) => unit === '%' && LOST.test(id)).map(({ id }) => id);
  const study = pointStudy(setup, point);
  const [{ samples }] = await runner.measure(
    [{ ...study, measure: [...new Set([...study.measure, ...lost])] }],
    'point',
  );
  const sample = deriveSamples(setup, point, samples).at(0);
  if (!sample || sample.outcomes.includes(null)) return undefined;
  const mean = meanOf(sample.outcomes.map(Number));
  return { ...sample, outcomes: [mean, mean], lost };
}

it.each(sampledById(examples, 4))(
  '$id marks no run as ahead that serves clearly less',
  { timeout: 240_000 },
  async ({ document }) => {
    const alone = { ...document, pinned: [] };
    const runner = runnerFor(document);
    const { measures } = await runner.service.scalingPlan(document.scenario, {});
    const flattered: string[] = [];
    for (const { id } of measures.filter((one) => betterOf(one) === 'less')) {
      const setup = withSeeds(await runner.setUp(plotting(alone, { measure: id })), SEEDS);
      const healthy = await measure(runner, setup, document.scenario);
      for (const [name, scenario] of healthy ? listHarmed(document.scenario) : []) {
        const harmed = await measure(runner, setup, scenario);
        if (!healthy || !harmed) continue;
        const [mark] = markWinner([harmed, healthy], rulesOf(setup), comparedIn(setup.measure));
        const lost = harmed.lost.find((one) => harmed.means[one] - healthy.means[one] > CLEARLY_MORE);
        if (mark && lost) flattered.push(`${id} with ${name} is ${mark}, at ${harmed.means[lost]}% ${lost}`);
      }
    }
    expect(flattered).toEqual([]);
  },
);

const ring = completeScenario({
  version: 1,
  seed: 1,
  agents: 24,
  topology: { id: 'ring' },
  network: { id: 'constant' },
  protocol: { id: 'flooding' },
  environment: { id: 'facts' },
});
const spreading = (scenario: Scenario): PlaygroundDocument => ({
  scenario,
  commands: [],
  pinned: [],
  view: { duration: 60 },
});
const rumour = completeScenario({
  ...ring,
  topology: { id: 'complete' },
  protocol: { id: 'infect-and-die' },
});

it.each([
  ['a ring', 'environment.delay', spreading(ring)],
  ['a ring', 'world.sent', spreading(ring)],
  ['a ring', 'world.bytes', spreading(ring)],
  ['a rumour', 'messages', spreading(rumour)],
  ['doctors', 'environment.wait-3', { ...findExample('doctors').document, pinned: [] }],
])('only the guard keeps heavy loss in %s from leading on %s', async (_, id, document) => {
  const runner = runnerFor(document);
  const setup = withSeeds(await runner.setUp(plotting(document, { measure: id })), SEEDS);
  const { scenario } = document;
  const lossy = { ...scenario, network: { ...scenario.network, loss: 0.4 } };
  const results = [(await measure(runner, setup, lossy))!, (await measure(runner, setup, scenario))!];
  const markOf = (designs: typeof results) =>
    markWinner(designs, rulesOf(setup), comparedIn(setup.measure))[0];
  expect(markOf(results.map((one) => ({ ...one, leftOut: undefined })))).toMatch(/Faster|Cheaper/);
  expect(markOf(results)).toBeUndefined();
});

it('an update that reaches nobody does not lead on messages', async () => {
  const scenario = completeScenario({ ...ring, environment: { id: 'facts', limit: 1 } });
  const runner = runnerFor(spreading(scenario));
  const setup = withSeeds(
    await runner.setUp(plotting(spreading(scenario), { measure: 'world.sent' })),
    SEEDS,
  );
  const cut = { ...scenario, network: { ...scenario.network, loss: 0.95 } };
  const results = [(await measure(runner, setup, cut))!, (await measure(runner, setup, scenario))!];
  expect(results[0]).toMatchObject({ outcomes: [2, 2], leftOut: { percent: 100 } });
  expect(markWinner(results, rulesOf(setup), 'cost')).toEqual([undefined, undefined]);
});

it('a team that hangs before its first answer does not lead on messages', async () => {
  const scenario = completeScenario({
    ...ring,
    agents: 4,
    topology: { id: 'complete' },
    environment: { id: 'tasks' },
    architecture: { id: 'centralized' },
  });
  const document = { ...spreading(scenario), view: { duration: 600 } };
  const runner = runnerFor(document);
  const setup = withSeeds(await runner.setUp(plotting(document, { measure: 'world.sent' })), SEEDS);
  const hung = completeScenario({ ...scenario, faults: [{ ...FAULTS[1], many: 4, atSeconds: 0 }] });
  const results = [(await measure(runner, setup, hung))!, (await measure(runner, setup, scenario))!];
  expect(results[0].outcomes[0]).toBeLessThan(results[1].outcomes[0] / 2);
  expect(wordLeftOut(results[0])).toBe('“Task success rate” is missing');
  expect(markWinner(results, rulesOf(setup), 'cost')[0]).toBeUndefined();
});

async function readCurves(document: PlaygroundDocument) {
  const runner = runnerFor(document);
  const setup = await runner.setUp(document);
  const curves = simulatedCurves(setup, await runner.measure(scalingStudies(setup), 'curve'));
  return { setup, curves, headline: plainText(wordFinding(setup, curves).phrase) };
}

describe('too few machines for a busy service', () => {
  const hot = plotting(findExample('hot-service').document, { measure: 'latency', seeds: 3 });
  const few = tweak(hot, 'agents', 3);

  it('are grey, give no law, and open the headline', async () => {
    const { setup, curves, headline } = await readCurves(few);
    expect(curves.map(({ failing }) => failing.map(({ n }) => n))).toEqual([
      [3, 4, 6],
      [3, 4, 6, 8, 10],
    ]);
    expect(withLaw(setup, curves[0]).measurements.every(([n]) => n >= 8)).toBe(true);
    expect(headline).toMatch(
      /^At 3 machines, 7\d% of requests fail .* for Microservices and \d\d% for Monolith\./,
    );
    expect(headline).not.toMatch(/lower|beats/);
  });

  it('leave the quicker design without a mark, until it also serves more', async () => {
    const [quick, slow] = (await readHeaders(few)).runs;
    expect(quick.mean).toBeLessThan(0.6 * Number(slow.mean));
    expect(quick).toMatchObject({
      leftOut: expect.stringMatching(/^7\d% of requests fail/),
      mark: undefined,
    });
    expect((await readHeaders(tweak(hot, 'agents', 8))).runs.map(({ mark }) => mark)).toEqual([
      'Faster',
      undefined,
    ]);
  });

  it('put the design that serves more first in Compare, although it is slower', async () => {
    const { table } = await openList(few, 'architecture');
    const [first, second] = table.groups[0].rows;
    expect([first.name, second.name]).toEqual(['Monolith', 'Microservices']);
    expect(first.mean).toBeGreaterThan(Number(second.mean));
    expect(second.remark).toMatch(/^7\d% of requests fail/);
    expect(table.tie).toBeUndefined();
  });

  it.each([
    ['is quicker by serving less', { mean: 0.1, percent: 60 }, 0],
    ['is quicker and serves as much', { mean: 0.1, percent: 30 }, 2],
    ['is slower but serves far more', { mean: 2, percent: 1 }, 2],
  ])('get no false remedy, if each candidate %s', async (_, remedy, count) => {
    const { runner, setup } = await openTrials(hot);
    async function run(_runner: unknown, scenario: Scenario): Promise<Trial> {
      const { mean, percent } = [setup.start, setup.present].includes(scenario)
        ? { mean: 1, percent: 30 }
        : remedy;
      const outcomes = Array.from({ length: setup.seeds }, () => mean);
      return { outcomes, means: {}, leftOut: { percent, clause: 'of requests fail' } };
    }
    const offered = (await findRemedies(runner, { ...setup, run }))?.offered;
    expect(offered).toHaveLength(count);
  });
});

it('traffic beside a curve of coverage is grey where few agents are reached', async () => {
  const scaling = {
    measure: 'coverage',
    cost: 'world.sent',
    against: 'network.loss',
    from: 0,
    to: 0.6,
    seeds: 3,
  };
  const { setup, curves } = await readCurves(plotting(spreading(ring), scaling));
  const [{ samples, variant }] = curves;
  const greyOf = (metric: string) =>
    failingSamples(samplesOfQuantity({ metric }, variant, samples)).map(({ at }) => at);
  expect(greyOf('world.sent')).toEqual(setup.axis.values.slice(1));
  expect(greyOf('environment.informed')).toEqual([]);

  const plottedCost = variant.plan.metrics.find(({ id }) => id === 'world.sent');
  const [first, second] = scenarioCurves({
    ...setup,
    setup: { ...setup, chart: { ...setup.chart, plottedCost } },
    curves: [{ ...curves[0], isWhole: true }],
    hasStage: false,
    snapshot: undefined,
  });
  expect(first.lines[0].y.every(Number.isFinite)).toBe(true);
  expect(second.lines[0].y.map(Number.isFinite)).toEqual(setup.axis.values.map((loss) => loss === 0));
  expect(second.layers).toMatchObject([{ y: samples.map(({ means }) => means['world.sent']) }]);
});

it('packet loss does not shorten the delivery on a ring', async () => {
  const scenario = { ...ring, network: { ...ring.network, loss: 0.3 } };
  const scaling = { measure: 'environment.delay', against: 'network.loss', from: 0, to: 0.6, seeds: 3 };
  const { curves, headline } = await readCurves(plotting(spreading(scenario), scaling));
  expect(curves[0].points.map(({ n }) => n)).toEqual([0]);
  expect(headline).toMatch(/^At 30% packet loss, [78]\d% of agents are never reached\.$/);
});
