import { describe, expect, it } from 'vitest';
import type { PlaygroundDocument } from '../../src/content/schema/document.ts';
import { listChanges } from '../../src/document/changes.ts';
import { addRun } from '../../src/document/identity.ts';
import { lineupOf, runLabels, runNotesOf } from '../../src/document/lineup.ts';
import { encodeLink } from '../../src/document/links/link.ts';
import { loadLink } from '../../src/document/links/load.ts';
import { withOwnValues } from '../../src/document/ownEdits.ts';
import { blankDocument } from '../../src/document/presentation.ts';
import { reviseDocument } from '../../src/document/revise.ts';
import type { Value } from '../../src/engine/contract/params.ts';
import { nameDesign } from '../../src/findings/general/names.ts';
import { fromExample } from '../../src/teaching/lessons/library/fromExample.ts';
import { catalog, findExample, tweak } from '../app/playground/tweaks.ts';

const editRival = (document: PlaygroundDocument, values: Record<string, Value>): PlaygroundDocument => ({
  ...document,
  pinned: withOwnValues(catalog, document, 1, values),
});

describe('an author’s name for a run', () => {
  const { document } = findExample('shared-learning');

  it('goes, with the example’s answer, while a setting that defines it is changed', () => {
    const linked = editRival(document, { 'topology.probability': 0.8 });
    expect(runLabels(catalog, linked)).toEqual(['Sharing', 'Edge probability p 80%']);
    expect(lineupOf(catalog, linked).answer).toBeUndefined();
    const restored = editRival(linked, { 'topology.probability': 0 });
    expect(runLabels(catalog, restored)).toEqual(['Sharing', 'No communication']);
    expect(lineupOf(catalog, restored).answer).toBeDefined();
  });

  it('stays, with its note, when a shared setting changes', () => {
    const larger = tweak(document, 'agents', 8);
    expect(runLabels(catalog, larger)).toEqual(['Sharing', 'No communication']);
    expect(runNotesOf(catalog, larger)).toEqual([document.display?.runNotes?.Sharing, undefined]);
  });

  it('goes in a lesson’s step too', () => {
    const { playground } = fromExample('gossip', {
      label: 'Lossy',
      changes: { network: { loss: 0.5 } },
      pinned: { 'No loss': { own: ['network.loss'], network: { loss: 0 } } },
      views: ['compare'],
      controls: [],
    });
    expect(runLabels(catalog, editRival(playground!, { 'network.loss': 0.2 }))[1]).toBe('Packet loss 20%');
  });
});

it.each([
  ['decentralized-sgd', 'weights', 'metropolis', 'equal', 'Equal weights'],
  ['q-learning', 'stepSize', 'exponential', 'constant', 'Learning rate schedule: Constant'],
])('names a setting of %s with its value', (id, key, before, after, name) => {
  const [start, present] = [before, after].map((value) => ({
    ...blankDocument.scenario,
    learner: { id, [key]: value },
  }));
  expect(listChanges(catalog, blankDocument, [present, start]).map(({ label }) => label)).toEqual([name]);
});

it('takes a typed “Current” or “Kept” for a name like any other', () => {
  const kept = addRun(catalog, blankDocument, { scenario: blankDocument.scenario, commands: [] });
  const typed = { ...kept, name: 'Kept', pinned: [{ ...kept.pinned[0], name: 'Current' }] };
  const word = (document: PlaygroundDocument) =>
    lineupOf(catalog, document).names.map((name) =>
      nameDesign({ ...name, colourIndex: 0 })
        .map(({ text }) => text)
        .join(''),
    );
  expect(word(kept)).toEqual(['the current setup', 'the earlier setup']);
  expect(word(typed)).toEqual(['Kept', 'Current']);
});

describe('the seeds of a featured example', () => {
  const { document } = findExample('commons');
  const shipped = document.view.scaling?.seeds;
  const crashing = { ...document.scenario, faults: [{ id: 'crash' }] };
  const seedsOf = ({ view }: PlaygroundDocument) => view.scaling?.seeds;

  it('grow with a fault, unless the edit has promised a result on them', () => {
    expect(shipped).toBeLessThan(12);
    expect(seedsOf(reviseDocument(catalog, document, crashing))).toBe(12);
    expect(seedsOf(reviseDocument(catalog, document, crashing, [], { keepsSeeds: true }))).toBe(shipped);
  });

  it('stay as the user chose them, also through a link', () => {
    const scaling = { ...document.view.scaling, areSeedsChosen: true };
    const chosen = loadLink(encodeLink({ ...document, view: { ...document.view, scaling } })).document;
    expect(seedsOf(reviseDocument(catalog, chosen, crashing))).toBe(shipped);
  });
});
