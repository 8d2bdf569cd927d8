import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../src/engine/contract/scenario.ts';
import { plainText } from '../../src/content/examples/finding.ts';
import type { Causes } from '../../src/findings/why/causes.ts';
import { wordCause } from '../../src/findings/why/summary.ts';
import { listChanges, undoChanges } from '../../src/document/changes.ts';
import { scenarioDifferences } from '../../src/document/differences.ts';
import { applySettings, blankDocument } from '../../src/document/presentation.ts';
import { catalog, findExample } from '../app/playground/tweaks.ts';
import { type Cell, causesOf, contestOf, designOf } from './trials.ts';

describe('the ranking of changes', () => {
  const lineOf = (causes: Causes): string => plainText(wordCause(causes, { place: '8 agents' }));

  it.each<[string, Record<string, [Cell, Cell]>, string]>([
    ['one stands out', { A: [88, 42], B: [42, 88] }, 'Biggest effect: B'],
    ['one is tiny beside the other', { A: [86, 44], B: [44, 86] }, 'Biggest effect: B'],
    ['both add as much', { A: [65, 65], B: [65, 65] }, 'Biggest effects: A and B'],
    ['either is enough', { A: [40, 40], B: [40, 40] }, 'Biggest effects: A and B'],
    ['both are needed', { A: [90, 90], B: [90, 90] }, 'Biggest effects: A and B'],
    ['one opposes the other', { A: [100, 10], B: [10, 100] }, 'Biggest effects: B and A'],
    ['all three matter', { A: [80, 50], B: [60, 70], C: [70, 60] }, 'Biggest effects: B and C'],
    ['the third does nothing', { A: [65, 65], B: [65, 65], C: [90, 40] }, 'Biggest effects: A and B'],
  ])('from 90 to 40, where %s', (_, changes, line) => {
    expect(lineOf(causesOf(90, 40, changes))).toBe(line);
  });

  it('names a remedy that has won back most of the harm', () => {
    expect(lineOf(causesOf(90, 82, { Crashes: [53, 90], Reconnect: [90, 53] }))).toBe(
      'Biggest effects: Reconnect and Crashes',
    );
  });

  it('names the remedy first where undoing the fault would change nothing', () => {
    expect(lineOf(causesOf(90, 89.5, { Liars: [44, 90], Remedy: [90, 44] }))).toBe('Biggest effect: Remedy');
  });

  /** A design that Crashes has moved, beside a change that did nothing. */
  const crashed = (before: Cell, now: Cell) =>
    designOf(before, now, { Crashes: [now, before], Skew: [before, now] });

  it('names the design that has moved most', () => {
    const causes = contestOf({ Services: crashed(60, 60), Monolith: crashed(30, 50), Third: crashed(0, 55) });
    expect(lineOf(causes)).toBe('Biggest effect on Third: Crashes');
  });

  it('names no design that is called after the change', () => {
    const causes = contestOf({ Crashes: crashed(30, 50), Ring: crashed(60, 60) });
    expect(lineOf(causes)).toBe('Biggest effect: Crashes');
  });

  it('does not rank a single change', () => {
    expect(lineOf(causesOf(99, 95))).toBe('');
  });

  it('calls a change harmless only if no design’s mean has moved', () => {
    const contest = (now: Cell) => contestOf({ Monolith: designOf(30, 31), Services: designOf(1, now) });
    expect(lineOf(contest(1))).toBe('Your change has no clear effect at 8 agents');
    expect(lineOf(contest([1, 1, 1, 1, 1, 40]))).toBe('');
  });

  it('does not call a change harmless whose trials are missing', () => {
    expect(lineOf(causesOf(90, 90, { A: [], B: [90, 90] }))).toBe('');
  });

  it('ranks by size whatever the sign, and calls a small change unclear', () => {
    const { changes } = causesOf(90, 40, { Helps: [100, 10], Tiny: [89, 41], Harms: [10, 100] });
    expect(changes.map(({ change, isClear }) => [change.label, isClear])).toEqual([
      ['Harms', true],
      ['Helps', true],
      ['Tiny', false],
    ]);
  });

  it('puts the largest effect first if the changes cancel each other', () => {
    const { changes } = causesOf(50, 49, { A: [40, 70], B: [90, 10], C: [40, 70] });
    expect(changes[0].change.label).toBe('B');
  });

  it('blames nothing for a gap that is slight or may be chance', () => {
    expect(lineOf(causesOf(90, 89))).toBe('Your change has no clear effect at 8 agents');
    expect(lineOf(causesOf(50, [10, 80]))).toBe('');
  });

  it('ranks by the runs that finish, since the mean of those would call a partition a help', () => {
    const changes: Record<string, [Cell, Cell]> = { latency: [60, [20, null]], partition: [[20, null], 60] };
    const causes = causesOf(30, [40, null], changes, { better: 'less' });
    expect(causes.leading.basis).toBe('finished');
    expect(lineOf(causes)).toBe('Fewer runs have a result with partition');
  });
});

