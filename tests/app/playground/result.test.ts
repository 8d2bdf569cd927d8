import { describe, expect, it } from 'vitest';
import { readHubShares } from '../../../src/app/playground/store/hubLine.ts';
import { stateResult } from '../../../src/app/playground/result/store/sentence.ts';
import { takeSnapshot } from '../../../src/app/playground/result/store/snapshot.ts';
import { followCommands } from '../../../src/app/playground/store/linkedRuns.ts';
import { applySettings, blankDocument, headingOf } from '../../../src/app/playground/store/presentation.ts';
import { reviseDocument } from '../../../src/app/playground/store/revise.ts';
import { switchPaths } from '../../../src/app/playground/store/switches.ts';
import type { PlaygroundDocument } from '../../../src/content/documents/document.ts';
import type { Example } from '../../../src/content/examples/example.ts';
import { examples } from '../../../src/content/examples/index.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { MetricRun } from '../../../src/engine/session/metricRun.ts';
import { experiment } from '../../content/examples/experiment.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { drive } from '../session/helpers.ts';
import { fiveDesigns } from '../../helpers/fiveDesigns.ts';

const catalog = describeCatalog();

function findExample(id: string): Example {
  const example = examples.find((candidate) => candidate.id === id);
  if (!example) throw new Error(`There is no example "${id}"`);
  return example;
}

/** Only the first `ready` runs have been computed. */
function stateAt(document: PlaygroundDocument, time: number, ready = Infinity): string {
  const runs = [document, ...document.pinned].map(({ scenario, commands }, index) => {
    if (index >= ready) return { seeds: [] };
    const run = new MetricRun(partsOf(scenario), commands, { now: () => 0, isLate: () => false });
    return { seeds: [atOnce(run.advance(time, Infinity))] };
  });
  return (
    stateResult(catalog, takeSnapshot({ document, runs, time, horizon: document.view.duration ?? time })) ??
    ''
  );
}

/** An example's first run with its pictures, as the page has it. */
function stateLive(id: string, time: number) {
  const { document } = findExample(id);
  const { data, seek } = drive(document.scenario, []);
  seek(time);
  const { metrics, series } = data.recording;
  const scenes = data.scenesAt(time);
  const runs = [
    { seeds: [{ metrics, series, seconds: time, finished: false }], scenes },
    ...document.pinned.map(() => ({ seeds: [] })),
  ];
  const sentence = stateResult(catalog, takeSnapshot({ document, runs, time, horizon: time })) ?? '';
  return { sentence, scenes, data };
}

/** A metric's value in each run, from simulations of their own. */
type ReadRuns = (metric: string) => number[];

const ratio = ([first, second]: number[]): number => first / second;
const inverse = ([first, second]: number[]): number => second / first;
const extent = (values: number[]): number[] => [Math.min(...values), Math.max(...values)];
const successAndCost = (read: ReadRuns): number[] =>
  [0, 1].flatMap((run) => [read('environment.success')[run], read('environment.cost')[run]]);

