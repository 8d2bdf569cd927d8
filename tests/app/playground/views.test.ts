import { describe, expect, it } from 'vitest';
import { listExamplePictures } from '../../../src/app/playground/store/examplePictures.ts';
import { blankDocument, fewControls } from '../../../src/document/presentation.ts';
import { firstRunView, mainView, viewForChoice } from '../../../src/app/playground/store/views.ts';
import {
  type PlaygroundDocument,
  type ViewSettings,
  viewNames,
} from '../../../src/content/schema/document.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { PRESETS, presetControls, presetPaths } from '../../../src/content/schema/rows.ts';

const single = (view: ViewSettings): PlaygroundDocument => ({ ...blankDocument, view });
const compared = (view: ViewSettings): PlaygroundDocument => ({ ...single(view), pinned: [blankDocument] });

describe('the view on screen', () => {
  it.each(viewNames.filter((name) => name !== 'stage'))('is the %s that a link names', (main) => {
    expect(mainView([], compared({ main }), viewNames)).toBe(main);
  });

  it('is the stage only for a team', () => {
    const [team] = examples.filter(({ id }) => id === 'team-designs');
    const view = { main: 'stage' } as const;
    expect(mainView(describeCatalog(), { ...team.document, view }, viewNames)).toBe('stage');
    expect(mainView(describeCatalog(), single(view), viewNames)).toBe('network');
  });

  it('is a single picture once nothing is left to compare', () => {
    expect(mainView([], single({ main: 'compare', compared: 'sequence' }), viewNames)).toBe('sequence');
  });

  it('is the first on offer if the document names another', () => {
    expect(mainView([], single({ main: 'code' }), ['charts', 'scaling'])).toBe('charts');
  });

  it('is a comparison when Run is opened from Scaling with several runs', () => {
    const document = compared({ main: 'scaling', compared: 'network' });
    expect(firstRunView([], document, viewNames)).toBe('compare');
    expect(firstRunView([], document, ['charts', 'scaling'])).toBe('charts');
  });
});

describe('a choice in the View menu', () => {
  it.each(['compare', 'charts'] as const)('puts several runs side by side, coming from %s', (main) => {
    expect(viewForChoice('sequence', [], compared({ main }), viewNames)).toMatchObject({
      main: 'compare',
      compared: 'sequence',
    });
  });

  it('keeps a run alone that is shown alone, except for the table', () => {
    const document = compared({ main: 'network' });
    expect(viewForChoice('sequence', [], document, viewNames)).toEqual({ main: 'sequence' });
    expect(viewForChoice('rows', [], document, viewNames)).toMatchObject({
      main: 'compare',
      compared: 'rows',
    });
  });

  it('does not compare where a lesson leaves that out', () => {
    expect(viewForChoice('network', [], compared({ main: 'charts' }), ['network', 'charts'])).toEqual({
      main: 'network',
    });
  });
});

it('the two controls of a phone include one that Try changes', () => {
  // A phone shows all of an example's switches.
  const tried = examples.filter(({ action, document }) => action?.set && !document.display?.obstacles);
  expect(tried.length).toBeGreaterThan(0);
  for (const { id, document, action } of tried) {
    const paths = fewControls(
      document,
      [...(document.view.controls ?? []), ...presetControls(document.display)],
      2,
    );
    expect(paths, id).toHaveLength(2);
    expect(
      paths
        .flatMap((path) => (path === PRESETS ? presetPaths(document.display) : path))
        .some((path) => path in (action?.set ?? {})),
      id,
    ).toBe(true);
  }
});

it.each(['network', 'environment'] as const)('a comparison keeps its panel on choosing %s', (choice) => {
  const document = compared({ main: 'compare', panel: 'Who knows' });
  expect({ ...document.view, ...viewForChoice(choice, [], document, viewNames) }.panel).toBe('Who knows');
});

it('an example with a summary opens on one of its pictures, and switches both ways', () => {
  const summarized = examples.filter(({ document }) => document.display?.pictures);
  expect(summarized.length).toBeGreaterThan(0);
  for (const { id, document } of summarized) {
    let { view } = document;
    const opensOnSummary = [
      'pbft',
      'partition',
      'paxos-duel',
      'quorums',
      'raft-figure-8',
      'scale-free-gossip',
      'fedavg',
      'predator-prey',
    ].includes(id);
    const [first, second] = opensOnSummary ? ['Summary', 'Live'] : ['Live', 'Summary'];
    for (const expected of [first, second, first]) {
      const pictures = listExamplePictures([], { ...document, view }, viewNames);
      expect(
        pictures.filter(({ isShown }) => isShown),
        id,
      ).toMatchObject([{ label: expected }]);
      view = { ...view, ...pictures.find(({ isShown }) => !isShown)?.view };
    }
  }
});
