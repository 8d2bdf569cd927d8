import { expect, it } from 'vitest';
import { base } from '../../../../../src/analysis/conformance/scenarios.ts';
import { run } from '../../../../../src/node/package/run.ts';

it.each([
  { id: 'fedavg', merging: 'krum', few: 0.6, enough: 0.7, needed: 7 },
  { id: 'scaffold', merging: 'multi-krum', few: 0.6, enough: 0.7, needed: 7 },
  { id: 'fedavg', merging: 'trimmed-mean', few: 0.4, enough: 0.5, needed: 5 },
])(
  '$id warns if $merging gets fewer than $needed models for two attackers',
  ({ id, merging, few, enough, needed }) => {
    function warningsAt(participation: number): string {
      const learner = { id, merging, liars: 2, participation };
      return (
        run(
          { ...base, agents: 11, environment: { id: 'quadratics' }, learner },
          { seconds: 0.1 },
        ).warnings?.join() ?? ''
      );
    }
    expect(warningsAt(few)).toContain(
      `needs ${needed} models at a time to tolerate 2 attackers, but gets at most ${needed - 1}`,
    );
    expect(warningsAt(enough)).not.toContain('tolerate');
  },
);