/** The numbers that each sentence must contain, in order. */
const expectedNumbers: Record<string, (read: ReadRuns, time: number) => number[]> = {
  'hidden-picture': () => [],
  'team-designs': (read) => [...read('environment.allRight').toReversed(), ratio(read('environment.tokens'))],
  'sequential-task': (read) => [
    ...read('environment.allRight').toReversed(),
    read('architecture.failedByStateLost')[0],
  ],
  'llm-relay': (read) => read('architecture.intact'),
  'workflow-patterns': (read) => ['seconds', 'time-slowest'].flatMap((id) => read(`environment.${id}`)),
  'rate-limit': (read) => read('environment.seconds').slice(0, 2),
  'votes-level-off': successAndCost,
  'finding-and-choosing': (read) => [...read('environment.success'), read('environment.notChosen')[1]],
  'cheap-or-strong': successAndCost,
  'debate-or-vote': (read) => [
    ...read('environment.success'),
    // Whole percentages, as in the bar of outcomes.
    ...['architecture.votesCorrected', 'architecture.votesSpoiled'].map((id) => Math.round(read(id)[0])),
  ],
  microservices: (read) => [ratio(read('environment.sojourn')), ratio(read('environment.latency-queueing'))],
  'how-far': (read) => [100 * ratio(read('environment.throughput'))],
  'scale-free-gossip': (read, time) => [time, ...read('environment.informed')],
  'small-world-gossip': (read) => [ratio(read('environment.spread'))],
  'large-gossip': (read) => [10_000, ratio(read('environment.allKnow').toSpliced(1, 1)), 100],
  'sir-epidemic': (read) => read('protocol.peak').toReversed(),
  plumtree: (read) => read('world.redundant'),
  'push-sum': (read, time) => [time, ...read('protocol.error')],
  swim: (read) => read('protocol.detection'),
  raft: (read) => read('protocol.committed'),
  'raft-figure-8': (read) => read('protocol.overwritten'),
  'paxos-duel': (read, time) => [time, ...read('protocol.committed')],
  pbft: (read) => read('protocol.committed'),
  'two-phase-commit': (read) => read('protocol.blocked'),
  partition: (read, time) => [time, ...read('protocol.committed')],
  quorums: (read) => [read('protocol.stale')[0], 2, read('protocol.stale')[1], 3],
  crdts: (read) => read('protocol.lost'),
  'shared-learning': (read) => [ratio(read('environment.optimal'))],
  'q-learning': (read) => read('environment.routeSteps'),
  'shared-q-learning': (read) => [ratio(read('environment.episodes'))],
  'value-factorization': (read) => read('environment.optimalPairs'),
  fedavg: (read) => [read('learner.rounds')[0], ...read('learner.accuracy')],
  'model-poisoning': (read) => [ratio(read('learner.accuracy'))],
  cliff: (read) => read('environment.fallRate'),
  'bandit-strategies': (read) => [
    read('environment.optimal')[1],
    ...extent(read('environment.optimal').toSpliced(1, 1)),
  ],
  'prisoners-dilemma': (read) => read('learner.cooperation'),
  'predator-prey': (read) => [inverse(read('environment.meanSteps'))],
  'training-stragglers': (read) => [inverse(read('learner.throughput'))],
  specialists: (read) => read('environment.allRight'),
  incentives: (read) => [inverse(read('architecture.effort'))],
  trust: (read) => read('environment.allRight'),
  'majority-vote': (read) => read('environment.stepsRight'),
  'erasure-coding': (read, time) => [time, ...read('environment.spread')],
  'self-healing': (read) => read('faults.0.connected'),
  'retry-storm': (read) => read('environment.missed'),
  // With one seed, a level's waits are within the noise, so the sentence states one level.
  healthcare: (read) => read('environment.wait-2'),
  finance: (read) => [inverse(read('environment.losses'))],
  herding: (read) => read('environment.right'),
  manufacturing: (read) => [ratio(read('environment.makespan'))],
  entertainment: (read) => read('environment.bad-views'),
};

const numbersIn = (sentence: string): number[] =>
  (sentence.match(/\d+(?:[.,]\d+)*|\bno(?:ne)?\b/g) ?? []).map((text) =>
    text.startsWith('no') ? 0 : Number(text.replaceAll(',', '')),
  );

describe.each(examples)('example $id', (example) => {
  const { id, document, action, question, description } = example;

  it('has a question, a short description and a few controls that include those of Try', () => {
    const { controls = [] } = document.view;
    expect(question).toMatch(/\?$/);
    expect(description.length).toBeLessThanOrEqual(120);
    // The table of switches counts as one control.
    expect([3, 4, 5]).toContain(controls.length + (example.obstacles ? 1 : 0));
    expect([...controls, ...switchPaths(example)]).toEqual(
      expect.arrayContaining(Object.keys(action?.set ?? {})),
    );
  });

  it('states a result that is true to its runs', () => {
    const time = id === 'two-phase-commit' ? 5 : (document.view.duration ?? 0);
    // The reference values are means since the start.
    const sentence = stateAt({ ...document, view: { ...document.view, window: 0 } }, time);
    const read = experiment(example);
    const labels = [undefined, ...document.pinned.map(({ label }) => label)];
    const expected = expectedNumbers[id](
      (metric) => labels.map((pinned) => read(metric, { pinned, at: time })),
      time,
    );
    const stated = numbersIn(sentence);
    expect(sentence.length).toBeLessThanOrEqual(85);
    expect(stated, sentence).toHaveLength(expected.length);
    // Two significant digits are within 5% of the value.
    for (const [index, value] of expected.entries())
      expect(Math.abs(stated[index] - value), `${sentence} (${value})`).toBeLessThanOrEqual(0.05 * value);
  });
});

