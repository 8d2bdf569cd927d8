/** The cards whose curve follows the finger, at every shipped combination of their controls. */
import { describe, expect, it } from 'vitest';
import { runStudy } from '../../../src/analysis/studies/runStudy.ts';
import type { ByPath } from '../../../src/analysis/studies/study.ts';
import { Thread } from '../../../src/analysis/studies/thread.ts';
import { stateFinding } from '../../../src/app/playground/result/store/compute.ts';
import { explainFinding } from '../../../src/app/playground/scaling/store/finding.ts';
import { describeGhost, followGhost } from '../../../src/app/playground/scaling/store/ghost.ts';
import { simulatedCurves } from '../../../src/app/playground/scaling/store/reading.ts';
import { type ScalingSetup, scalingStudies } from '../../../src/app/playground/scaling/store/setup.ts';
import { planTrack, readTrack } from '../../../src/app/playground/scaling/store/track.ts';
import { withShownControls } from '../../../src/app/playground/scaling/store/withControls.ts';
import { splitStudy } from '../../../src/app/results/measurement.ts';
import { ResultStore } from '../../../src/app/results/store.ts';
import { plainText } from '../../../src/content/examples/finding.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { listCombinations, listPoints, readCurves } from '../../../src/node/generate/exampleCurves.ts';
import { runnerFor } from '../../../src/node/generate/headlines.ts';
import { findExample, tweak } from './tweaks.ts';

const cards = examples.filter(({ document }) => document.display?.sliderStops);

/** The page's store, with two real threads in place of its workers. */
function createStore(): ResultStore {
  const threads = [new Thread(), new Thread()];
  return new ResultStore({
    async run(study, onPoint, signal, options) {
      await runStudy(study, threads, { ...options, onPoint, signal, provisional: true });
    },
  });
}

async function open(id: string) {
  const example = findExample(id);
  const runner = runnerFor(example.document);
  const setup = await runner.setUp(example.document);
  const shipped = createStore();
  shipped.addShipped(readCurves(example));
  const resultsOf = (moved: ScalingSetup) => scalingStudies(moved).map((study) => shipped.read(study));
  function trackOf(path: string, values: ByPath = {}) {
    const plan = planTrack(withShownControls(setup, values), path)!;
    return readTrack(
      plan,
      plan.studies.map((study) => shipped.read(study)),
    );
  }
  return { runner, setup, shipped, resultsOf, trackOf };
}

/** The headline at every stop of every slider, with each design's mean and further metrics there. */
async function listHeadlines(id: string, chosen: ByPath = {}) {
  const { setup, resultsOf } = await open(id);
  return listCombinations(setup).flatMap((values) => {
    const moved = withShownControls(setup, { ...values, ...chosen });
    const results = resultsOf(moved);
    const curves = simulatedCurves(moved, results);
    const meanAt = (design: number, at: number) =>
      curves[design].points.find(({ n }) => n === at)?.mean ?? NaN;
    return setup.axis.values.map((at) => ({
      text: stateFinding(withShownControls(moved, { [setup.axis.path]: at }), results)?.text ?? '',
      values,
      curves,
      mean: (design: number, size = at) => meanAt(design, size),
      metric: (design: number, metric: string, size = at) =>
        curves[design].samples.find((sample) => sample.at === size)?.means[metric] ?? NaN,
    }));
  });
}

type Said = Awaited<ReturnType<typeof listHeadlines>>[number];

/** Each claim must be made somewhere, and hold wherever it is made. `size` is the number in its pattern. */
function expectClaims(all: Said[], claims: [RegExp, (said: Said, size: number) => boolean][]): void {
  expect(
    all
      .filter(({ text }) => !/^[A-Z].*\.$/.test(text) || /NaN|undefined|false|\b1 \w+s\b/.test(text))
      .map(({ text, values }) => [text, values]),
  ).toEqual([]);
  for (const [pattern, holds] of claims) {
    const making = all.filter(({ text }) => pattern.test(text));
    expect(making.length, String(pattern)).toBeGreaterThan(0);
    const wrong = making.filter((said) => !holds(said, Number(pattern.exec(said.text)?.[1])));
    expect(
      wrong.map(({ text, values }) => [text, values]),
      String(pattern),
    ).toEqual([]);
  }
}

const keysOf = (setup: ScalingSetup) => listPoints(setup).map(({ key }) => key);

it('includes the start page and three cards', () => {
  expect(cards.map(({ id }) => id)).toEqual(
    expect.arrayContaining(['hidden-picture', 'how-far', 'hot-service', 'doctors']),
  );
});

