/** The named cause is held against a full factorial on seeds that the page does not use. */
import { mean, range, sum } from 'd3';
import { describe, expect, it } from 'vitest';
import type { PlaygroundDocument } from '../../src/content/schema/document.ts';
import { encodeLink } from '../../src/document/links/link.ts';
import { loadLink } from '../../src/document/links/load.ts';
import { listCauseRows, readRow } from '../../src/app/playground/why/store/rows.ts';
import { reviseDocument } from '../../src/document/revise.ts';
import { undoChanges } from '../../src/document/changes.ts';
import { findCauses } from '../../src/findings/why/causes.ts';
import { findUndoing } from '../../src/findings/why/remedies.ts';
import { setUpTrials } from '../../src/findings/why/scenarioTrials.ts';
import { countFinished } from '../../src/findings/why/trials.ts';
import { headlineOf, runnerFor } from '../../src/node/generate/headlines.ts';
import { catalog, findExample, tweak } from '../app/playground/tweaks.ts';
import { addFault, flip } from './walks.ts';
import { lineOf, meanOfTrial, openTrials } from './why/open.ts';

const OTHER_SEED = 5001;

/** Each change's Shapley value: its mean effect over every order of making the changes. */
async function runFactorial(document: PlaygroundDocument): Promise<number[]> {
  const { setup, runner } = await openTrials(tweak(document, 'seed', OTHER_SEED));
  const { changes, present, start } = setup;
  const has = (cell: number, i: number) => Boolean(cell & (1 << i));
  const cells = range(2 ** changes.length);
  const results = await Promise.all(
    cells.map(async (cell) => {
      const undone = changes.filter((_, i) => !has(cell, i));
      return meanOfTrial((await setup.run(runner, undoChanges(catalog, [present, start], undone)))!)!;
    }),
  );
  const sizeOf = (cell: number) => sum(changes, (_, i) => Number(has(cell, i)));
  const direction = Math.sign(results.at(-1)! - results[0]);
  return changes.map((_, i) => {
    const effectAmong = (others: number) =>
      mean(
        cells.filter((cell) => !has(cell, i) && sizeOf(cell) === others),
        (cell) => results[cell | (1 << i)] - results[cell],
      );
    return direction * mean(range(changes.length), effectAmong)!;
  });
}

const edit = (id: string, fault: string, values: Record<string, number | boolean>): PlaygroundDocument =>
  Object.entries(values).reduce(
    (document, [path, value]) => tweak(document, path, value),
    addFault(findExample(id).document, fault),
  );

describe.each([
  ['hidden-picture', 'duplication', { agents: 8, 'faults.1.enabled': true }],
  ['erasure-coding', 'reordering', { 'network.loss': 0.3, agents: 15 }],
  ['small-world-gossip', 'duplication', { 'protocol.fanout': 2, agents: 50 }],
  ['majority-vote', 'duplication', { agents: 1 }],
])('%s with the idle fault %s and %j', (id, fault, values) => {
  const document = edit(id, fault, values);

  it('puts first the change that a full factorial does, and never blames the fault', async () => {
    const { setup, runner } = await openTrials(document);
    const causes = (await findCauses(runner, setup))!;
    const effects = await runFactorial(document);
    const first = setup.changes[effects.indexOf(Math.max(...effects))];
    expect(causes.designs[0].changes[0].change).toBe(first);
    const idle = causes.changes.find(({ change }) => change.label.toLowerCase().startsWith(fault));
    expect(idle?.isClear).toBe(false);
  });
});

it('blames crashes for runs that do not finish, although they leave the others as they were', async () => {
  const { setup, runner } = await openTrials(
    addFault(tweak(findExample('talk').document, 'agents', 8), 'crash', {
      betweenSeconds: 2,
      lastsSeconds: 1,
    }),
  );
  const causes = (await findCauses(runner, setup))!.leading;
  expect(causes.basis).toBe('finished');
  expect(countFinished(causes.now)).toBeLessThan(countFinished(causes.before));
  expect(causes.changes[0].change.label).toBe('Crashes');
});

