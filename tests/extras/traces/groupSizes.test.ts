import { expect, it } from 'vitest';
import { compareGroups, type RunGroup } from '../../../src/extras/traces/groups/comparison.ts';
import type { Run } from '../../../src/extras/traces/groups/runs.ts';

/** Forty runs, of which the first `scored` fail and succeed in turn. */
function groupOf(name: string, scored: number): RunGroup {
  const unmeasured = { row: { failed: false }, task: null, seconds: null, tokens: null, dollars: null };
  const runs = Array.from(
    { length: 40 },
    (_, i) => ({ ...unmeasured, score: i < scored ? i % 2 : null }) as Run,
  );
  return { name, runs };
}

it.each([
  { group: 30, baseline: 30, finding: 'no clear difference' },
  { group: 40, baseline: 29, finding: 'Too few runs' },
  { group: 29, baseline: 40, finding: 'Too few runs' },
])('says $finding of $group scored runs that match $baseline others', ({ group, baseline, finding }) => {
  const comparison = compareGroups(groupOf('team', group), groupOf('single', baseline), true, 'higher');
  expect(comparison).toMatchObject({ verdict: 'unclear', text: expect.stringContaining(finding) });
});
