import { expose } from 'comlink';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { PlaygroundController } from '../../../src/app/playground/store/controller.ts';
import { blankDocument } from '../../../src/app/playground/store/presentation.ts';
import { SessionService } from '../../../src/worker/session/service.ts';
import { gossip, raft } from '../session/helpers.ts';

/** Stands in for `new Worker`, with the real service in this thread. */
function serveSessions(): MessagePort {
  const { port1, port2 } = new MessageChannel();
  expose(new SessionService(), port1);
  return port2;
}

beforeAll(() => {
  vi.stubGlobal('Worker', serveSessions);
  vi.stubGlobal('location', new URL(import.meta.url));
  // With reduced motion, runs open paused.
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
});
afterAll(() => vi.unstubAllGlobals());

const crash = { do: 'crash', agent: 4 } as const;

/** Raft beside a linked run with another seed, paused at 2 s. */
async function openRaft(): Promise<PlaygroundController> {
  const controller = new PlaygroundController();
  onTestFinished(() => controller.close());
  const pinned = [{ scenario: { ...raft, seed: 6 }, commands: [], linked: true }];
  await controller.open({ ...blankDocument, scenario: raft, pinned });
  await controller.clock.seek(2);
  return controller;
}

describe('an action that the worker has yet to accept', () => {
  it('survives restarts at its own time, until Reset', async () => {
    const controller = await openRaft();
    await Promise.all([
      controller.send(crash),
      controller.clock.seek(1),
      controller.setParameter('agents', 7),
      controller.setParameter('agents', 9),
    ]);
    const run = { scenario: { agents: 9 }, commands: [{ ...crash, time: 2 }] };
    expect(controller.state).toMatchObject({ document: { ...run, pinned: [run] }, report: null });
    await controller.reset();
    expect(controller.state.document.commands).toEqual([]);
  });

  it('is carried once, like an accepted action of the same edit', async () => {
    const controller = await openRaft();
    const sent = controller.sendAll([crash, { ...crash, agent: 3 }]);
    await new Promise<void>((resolve) =>
      controller.waitWhile(
        ({ document }) => document.commands.length === 0,
        () => setImmediate(resolve),
      ),
    );
    await Promise.all([sent, controller.setParameter('agents', 7)]);
    expect(controller.state.document.commands).toMatchObject([{ agent: 4 }, { agent: 3 }]);
  });

  it('gets a notice if it no longer applies', async () => {
    const controller = await openRaft();
    await Promise.all([controller.send(crash), controller.setParameter('agents', 3)]);
    expect(controller.state.report?.lines).toEqual([expect.stringContaining('One action no longer applies')]);
  });
});

describe('an action during a restart', () => {
  it('goes to the last of the new runs', async () => {
    const controller = await openRaft();
    await Promise.all([
      controller.setParameter('agents', 7),
      controller.send(crash),
      controller.setParameter('agents', 9),
    ]);
    expect(controller.state.document).toMatchObject({
      scenario: { agents: 9 },
      commands: [{ ...crash, time: 0 }],
    });
  });

  it('goes to the current run if the restart is refused', async () => {
    const controller = await openRaft();
    await Promise.all([
      expect(controller.setParameter('agents', -1)).rejects.toThrow('agents'),
      controller.send(crash),
    ]);
    expect(controller.state.document.commands).toEqual([{ ...crash, time: 2 }]);
  });

  it('is refused if it names a message of the outgoing run', async () => {
    const controller = await openRaft();
    void controller.setParameter('agents', 7);
    await expect(controller.send({ do: 'drop', message: 0 })).rejects.toThrow('the run has changed');
  });

  it('is refused if another document opens', async () => {
    const controller = await openRaft();
    void controller.open({ ...blankDocument, scenario: gossip });
    await expect(controller.send(crash)).rejects.toThrow('the run has changed');
    expect(controller.state.document.commands).toEqual([]);
  });
});
