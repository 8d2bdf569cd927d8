import { expect, it } from 'vitest';
import { listAssumptions, listCaveats } from '../../../src/app/playground/frame/store/caveats.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { catalog } from '../../helpers/demos.ts';
import { tweakNamed } from '../../tools/tweaks/tweaks.ts';
import { tweak } from './tweaks.ts';

it('the team model’s caveat stands only under the examples that rank designs', () => {
  const marked = examples.filter(
    ({ caveat, document }) => !caveat && listCaveats(catalog, document).length > 0,
  );
  const ids = marked.map(({ id }) => id);
  expect(ids).toEqual(expect.arrayContaining(['team-designs', 'sequential-task']));
  // `storm` ranks a team against one agent, in another chapter.
  for (const { id, listing, document } of marked)
    expect([listing.chapter, document.scenario.environment.id], id).toEqual([
      id === 'storm' ? 'robustness' : 'teams',
      'tasks',
    ]);
  expect(ids).not.toContain('llm-relay');
  expect(listCaveats(catalog, { ...tweakNamed('team-designs'), pinned: [] })).toHaveLength(1);
  expect(listCaveats(catalog, { ...tweakNamed('trust'), example: undefined, design: 'run 1' })).toHaveLength(
    1,
  );
});

it('an example’s own caveat replaces that of its modules', () => {
  const caveats = listCaveats(catalog, tweakNamed('subagent-cost'));
  expect(caveats).toEqual([expect.stringContaining('The default of 50% is fitted')]);
});

const perfect = tweak(
  tweakNamed('finding-and-choosing architecture.testCatches=1'),
  'architecture.testAlarms',
  0,
);

it.each([
  [['The checker is assumed to be perfect and free.'], perfect],
  [['The checker is assumed to be free.'], tweakNamed('finding-and-choosing')],
  [['The checker is assumed to be perfect.'], tweak(perfect, 'architecture.checkCost', 0.5)],
  [[], tweakNamed('votes-level-off')],
])('lists the assumptions %j where they apply', (texts, document) => {
  expect(listAssumptions(catalog, document)).toEqual(texts);
});
