import { describe, expect, it } from 'vitest';
import type { PlaygroundDocument } from '../../src/content/schema/document.ts';
import { encodeLink } from '../../src/document/links/link.ts';
import { loadLink } from '../../src/document/links/load.ts';
import { examples } from '../../src/content/examples/index.ts';
import { locateDesigns, runsOf } from '../../src/document/designs.ts';
import { runLabels } from '../../src/document/lineup.ts';
import { blankDocument, headingOf } from '../../src/document/presentation.ts';
import { reviseDocument } from '../../src/document/revise.ts';
import { listVariants } from '../../src/findings/points/variants.ts';
import { replaceChoice } from '../../src/worker/playground/chooseModule.ts';
import { catalog, findExample, tweak } from '../app/playground/tweaks.ts';

function rewire(document: PlaygroundDocument, id: string): PlaygroundDocument {
  const { scenario, commands } = document;
  const topology = replaceChoice('topology', id, scenario.topology);
  return reviseDocument(catalog, document, { ...scenario, topology }, commands);
}

const topologiesOf = (document: PlaygroundDocument): string[] =>
  runsOf(document).map(({ scenario }) => scenario.topology.id);

it.each(examples)(
  '$id keeps its title, measure and designs on a path, and is itself again after',
  (example) => {
    const { document, question } = example;
    const rewired = rewire(document, 'path');
    expect(headingOf(catalog, rewired).question).toBe(question);
    expect(rewired.example).toBe(example.id);
    // A featured example gets 12 seeds while it differs from its own settings.
    const { scaling } = document.view;
    const needsSeeds = document.display?.sliderStops && scaling?.seeds && scaling.seeds < 12;
    expect(rewired.view.scaling).toEqual(needsSeeds ? { ...scaling, seeds: 12 } : scaling);
    expect(locateDesigns(rewired)).toEqual(locateDesigns(document));

    const restored = reviseDocument(catalog, rewired, document.scenario, document.commands);
    expect(restored.display).toEqual(document.display);
    expect(restored.view.scaling).toEqual(scaling);
    expect(restored.view.controls?.toSorted()).toEqual(document.view.controls?.toSorted());
    expect(runLabels(catalog, restored)).toEqual(runLabels(catalog, document));
    expect(headingOf(catalog, restored).description).toBe(example.description);
  },
);

describe('a card whose designs share a topology', () => {
  const { document } = findExample('self-healing');

  it('moves both, and keeps the names and stops of its other sliders', () => {
    const ring = rewire(document, 'ring');
    expect(topologiesOf(ring)).toEqual(['ring', 'ring']);
    expect(runLabels(catalog, ring)).toEqual(['Self-healing', 'No healing']);
    expect(ring.display?.labels?.['faults.0.many']).toBe('Attacked agents');
    expect(ring.display?.sliderStops?.['remedies.0.searchHops']).toEqual([1, 2, 3, 4, 5]);
  });

  it('does not lend its name, stops or Try to another parameter with the same path', () => {
    const grid = rewire(document, 'grid');
    expect(document.display?.labels).toHaveProperty(['topology.links']);
    expect(grid.display?.labels).not.toHaveProperty(['topology.links']);
    expect(grid.display?.sliderStops).not.toHaveProperty(['topology.links']);
    expect(headingOf(catalog, grid).action).toBeUndefined();
  });

  it('is the same in a link', () => {
    const ring = rewire(document, 'ring');
    const loaded = loadLink(encodeLink(ring)).document;
    expect(headingOf(catalog, loaded)).toEqual(headingOf(catalog, ring));
    expect(loaded.display).toEqual(ring.display);
  });
});

it('drops only the descriptions that are about the topology', () => {
  const changed = examples.filter(
    ({ document, description }) => headingOf(catalog, rewire(document, 'path')).description !== description,
  );
  expect(changed.map(({ id }) => id).sort()).toEqual([
    'erasure-coding',
    'scale-free-gossip',
    'self-healing',
    'small-world-gossip',
  ]);
});

describe('a card whose designs differ in topology', () => {
  const document = tweak(findExample('small-world-gossip').document, 'protocol.fanout', 2);

  it('names the changed design after its new topology', () => {
    expect(runLabels(catalog, rewire(document, 'grid'))).toEqual(['Grid', 'No shortcuts']);
  });

  it('makes the former design the rival of one that has become its rival', () => {
    const ring = rewire(tweak(document, 'topology.rewired', 0.2), 'ring');
    expect(runLabels(catalog, ring)).toEqual(['Ring', 'Small world']);
    expect(locateDesigns(ring)).toEqual([0, 1]);
    expect(ring.pinned[0].scenario).toMatchObject({ topology: { rewired: 0.2 }, protocol: { fanout: 2 } });

    const back = rewire(ring, 'watts-strogatz');
    expect(runLabels(catalog, back)).toEqual(['Small world', 'No shortcuts']);
    expect(topologiesOf(back)).toEqual(['watts-strogatz', 'ring']);
  });

  it('leaves a rival alone that has the same topology with other values', () => {
    const { document: sharing } = findExample('shared-learning');
    expect(rewire(sharing, 'gnp').pinned[0].scenario).toEqual(sharing.pinned[0].scenario);
  });
});

it('draws the alternatives of the start page only on a topology that has them', () => {
  const scaleFree = rewire(findExample('hidden-picture').document, 'barabasi-albert');
  expect(listVariants(catalog, scaleFree)).toHaveLength(1);
  expect(listVariants(catalog, rewire(scaleFree, 'grid'))).toHaveLength(3);
});

it('drops a title that is no example’s', () => {
  const titled = { ...blankDocument, scenario: { ...blankDocument.scenario, title: 'A clique' } };
  expect(headingOf(catalog, rewire(titled, 'ring')).title).toBe('Gossip · Ring');
});