describe('the changes', () => {
  const start = blankDocument.scenario;
  const changesOf = (present: Scenario, from = start) => listChanges(catalog, blankDocument, [present, from]);

  it('count a module with its settings as one, and a mitigation with the fault that it brings', () => {
    const changed: Scenario = {
      ...start,
      seed: 5,
      agents: 8,
      network: { id: 'exponential', loss: 0.1 },
      faults: [{ id: 'crash', lastsSeconds: 1 }, { id: 'garbled' }],
      remedies: [{ id: 'checksum' }],
    };
    expect(changesOf(changed).map(({ undoneLabel }) => undoneLabel)).toEqual([
      'Exponential latency undone',
      'Without Crashes',
      'Without Message corruption + Checksums',
      '8 agents undone',
    ]);
  });

  it('say whether a switch was turned on or off', () => {
    const { document } = findExample('hidden-picture');
    const liars = applySettings(document.scenario, { set: { 'faults.1.enabled': true } });
    expect(listChanges(catalog, document, [liars, document.scenario])[0].undoneLabel).toBe('Without Liars');
    expect(listChanges(catalog, document, [document.scenario, liars])[0].undoneLabel).toBe('No liars undone');
  });

  it('count a second fault of a kind as one new module', () => {
    const { document } = findExample('hidden-picture');
    const { scenario } = document;
    const changed = { ...scenario, faults: [...scenario.faults!, { id: 'byzantine' }] };
    expect(listChanges(catalog, document, [changed, scenario]).map(({ label }) => label)).toEqual([
      'Byzantine agents',
    ]);
  });

  it('treat those after the sixth as one', () => {
    const ids = ['crash', 'slow', 'loss', 'duplication', 'reordering', 'partition', 'byzantine', 'garbled'];
    const changes = changesOf({ ...start, faults: ids.map((id) => ({ id })) });
    expect(changes.map(({ differences }) => differences.length)).toEqual([1, 1, 1, 1, 1, 1, 2]);
  });

  it('are each undone without touching another, also where a fault has moved in its list', () => {
    const before: Scenario = { ...start, faults: [{ id: 'slow' }, { id: 'crash', lastsSeconds: 1 }] };
    const present = { ...start, agents: 8, faults: [{ id: 'crash', lastsSeconds: 3 }] };
    const changes = changesOf(present, before);
    expect(changes).toHaveLength(3);
    for (const change of changes) {
      const left = changesOf(undoChanges(catalog, [present, before], [change]), before);
      expect(left.map(({ label }) => label)).toEqual(
        changes.filter((one) => one !== change).map(({ label }) => label),
      );
    }
    expect(scenarioDifferences(catalog, undoChanges(catalog, [present, before], changes), before)).toEqual(
      [],
    );
  });
});
