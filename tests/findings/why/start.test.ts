import { describe, expect, it } from 'vitest';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { findShipped } from '../../../src/document/links/exampleLink.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadJson, loadLink, loadText } from '../../../src/document/links/load.ts';
import { documentToJson, encodeFile } from '../../../src/document/links/savedFile.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { scenarioDifferences } from '../../../src/document/differences.ts';
import { withLiveValues } from '../../../src/document/parameters.ts';
import { blankDocument } from '../../../src/document/presentation.ts';
import { reviseDocument } from '../../../src/document/revise.ts';
import { settle } from '../../../src/document/settle.ts';
import { asGivenStart, keepStart, startOf } from '../../../src/document/start.ts';
import { catalog } from '../../../src/node/generate/demos.ts';

const gossip = findShipped('playground?example=gossip')!;
const loss: Command = { time: 2, do: 'set', path: 'network.loss', value: 0.3 };

const change = (document: PlaygroundDocument, fields: Partial<Scenario>): PlaygroundDocument =>
  reviseDocument(catalog, document, { ...document.scenario, ...fields }, document.commands);

const keepRun = (document: PlaygroundDocument): PlaygroundDocument => ({
  ...document,
  pinned: [...document.pinned, { scenario: document.scenario, commands: document.commands }],
});

function changedPaths(document: PlaygroundDocument): string[] {
  const present = withLiveValues(document.scenario, document.commands);
  return scenarioDifferences(catalog, present, startOf(catalog, document)).map(({ path }) => path);
}

describe('the start', () => {
  it('of a new scenario outlasts several changes, a link and a file', () => {
    const changed = change(change(blankDocument, { agents: 30 }), { topology: { id: 'ring' } });
    for (const one of [
      changed,
      loadLink(encodeLink(changed)).document,
      loadText(encodeFile(changed), 'a').document,
    ])
      expect(startOf(catalog, one)).toEqual(blankDocument.scenario);
    expect(loadLink(encodeLink(changed)).notices).toEqual([]);
  });

  it('is not written while an example or the document itself gives it', () => {
    const changedBack = change(change(blankDocument, { agents: 30 }), {
      agents: blankDocument.scenario.agents,
    });
    for (const one of [change(gossip, { agents: 30 }), changedBack, change(blankDocument, { seed: 9 })])
      expect(documentToJson(one).start).toBeUndefined();
  });

  it('outlasts a value that was set during the run and then folded in', () => {
    const live = keepStart(catalog, blankDocument, { ...blankDocument, commands: [loss] });
    expect(changedPaths(settle(live))).toEqual(['network.loss']);
  });

  it('outlasts its example', () => {
    const changed = change(change(gossip, { agents: 30 }), { protocol: { id: 'flooding' } });
    expect(changed.example).toBeUndefined();
    expect(startOf(catalog, changed)).toEqual(gossip.scenario);
  });

  it.each<Partial<Scenario>>([
    { protocol: { id: 'push-sum' } },
    { protocol: { id: 'raft' }, environment: { id: 'records' } },
  ])('takes in a change of the goal, %j, and the other changes stay', (fields) => {
    const changed = change(change(blankDocument, { faults: [{ id: 'crash' }] }), fields);
    expect(changedPaths(changed)).toEqual(['faults.0']);
    expect(changedPaths(loadLink(encodeLink(changed)).document)).toEqual(['faults.0']);
  });

  it('is the run that was kept last', () => {
    const kept = keepRun(change(blankDocument, { agents: 30 }));
    expect(changedPaths(change(kept, { topology: { id: 'ring' } }))).toEqual(['topology']);
  });

  it('of a lesson’s step has all that its author changed, kept or scheduled', () => {
    const written = change(keepRun(gossip), { faults: [{ id: 'crash' }] });
    const step = asGivenStart({ ...written, commands: [loss] });
    for (const until of [1, 3]) expect(changedPaths(settle(step, until))).toEqual([]);
    const changed = change(step, { agents: 30 });
    expect(changedPaths(changed)).toEqual(['agents']);
    expect(changedPaths(keepRun(changed))).toEqual([]);
  });

  it.each([
    [3, /^Ignored start: 3; expected an object/],
    [{ scenario: { ...blankDocument.scenario, agents: -1 } }, /^Ignored start: agents: -1/],
    [
      { scenario: blankDocument.scenario, commands: [{ ...loss, value: 7 }] },
      /^Ignored start: network.loss: 7/,
    ],
  ])('is ignored with a notice if it is invalid: %j', (start, notice) => {
    const { document, notices } = loadJson({ ...documentToJson(blankDocument), pinned: [], start });
    expect(document.start).toBeUndefined();
    expect(notices).toEqual([expect.stringMatching(notice)]);
  });
});
