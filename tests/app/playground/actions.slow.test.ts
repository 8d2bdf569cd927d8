/** An action belongs to the document, and the run says what came of it. */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { noticeStore } from '../../../src/app/common/store/notices.ts';
import { attemptOf } from '../../../src/app/lessons/store/challenge.ts';
import { applyChanges, changesOf } from '../../../src/app/lessons/store/changes.ts';
import { chooseModule } from '../../../src/app/playground/controls/store/choosing.ts';
import { openLink } from '../../../src/app/playground/files/store/editing.ts';
import { restoreExample } from '../../../src/app/playground/frame/store/restore.ts';
import { addCommands, applyEdit } from '../../../src/app/playground/playback/schedule/store/edits.ts';
import { readSchedule } from '../../../src/app/playground/playback/schedule/store/items.ts';
import { sendToRun } from '../../../src/app/playground/store/pinning.ts';
import { runDifferences } from '../../../src/document/differences.ts';
import { describeOtherTargets, withAliases } from '../../../src/app/playground/store/aliases.ts';
import { toggleRow } from '../../../src/app/playground/store/comparing.ts';
import { PlaygroundController } from '../../../src/app/playground/store/controller.ts';
import { tryAction } from '../../../src/app/playground/store/tryAction.ts';
import { keepRun } from '../../../src/app/playground/store/views.ts';
import { listFailedCommands, readFailures } from '../../../src/app/session/failedCommands.ts';
import { partitionFrom, withAgentName } from '../../../src/app/session/genericCommands.ts';
import { stageLink, withHiddenAnswer } from '../../../src/app/share/store/links.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { durationOf } from '../../../src/document/duration.ts';
import { runLabels } from '../../../src/document/lineup.ts';
import { exampleLink } from '../../../src/document/links/exampleLink.ts';
import { markersOf } from '../../../src/document/markers.ts';
import { findAction } from '../../../src/document/settle.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import { openTrials } from '../../findings/why/open.ts';
import { stubWorkers } from './inThreadWorkers.ts';
import { findExample } from './tweaks.ts';

// The store of the user's work listens to the window as soon as it is imported.
vi.hoisted(() => vi.stubGlobal('window', new EventTarget()));
stubWorkers();

async function open(link: string): Promise<PlaygroundController> {
  const controller = new PlaygroundController();
  onTestFinished(() => controller.close());
  await openLink(controller, link);
  return controller;
}

async function openExample(id: string, time = 0): Promise<PlaygroundController> {
  const controller = await open(exampleLink(id));
  await controller.clock.seek(time);
  return controller;
}

const reopen = ({ state }: PlaygroundController, isHidden = false): Promise<PlaygroundController> =>
  open(stageLink({ playground: withHiddenAnswer(state.document, isHidden) }));
const dataOf = ({ state }: PlaygroundController, run = 0) =>
  (state.runs[run]?.session ?? expect.unreachable()).data;
const schedule = (controller: PlaygroundController, ...commands: Command[]): Promise<void> =>
  applyEdit(controller, addCommands(commands));
const findNotice = () => noticeStore.getState().notices.find(({ id }) => id === 'failed-action');

function listPins(controller: PlaygroundController): string[] {
  const { catalog, document, horizon } = controller.state;
  const data = dataOf(controller);
  const name = (agent: number): string => data.agentName(agent);
  const { items } = readSchedule(
    catalog,
    document,
    horizon,
    name,
    document.display,
    readFailures(data.recording),
  );
  return items.filter(({ time }) => time <= horizon).map(({ pastLabel }) => pastLabel);
}

describe('an action past the end', () => {
  it('stays on the timeline after a change of size or seed, and in the link', async () => {
    const controller = await openExample('raft');
    await schedule(controller, { do: 'crash', agent: 0, time: 4 }, { ...partitionFrom(5, 0), time: 5 });
    const expected = { horizon: 6, pins: ['Agent 0 crashed', 'Network partitioned'] };
    const read = (one: PlaygroundController) => ({ horizon: one.state.horizon, pins: listPins(one) });
    expect(read(controller)).toEqual(expected);
    expect(read(await reopen(controller))).toEqual(expected);
    for (const path of ['agents', 'seed']) {
      await controller.setParameter(path, 7);
      expect(read(controller), path).toEqual(expected);
    }
  });

  it('is in no example, so that each lasts as long as it says', () => {
    expect(examples.map(({ document }) => durationOf(document))).toEqual(
      examples.map(({ document }) => document.view.duration),
    );
  });
});

