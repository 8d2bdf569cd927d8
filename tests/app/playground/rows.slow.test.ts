/** A design that is built from rows, under the real controller. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { attemptOf } from '../../../src/app/lessons/store/challenge.ts';
import { applyChanges, changesOf } from '../../../src/app/lessons/store/changes.ts';
import { chooseModule, removeModule } from '../../../src/app/playground/controls/store/choosing.ts';
import { openLink } from '../../../src/app/playground/files/store/editing.ts';
import { listModifications } from '../../../src/app/playground/frame/store/restore.ts';
import { PlaygroundController } from '../../../src/app/playground/store/controller.ts';
import { chooseOption } from '../../../src/app/playground/store/rowOptions.ts';
import { teamRows } from '../../../src/content/examples/designATeam.ts';
import { DESIGN_LINK } from '../../../src/document/links/fragment.ts';
import { modulesOf } from '../../../src/document/parameters.ts';
import { headingOf } from '../../../src/document/presentation.ts';
import { stubWorkers } from './inThreadWorkers.ts';
import { catalog, findExample } from './tweaks.ts';

// The store of the user's work listens to the window as soon as it is imported.
vi.hoisted(() => vi.stubGlobal('window', new EventTarget()));
stubWorkers();

const opening = findExample('design-a-team').document;
const communication = teamRows.find(({ id }) => id === 'communication')!;
const hub = communication.options.find(({ label }) => label === 'Hub')!;

async function openDesign(): Promise<PlaygroundController> {
  const controller = new PlaygroundController();
  onTestFinished(() => controller.close());
  await openLink(controller, DESIGN_LINK);
  return controller;
}

function expectWhole({ state: { document } }: PlaygroundController): void {
  expect(headingOf(catalog, document).title).toBe('Design a team');
  expect(document.display).toMatchObject(opening.display!);
  expect(document.view.controls).toEqual(expect.arrayContaining([...opening.view.controls!]));
  expect(document.view.scaling).toMatchObject(opening.view.scaling!);
}

const [population] = catalog.find(({ family }) => family === 'population')!.parts;

it.each([
  ['topology', 'ring'],
  ['protocol', 'flooding'],
  ['population', population.id],
  ['faults', 'slow'],
] as const)('All parameters gives the design the %s %s, and keeps its page', async (family, id) => {
  const controller = await openDesign();
  await chooseModule(controller, family, id);
  expect([controller.state.document.scenario[family]].flat()).toContainEqual(expect.objectContaining({ id }));
  expectWhole(controller);
});

it('removing a fault that has a switch only switches it off', async () => {
  const controller = await openDesign();
  await controller.restart({ 'faults.0.enabled': true });
  const modules = modulesOf(controller.state.catalog, controller.state.document.scenario);
  await removeModule(controller, modules.find(({ path }) => path === 'faults.0')!);
  expect(controller.state.document.scenario.faults).toEqual(opening.scenario.faults);
  expectWhole(controller);
});

it('an option is one change, which a challenge allows only if it offers the row', async () => {
  const controller = await openDesign();
  await chooseOption(controller, communication, hub);
  const { document } = controller.state;
  expect(listModifications(catalog, document)).toEqual(['Communication = Hub']);

  const checked = (controls: string[], run = document) =>
    applyChanges({ controls }, opening, changesOf({ controls }, opening, attemptOf(opening, run))).scenario;
  expect(checked(['communication'])).toEqual(document.scenario);
  expect(checked(['agents'])).toEqual(opening.scenario);
  const slower = { ...document.scenario, protocol: { id: 'broadcast', hubSeconds: 3 } };
  expect(checked(['communication'], { ...document, scenario: slower }).protocol).toEqual(
    opening.scenario.protocol,
  );
});
