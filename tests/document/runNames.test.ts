import { describe, expect, it } from 'vitest';
import { examples } from '../../src/content/examples/index.ts';
import type { PlaygroundDocument } from '../../src/content/schema/document.ts';
import { listChanges } from '../../src/document/changes.ts';
import { runsOf } from '../../src/document/designs.ts';
import { settingsOf } from '../../src/document/givenLabels.ts';
import { addRun } from '../../src/document/identity.ts';
import { lineupOf, runLabels, runNotesOf } from '../../src/document/lineup.ts';
import { encodeLink } from '../../src/document/links/link.ts';
import { loadLink } from '../../src/document/links/load.ts';
import { documentToJson } from '../../src/document/links/savedFile.ts';
import { translateQuestion } from '../../src/document/links/translateQuestion.ts';
import { withOwnValues } from '../../src/document/ownEdits.ts';
import { blankDocument } from '../../src/document/presentation.ts';
import { reviseDocument, swapDesign } from '../../src/document/revise.ts';
import { joinNames } from '../../src/document/shortNames.ts';
import type { Value } from '../../src/engine/contract/params.ts';
import type { Choice } from '../../src/engine/contract/scenario.ts';
import { nameDesign } from '../../src/findings/general/names.ts';
import { fromExample } from '../../src/teaching/lessons/library/fromExample.ts';
import { robustness } from '../../src/teaching/lessons/library/robustness.ts';
import { catalog, findExample, tweak } from '../app/playground/tweaks.ts';

const editRival = (document: PlaygroundDocument, values: Record<string, Value>): PlaygroundDocument => ({
  ...document,
  pinned: withOwnValues(catalog, document, 1, values),
});