describe('an action that does nothing', () => {
  it('says so on its pin, on the charts and in a notice, and is no action to a header', async () => {
    const controller = await openExample('raft');
    await controller.setParameter('network.meanSeconds', 0.04);
    await tryAction(controller, findExample('raft').action ?? {});
    await controller.clock.seek(1.5);
    expect(listPins(controller)).toEqual(['The leader crashed']);
    expect(findNotice()).toBeUndefined();

    await controller.setParameter('agents', 13);
    await controller.clock.seek(1.5);
    const { catalog, document } = controller.state;
    const { recording } = dataOf(controller);
    expect([...dataOf(controller).aliveAt(1.5)]).not.toContain(0);
    expect(listPins(controller)).toEqual(['There was no leader to crash']);
    expect(markersOf(catalog, document, 0, undefined, undefined, readFailures(recording))).toMatchObject([
      { label: 'There was no leader to crash' },
    ]);
    expect(findNotice()?.text).toContain('There was no leader to crash');
    expect(findAction(document, 1.5, listFailedCommands(recording))).toBeUndefined();

    await controller.reset();
    expect(findNotice()).toBeUndefined();
  });

  it('is told from another at the same instant', async () => {
    const controller = await openExample('raft');
    const at = { agent: 1, time: 0.1 };
    await schedule(
      controller,
      { ...at, do: 'restart' },
      { ...at, do: 'crash' },
      { ...at, do: 'crash', time: 2 },
    );
    await controller.clock.seek(2.5);
    expect(listPins(controller)).toEqual([
      'Agent 1 was already running',
      'Agent 1 crashed',
      'Agent 1 was already down',
    ]);
  });
});

it.each(['scheduled', 'live'])('hits the same service in each design at another size: %s', async (how) => {
  const controller = await openExample('services', 1);
  controller.live.show([0, 1]);
  await vi.waitUntil(() => controller.state.runs[1]?.session, { timeout: 20_000 });
  const crash = { do: 'crash', agent: 3 } as const;
  const named = withAliases(controller.state, withAgentName(dataOf(controller).recording, crash));
  await (how === 'live' ? controller.send(crash) : schedule(controller, { ...named, time: 5 }));
  await controller.setParameter('agents', 12);
  const { catalog, document, runs } = controller.state;
  const targets = [0, 1]
    .map((run) => dataOf(controller, run))
    .map((data) => data.agentName(data.commands[0].agent ?? -1));
  expect(targets).toEqual(['Instance 3', 'Inventory #2']);
  expect(describeOtherTargets(runs, runLabels(catalog, document), document.commands[0])).toBe(
    'Microservices: Inventory #2',
  );
  expect((await reopen(controller)).state.document.pinned[0].commands).toEqual(document.pinned[0].commands);
});

it('calls an agent what the picture in which it was chosen calls it, at any size and in the link', async () => {
  const controller = await openExample('services', 1);
  controller.live.show([0, 1]);
  await vi.waitUntil(() => controller.state.runs[1]?.session, { timeout: 20_000 });
  await sendToRun(controller, 1, { do: 'crash', agent: 0 });
  expect(listPins(controller)).toEqual(['Orders #1 crashed']);
  await controller.setParameter('agents', 12);
  const { catalog, document, runs } = controller.state;
  expect(describeOtherTargets(runs, runLabels(catalog, document), document.commands[0])).toBe(
    'Monolith: Instance 0',
  );
  expect(runDifferences(catalog, document, { ...document, commands: [] })).toMatchObject([
    { text: 'Orders #1 crashed' },
  ]);
  expect(listPins(await reopen(controller))).toEqual(['Orders #1 crashed']);
});

