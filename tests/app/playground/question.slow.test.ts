import { expect, it, onTestFinished } from 'vitest';
import { runsOf } from '../../../src/document/designs.ts';
import { withLiveValues } from '../../../src/document/parameters.ts';
import { editor } from '../../../src/worker/playground/editor.ts';
import { SessionService } from '../../../src/worker/session/service.ts';
import { scenarioService } from '../../../src/worker/studies/scenarioService.ts';
import { stubBrowser } from '../fakeBrowser.ts';

stubBrowser({ editor: () => editor, scenarios: () => scenarioService, session: () => new SessionService() });
const { sectionOf } = await import('../../../src/app/common/store/route.ts');
const { PlaygroundController } = await import('../../../src/app/playground/store/controller.ts');
const { openLink } = await import('../../../src/app/playground/files/store/editing.ts');

async function open(link: string, options?: Parameters<typeof openLink>[2]) {
  const controller = new PlaygroundController();
  onTestFinished(() => controller.close());
  await openLink(controller, link, options);
  return controller;
}

it.each([
  ['#leader', 'playground'],
  ['#architecture', 'evidence'],
  ['#architecture?view=explore', 'playground'],
  ['#my-task?agents=3&door=mine', 'questions'],
  ['#my-task?agents=3', 'playground'],
  ['#no-such-question', 'questions'],
])('routes %s to %s', (link, section) => expect(sectionOf(link)).toBe(section));

it('sliders move every team, and leave the single agent and the names alone', async () => {
  const controller = await open('storm?agents=4&scale=run');
  const labels = runsOf(controller.state.document).map(({ label }) => label);
  await controller.restart({ agents: 8 });
  await controller.setParameter('faults.0.lastsSeconds', 16);
  const runs = runsOf(controller.state.document);
  expect(runs.map(({ scenario }) => scenario.agents)).toEqual([8, 8, 8, 1]);
  const settings = runs.map(({ scenario, commands }) => withLiveValues(scenario, commands));
  expect(settings.map(({ faults }) => faults?.[0].lastsSeconds)).toEqual([16, 16, 16, 16]);
  expect(runs.map(({ label }) => label)).toEqual(labels);
});

it.each([
  ['leader', { at: 3, side: 'alike', value: 0 }, 'You once guessed Timeout 150–160 ms with 9 servers.'],
  ['how-many', { at: 7, value: 0 }, 'You once guessed 16 agents.'],
  ['more-failures', { at: 4, value: 73 }, 'You once guessed 73% with 33 nodes.'],
  ['leader', { at: 70, value: 0 }, undefined],
])('%s shows the stored guess %j, except in a lesson', async (id, guess, text) => {
  localStorage.setItem('guesses', JSON.stringify({ [id]: guess }));
  expect((await open(id)).state.report?.lines[0]).toBe(text);
  expect((await open(id, {})).state.report).toBeNull();
});
