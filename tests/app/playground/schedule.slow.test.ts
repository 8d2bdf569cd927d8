import { describe, expect, it } from 'vitest';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadLink } from '../../../src/document/links/load.ts';
import { resizeCommands } from '../../../src/document/resizing.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import type { Choice } from '../../../src/engine/contract/scenario.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { record } from '../../../src/engine/open.ts';
import { carryCommands } from '../../../src/document/carriedCommands.ts';
import {
  addCommands,
  moveItems,
  removeItems,
  type ScheduleEdit,
  setDuration,
} from '../../../src/app/playground/playback/schedule/store/edits.ts';
import {
  closingCommand,
  readSchedule,
  type ScheduledItem,
} from '../../../src/app/playground/playback/schedule/store/items.ts';
import { LiveSession } from '../../../src/app/session/liveSession.ts';
import { murmuration } from '../../helpers/command.ts';
import { connect, drive, gossip, raft } from '../session/helpers.ts';

const catalog = describeCatalog();
const documentOf = (commands: Command[], faults: Choice[] = []): PlaygroundDocument => ({
  scenario: { ...raft, faults },
  commands,
  pinned: [],
  view: {},
});
const scheduleOf = (document: PlaygroundDocument) =>
  readSchedule(catalog, document, 10, (agent) => `Agent ${agent}`);
const summarize = (document: PlaygroundDocument) =>
  scheduleOf(document).items.map(({ label, time, end }) => [label, time, end]);
const edit = (
  document: PlaygroundDocument,
  create: (items: ScheduledItem[]) => ScheduleEdit,
): PlaygroundDocument => create(scheduleOf(document).items)(catalog, document);

const crash: Command = { time: 1, do: 'crash', agent: 2 };
const restart: Command = { time: 3, do: 'restart', agent: 2 };
const timeOut: Command = { time: 2, do: 'act', agent: 1, action: 'time-out' };
const once = { law: 'once', atSeconds: 2, lastsSeconds: 1 };

describe('the schedule', () => {
  it('pairs a command with the one that ends it', () => {
    const cut: Command = { time: 4, do: 'cut', from: 0, to: 1 };
    expect(summarize(documentOf([crash, timeOut, restart, cut, { time: 5, do: 'heal' }]))).toEqual([
      ['Agent 2 crashes', 1, 3],
      ['Agent 1 times out', 2, undefined],
      ['Link Agent 0 – Agent 1 is cut', 4, 5],
      ['Network heals', 5, undefined],
    ]);
  });

  it('ends a partition where the next one starts', () => {
    const split = (time: number): Command => ({ time, do: 'partition', groups: [0, 0, 1, 1, 1] });
    expect(scheduleOf(documentOf([split(1), split(2)])).items.map(({ end }) => end)).toEqual([2, Infinity]);
  });

  const set = (time: number, key: string, value: number | boolean): Command => ({
    time,
    do: 'set',
    path: `faults.0.${key}`,
    value,
  });
  const regular = { law: 'regular', atSeconds: 1, betweenSeconds: 2, lastsSeconds: 0.5 };
  it.each<[Choice, Command[]]>([
    [{ id: 'crash', ...once }, []],
    [{ id: 'crash', ...regular, untilSeconds: 7.25 }, []],
    [{ id: 'crash', ...regular, each: true, betweenSeconds: 20 }, []],
    [{ id: 'partition', ...regular }, []],
    [{ id: 'partition', ...regular }, [{ time: 4, do: 'set', path: 'faults.0.betweenSeconds', value: 3 }]],
    [{ id: 'crash', ...once }, [set(2.5, 'lastsSeconds', 4)]],
    [{ id: 'crash', ...once, lastsSeconds: 6 }, [set(5, 'lastsSeconds', 1)]],
    [{ id: 'crash', ...once, lastsSeconds: 6 }, [set(3, 'enabled', false), set(4, 'enabled', true)]],
    [{ id: 'crash', ...regular }, [set(1.25, 'untilSeconds', 1), set(5.5, 'untilSeconds', 0)]],
    [{ id: 'partition', ...regular, enabled: false }, [set(3.75, 'enabled', true)]],
  ])('predicts when a fault starts and ends: %j', (fault, commands) => {
    const document = documentOf(commands, [fault]);
    const predicted = scheduleOf(document).items.flatMap((item) => (item.fault ? [item.time, item.end] : []));
    const notes = record({ ...gossip, agents: 5, faults: [fault] }, commands, 10.25).notes;
    const happened = notes.filter(({ kind }) => ['crash', 'restart', 'partition', 'heal'].includes(kind));
    expect(predicted).toEqual(happened.map(({ time }) => time));
  });

  it('does not predict random faults', () => {
    const faults = [{ id: 'crash' }, { id: 'partition', ...once, withinSeconds: 1 }, { id: 'byzantine' }];
    expect(scheduleOf(documentOf([], faults))).toEqual({
      items: [],
      randomFaults: ['Crashes', 'Network partition'],
    });
  });
});

