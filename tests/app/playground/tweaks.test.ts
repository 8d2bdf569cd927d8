import { describe, expect, it } from 'vitest';
import { stateResult } from '../../../src/app/playground/result/store/sentence.ts';
import { runLabels } from '../../../src/app/playground/store/differences.ts';
import type { PlaygroundDocument } from '../../../src/content/documents/document.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import { catalog, findExample, otherValues, simulate, snapshotAt, tweak } from './tweaks.ts';

const tweaked = (id: string, path: string, value: Value): PlaygroundDocument =>
  tweak(findExample(id).document, path, value);

describe('after a tweak', () => {
  it.each<[string, string, Value, string]>([
    ['cheap-or-strong', 'agents', 11, 'Cheap vote'],
    ['quorums', 'protocol.write', 1, 'Write to 1, read from 2'],
    ['fedavg', 'environment.alpha', 50, 'Nearly even classes (α = 50)'],
    ['paxos-duel', 'protocol.timeoutMax', 0.5, 'Timeout of 0.15 to 0.5 s'],
    ['raft-figure-8', 'protocol.noOp', true, 'Term 4 cut off'],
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

  it('the number of PBFT’s liars changes its run', () => {
    const example = findExample('pbft');
    const values = otherValues(example, 'faults.0.liars');
    const before = simulate(example.document, 1).series.values;
    expect(values).toHaveLength(2);
    for (const value of values)
      expect(simulate(tweaked('pbft', 'faults.0.liars', value), 1).series.values).not.toEqual(before);
  });
});
