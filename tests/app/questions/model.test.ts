import { expect, it, onTestFinished, vi } from 'vitest';
import { SessionService } from '../../../src/worker/session/service.ts';
import { scenarioService } from '../../../src/worker/studies/scenarioService.ts';
import { settle, stubBrowser } from '../fakeBrowser.ts';

stubBrowser({ scenarios: () => scenarioService, session: () => new SessionService() });
vi.stubGlobal('fetch', () => Promise.reject(new Error('Offline.')));
const { askAt, storedGuess, storeGuess } = await import('../../../src/app/questions/store/guesses.ts');
const { planMitigations } = await import('../../../src/app/questions/store/mitigations.ts');
const { applicableGuess, linkOf } = await import('../../../src/app/questions/store/model.ts');
const { openLink } = await import('../../../src/app/questions/store/openLink.ts');
const { RunSync } = await import('../../../src/app/questions/store/runSync.ts');

const crash = { do: 'crash', agent: 1, time: 1 } as const;
const heal = { do: 'heal', time: 3 } as const;

async function openGossip() {
  const model = await openLink('gossip?side=gossip');
  model.select({ at: 8 });
  return model;
}

it('shows a stored guess only with the answer, and only while the question is as it was asked', async () => {
  const { state } = await openLink('gossip');
  const { question } = state;
  const guess = { at: 7, value: 3 };
  storeGuess(question, { ...guess, at: 8 });
  expect(storedGuess(question)).toBeNull();
  storeGuess(question, guess);
  expect((await openLink('gossip')).state).toMatchObject({ isRevealed: false, guess: null });
  expect(linkOf(state)).toBe('gossip');
  expect(askAt(question, 8).guess.at).toBe(8);
  expect(askAt({ ...question, headline: 'trend' }, 8).guess.at).toBe(question.guess.at);
  const model = await openGossip();
  expect(applicableGuess(model.state)).toEqual(guess);
  model.setParameter('lost', 0.05);
  expect(applicableGuess(model.state)).toBeNull();
  await expect(openLink('unknown')).rejects.toThrow('There is no question “unknown”');
});

it('keeps valid changes and names the others, in an edit and in a link', async () => {
  const model = await openGossip();
  const [valid, invalid] = [{ 'environment.bytes': 500 }, { 'network.meanSeconds': -1 }];
  await model.editChanges(() => valid);
  await model.editChanges((changes) => ({ ...changes, ...invalid }));
  const linked = await openLink(
    linkOf({ ...model.state, setting: { ...model.state.setting, changes: { ...valid, ...invalid } } }),
  );
  for (const { state } of [model, linked]) {
    expect(state.setting.changes).toEqual(valid);
    expect(state.setting.at).toBe(8);
    expect(state.notice).toContain('network.meanSeconds');
  }
});

it('undoes the latest action, and takes those on agents to another design but not to another size', async () => {
  const model = await openGossip();
  const designActions = [{ design: 'tell', command: crash }];
  model.update({ commands: [crash, heal], designActions });
  model.select({ at: 8 });
  model.undoAction();
  expect(model.state).toMatchObject({ commands: [crash], designActions });
  model.undoAction();
  expect(model.state).toMatchObject({ commands: [crash], designActions: [] });
  model.update({ commands: [crash, heal] });
  model.select({ design: 'tell' });
  expect(model.state.commands).toEqual([crash]);
  model.select({ at: 16 });
  expect(model.state.commands).toEqual([]);
});

it('compares the other designs and the unused mitigations with the current design', async () => {
  const { question, setting } = (await openGossip()).state;
  const { alternatives, costs } = await planMitigations(question, setting);
  const ids = alternatives.map(({ id }) => id);
  expect(ids.slice(0, 3)).toEqual(['current', 'design tell', 'design receipts']);
  expect(['checksum', 'repeat'].filter((id) => ids.includes(id))).toEqual(['checksum']);
  expect(costs.map(({ id }) => id)).toEqual(['world.sent', 'world.bytes']);
});

it('keeps a question and its run in step', async () => {
  const model = await openGossip();
  const { playground } = model;
  const sync = new RunSync(model);
  onTestFinished(() => sync.close());

  async function waitForNewRun() {
    const { session } = playground.state;
    await vi.waitUntil(() => playground.state.session !== session, { interval: 1, timeout: 30_000 });
    await settle();
    return playground.state;
  }

  onTestFinished(sync.show('all'));
  const { session, document } = await waitForNewRun();
  expect(document.pinned).toHaveLength(2);
  await playground.clock.seek(0.125);
  await playground.send({ do: 'crash', agent: 1 });
  playground.setView({ charts: ['world.sent'], logScale: true });
  await settle();
  expect(model.state).toMatchObject({
    commands: [{ ...crash, time: 0.125 }],
    designActions: [],
    metric: 'world.sent',
  });
  expect(playground.state.session).toBe(session);

  model.select({ design: 'tell' });
  expect((await waitForNewRun()).document).toMatchObject({
    scenario: { protocol: { id: 'broadcast' } },
    view: { logScale: true },
  });
  expect(playground.clock.time).toBe(0.125);

  model.update({ commands: [{ do: 'set', time: 1, path: 'network.loss', value: -1 }] });
  await waitForNewRun();
  expect(model.state).toMatchObject({ commands: [], notice: expect.stringContaining('were removed') });
});
