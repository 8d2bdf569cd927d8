import { describe, expect, it } from 'vitest';
import { estimate } from '../../../src/analysis/statistics/interval.ts';
import { stateResult } from '../../../src/app/playground/result/store/sentence.ts';
import { sweepableParameters } from '../../../src/app/playground/scaling/store/variants.ts';
import { runLabels } from '../../../src/app/playground/store/runLabels.ts';
import { followCommands } from '../../../src/app/playground/store/linkedRuns.ts';
import type { MeasuredData, PlaygroundDocument } from '../../../src/content/documents/document.ts';
import { describeDebate, describeTeams } from '../../../src/content/examples/llmResults.ts';
import { endWithTie, isWithinNoise, type Reading } from '../../../src/content/examples/resultPhrases.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import { afterChoosing, stateOf } from '../../helpers/demos.ts';
import { catalog, findExample, otherValues, simulate, snapshotAt, tweak } from './tweaks.ts';

const tweaked = (id: string, path: string, value: Value): PlaygroundDocument =>
  tweak(findExample(id).document, path, value);

function changedLive(id: string, path: string, value: Value, time: number): PlaygroundDocument {
  const { document } = findExample(id);
  const commands = [{ do: 'set', path, value, time } as const];
  return { ...document, commands, pinned: followCommands(catalog, document, commands) };
}

describe('after a tweak', () => {
  it.each<[string, string, Value, string]>([
    ['cheap-or-strong', 'agents', 11, 'Cheap vote'],
    ['quorums', 'protocol.write', 1, 'Write to 1, read from 2'],
    ['fedavg', 'environment.alpha', 50, 'Nearly even data (α = 50)'],
    ['paxos-duel', 'protocol.timeoutMax', 0.5, 'Timeout of 0.15 to 0.5 s'],
    ['raft-figure-8', 'protocol.noOp', true, 'Newer entry cut off'],
  ])('%s with %s = %s is named “%s”', (id, path, value, name) => {
    expect(runLabels(catalog, tweaked(id, path, value))[0]).toBe(name);
  });

  it('a pinned run keeps what defines it, and a name returns with its setting', () => {
    const same = tweaked('finance', 'environment.order', 'first');
    const restored = tweak(same, 'environment.order', 'loss');
    expect(runLabels(catalog, restored)).toEqual(['Highest expected loss first', 'Oldest first']);
  });

  it('the sentence says first that runs fail or nothing completes', () => {
    const state = (document: PlaygroundDocument, time: number): string | null =>
      stateResult(catalog, snapshotAt(document, time));
    expect(state(tweaked('quorums', 'network.loss', 0.95), 60)).toMatch(/^(No|Too few) reads/);
    expect(state(tweaked('workflow-patterns', 'environment.failureRate', 0.5), 600)).toMatch(
      /^So far, .* failed/,
    );
  });

  it('the sentence about renamed runs states their large figure', () => {
    const snapshot = snapshotAt(tweaked('sir-epidemic', 'protocol.recoverySeconds', 1.2), 40);
    expect(stateResult(catalog, snapshot)).toMatch(/^Peak prevalence: [1-9]/);
  });

  it('a total under a new name says that it includes the time before the change', () => {
    const state = (path: string, value: Value): string | null =>
      stateResult(catalog, snapshotAt(changedLive('sir-epidemic', path, value, 13), 25));
    expect(state('protocol.recoverySeconds', 2)).toMatch(
      /R₀ = 0\.75.* includes the time before your change\.$/,
    );
    expect(state('protocol.recoverySeconds', 4)).toMatch(/^With half the contacts, .* instead of \d+%\.$/);
  });

  it('Scaling marks the value that a live change has set', () => {
    const parameters = sweepableParameters(catalog, changedLive('cliff', 'learner.epsilon', 0.05, 300));
    expect(parameters.find(({ path }) => path === 'learner.epsilon')?.value).toBe(0.05);
  });

  it('choosing Raft leaves behind an evaluation’s curve and settings', async () => {
    const { scenario, view } = tweaked('votes-level-off', 'environment.price', 7);
    const table = { name: 'results.csv', columns: ['Attempts', 'Vote'], rows: [[1, 60]] };
    const measured: MeasuredData = { ...table, x: 'Attempts', y: 'Vote', kind: 'score', forecast: [] };
    const imported = stateOf({ scenario, commands: [], pinned: [], view: { ...view, measured } });
    const { document, report } = await afterChoosing(imported, 'protocol', 'raft');
    expect(document.view.measured).toBeUndefined();
    expect(report).toBeNull();
  });

  it('a gap that nearly every seed shows is no tie, however wide its margin', () => {
    const readingOf = (values: number[]) => {
      const { mean, half } = estimate(values);
      return { value: () => mean, margin: () => half, bySeed: () => values };
    };
    const short = readingOf([3, 4, 3, 4, 3, 4, 3, 4]);
    const isTie = (values: number[]): boolean => isWithinNoise('wait', readingOf(values), short);
    expect(isTie([6, 9, 5, 200, 7, 12, 8, 20])).toBe(false);
    expect(isTie([2, 9, 1, 200, 7, 3, 8, 20])).toBe(true);
  });

  it('a small lead that every seed shows is not called noise', () => {
    const readingOf = (values: number[]) => {
      const mean = values.reduce((sum, value) => sum + value) / values.length;
      const reading: Partial<Reading> = {
        value: () => mean,
        margin: () => 3,
        bySeed: () => values,
        text: () => String(mean),
      };
      return reading as Reading;
    };
    const vote = readingOf([64, 72, 66, 70, 65, 71, 68, 68]);
    expect(endWithTie('solved', readingOf([65, 73, 67, 71, 66, 72, 69, 69]), vote)).toBe('.');
    expect(endWithTie('solved', readingOf([69, 69, 71, 67, 70, 68, 73, 65]), vote)).toBe(
      ': a tie within the noise.',
    );
  });

  it.each([describeDebate, describeTeams])('a wide gap over few tasks is not called a tie', (state) => {
    const readingOf = (value: number, architecture: string) => {
      const reading: Partial<Reading> = {
        architecture,
        has: () => true,
        shortage: () => undefined,
        value: () => value,
        margin: () => 20,
        bySeed: () => [value],
        text: () => `${value}%`,
      };
      return reading as Reading;
    };
    const single = readingOf(73, 'single');
    expect(state(readingOf(61, 'chain'), single)).toMatch(/61% and .* 73%, but that gap is within the noise/);
    expect(state(readingOf(72, 'chain'), single)).toContain('ties with');
  });

  it('the number of PBFT’s liars changes its run', () => {
    const example = findExample('pbft');
    const values = otherValues(example, 'faults.0.liars');
    const before = simulate(example.document, 1).series.values;
    expect(values).toHaveLength(2);
    for (const value of values)
      expect(simulate(tweaked('pbft', 'faults.0.liars', value), 1).series.values).not.toEqual(before);
  });
});
