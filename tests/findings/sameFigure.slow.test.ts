/** After an edit, the headline is about the runs and the curve that the page shows. */
import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import type { PlaygroundDocument } from '../../src/content/schema/document.ts';
import { followCommands } from '../../src/document/linkedRuns.ts';
import { findChangeTime, hasDefaultSettings, subjectOfHeadline } from '../../src/document/settle.ts';
import type { Command } from '../../src/engine/contract/command.ts';
import { headlineOf } from '../../src/node/generate/headlines.ts';
import { catalog, findExample, tweak } from '../app/playground/tweaks.ts';
import { plotting, readState, withFault } from './states.ts';

function withCommands(id: string, ...commands: Command[]): PlaygroundDocument {
  const { document } = findExample(id);
  return { ...document, commands, pinned: followCommands(catalog, document, commands) };
}

const isShipped = (document: PlaygroundDocument) => hasDefaultSettings(catalog, subjectOfHeadline(document));

describe('the headline', { timeout: 120_000 }, () => {
  it('has the seeds to which an added fault has raised the curve', async () => {
    const document = withFault('larger-tasks', 'hang');
    const { setup, text } = await readState(document);
    expect(setup.sampling.seeds).toBeGreaterThan(findExample('larger-tasks').document.view.scaling!.seeds!);
    expect(await headlineOf(document)).toMatchObject({ text, seeds: setup.sampling.seeds });
  });

  it.each(['small-world-gossip', 'scale-free-gossip'])(
    'of %s is about the measure that was chosen in Scaling',
    async (id) => {
      const document = plotting(id, { measure: 'world.sent' });
      expect(isShipped(document)).toBe(false);
      expect((await headlineOf(document)).text).toMatch(/messages sent/);
    },
  );

  it('does not read an example’s own figure from the runs of another measure', async () => {
    expect((await headlineOf(plotting('q-learning', { measure: 'world.sent' }))).text).toMatch(/this run/);
  });

  it('stays the shipped one if the curve is only drawn otherwise', () => {
    expect(isShipped(plotting('small-world-gossip', { axes: 'log-log', tile: false }))).toBe(true);
  });

  it('is about the run on screen once agents are cut off', async () => {
    const cuts = [5, 6, 7].map((agent): Command => ({ time: 0.1, do: 'isolate', agent }));
    const { text, seeds } = await headlineOf(tweak(withCommands('scale-free-gossip', ...cuts), 'agents', 12));
    expect(seeds).toBe(1);
    expect(text).toMatch(/coverage is 75% with your actions, and 100% without/);
  });

  it('says how far a rumour gets in a divided network, and not how long the run was', async () => {
    const groups = range(100).map((agent) => Math.floor(agent / 50));
    const { text } = await headlineOf(
      withCommands('small-world-gossip', { time: 0, do: 'partition', groups }),
    );
    expect(text).toMatch(/ is 50% with your action, and 100% without\.$/);
  });

  it('does not say that everyone is reached in a drawn network with an island', async () => {
    const { document } = findExample('scale-free-gossip');
    const graph = 'a b\nb c\nc d\nd e\ne f\nf a\ng h';
    const scenario = { ...document.scenario, agents: 8, topology: { id: 'given', graph } };
    expect((await headlineOf({ ...document, scenario })).text).not.toMatch(/everyone/i);
  });

  it.each(['q-learning', 'shared-q-learning'])('of %s is about the run in an edited maze', async (id) => {
    const document = withCommands(id, { time: 0, do: 'place', cell: 17, value: 'wall' });
    const { text, seeds } = await headlineOf(document);
    expect(seeds).toBe(1);
    expect(text).toMatch(/^By the end of this run, .* your action/);
  });
});

describe('a link', () => {
  const liars: Command = { time: 30, do: 'set', path: 'faults.1.enabled', value: true };

  it('opens at the last value that was set in an example', () => {
    const drawing: Command = { time: 42, do: 'set', path: 'environment.drawing', value: 'ff' };
    expect(findChangeTime(withCommands('hidden-picture', liars))).toBe(30);
    expect(findChangeTime(withCommands('hidden-picture', liars, drawing))).toBe(42);
  });

  it('opens as usual after a crash, at a time that it names, and for a script of its own', () => {
    const changed = withCommands('hidden-picture', liars);
    expect(findChangeTime(withCommands('raft', { time: 1, do: 'crash', agent: 0 }))).toBeUndefined();
    expect(findChangeTime({ ...changed, view: { time: 5 } })).toBeUndefined();
    expect(findChangeTime({ ...changed, example: undefined })).toBeUndefined();
  });
});