describe('an author’s name for a run', () => {
  const { document } = findExample('shared-learning');

  it('goes, with the example’s answer, while a setting that defines it is changed', () => {
    const linked = editRival(document, { 'topology.probability': 0.8 });
    expect(runLabels(catalog, linked)).toEqual(['Sharing', 'Random (Erdős–Rényi)']);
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

  const { scenario } = findExample('quorums').document;
  const stored = (label: string, pinned: object[]): PlaygroundDocument => {
    const runs = pinned.map((run) => ({ scenario, commands: [], ...run }));
    return loadLink(encodeLink({ scenario, commands: [], view: {}, label, pinned: runs })).document;
  };
  const quorum = (write: number, read: number) => ({
    ...scenario,
    protocol: { ...scenario.protocol, write, read },
  });

  it('goes with a size that a rival has for itself', () => {
    const { playground } = fromExample('gossip', {
      label: 'Many',
      pinned: { Few: { own: ['agents'], agents: 4 } },
      views: ['compare'],
      controls: ['agents'],
    });
    expect(runLabels(catalog, tweak(playground!, 'agents', 3))).toEqual(['3 agents', 'Few']);
  });

  it('does not depend on its words', () => {
    const two = stored('2 copies', [{ label: 'Larger', linked: true, scenario: quorum(3, 2) }]);
    expect(runLabels(catalog, tweak(two, 'protocol.read', 1))).toEqual(['2 copies', 'Larger']);
    expect(runLabels(catalog, tweak(two, 'protocol.write', 4))).toEqual(['Write quorum W 4', 'Larger']);
  });

  it('goes when the run follows a setting that a third design has for itself', () => {
    const three = stored('W=2 R=2', [
      { label: 'W=3 R=2', linked: true, scenario: quorum(3, 2) },
      { label: 'W=3 R=3', linked: true, scenario: quorum(3, 3) },
    ]);
    const labels = tweak(three, 'protocol.read', 1).pinned.map(({ label }) => label);
    expect(labels).toEqual([undefined, 'W=3 R=3']);
  });

  it('stays on a rival of another size when the current run gets another module', () => {
    const step = robustness.lesson.steps[0].playground!;
    const swapped = reviseDocument(catalog, step, swapDesign(catalog, step.scenario, 'centralized'));
    expect(runLabels(catalog, swapped)).toEqual(['Centralized, 7 agents', 'Single agent']);
  });

  it('stays on a stored run without a rival, whose user may have typed it', () => {
    const alone = stored('My setup', []);
    expect(runLabels(catalog, tweak(tweak(alone, 'agents', 7), 'protocol.read', 1))).toEqual(['My setup']);
    const swapped = { ...alone.scenario, protocol: { id: 'flooding' } };
    expect(reviseDocument(catalog, alone, swapped).label).toBeUndefined();
  });

  it('goes with an option that it calls by its other name, also for the receiver of a link', () => {
    const question = translateQuestion('climbing').document;
    for (const opened of [question, loadLink(encodeLink(question)).document])
      expect(runLabels(catalog, tweak(opened, 'learner.shares', 'sensation'))[0]).toBe('Q-learning');
  });

  it('does not give way to the name of a mitigation that is switched off, or to "Kept"', () => {
    const step = fromExample('self-healing', {
      changes: { remedies: [{ id: 'heal' }] },
      label: 'Self-healing',
      pinned: { 'No healing': { own: ['remedies.heal'], remedies: [] } },
      views: ['compare'],
      controls: [],
    }).playground!;
    const off = tweak(step, 'remedies.0.enabled', false);
    expect(runLabels(catalog, off)).toEqual(['No healing (copy)', 'No healing']);
    const same = { ...step, pinned: [{ ...step.pinned[0], label: undefined, scenario: step.scenario }] };
    expect(runLabels(catalog, same)).toEqual(['Self-healing', 'Self-healing (copy)']);
  });

  it('goes from a run that is alone with the size that it quotes', () => {
    const alone = stored('5 agents', []);
    expect(reviseDocument(catalog, alone, { ...alone.scenario, seed: 9 }).label).toBe('5 agents');
    expect(tweak(alone, 'agents', 7).label).toBeUndefined();
  });

  it('goes from a stored kept run that follows the size only if it quotes that size', () => {
    const kept = ['5 agents', 'Baseline'].map((label) => ({ label, scenario: quorum(3, 3) }));
    const { pinned } = tweak(stored('Mine', kept), 'agents', 7);
    expect(pinned.map(({ label, scenario }) => [label, scenario.agents])).toEqual([
      [undefined, 7],
      ['Baseline', 7],
    ]);
  });

  it('goes with a shared parameter that a stored label states', () => {
    const two = stored('Read 2', [{ label: 'Larger', linked: true, scenario: quorum(3, 2) }]);
    expect(tweak(two, 'network.loss', 0.3).label).toBe('Read 2');
    expect(tweak(two, 'protocol.read', 1).label).toBeUndefined();
    expect(documentToJson(two)).not.toHaveProperty('quoted');
  });

  it('has a number in an example only if the example names its runs from their settings', () => {
    const counted = examples.filter(({ document }) =>
      runsOf(document).some(({ label = '' }) => /\b\d/.test(label)),
    );
    expect(counted.length).toBeGreaterThan(0);
    expect(counted.filter(({ nameRun }) => !nameRun).map(({ id }) => id)).toEqual([]);
  });
});

it('shortens a long name in the middle, and keeps its value', () => {
  expect(joinNames(['Time between crashes 50 s', 'Fanout 3'])).toBe('Time between… 50 s + 1 more');
});

describe('a new module', () => {
  const { document } = findExample('shared-q-learning');
  const choose = (from: PlaygroundDocument, learner: Choice): PlaygroundDocument =>
    reviseDocument(catalog, from, { ...from.scenario, learner });
  const sarsa = { ...document.scenario.learner, id: 'sarsa' };

  it('reaches both designs, which keep their own values and names, also through a link', () => {
    const chosen = choose(document, sarsa);
    for (const shown of [chosen, loadLink(encodeLink(chosen)).document]) {
      const settings = runsOf(shown).map((run) =>
        ['learner.id', 'learner.shares'].map(settingsOf(catalog, run)),
      );
      expect(settings).toEqual([
        ['sarsa', 'episode'],
        ['sarsa', 'nothing'],
      ]);
      expect(runLabels(catalog, shown)).toEqual(['Sharing', 'No sharing']);
    }
    expect(choose(chosen, document.scenario.learner!).pinned[0].scenario.learner?.id).toBe('q-learning');
  });

  it('stays with the current run, and names it, if it lacks the setting that the designs compare', () => {
    const chosen = choose(document, { id: 'decentralized-sgd' });
    expect(chosen.pinned[0].scenario.learner?.id).toBe('q-learning');
    expect(runLabels(catalog, chosen)[0]).toMatch(/^Decentralized SGD/);
  });
});

it('ends a label with a live change of the setting that it depends on, unless it is about that change', () => {
  const step = (own: string[], network: Record<string, Value>) =>
    fromExample('gossip', {
      label: 'Lossy',
      changes: { network: { loss: 0.5 } },
      pinned: { Other: { own, network } },
      views: ['compare'],
      controls: [],
    }).playground!;
  const nameAfter = (document: PlaygroundDocument, path: string) =>
    runLabels(catalog, { ...document, commands: [{ time: 1, do: 'set', path, value: 0.2 }] })[0];
  const lossless = step(['network.loss'], { loss: 0 });
  expect(nameAfter(lossless, 'network.loss')).toBe('Packet loss 20%');
  expect(nameAfter(lossless, 'network.meanSeconds')).toBe('Lossy');
  expect(nameAfter(step(['network.loss'], { loss: 0.5 }), 'network.loss')).toBe('Lossy');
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