describe('overlapping effects', () => {
  const lasting = (command: Command, time: number, end: number): Command[] => {
    const started = { ...command, time };
    return end < Infinity ? [started, closingCommand(started, end)!] : [started];
  };
  const scheduled = (commands: Command[], faults: Choice[] = []) =>
    addCommands(commands)(catalog, documentOf([], faults));
  const listRestarts = ({ scenario, commands }: PlaygroundDocument) =>
    record(scenario, commands, 8).notes.flatMap(({ kind, time }) => (kind === 'restart' ? time : []));
  const periodsOf = (document: PlaygroundDocument) => summarize(document).map(([, ...period]) => period);

  it.each([
    [[1, Infinity], [2, 3], []],
    [[1, 3], [2, Infinity], []],
    [[1, Infinity], [1, 3], []],
    [[1, 4], [2, 6], [6]],
    [[1, 6], [2, 4], [6]],
  ])('keep an agent down while a crash for %j or for %j lasts', ([a, b], [c, d], restarts) => {
    const document = scheduled([...lasting(crash, a, b), ...lasting(crash, c, d)]);
    expect(listRestarts(document)).toEqual(restarts);
    expect(periodsOf(document)).toEqual([
      [a, b],
      [c, d],
    ]);
  });

  it('stay apart when one is moved, and for the receiver of a link', () => {
    const both = scheduled([crash, ...lasting(crash, 2, 3)]);
    const moved = loadLink(encodeLink(edit(both, (items) => moveItems([items[1]], 0.7)))).document;
    expect(periodsOf(moved)).toEqual([
      [1, Infinity],
      [2.7, 3.7],
    ]);
    expect(listRestarts(moved)).toEqual([]);
  });

  it('all end with Recover', () => {
    const document = scheduled([crash, ...lasting(crash, 2, Infinity), restart]);
    expect(listRestarts(document)).toEqual([3]);
    expect(periodsOf(document)).toEqual([
      [1, 3],
      [2, 3],
      [3, undefined],
    ]);
    for (const removed of [0, 1])
      expect(listRestarts(edit(document, (items) => removeItems([items[removed]])))).toEqual([3]);
  });

  it('keep their scheduled end after an early Recover', () => {
    const document = scheduled([...lasting(crash, 1, 5), restart]);
    expect(listRestarts(edit(document, ([item]) => moveItems([item], 3)))).toEqual([8]);
    expect(edit(document, ([item]) => removeItems([item])).commands).toEqual([restart]);
  });

  it('of two kinds that begin at one instant each keep their own end, also in a link', () => {
    const slow: Command = { time: 1, do: 'slow', agent: 2, value: 4 };
    const both = scheduled([...lasting({ ...crash, do: 'isolate' }, 1, 3), slow]);
    const { document } = loadLink(encodeLink(both));
    expect(periodsOf(document)).toEqual([
      [1, 3],
      [1, Infinity],
    ]);
    const live = drive(raft, document.commands);
    live.seek(4);
    expect(live.session.world.links.agentFactors.get(2)).toBe(4);
  });

  it('end a crash of the leader in a group that lacks its number', () => {
    const document = scheduled(lasting({ ...crash, agent: 4, role: 'leader' }, 1, 3));
    const commands = resizeCommands(document, 3);
    expect(listRestarts({ ...document, scenario: { ...raft, agents: 3 }, commands })).toEqual([3]);
  });

  it('that begin alike are removed one by one in a linked run too', () => {
    const both = scheduled([crash, ...lasting(crash, 1, 3)]);
    const linked = { ...both, pinned: [{ scenario: raft, commands: both.commands, linked: true }] };
    const { commands, pinned } = edit(linked, (items) => removeItems([items[1]]));
    expect([commands, pinned[0].commands]).toEqual([[crash], [crash]]);
  });

  it.each([
    [[1, 3], 4, [6]],
    [[3, 4], 3, [5]],
    [[2.5, Infinity], 1, []],
  ])(
    'of a crash for %j and a fault from 2 s for %d s end with the later one',
    ([from, to], lastsSeconds, restarts) => {
      const fault = { id: 'crash', ...once, lastsSeconds, who: 'named', named: '2' };
      expect(listRestarts(scheduled(lasting(crash, from, to), [fault]))).toEqual(restarts);
    },
  );

  it('leave the links as the one that goes on has made them, also after a rewind', () => {
    const disruptions: Command[] = [
      { time: 0, do: 'isolate', agent: 2 },
      { time: 0, do: 'slow', agent: 2, value: 4 },
      { time: 0, do: 'slow', agent: 2, value: 8 },
      { time: 0, do: 'cut', from: 0, to: 1 },
      { time: 0, do: 'partition', groups: [0, 0, 1, 1, 1] },
      { time: 0, do: 'partition', groups: [0, 1, 1, 1, 1] },
    ];
    const linksAfter = (commands: Command[]) => {
      const live = drive(raft, commands);
      for (const time of [0.4, 0.25, 0.4]) live.seek(time);
      return live.session.world.links.save();
    };
    for (const endless of disruptions) {
      const first = lasting(endless, 0.1, Infinity);
      for (const short of disruptions)
        expect(linksAfter([...first, ...lasting(short, 0.2, 0.3)])).toEqual(linksAfter(first));
    }
  });
});