describe.each(cards)('$id', ({ id, document }) => {
  it('simulates the same during a drag as after its release', async () => {
    const { runner, setup } = await open(id);
    for (const [index, others] of listCombinations(setup).entries()) {
      const { path, values: sizes } = setup.axis;
      const values = { ...others, [path]: sizes[index % sizes.length] };
      const released = Object.entries(values).reduce((one, entry) => tweak(one, ...entry), document);
      expect(keysOf(withShownControls(setup, values)), JSON.stringify(values)).toEqual(
        keysOf(await runner.setUp(released)),
      );
    }
  });

  it('has the same results and headline after each slider has been at both ends', async () => {
    const { runner, setup, resultsOf } = await open(id);
    for (const [path, stops] of Object.entries(setup.stops)) {
      const start = setup.parameters.find((one) => one.path === path)!.value;
      expect(stops).toContain(start);
      const back = await runner.setUp(
        [stops[0], stops.at(-1)!, start].reduce((one, value) => tweak(one, path, value), document),
      );
      expect(resultsOf(back)).toEqual(resultsOf(setup));
      expect(stateFinding(back, resultsOf(back))).toEqual(stateFinding(setup, resultsOf(setup)));
    }
  });

  it('has equal results with and without its shipped file', async () => {
    const { setup, shipped } = await open(id);
    const combinations = listCombinations(setup);
    const studies = scalingStudies(
      withShownControls(setup, combinations[combinations.length >> 1]),
      setup.axis.values.slice(1, 5),
    );
    const empty = createStore();
    await empty.request(studies.flatMap(splitStudy), 'curve', new AbortController().signal);
    expect(studies.map((study) => empty.read(study))).toEqual(studies.map((study) => shipped.read(study)));
  });
});

it('hot-service names the design that misses fewer requests, and blames memory only where workers do not fit', async () => {
  // Four workers of the monolith need 26 GB.
  const fits = ({ values }: Said) => Number(values['architecture.machineMemory']) >= 26;
  expectClaims(await listHeadlines('hot-service'), [
    [/^Microservices win|microservices miss fewer/, ({ mean }) => mean(0) < mean(1)],
    [/^The monolith wins|monolith misses fewer/, ({ mean }) => mean(1) < mean(0)],
    [/equally well/, ({ mean }) => Math.abs(mean(0) - mean(1)) < 2],
    [/runs out of memory/, (said) => !fits(said)],
    [/fit in memory/, fits],
    [/With (\d+) machines, microservices/, ({ mean }, size) => mean(0, size) < mean(1, size)],
    [/With (\d+) machines, the monolith/, ({ mean }, size) => mean(1, size) < mean(0, size)],
  ]);
});

it('doctors names the design that helps more patients, and its cause', async () => {
  expectClaims(await listHeadlines('doctors'), [
    [/^One opinion wins/, ({ mean }) => mean(1) > mean(0)],
    [/^\w+ opinions win/, ({ mean }) => mean(0) > mean(1)],
    [/waiting/, ({ metric }) => metric(0, 'environment.in-time') < metric(1, 'environment.in-time')],
    [/fewer mistakes/, ({ metric }) => metric(0, 'environment.correct') > metric(1, 'environment.correct')],
    [/(\d+) clinicians, one opinion/, ({ mean }, size) => mean(1, size) > mean(0, size)],
    [/(\d+) clinicians, \w+ opinions/, ({ mean }, size) => mean(0, size) > mean(1, size)],
  ]);
});

it('how-far states the peak that its points show, and a cap only at the rate of the lock', async () => {
  expectClaims(await listHeadlines('how-far'), [
    [/every server adds/, ({ mean }) => mean(1, 64) > 60 * mean(1, 1)],
    [/caps it/, ({ mean, values }) => mean(2, 64) > 9.5 / Number(values['architecture.lockShare'])],
    [
      /fall beyond (\d+)/,
      ({ mean, curves }, size) => size < 64 && curves[0].points.every((point) => point.mean <= mean(0, size)),
    ],
  ]);
});

it('the start page says whether the picture is found, with any switches', async () => {
  expectClaims(await listHeadlines('hidden-picture'), [
    [/ finds the picture/, ({ mean }) => mean(0) >= 80],
    [/ (?:misses|only part of) the picture/, ({ mean }) => mean(0) < 80],
    [/A group of (\d+) finds/, ({ mean }, size) => mean(0, size) >= 80],
    [/everyone does better/, ({ mean }) => mean(1) > mean(0)],
    [/From (\d+) agents on/, ({ mean }, size) => mean(1, size) < mean(0, size)],
    [
      /From (\d+) agents on/,
      ({ metric }, size) => metric(1, 'learner.rounds', size) < metric(0, 'learner.rounds', size),
    ],
  ]);
});