describe('a drawing', () => {
  const walls = { do: 'place', cells: [4, 13], value: 'wall' } as const;
  const drawing = `${'#.'.repeat(24)}#`;

  /** The maze of both examples, with those walls. */
  const map = '....#..#G/..#.#..#./S.#....#./..#....../.....#.../.........';
  const drawn = { scenario: { environment: { board: 'own', map } }, commands: [] };

  it('is a setting for another learner', async () => {
    const controller = await openExample('q-learning', 20);
    await controller.send(walls);
    const before = controller.state.document;
    await chooseModule(controller, 'learner', 'sarsa');
    expect(controller.state.document).toMatchObject(drawn);
    expect(controller.state.report?.lines.join() ?? '').not.toContain('no longer');
    await controller.reset();
    await chooseModule(controller, 'learner', 'expected-sarsa');
    expect(controller.state.document).toMatchObject(drawn);
    expect((await reopen(controller)).state.document).toMatchObject(drawn);

    for (let step = 0; step < 3; step++) controller.moveInHistory('undo');
    await controller.edit(() => undefined);
    expect(controller.state.document).toMatchObject({ scenario: before.scenario, commands: before.commands });
    await controller.reset();
    expect(controller.state.document).toMatchObject(drawn);
  });

  it('keeps its time in a link, and outlasts a Reset from before that time in every design', async () => {
    const author = await openExample('shared-q-learning', 5);
    await author.send(walls);
    const reader = await reopen(author);
    expect(reader.state.document.commands).toEqual([{ ...walls, time: 5 }]);
    await reader.clock.seek(0);
    await reader.reset();
    expect(reader.state.document).toMatchObject({ ...drawn, pinned: [drawn] });
  });

  it('on a built-in map keeps that map’s rewards and its last goal, and is one change in Why?', async () => {
    const controller = await openExample('cliff', 5);
    const strokes = [walls, { do: 'place', cell: 0, value: 'start' }, { ...walls, cells: [47] }] as const;
    await controller.apply({ actions: strokes });
    await controller.reset();
    const { document } = controller.state;
    const board = 'S...#......./.#........../............/.CCCCCCCCCCG';
    const environment = { board: 'own', map: board, step: -1, goal: -1, fall: -100 };
    const run = { scenario: { environment }, commands: [] };
    expect(document).toMatchObject({ ...run, pinned: [run] });
    const { setup } = await openTrials(document);
    expect(setup).toMatchObject({
      present: { environment },
      changes: [{ differences: [{ path: 'environment.board' }] }],
    });
  });

  it('is not a link’s scheduled change of the map', async () => {
    const controller = await openExample('q-learning');
    const { scenario } = controller.state.document;
    const change = { do: 'set', path: 'environment.map', value: map, time: 50 } as const;
    await schedule(controller, change);
    const reader = await reopen(controller);
    await reader.reset();
    await reader.setParameter('seed', 2);
    expect(reader.state.document.commands).toEqual([change]);
    expect(reader.state.document.scenario.environment).toEqual(scenario.environment);
  });

  it('stays an action in a challenge, which Check grades and Reset clears', async () => {
    const controller = await openExample('shared-q-learning', 5);
    controller.store.setState({ gradesActions: true });
    const start = controller.state.document;
    const step = { controls: ['agents'] };
    await controller.send(walls);
    await controller.setParameter('agents', 4);
    const shown = controller.state.document;
    const graded = applyChanges(step, start, changesOf(step, start, attemptOf(start, shown)));
    expect(graded.actions).toMatchObject([{ ...walls, time: 5 }]);
    const { environment } = start.scenario;
    const run = { scenario: { environment }, commands: graded.commands };
    expect(shown).toMatchObject({ ...run, pinned: [run] });
    await controller.reset();
    const blank = { scenario: { environment }, commands: [] };
    expect(controller.state.document).toMatchObject({ ...blank, pinned: [blank] });
  });

  it('is in the row that is ticked next', async () => {
    const controller = await openExample('q-learning', 5);
    await controller.send(walls);
    await toggleRow(controller, { path: 'learner' }, 'sarsa');
    expect(controller.state.document).toMatchObject({ ...drawn, pinned: [drawn] });
  });

  it('reaches only the runs that were kept with it', async () => {
    const controller = await openExample('q-learning', 5);
    const { scenario } = controller.state.document;
    keepRun(controller);
    await controller.send(walls);
    keepRun(controller);
    await chooseModule(controller, 'learner', 'sarsa');
    expect(controller.state.document).toMatchObject({
      ...drawn,
      pinned: [{ scenario, commands: [] }, drawn],
    });
  });

  it('leaves a design with another map alone, and gives way to a room of another size', async () => {
    const controller = await openExample('larger-world', 30);
    const [small] = controller.state.document.pinned;
    await controller.send(walls);
    await controller.reset();
    await controller.setParameter('learner.planning', 2);
    const { scenario, pinned } = controller.state.document;
    expect(String(scenario.environment.map).slice(0, 17)).toBe('....#........#.G/');
    expect(pinned).toMatchObject([{ label: small.label, commands: [] }]);
    expect(pinned[0].scenario.environment).toEqual(small.scenario.environment);
    await controller.setParameter('environment.side', 8);
    expect(dataOf(controller).recording.board).toMatchObject({ width: 8 });
  });

  it('stays for another size, but is not laid over another map', async () => {
    const controller = await openExample('shared-q-learning', 5);
    await controller.send(walls);
    await controller.setParameter('agents', 4);
    expect(controller.state.document).toMatchObject({ ...drawn, pinned: [drawn] });
    await controller.send({ ...walls, cells: [0] });
    await controller.setParameter('environment.board', 'blocking');
    const run = { scenario: { environment: { board: 'blocking' } }, commands: [] };
    expect(controller.state.document).toMatchObject({ ...run, pinned: [run] });
    expect(controller.state.report?.lines.join()).toContain('no longer applies');
  });

  it.each([
    (controller: PlaygroundController) => controller.reset(),
    (controller: PlaygroundController) => controller.setParameter('agents', 4),
  ])('does not come back on a map that was typed over it: %#', async (startAgain) => {
    const controller = await openExample('shared-q-learning', 5);
    const typed = `........G/${'........./'.repeat(4)}S........`;
    await controller.send(walls);
    await controller.send({ do: 'set', path: 'environment.map', value: typed });
    await controller.send({ ...walls, cells: [0] });
    await startAgain(controller);
    const run = { scenario: { environment: { map: `#${typed.slice(1)}` } }, commands: [] };
    expect(controller.state.document).toMatchObject({ ...run, pinned: [run] });
  });

  it('of a picture outlasts a Reset from before its time', async () => {
    const controller = await openExample('hidden-picture', 1);
    await controller.apply({ set: { 'environment.drawing': drawing } });
    await controller.clock.seek(0);
    await controller.reset();
    expect(controller.state.document).toMatchObject({ scenario: { environment: { drawing } }, commands: [] });
  });

  it('of a picture can go on with another learner', async () => {
    const controller = await openExample('hidden-picture', 1);
    await controller.apply({ set: { 'environment.drawing': drawing } });
    await chooseModule(controller, 'learner', 'gossip-learning');
    for (const one of [controller, await reopen(controller)]) {
      expect(one.state.document).toMatchObject({
        scenario: { learner: { id: 'gossip-learning' }, environment: { drawing } },
        display: { drawing: 'environment.drawing' },
      });
      await one.clock.seek(0.1);
      expect(dataOf(one).glyphs.some(({ target }) => target)).toBe(true);
    }
  });
});