describe('a card with a change beyond its controls', () => {
  const card = tweak(findExample('erasure-coding').document, 'agents', 15);

  it('keeps its cause if the change is mild', async () => {
    const { text } = await headlineOf(card);
    expect(text).toMatch(/^Every hop can lose a packet, so /);
    expect((await headlineOf(tweak(card, 'network.meanSeconds', 0.3))).text).toMatch(
      /^Every hop can lose a packet, so the larger the group/,
    );
  });

  it('keeps its words without the cause if the change moves a curve', async () => {
    const { text } = await headlineOf(tweak(card, 'topology.children', 3));
    expect(text).toMatch(/^The larger the group, the smaller the share that gets a plain message\. /);
  });

  it('does not say that a level line falls', async () => {
    const star = reviseDocument(catalog, card, { ...card.scenario, topology: { id: 'star' } });
    expect((await headlineOf(star)).text).toMatch(/^About 5\d% of a large group get a plain message\. /);
  });

  it('does not hide a collapse behind “worse”', async () => {
    const { text } = await headlineOf(
      tweak(findExample('sequential-task').document, 'architecture.stateLoss', 1),
    );
    expect(text).toMatch(
      /^More agents make the team worse.*\. From 2 agents on, it solves almost nothing\.$/,
    );
  });

  it('gives way to the general sentence if a design has no result, and the line names the cause', async () => {
    const small = tweak(findExample('talk').document, 'agents', 8);
    const lossy = tweak(small, 'network.loss', 0.5);
    expect((await headlineOf(lossy)).text).toMatch(/^At 8 agents, the update does not reach/);
    expect(await lineOf(lossy)).toBe('Fewer runs of Hub have a result with Packet loss 50%');
  });
});

it('names the design that a change has moved, although it is not the first', async () => {
  const { document } = findExample('hot-service');
  expect(
    await lineOf(tweak(tweak(document, 'architecture.machineMemory', 32), 'network.loss', 0.001)),
  ).toMatch(/^Biggest effect on Monolith: Memory/);
});

it('does not call crashes harmless that raise one design’s misses sixfold', async () => {
  expect(await lineOf(addFault(findExample('services').document, 'crash'))).not.toContain('no clear effect');
});

it('ranks longer opinions above a harmless latency, and offers to undo them', async () => {
  const changes = { agents: 18, 'environment.readMinutes': 15, 'network.meanSeconds': 5 };
  const { runner, setup } = await openTrials(
    Object.entries(changes).reduce((one, change) => tweak(one, ...change), findExample('doctors').document),
  );
  const { changes: ranked, designs } = (await findCauses(runner, setup))!;
  expect(ranked.at(-1)?.change.label).toMatch(/^Latency/);
  const undoing = findUndoing(designs[0], setup)!;
  expect(undoing.label).toMatch(/15 min undone$/);
  expect(undoing.scenario).toMatchObject({ agents: 18, environment: setup.start.environment });
});

it('does not give the length of a run as the time to a leader', async () => {
  const lossy = tweak(findExample('raft').document, 'network.loss', 0.9);
  expect((await headlineOf(lossy)).text).toMatch(/At 5 agents, the time without a leader is the whole run\./);
  const { runner, setup } = await openTrials(lossy);
  const causes = (await findCauses(runner, setup))!;
  expect(readRow(listCauseRows(causes, causes.leading, 'Before')[1], setup).value).toBe('whole run');
});

it('measures a typed size anew once the axis has a point there', async () => {
  const { document } = findExample('talk');
  const runner = runnerFor(document);
  const planned = await runner.setUp(tweak(document, 'agents', 17));
  const keyWith = (values: number[]) => setUpTrials({ ...planned, axis: { ...planned.axis, values } })?.key;
  expect(keyWith([8, 16])).not.toBe(keyWith([8, 16, 17]));
});

type Edit = (document: PlaygroundDocument) => PlaygroundDocument;

it.each<[string, Edit[]]>([
  [
    'erasure-coding',
    [
      (one) => tweak(one, 'network.loss', 0.3),
      (one) => addFault(one, 'duplication'),
      (one) => tweak(one, 'agents', 7),
    ],
  ],
  [
    'hidden-picture',
    [
      (one) => flip(one, 'faults.1.enabled'),
      (one) => tweak(one, 'agents', 16),
      (one) => flip(one, 'faults.3.enabled'),
    ],
  ],
])(
  'gives %s the same headline and rows in either order of the changes, and from its link',
  async (id, edits) => {
    async function read(document: PlaygroundDocument) {
      const { runner, setup } = await openTrials(document);
      const causes = (await findCauses(runner, setup))!;
      const rows = causes.designs.flatMap((design) => listCauseRows(causes, design, 'Before'));
      return {
        headline: (await headlineOf(document)).text,
        line: await lineOf(document),
        rows: rows.map((row) => [row.design, row.label, readRow(row, setup)]),
      };
    }
    const [forwards, backwards] = [edits, edits.toReversed()].map((order) =>
      order.reduce((document, edit) => edit(document), findExample(id).document),
    );
    const expected = await read(forwards);
    expect(expected.rows.length).toBe(5 * (1 + forwards.pinned.length));
    expect(await read(backwards)).toEqual(expected);
    expect(await read(loadLink(encodeLink(forwards)).document)).toEqual(expected);
  },
);
