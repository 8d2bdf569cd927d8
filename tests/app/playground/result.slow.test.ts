import { describe, expect, it } from 'vitest';
import { statePlayhead, stateStop } from '../../../src/findings/runs/sentence.ts';
import { SAFETY_VIOLATED } from '../../../src/findings/runs/results.ts';
import { type Snapshot, takeSnapshot } from '../../../src/findings/runs/snapshot.ts';
import { blankDocument } from '../../../src/document/presentation.ts';
import { switchPaths } from '../../../src/document/switches.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { catalog, findExample, simulate, snapshotAt } from './tweaks.ts';
import { buildsDesign, findRow, PRESETS, presetControls } from '../../../src/content/schema/rows.ts';

const stateAt = (document: PlaygroundDocument, time: number, ready?: number): string =>
  statePlayhead(catalog, snapshotAt(document, time, ready));

describe.each(examples)('example $id', (example) => {
  const { document, action, question, description } = example;

  it('has a question, a short description and a few controls that include those of Try', () => {
    const { controls = [] } = document.view;
    const { display } = document;
    // A design that the user builds is a task, and has a row for each of its parts.
    const isDesign = buildsDesign(display);
    expect(question).toMatch(isDesign ? /^Design / : /\?$/);
    expect(description.length).toBeLessThanOrEqual(120);
    // The table of switches counts as one control, and so does a menu of presets.
    expect(isDesign ? [6] : [3, 4, 5]).toContain(
      controls.length + (display?.obstacles ? 1 : 0) + presetControls(display).length,
    );
    const chosen = findRow(display, PRESETS)?.options.find(({ set }) => set === action?.set);
    expect([...controls, ...switchPaths(display), ...Object.keys(chosen?.set ?? {})]).toEqual(
      expect.arrayContaining(Object.keys(action?.set ?? {})),
    );
  });
});

describe('a run on screen', () => {
  it('is announced if it has violated a safety property', () => {
    const sound = snapshotAt(findExample('erasure-coding').document, 1);
    const read: Snapshot['read'] = (run, chart) =>
      run === 1 && chart === SAFETY_VIOLATED
        ? { ...sound.read(run, chart), value: 100 }
        : sound.read(run, chart);
    expect(stateStop(catalog, sound)).toBe('');
    expect(stateStop(catalog, { ...sound, read })).toMatch(/^Safety was violated in “No error correction”/);
  });

  it('is announced while it is stalled, by its name if it is one of several', () => {
    const { document } = findExample('more-failures');
    const stall = 'The coordinator is down.';
    const stated = (one: PlaygroundDocument, runs: { stall?: string }[]) =>
      stateStop(
        catalog,
        takeSnapshot({
          document: one,
          runs: runs.map((run) => ({ ...run, seeds: [] })),
          time: 1,
          horizon: 9,
        }),
      );
    expect(stated(document, [{}, {}])).toBe('');
    expect(stated(document, [{}, { stall }])).toBe(`“Majority needed” has stalled. ${stall}`);
    expect(stated({ ...document, pinned: [] }, [{ stall }])).toBe(`The run has stalled. ${stall}`);
  });

  it('is never judged against another', () => {
    const { example: _example, ...document } = findExample('how-far').document;
    expect(stateAt(document, 5)).toMatch(
      /^At 5\ss, the \w+ is \d+\/s for “Lock and updates”, and up to \d+\/s for “Nothing shared”\.$/,
    );
  });
});

describe('the sentence of a paused run', () => {
  it('is empty at the start, and until every run is computed', () => {
    expect(stateAt(blankDocument, 0)).toBe('');
    expect(stateAt(findExample('erasure-coding').document, 3, 1)).toBe('');
  });

  it('states the first chart of a scenario without an example', () => {
    const view = { charts: ['environment.spread'] };
    expect(stateAt({ ...blankDocument, view }, 5)).toMatch(/^At 5\u00a0s, the coverage is [\d.]+%\.$/);
  });

  it('counts rounds where the charts do', () => {
    const { example: _example, ...document } = findExample('fedavg').document;
    expect(stateAt({ ...document, pinned: [] }, 10)).toMatch(/^At round\u00a0\d+, /);
  });

  it('gives the time if the runs are at different episodes', () => {
    const { example: _example, ...document } = findExample('q-learning').document;
    const { scenario } = document;
    const slow = { ...scenario, learner: { ...scenario.learner!, epsilon: 1 } };
    const beside = (other: typeof scenario) =>
      stateAt({ ...document, pinned: [{ scenario: other, commands: [] }] }, document.view.duration!);
    expect(beside(scenario)).toMatch(/^At episode/);
    expect(beside(slow)).toMatch(/^At \d/);
  });

  it('reads a single run at the playhead, between two samples', () => {
    const document = { ...blankDocument, view: { charts: ['environment.spread'] } };
    const series = simulate(document, 4);
    const runs = [
      {
        seeds: [
          {
            ...series,
            seconds: 4.4,
            current: series.metrics.map(({ id }) => (id === 'environment.spread' ? 83 : 0)),
          },
        ],
      },
    ];
    expect(statePlayhead(catalog, takeSnapshot({ document, runs, time: 4.4, horizon: 10 }))).toBe(
      'At 4.4\u00a0s, the coverage is 83%.',
    );
  });

  it('gives the sizes of the present and a kept run, if they differ', () => {
    const besideKept = (agents: number) => {
      const scenario = { ...blankDocument.scenario, agents: 10 };
      const pinned = [{ scenario: { ...scenario, agents }, commands: [], label: 'Kept' }];
      return stateAt({ ...blankDocument, scenario, pinned, view: { charts: ['world.sent'] } }, 5);
    };
    expect(besideKept(40)).toMatch(/ in the earlier setup\. They have 10 and 40 running agents\.$/);
    expect(besideKept(10)).toMatch(/ in both runs\.$/);
  });

  it('states both values of two runs without an example', () => {
    const { example: _example, display: _display, ...document } = findExample('small-world-gossip').document;
    expect(stateAt(document, 25)).toMatch(
      /^At 25\ss, the coverage is \d+% for “Small world”, against \d+% for “No shortcuts”\.$/,
    );
    expect(stateAt(document, 80)).toBe('At 80\u00a0s, the coverage is 100% in both runs.');
  });
});