describe('the result sentence', () => {
  it('is empty until the runs have measured something', () => {
    expect(stateAt(findExample('shared-learning').document, 0)).toBe('');
    expect(stateAt(findExample('microservices').document, 0.2)).toBe('');
  });

  it.each([
    ['how-far', 1, /^Every server is down/],
    ['quorums', 10, /^Operations that ask a crashed replica time out/],
  ])('says what has stopped in %s after a crash', (id, time, sentence) => {
    const { document } = findExample(id);
    const commands = [{ time: 0.95 * time, do: 'crash', agent: 3 } as const];
    const pinned = document.pinned.map((run) => ({ ...run, commands }));
    const view = { ...document.view, duration: time };
    expect(stateAt({ ...document, commands, pinned, view }, time)).toMatch(sentence);
  });

  it('waits for a pinned run only if it mentions that run', () => {
    expect(stateAt(findExample('erasure-coding').document, 3, 1)).toBe('');
    expect(stateAt(findExample('rate-limit').document, 300, 2)).toMatch(/^Runs average/);
  });

  it('quotes the picture of a live run for the hubs, which no metric measures', () => {
    const { sentence, scenes, data } = stateLive('scale-free-gossip', 8);
    const [hubs] = scenes.flatMap((scene) => (scene.kind === 'bars' ? scene.bars : []));
    expect(sentence).toBe(
      `The rumour has reached ${hubs.value}% of the hubs, and ${Math.round(data.metricAt('environment.spread', 8))}% of all agents.`,
    );
    expect(readHubShares(data, 'news', [-1, 8])).toEqual([0, hubs.value]);
    expect(readHubShares(stateLive('small-world-gossip', 8).data, 'news', [8])).toBeUndefined();
  });

  it('quotes the first trip through the maze from the picture of a live run', () => {
    const { sentence, data } = stateLive('q-learning', 600);
    expect(numbersIn(sentence)).toEqual([515, data.metricAt('environment.routeSteps', 600)]);
  });

  it('compares the retries of a storm until the budget has ended the overload', () => {
    const { document, replayAt = 0 } = findExample('retry-storm');
    expect(stateAt(document, 20)).toMatch(/^Most requests fail.* [\d.]+ times as frequent\.$/);
    expect(stateAt(document, 25)).toMatch(/^100% of requests .* and [5-8]\d% with one\.$/);
    expect(stateAt(document, replayAt)).toMatch(/^100% of requests .* and 0% with one\.$/);
  });

  it('credits the first timeout only while Raft has had one election', () => {
    const { document } = findExample('raft');
    const commands: Command[] = [{ time: 0.5, do: 'crash', agent: 2 }];
    expect(stateAt(document, 2)).toMatch(/^The first agent to time out won/);
    expect(stateAt({ ...document, commands }, 2)).toMatch(/^Finding a leader took \d+ elections/);
  });

  it.each([0.5, 1, 1.7])('does not compare two spreads that are under way at %d s', (time) => {
    expect(stateAt(findExample('erasure-coding').document, time)).toMatch(/was still spreading\.$/);
  });

  it('says which crash SWIM has not noticed', () => {
    const commands: Command[] = [{ time: 20, do: 'crash', agent: 0 }];
    const document = { ...findExample('swim').document, commands };
    expect([1.5, 5, 21].map((time) => stateAt(document, time))).toEqual([
      'Every member is running.',
      'News of the crash has not spread yet.',
      'News of the latest of 2 crashes has not spread yet.',
    ]);
  });

  it('does not judge healing between the attack and the first repair', () => {
    const { document } = findExample('self-healing');
    expect(stateAt(document, 4)).toMatch(/^Every agent is running/);
    expect(stateAt(document, 7)).toMatch(/no link has been repaired yet\.$/);
    expect(stateAt(document, 10)).toMatch(/^100% of the survivors are connected with healing/);
  });

  it('follows an edit that takes the effect away', () => {
    const { document } = findExample('erasure-coding');
    const commands: Command[] = [{ time: 0, do: 'set', path: 'network.loss', value: 0 }];
    const edited = { ...document, commands, pinned: followCommands(catalog, document, commands) };
    expect(stateAt(edited, 3)).toMatch(/reached 100% with parity, and 100% without/);
  });

  it('drops the example’s wording once the runs no longer differ as it says', () => {
    const { document, action = {} } = findExample('incentives');
    const edited = reviseDocument(catalog, document, applySettings(document.scenario, action));
    expect(stateAt(edited, 300)).toMatch(/^Effort: \d+% in both runs\.$/);
    expect(headingOf(catalog, document).description).toContain('One team splits its reward');
    expect(headingOf(catalog, edited).description).not.toContain('One team splits its reward');
  });

  it.each([
    ['sequential-task', { 'architecture.stateLoss': 0 }, /handoffs/],
    ['finding-and-choosing', { 'architecture.testCatches': 0 }, /loses the vote/],
  ])('names no cause in %s once it explains no gap', (id, set, cause) => {
    const { document } = findExample(id);
    const edited = reviseDocument(catalog, document, applySettings(document.scenario, { set }));
    expect(stateAt(document, 1200)).toMatch(cause);
    expect(stateAt(edited, 1200)).toMatch(/\d%/);
    expect(stateAt(edited, 1200)).not.toMatch(cause);
  });

  it('gives the range of several teams, as in a link of release 0.4', () => {
    expect(stateAt(fiveDesigns, 600)).toMatch(/^Teams solve \d+% to \d+% of tasks, and one agent \d+%\.$/);
  });

  it('keeps stating the costs of attempts once they are no longer equal', () => {
    const { document } = findExample('debate-or-vote');
    const edited = reviseDocument(catalog, document, { ...document.scenario, agents: 7 });
    expect(stateAt(edited, 300)).toMatch(
      /^In order, the runs solve \d+% for [\d.]+\s¢ and \d+% for 4\s¢ a task/,
    );
  });

  it('stays the same when a pinned run becomes the current one', () => {
    const { document } = findExample('erasure-coding');
    const { scenario, commands, label, pinned } = document;
    const swapped = { ...document, ...pinned[0], pinned: [{ scenario, commands, label, linked: true }] };
    expect(stateAt(swapped, 3)).toBe(stateAt(document, 3));
  });

  it('states the first chart of a scenario without an example', () => {
    const view = { charts: ['environment.spread'] };
    expect(stateAt({ ...blankDocument, view }, 5)).toMatch(/^Coverage: [\d.]+% at 5\u00a0s\.$/);
  });

  it('counts rounds where the charts do', () => {
    const { example: _example, ...document } = findExample('fedavg').document;
    expect(stateAt({ ...document, pinned: [] }, 10)).toMatch(/ at round\u00a0\d+\.$/);
  });

  it('reads a single run at the playhead, between two samples', () => {
    const document = { ...blankDocument, view: { charts: ['environment.spread'] } };
    const run = new MetricRun(partsOf(document.scenario), [], { now: () => 0, isLate: () => false });
    const series = atOnce(run.advance(4, Infinity));
    const runs = [{ seeds: [{ ...series, seconds: 4.4, current: series.metrics.map(() => 83) }] }];
    expect(stateResult(catalog, takeSnapshot({ document, runs, time: 4.4, horizon: 10 }))).toBe(
      'Coverage: 83% at 4.4\u00a0s.',
    );
  });

  it('states both values of two runs without an example', () => {
    const { example: _example, ...document } = findExample('small-world-gossip').document;
    expect(stateAt(document, 25)).toMatch(
      /^Coverage: \d+% for “Small world”, and \d+% for “No shortcuts”\.$/,
    );
    expect(stateAt(document, 80)).toBe('Coverage: 100% in both runs.');
  });
});
