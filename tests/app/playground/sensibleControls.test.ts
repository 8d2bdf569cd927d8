import { describe, expect, it } from 'vitest';
import { viewForNewWork } from '../../../src/app/playground/controls/store/demos.ts';
import { describePresent } from '../../../src/app/playground/controls/store/moduleMenu.ts';
import { findUsefulTrack, trackWithinGroup } from '../../../src/app/playground/controls/store/trackRange.ts';
import { planFrame } from '../../../src/app/playground/charts/store/frame.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { listWarnings } from '../../../src/engine/kernel/warnings.ts';
import { byzantine } from '../../../src/engine/modules/faults/byzantine.ts';
import { scheduleParams } from '../../../src/engine/modules/faults/schedule/plan.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { blankDocument, chartsOf } from '../../../src/document/presentation.ts';
import { withoutIdleDesigns } from '../../../src/document/idleDesigns.ts';
import { reviseDocument } from '../../../src/document/revise.ts';
import { chooseModule } from '../../../src/worker/playground/chooseModule.ts';
import { catalog, findExample } from './tweaks.ts';

const start = findExample('hidden-picture').document;
const factory = findExample('manufacturing').document;

const change = (document: PlaygroundDocument, changes: Partial<Scenario>): PlaygroundDocument =>
  reviseDocument(catalog, document, { ...document.scenario, ...changes });

describe('a track', () => {
  const trackAfter = (opened: PlaygroundDocument, changes: Partial<Scenario>, path: string, first: number) =>
    findUsefulTrack({ catalog, opened, document: change(opened, changes) }, path, first);

  it('that counts agents ends with the group, or with a shorter declared range', () => {
    const { liars } = byzantine.params;
    expect(trackWithinGroup(liars, 8)).toEqual({ range: [0, 7], scale: 'linear' });
    expect(trackWithinGroup(scheduleParams.atMost, 100)).toEqual({ range: [0, 100], scale: 'log' });
    expect(trackWithinGroup(liars, 8, { range: [1, 24] }).range).toEqual([1, 7]);
    expect(trackWithinGroup(liars, 48, { range: [1, 24] }).range).toEqual([1, 24]);
  });

  it('surrounds the value with which a fault was added', () => {
    const faults = [{ id: 'crash', lastsSeconds: 20 }];
    expect(trackAfter(blankDocument, { faults }, 'faults.0.lastsSeconds', 3)).toEqual({
      range: [0.3, 30],
      scale: 'log',
    });
  });

  it('with a sign lies evenly around zero', () => {
    const moved = chooseModule(start.scenario, 'environment', 'quadratics', 30);
    expect(trackAfter(start, moved, 'environment.start', -6).range).toEqual([-60, 60]);
    expect(trackAfter(start, moved, 'environment.start', 0).range).toEqual([-10, 10]);
  });

  it('stays in place when its value changes', () => {
    expect(trackAfter(blankDocument, { agents: 90 }, 'agents', 90).range).toEqual([3, 120]);
  });

  it('keeps its example’s ends after a change of module', () => {
    expect(trackAfter(start, { topology: { id: 'ring' } }, 'agents', 48).range).toEqual([1, 128]);
  });
});

it('offers no fault that is active or has a switch', () => {
  const crashing = { ...blankDocument.scenario, faults: [{ id: 'crash' }] };
  expect(describePresent(crashing, undefined, 'faults', 'crash')).toBe('already added');
  expect(describePresent(crashing, undefined, 'faults', 'slow')).toBeNull();
  expect(describePresent(start.scenario, start.display, 'faults', 'byzantine')).toContain('“Liars”');
  expect(describePresent(start.scenario, undefined, 'faults', 'byzantine')).toBeNull();
});

describe('a swapped module', () => {
  it('adds few sliders, and none for a network', () => {
    expect(change(start, { network: { id: 'uniform' } }).view.controls).toEqual(start.view.controls);
    expect(change(factory, { topology: { id: 'hierarchy' } }).view.controls).toHaveLength(4);
  });

  it('shows a team’s new work on the stage, with means since the start', () => {
    const { document } = findExample('votes-level-off');
    const moved = chooseModule(document.scenario, 'environment', 'tasks', 30);
    expect(viewForNewWork(catalog, document, moved)).toMatchObject({ main: 'stage', window: 0 });
    expect(
      viewForNewWork(catalog, document, chooseModule(document.scenario, 'topology', 'ring', 30)),
    ).toEqual({});
  });

  it('keeps the curve and one time chart in another environment', () => {
    const moved = change(start, chooseModule(start.scenario, 'environment', 'dataset', 30));
    const view = { ...moved.view, ...viewForNewWork(catalog, start, moved.scenario) };
    expect(planFrame(catalog, { ...moved, view }, true, start).curves).toBe(1);
    expect(chartsOf(catalog, { ...moved, view })).toHaveLength(1);
  });

  it.each([
    ['sir-epidemic', 'majority-gossip', 0],
    ['raft-figure-8', 'multi-paxos', 0],
    ['plumtree', 'flooding', 0],
    ['plumtree', 'gossip', 1],
  ])('in %s, %s, leaves %i other designs and all kept runs', (id, protocol, designs) => {
    const { document: opened } = findExample(id);
    const kept = [true, false].map((linked) => ({
      scenario: { ...opened.scenario, seed: 7 },
      commands: [],
      linked,
    }));
    const swapped = chooseModule(opened.scenario, 'protocol', protocol, 30);
    const revised = change({ ...opened, pinned: [...opened.pinned, ...kept] }, swapped);
    expect(withoutIdleDesigns(catalog, opened, revised).pinned).toEqual(revised.pinned.slice(1 - designs));
  });

  it('shows the network once the learner that drew the group has gone', () => {
    const { document } = findExample('training-stragglers');
    const swapped = chooseModule(document.scenario, 'learner', 'gossip-learning', 30);
    expect(viewForNewWork(catalog, document, swapped).compared).toBe('network');
  });

  it('leaves a learner able to learn', () => {
    expect(chooseModule(start.scenario, 'environment', 'quadratics', 30).learner?.rate).toBeLessThan(0.1);
    const warnings = listWarnings(openWorld(chooseModule(start.scenario, 'learner', 'fedavg', 30)));
    expect(warnings.map(({ text }) => text).join()).not.toContain('too late');
  });
});