describe('an edit', () => {
  it('keeps the duration of what it moves, and stops at time 0', () => {
    const moved = edit(documentOf([crash, restart], [{ id: 'partition', ...once }]), (items) =>
      moveItems(items, -5),
    );
    expect(summarize(moved)).toEqual([
      ['Agent 2 crashes', 0, 2],
      ['Network partition', 1, 2],
    ]);
  });

  it('sets and removes a duration', () => {
    const bounded = edit(documentOf([crash]), ([item]) => setDuration(item, 2));
    expect(bounded.commands).toEqual([crash, { ...restart, since: 1, ends: 'crash' }]);
    expect(edit(bounded, ([item]) => setDuration(item, 0)).commands).toEqual([crash]);
  });

  it('renumbers the live changes of the faults that remain', () => {
    const change = (index: number): Command => ({
      time: 5 + index,
      do: 'set',
      path: `faults.${index}.lastsSeconds`,
      value: 2,
    });
    const document = documentOf([change(0), change(1)], [{ id: 'partition', ...once }, { id: 'crash' }]);
    expect(edit(document, ([item]) => removeItems([item]))).toMatchObject({
      scenario: { faults: [{ id: 'crash' }] },
      commands: [{ time: 6, path: 'faults.0.lastsSeconds' }],
    });
  });

  it('reaches a linked run only where it applies', () => {
    const pinned = [
      { scenario: { ...raft, seed: 6 }, commands: [crash], linked: true },
      { scenario: { ...raft, protocol: { id: 'crdt' } }, commands: [], linked: true },
    ];
    const moved = edit({ ...documentOf([crash]), pinned }, (items) => moveItems(items, 4));
    const added = edit(moved, () => addCommands([timeOut]));
    expect(added.pinned.map(({ commands }) => commands)).toEqual([[timeOut, { ...crash, time: 5 }], []]);
  });

  it('gives the same run in the page and, through the link, on the command line', async () => {
    const added = edit(documentOf([], [{ id: 'partition', ...once }]), () =>
      addCommands([crash, timeOut, restart]),
    );
    const document = edit(added, (items) => moveItems(items, -0.75));
    const countSent = ({ scenario, commands }: PlaygroundDocument): number => {
      const live = drive(scenario, commands);
      live.seek(4);
      return live.session.world.transport.sent;
    };
    const { out } = await murmuration(
      'run',
      `https://example.org/#${encodeLink(document)}`,
      '--seconds',
      '4',
      '--json',
    );
    expect(JSON.parse(out).measures['world.sent']).toBe(countSent(document));
    expect(countSent(document)).not.toBe(countSent(added));
  });
});

it('a restart keeps the commands that are still valid', async () => {
  const applied: Command = { time: 0.5, do: 'set', path: 'network.loss', value: 0.1 };
  const later: Command = { ...applied, time: 4 };
  const scenario = { ...raft, agents: 2 };
  const commands = carryCommands(documentOf([applied, crash, timeOut, restart, later]), scenario, 2);
  const session = await LiveSession.open(connect(), { scenario, commands }, { skipsInvalidCommands: true });
  expect(session.data.commands).toEqual([timeOut, later]);
  session.close();
});
