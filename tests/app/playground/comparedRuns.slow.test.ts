/** What a visitor does with compared runs after the first click, on the real controller and engine. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { withRunIds } from '../../../src/document/links/migrations/runIds.ts';
import { chooseModule } from '../../../src/app/playground/controls/store/choosing.ts';
import { addCommands, applyEdit } from '../../../src/app/playground/playback/schedule/store/edits.ts';
import { closingCommand } from '../../../src/app/playground/playback/schedule/store/items.ts';
import { runPoint } from '../../../src/app/playground/scaling/runPoint.ts';
import { toggleRow } from '../../../src/app/playground/store/comparing.ts';
import { PlaygroundController } from '../../../src/app/playground/store/controller.ts';
import {
  goBackTo,
  removeRun,
  renameRun,
  selectNext,
  selectRun,
  setLinked,
  setRunParameter,
  toggleSelected,
} from '../../../src/app/playground/store/pinning.ts';
import { readControl } from '../../../src/app/playground/store/state.ts';
import { tryAction } from '../../../src/app/playground/store/tryAction.ts';
import { keepRun, showAlone, startEditing } from '../../../src/app/playground/store/views.ts';
import { tryTest } from '../../../src/app/playground/why/store/reasonTable.ts';
import { tryRemedy } from '../../../src/app/playground/why/store/tryRemedy.ts';
import { withAgentName } from '../../../src/app/session/genericCommands.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { locateOption, runWithOption } from '../../../src/document/comparison.ts';
import { runsOf } from '../../../src/document/designs.ts';
import { settingsOf } from '../../../src/document/givenLabels.ts';
import { lineupOf, runLabels, runNotesOf } from '../../../src/document/lineup.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadLink } from '../../../src/document/links/load.ts';
import { headingOf } from '../../../src/document/presentation.ts';
import { locateSelected } from '../../../src/document/selectedRun.ts';
import { startOf } from '../../../src/document/start.ts';
import type { Remedy } from '../../../src/findings/why/remedies.ts';
import type { TrialSetup } from '../../../src/findings/why/trials.ts';
import { partial } from '../../helpers/partial.ts';
import { stubWorkers } from './inThreadWorkers.ts';
import { catalog, findExample, tweak } from './tweaks.ts';

stubWorkers();

async function openExample(id: string) {
  const controller = new PlaygroundController();
  onTestFinished(() => controller.close());
  await controller.open(findExample(id).document, { time: 0 });
  const settle = () => new Promise<void>((resolve) => controller.afterEdits(resolve));
  await settle();
  const readAll = (path: string) =>
    runsOf(controller.state.document).map((run) => settingsOf(catalog, run)(path));
  async function move(path: string, value: number) {
    const control = readControl(controller.state, path);
    if (!control) throw new Error(`No control for ${path}`);
    await setRunParameter(controller, control, value);
  }
  return { controller, settle, readAll, move };
}

it('gives every design the settings of a kept run to which the visitor goes back', async () => {
  const { controller, settle, readAll, move } = await openExample('gossip');
  const [limit] = readAll('network.bandwidth');
  keepRun(controller);
  await move('network.bandwidth', 1e6);
  expect(readAll('network.bandwidth')).toEqual([1e6, 1e6, limit]);
  await goBackTo(controller, 2);
  removeRun(controller, 2);
  await settle();
  expect(readAll('network.bandwidth')).toEqual([limit, limit]);
  expect(readControl(controller.state, 'network.bandwidth')?.value).toBe(limit);
});

it('shows a design that Why? suggests, and goes on sizing the team', async () => {
  const { controller, readAll, move } = await openExample('sequential-task');
  const { scenario, pinned } = controller.state.document;
  const remedy = partial<Remedy>({ scenario: pinned[0].scenario });
  await tryRemedy(controller, partial<TrialSetup>({ present: scenario }), remedy);
  expect(controller.state.document.view).toMatchObject({ selected: 'Single agent', alone: true });
  await move('agents', 6);
  expect(readAll('agents')).toEqual([6, 1]);
});

it('keeps a single agent single when a point of its line is clicked', async () => {
  const { controller, settle, readAll } = await openExample('sequential-task');
  runPoint(controller, { index: 1, isSwept: true }, { agents: 6 });
  await settle();
  expect(readAll('agents')).toEqual([6, 1]);
});

it('leaves a design its own value when a point of its level line is clicked', async () => {
  const { controller, settle, readAll } = await openExample('how-far');
  const path = 'architecture.lockShare';
  const [, own] = readAll(path);
  runPoint(controller, { index: 1, isSwept: false }, { [path]: 0.3 });
  await settle();
  expect(readAll(path).slice(0, 2)).toEqual([0.3, own]);
});

describe('a run that is shown alone', () => {
  it('is the one that is kept, and the one that goes back', async () => {
    const { controller, settle, readAll, move } = await openExample('gossip');
    const [limit] = readAll('network.bandwidth');
    showAlone(controller, 1);
    keepRun(controller);
    await move('network.bandwidth', 1e6);
    const { document } = loadLink(encodeLink(controller.state.document));
    expect(lineupOf(catalog, document)).toMatchObject({
      labels: ['Gossip', 'Broadcast', 'Direct broadcast, sending limit 20 kB/s'],
      roles: ['design', 'present', 'kept'],
    });
    expect(startOf(catalog, document).protocol.id).toBe('gossip');
    await chooseModule(controller, 'protocol', 'flooding', 1);
    await goBackTo(controller, 2);
    await settle();
    const protocols = runsOf(controller.state.document).map(({ scenario }) => scenario.protocol.id);
    expect(protocols).toEqual(['gossip', 'broadcast', 'broadcast']);
    expect(readAll('network.bandwidth')).toEqual([limit, limit, limit]);
  });

  it('makes room for what Try changes', async () => {
    const { controller } = await openExample('gossip');
    showAlone(controller, 1);
    await tryAction(controller, { set: { agents: 16 } });
    expect(controller.state.document.view.alone).toBeUndefined();
  });

  it('makes room for a design that is edited', async () => {
    const { controller } = await openExample('gossip');
    showAlone(controller, 0);
    startEditing(controller, 1);
    expect(controller.state.document.view).toMatchObject({ main: 'compare', selected: 'Broadcast' });
  });

  it('makes room for a ticked row', async () => {
    const { controller } = await openExample('gossip');
    showAlone(controller, 1);
    await toggleRow(controller, { path: 'protocol' }, 'plumtree');
    expect(controller.state.document.view.alone).toBeUndefined();
  });
});

it('selects a run of a document that stores no ids, also after an edit', async () => {
  const { controller, move } = await openExample('gossip');
  await controller.open({ ...controller.state.document, example: undefined });
  selectRun(controller, 1);
  expect(locateSelected(controller.state.document)).toBe(1);
  await move('agents', 16);
  expect(locateSelected(controller.state.document)).toBe(1);
});

describe('a click on a name', () => {
  const readSelected = ({ state }: PlaygroundController) => locateSelected(state.document);

  it('selects any run, also the first, and a second click selects none', async () => {
    const { controller } = await openExample('gossip');
    const seen = [0, 1, 1].map((run) => {
      toggleSelected(controller, run);
      return readSelected(controller);
    });
    expect(seen).toEqual([0, 1, undefined]);
    expect(encodeLink(controller.state.document)).toBe(encodeLink(findExample('gossip').document));
  });

  it('has a key that goes through the runs, and then selects none', async () => {
    const { controller } = await openExample('gossip');
    const seen = [1, 2, 3, 4].map(() => {
      selectNext(controller);
      return readSelected(controller);
    });
    expect(seen).toEqual([0, 1, undefined, 0]);
  });

  it('outlasts a new name, ends with its run, and returns with Undo', async () => {
    const { controller, settle } = await openExample('gossip');
    await toggleRow(controller, { path: 'protocol' }, 'plumtree');
    toggleSelected(controller, 1);
    renameRun(controller, 1, 'Mine');
    await settle();
    expect(readSelected(controller)).toBe(1);
    removeRun(controller, 1);
    await settle();
    expect(readSelected(controller)).toBeUndefined();
    controller.moveInHistory('undo');
    await settle();
    expect(readSelected(controller)).toBe(1);
  });
});

it('keeps the seeds on which a remedy’s figure was promised, until something else is changed', async () => {
  const { controller } = await openExample('changing-picture');
  const readSeeds = () => controller.state.document.view.scaling?.seeds;
  const { document } = controller.state;
  const { scenario } = tweak(document, 'network.loss', 0.2);
  await tryRemedy(
    controller,
    partial<TrialSetup>({ present: document.scenario }),
    partial<Remedy>({ scenario }),
  );
  expect(settingsOf(catalog, controller.state.document)('network.loss')).toBe(0.2);
  expect(readSeeds()).toBe(4);
  await controller.restart({ 'learner.weights': 'equal' });
  expect(readSeeds()).toBe(12);
});

describe('the Try of a reason’s test', () => {
  it('reaches every design but no kept run, keeps the selection, and is one undo step', async () => {
    const { controller, settle, readAll } = await openExample('gossip');
    const [limit] = readAll('network.bandwidth');
    keepRun(controller);
    await settle();
    toggleSelected(controller, 1);
    await tryTest(controller, [{ path: 'network.bandwidth', value: 0 }]);
    expect(readAll('network.bandwidth')).toEqual([0, 0, limit]);
    expect(locateSelected(controller.state.document)).toBe(1);
    controller.moveInHistory('undo');
    await settle();
    expect(readAll('network.bandwidth')).toEqual([limit, limit, limit]);
  });

  it('keeps the seeds of its table, until something else is changed', async () => {
    const { controller } = await openExample('changing-picture');
    const readSeeds = () => controller.state.document.view.scaling?.seeds;
    await tryTest(controller, [{ path: 'learner.weights', value: 'equal' }]);
    expect(readSeeds()).toBe(4);
    await controller.restart({ 'network.loss': 0.2 });
    expect(readSeeds()).toBe(12);
  });

  it('keeps them also if it leads back to the example', async () => {
    const { controller } = await openExample('changing-picture');
    await controller.restart({ 'network.loss': 0.2 });
    await tryTest(controller, [{ path: 'network.loss', value: 0 }]);
    expect(controller.state.document.view.scaling?.seeds).toBe(12);
  });

  it('changes a setting that only a ticked run has', async () => {
    const { controller, settle, readAll } = await openExample('erasure-coding');
    await toggleRow(controller, { path: 'protocol' }, 'anti-entropy');
    const before = readAll('protocol.periodSeconds');
    expect(before[0]).toBeUndefined();
    await tryTest(controller, [{ path: 'protocol.periodSeconds', value: 0.01 }]);
    expect(readAll('protocol.periodSeconds').at(-1)).toBe(0.01);
    expect(controller.state.document.pinned.at(-1)?.option).toBe('anti-entropy');
    controller.moveInHistory('undo');
    await settle();
    expect(readAll('protocol.periodSeconds')).toEqual(before);
  });
});

it('gives a lesson’s reader the controls of the current run, whichever design its author edited', async () => {
  const controller = new PlaygroundController({ hasGivenStart: true });
  onTestFinished(() => controller.close());
  const { document } = findExample('how-far');
  await controller.open({ ...document, view: { ...document.view, selected: document.pinned[0].label } });
  expect(readControl(controller.state, 'architecture.lockShare')?.run).toBe(0);
});

it('keeps the design that an embed’s author has selected', async () => {
  const controller = new PlaygroundController({ hasGivenStart: true, keepsSelected: true });
  onTestFinished(() => controller.close());
  const { document } = findExample('gossip');
  await controller.open({ ...document, view: { ...document.view, selected: 'Broadcast' } });
  expect(locateSelected(controller.state.document)).toBe(1);
});

it('brings a rival back on the topology that has replaced the first one', async () => {
  const { controller, readAll } = await openExample('gossip');
  const first = controller.state.document.scenario.topology.id;
  await toggleRow(controller, { path: 'topology' }, 'ring');
  await toggleRow(controller, { path: 'topology' }, first);
  await toggleRow(controller, { path: 'protocol' }, 'plumtree');
  expect(readAll('topology.id')).toEqual(['ring', 'ring', 'ring']);
});

it('leaves a design unlinked after a tick is taken back', async () => {
  const { controller } = await openExample('gossip');
  setLinked(controller, 1, false);
  await toggleRow(controller, { path: 'topology' }, 'ring');
  await toggleRow(controller, { path: 'topology' }, 'ring');
  expect(controller.state.document.pinned.map(({ linked }) => linked)).toEqual([false]);
});

describe('a typed name', () => {
  it('stays when a slider moves, and keeps the run’s note', async () => {
    const { controller, move } = await openExample('sequential-task');
    const note = runNotesOf(catalog, controller.state.document)[1];
    renameRun(controller, 0, 'Team of 4');
    renameRun(controller, 1, 'Solo');
    await move('agents', 6);
    expect(runLabels(catalog, controller.state.document)).toEqual(['Team of 4', 'Solo']);
    expect(runNotesOf(catalog, controller.state.document)[1]).toBe(note);
    expect(note).toContain('no handoffs');
  });

  it.each(examples.filter(({ document }) => document.pinned.length > 0))(
    'leaves $id its headline and description',
    ({ document }) => {
      const renamed = {
        ...document,
        name: 'Mine',
        pinned: document.pinned.map((run, i) => ({ ...run, name: `Rival ${i}` })),
      };
      expect(lineupOf(catalog, renamed).answer).toBeDefined();
      expect(headingOf(catalog, renamed)).toEqual(headingOf(catalog, document));
    },
  );

  it('of release 0.14, which is a label, leaves the headline and outlasts an edit', () => {
    const { document } = findExample('hot-service');
    const [rival] = document.pinned;
    const label = `${document.scenario.agents} of mine`;
    const stored = withRunIds({ ...document, pinned: [{ ...rival, label, own: undefined }] });
    expect(lineupOf(catalog, stored).answer).toBeDefined();
    expect(runLabels(catalog, tweak(stored, 'agents', 20))[1]).toBe(label);
  });
});

describe('a tuned row', () => {
  const path = 'learner.pace';
  async function tickOnlyTuned() {
    const page = await openExample('training-stragglers');
    await toggleRow(page.controller, { path }, 'bounded@0.8');
    return page;
  }

  it('keeps its settings when the first row is unticked, and so does that row', async () => {
    const { controller } = await tickOnlyTuned();
    const readRows = () =>
      ['bounded@0.8', 'bounded', 'together'].map(
        (id) => runWithOption(catalog, controller.state.document, path, id).scenario,
      );
    const rows = readRows();
    await toggleRow(controller, { path }, 'together');
    expect(controller.state.document).toMatchObject({ option: 'bounded@0.8', scenario: rows[0] });
    expect(readRows()).toEqual(rows);
    expect(loadLink(encodeLink(controller.state.document)).document.aside).toEqual(
      controller.state.document.aside,
    );
  });
});

describe('an edited design', () => {
  it('takes the value of a slider that it does not share, and Undo takes that back', async () => {
    const { controller, settle, readAll, move } = await openExample('how-far');
    const path = 'architecture.lockShare';
    const before = readAll(path);
    selectRun(controller, 1);
    await move(path, 0.3);
    expect(readAll(path)).toEqual(before.with(1, 0.3));
    controller.moveInHistory('undo');
    await settle();
    expect(readAll(path)).toEqual(before);
  });

  it('that was ticked stands for the row of the option that it is given', async () => {
    const { controller } = await openExample('training-stragglers');
    const path = 'learner.pace';
    await toggleRow(controller, { path }, 'bounded');
    const run = controller.state.document.pinned.length;
    await setRunParameter(controller, { run, path }, 'asynchronous');
    const locate = (id: string) => locateOption(catalog, controller.state.document, path, id);
    expect([locate('bounded'), locate('asynchronous')]).toEqual([-1, run]);
  });

  it('takes another module by itself, and still follows the shared sliders', async () => {
    const { controller, readAll, move } = await openExample('gossip');
    await chooseModule(controller, 'protocol', 'plumtree', 1);
    await move('agents', 32);
    expect([readAll('protocol.id'), readAll('agents')]).toEqual([
      ['gossip', 'plumtree'],
      [32, 32],
    ]);
  });
});

it('adds a fault to a design that was ticked for lacking another', async () => {
  const { controller, readAll } = await openExample('pbft');
  await toggleRow(controller, { path: 'faults.byzantine' }, 'without');
  await chooseModule(controller, 'faults', 'crash');
  expect(runsOf(controller.state.document).map(({ scenario }) => scenario.faults?.at(-1)?.id)).toEqual([
    'crash',
    'crash',
  ]);
  expect(readAll('faults.0.enabled')).toEqual([true, false]);
});

describe('after a change of size, an action', () => {
  async function scheduleCrash(name: string) {
    const page = await openExample('retry-storm');
    const { controller } = page;
    const readNames = () => controller.state.session?.data.recording.names ?? [];
    const recording = controller.state.session?.data.recording;
    if (!recording) throw new Error('No run');
    const crash = { ...withAgentName(recording, { do: 'crash', agent: readNames().indexOf(name) }), time: 5 };
    await applyEdit(controller, addCommands([crash, closingCommand(crash, 8) ?? crash]));
    const listTargets = () => controller.state.document.commands.map(({ agent = -1 }) => readNames()[agent]);
    return { ...page, listTargets, before: crash.agent };
  }

  it('hits the agent of the same name', async () => {
    const { controller, move, listTargets, before } = await scheduleCrash('Inventory #2');
    await move('agents', 2 * controller.state.document.scenario.agents);
    expect(listTargets()).toEqual(['Inventory #2', 'Inventory #2']);
    expect(controller.state.document.commands[0].agent).not.toBe(before);
    expect(controller.state.report).toBeNull();
  });

  it('goes with a notice if no agent has that name', async () => {
    const { controller, move, listTargets } = await scheduleCrash('Inventory #2');
    await move('agents', 4);
    expect(listTargets()).toEqual([]);
    expect(controller.state.report?.lines.join()).toContain('Inventory #2 crashed');
  });

  it.each([3, 7, 9, 11])(
    'hits the leader of %i agents, and a restart brings that one back',
    async (agents) => {
      const { controller, settle } = await openExample('raft');
      const readData = () => {
        if (!controller.state.session) throw new Error('No run');
        return controller.state.session.data;
      };
      const findLeader = () =>
        readData().recording.notes.findLast(({ kind, time }) => kind === 'elected' && time < 2)?.agent ?? -1;
      const listAgents = (kind: string) =>
        readData().recording.notes.flatMap((note) => (note.kind === kind ? note.agent : []));
      await controller.clock.seek(2);
      await controller.send({ do: 'crash', agent: findLeader() });
      await controller.clock.seek(3);
      await controller.send({ do: 'restart', agent: findLeader() });
      await controller.restart({ agents, seed: agents });
      await controller.clock.seek(4);
      await settle();
      expect([listAgents('crash'), listAgents('restart')]).toEqual([[findLeader()], [findLeader()]]);
      expect(controller.state.report).toBeNull();
    },
  );
});
