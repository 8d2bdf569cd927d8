import { describe, expect, it } from 'vitest';
import { sweepableParameters } from '../../../src/findings/points/variants.ts';
import { runLabels } from '../../../src/document/lineup.ts';
import { followCommands } from '../../../src/document/linkedRuns.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import { catalog, findExample, otherValues, simulate, tweak } from './tweaks.ts';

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
    ['paxos-duel', 'protocol.timeoutMax', 0.5, 'Shorter timeout'],
    ['raft-figure-8', 'protocol.noOp', true, 'Newer entry cut off'],
  ])('%s with %s = %s is named “%s”', (id, path, value, name) => {
    expect(runLabels(catalog, tweaked(id, path, value))[0]).toBe(name);
  });

  it('no run of paxos-duel is named for a short timeout once that is 2 s', () => {
    const labels = runLabels(catalog, tweaked('paxos-duel', 'protocol.timeoutMin', 2));
    expect(labels[0]).toMatch(/^Timeout of 2 s/);
    expect(labels.join()).not.toContain('under a round trip');
  });

  it('a pinned run keeps what defines it, and a name returns with its setting', () => {
    const same = tweaked('finance', 'environment.order', 'first');
    const restored = tweak(same, 'environment.order', 'loss');
    expect(runLabels(catalog, restored)).toEqual(['Highest expected loss first', 'Oldest first']);
  });

  it('Scaling marks the value that a live change has set', () => {
    const parameters = sweepableParameters(catalog, changedLive('cliff', 'learner.epsilon', 0.05, 300));
    expect(parameters.find(({ path }) => path === 'learner.epsilon')?.value).toBe(0.05);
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