it('shares the same run with a hidden answer, paused at its start', async () => {
  const controller = await openExample('hidden-picture');
  const liars = { do: 'set', path: 'faults.1.enabled' } as const;
  await schedule(controller, { ...liars, value: true, time: 21 }, { ...liars, value: false, time: 42 });
  const { scenario, commands } = controller.state.document;
  const { state, clock } = await reopen(controller, true);
  expect(state.document).toMatchObject({ scenario, commands, view: { hidesAnswer: true } });
  expect(clock.status.getState()).toMatchObject({ time: 0, playing: false });
});

it.each([4, 2])('keeps a partition of %i among nine agents through a smaller group', async (count) => {
  const controller = await openExample('raft', 1);
  await controller.restart({ agents: 9 }, { time: 1 });
  await controller.send({
    do: 'partition',
    groups: Array.from({ length: 9 }, (_, agent) => Number(agent < count)),
  });
  const { commands } = controller.state.document;
  await controller.setParameter('agents', 3);
  const reader = await reopen(controller);
  await reader.setParameter('agents', 9);
  expect(reader.state.document.commands).toEqual(commands);
});

describe('the reader of a link', () => {
  async function openSent(): Promise<PlaygroundController> {
    const author = await openExample('raft');
    await author.restart({ agents: 7 });
    author.setView({ headline: { text: 'Seven are enough.' } });
    return reopen(author);
  }
  const typedIn = ({ state }: PlaygroundController) => state.document.view.headline?.text;

  it.each([
    ['agents', 9, 7],
    ['protocol.electionTimeoutMax', 0.5, 0.3],
  ])('gets the author’s headline again when %s moves back', async (path, other, sent) => {
    const reader = await openSent();
    await reader.setParameter(path, other);
    expect(typedIn(reader)).toBeUndefined();
    await reader.setParameter(path, sent);
    expect(typedIn(reader)).toBe('Seven are enough.');
  });

  it('does not get it for a run with another action', async () => {
    const reader = await openSent();
    await reader.setParameter('agents', 9);
    await reader.send({ do: 'crash', agent: 1 });
    await reader.setParameter('agents', 7);
    expect(typedIn(reader)).toBeUndefined();
  });

  it('restores the sender’s run, and from there the example', async () => {
    const reader = await openSent();
    await reader.setParameter('agents', 9);
    await restoreExample(reader);
    expect([reader.state.document.scenario.agents, typedIn(reader)]).toEqual([7, 'Seven are enough.']);
    await restoreExample(reader);
    expect([reader.state.document.scenario.agents, typedIn(reader)]).toEqual([5, undefined]);
  });
});