it('holds the number of liars fixed on the start page, as its control does', async () => {
  const { runner, setup } = await open('hidden-picture');
  const lying = await runner.setUp(tweak(setup.document, 'faults.1.enabled', true));
  for (const { study } of listPoints(lying))
    expect(study.scenario).toHaveProperty('faults.1', expect.objectContaining({ enabled: true, liars: 2 }));
});

it('shows on a track where the winner changes, and the same verdict on every track', async () => {
  const { trackOf } = await open('hot-service');
  const memory = trackOf('architecture.machineMemory');
  expect([memory.verdicts[0], memory.verdicts.at(-1)]).toEqual(
    [0, 1].map((line) => ({ kind: 'winner', line })),
  );
  const alongMachines = memory.values.map((value) => {
    const { values, verdicts } = trackOf('agents', { 'architecture.machineMemory': value });
    return verdicts[values.indexOf(8)];
  });
  expect(alongMachines).toEqual(memory.verdicts);
});

it('never interpolates a value between two stops', async () => {
  const { values, lines, verdicts } = (await open('doctors')).trackOf('agents', { agents: 9 });
  expect(values.slice(0, 4)).toEqual([6, 8, 9, 10]);
  expect(lines[0].means.slice(1, 4).map(Number.isNaN)).toEqual([false, true, false]);
  expect(verdicts[2]).toBeUndefined();
});

it('keeps as a ghost the curve from before the latest slider was first moved', async () => {
  let { setup } = await open('hot-service');
  let ghost: ScalingSetup | undefined;
  function move(values: ByPath, isFinished = true) {
    const next = withShownControls(setup, values);
    ghost = followGhost(ghost, [setup, next], () => isFinished);
    setup = next;
    return ghost && describeGhost(ghost, setup)?.replace('\u00a0', ' ');
  }
  expect(move({ agents: 4 })).toBeUndefined();
  expect(move({ 'architecture.machineMemory': 20 })).toBe('Before: memory per machine 16 GB');
  expect(move({ 'architecture.machineMemory': 16 })).toBeUndefined();
  move({ 'architecture.machineMemory': 12 });
  expect(move({ 'architecture.machineMemory': 8, agents: 6 })).toBe('Before: memory per machine 16 GB');
  expect(move({ 'environment.spikeFactor': 2 })).toBe('Before: traffic multiplier 4');
  expect(move({ 'architecture.machineMemory': 9 }, false)).toBe('Before your changes');
});

it('sweeps a parameter over the range of its slider', async () => {
  const { document } = findExample('recommenders');
  const view = { ...document.view, scaling: { against: 'environment.spread' } };
  const { range } = await runnerFor(document).setUp({ ...document, view });
  expect([range.from, range.to]).toEqual(document.display?.sliderRanges?.['environment.spread']);
});

it.each<[string, ByPath, RegExp]>([
  ['hot-service', {}, /needs memory for every service.* monolith ends up with 16 workers/],
  ['hot-service', { 'architecture.machineMemory': 32 }, /^On 8 machines.* keep some for the quiet ones/],
  ['doctors', {}, /five opinions, 5\d% are seen in time and 9\d% .* one opinion, it is 9\d% and 7\d%/],
  ['hidden-picture', {}, /30 rounds with their neighbours, and only \d with everyone/],
  ['hidden-picture', { agents: 8 }, /round by round\.$/],
])('“Why?” on %s with %o gives the cause that applies', async (id, values, cause) => {
  const { setup, resultsOf } = await open(id);
  const moved = withShownControls(setup, values);
  const evidence = explainFinding(moved, simulatedCurves(moved, resultsOf(moved)));
  expect(plainText(evidence?.phrase ?? [])).toMatch(cause);
});

it('measures a link of release 0.7 at the shipped points, unless its author chose the range', async () => {
  const { runner, setup } = await open('hot-service');
  const { document } = setup;
  const withRange = (to: number) =>
    runner.setUp({
      ...document,
      view: {
        ...document.view,
        scaling: { ...document.view.scaling, from: 4, to, steps: 7, spacing: 'linear', seeds: 6 },
      },
    });
  expect(keysOf(await withRange(16))).toEqual(keysOf(setup));
  expect((await withRange(10)).axis.values).toEqual([4, 5, 6, 7, 8, 9, 10]);
});

it('ignores the stops of a link that their parameter does not allow', async () => {
  const { document } = findExample('how-far');
  const sliderStops = { agents: [-1, 2, 2.5, 16, 1e15], 'architecture.lockShare': [0.1, 7], nowhere: [1, 2] };
  const { stops, axis } = await runnerFor(document).setUp({ ...document, display: { sliderStops } });
  expect(stops).toEqual({ agents: [2, 16] });
  expect(axis.values).toEqual([2, 16]);
});