describe('learners that share', () => {
  it('go on sharing the same', async () => {
    const controller = await openExample('shared-q-learning');
    keepRun(controller);
    await chooseModule(controller, 'learner', 'sarsa');
    const { document, report } = controller.state;
    expect(document.scenario.learner).toMatchObject({ id: 'sarsa', shares: 'episode', alpha: 0.5 });
    expect(document.pinned.at(-1)?.scenario.learner).toMatchObject({ id: 'q-learning', shares: 'episode' });
    expect(report).toBeNull();
  });

  it('start to share by a setting where the old module shared by itself', async () => {
    const controller = await openExample('shared-learning');
    await chooseModule(controller, 'learner', 'epsilon-greedy');
    await controller.clock.seek(5);
    expect(controller.state.report?.lines).toEqual(['Adjusted to fit your choice. Sharing = Transitions.']);
    expect(dataOf(controller).metricAt('world.sent', 5)).toBeGreaterThan(0);
  });

  it('get a notice if the new module cannot share', async () => {
    const controller = await openExample('shared-learning');
    await chooseModule(controller, 'learner', 'reinforce');
    expect(controller.state.report?.lines).toContain(
      'This learner cannot share, so each agent now learns alone.',
    );
  });
});

it('names a design that another module leaves with nothing to compare', async () => {
  const controller = await openExample('plumtree');
  const { catalog, document } = controller.state;
  await chooseModule(controller, 'protocol', 'push-sum');
  expect(controller.state.document.pinned).toEqual([]);
  expect(controller.state.report?.lines.join()).toContain(
    `“${runLabels(catalog, document)[1]}” can no longer`,
  );
});

it('refuses a tick in Compare that has waited for another module, which lacks its setting', async () => {
  const controller = await openExample('quorums');
  void chooseModule(controller, 'protocol', 'crdt');
  await expect(toggleRow(controller, { path: 'protocol.ask' }, 'all')).rejects.toThrow('no longer has');
  expect(controller.state.document.comparison).toBeUndefined();
});
