/** Kept runs on a curve and a map, their names, and the choice of another design or system. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { noticeStore } from '../../../src/app/common/store/notices.ts';
import { bringAlong } from '../../../src/app/playground/controls/store/bringAlong.ts';
import { chooseModule } from '../../../src/app/playground/controls/store/choosing.ts';
import { demoDocument } from '../../../src/app/playground/controls/store/demos.ts';
import { revealModule } from '../../../src/app/playground/controls/store/revealing.ts';
import { listRunsOn, placeOnAxis } from '../../../src/app/playground/scaling/draw/curveMarks.ts';
import { PlaygroundController } from '../../../src/app/playground/store/controller.ts';
import { keepRun } from '../../../src/app/playground/store/views.ts';
import { withSettingColumns } from '../../../src/app/views/export/settingColumns.ts';
import { mapTable } from '../../../src/app/views/sweep/draw/table.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { findRunInTheWay } from '../../../src/document/axes.ts';
import { runsOf } from '../../../src/document/designs.ts';
import { listSettingColumns } from '../../../src/document/differingSettings.ts';
import { settingsOf } from '../../../src/document/givenLabels.ts';
import { runLabels } from '../../../src/document/lineup.ts';
import { blankDocument } from '../../../src/document/presentation.ts';
import { reviseDocument } from '../../../src/document/revise.ts';
import { withSettings } from '../../../src/document/rows.ts';
import { locateEdited } from '../../../src/document/selectedRun.ts';
import { simulatedCurves } from '../../../src/findings/curves/reading.ts';
import { planMap, readMap } from '../../../src/findings/map/plan.ts';
import { setUpScaling } from '../../../src/findings/points/planning.ts';
import { scalingStudies } from '../../../src/findings/points/studies.ts';
import { scenarioService } from '../../../src/worker/studies/scenarioService.ts';
import { addFault, keep } from '../../findings/walks.ts';
import { stubWorkers } from './inThreadWorkers.ts';
import { catalog, findExample, tweak } from './tweaks.ts';

stubWorkers();

const ALPHA = 'learner.alpha';
const LIMIT = 'network.bandwidth';

const plan = (document: PlaygroundDocument) =>
  setUpScaling({ ...scenarioService, findTarget: () => 1 }, catalog, document, 10);

const readAll = (document: PlaygroundDocument, path: string) =>
  runsOf(document).map((run) => settingsOf(catalog, run)(path));

async function open(document: PlaygroundDocument) {
  const controller = new PlaygroundController();
  onTestFinished(() => controller.close());
  await controller.open(document, { time: 0 });
  const settle = () => new Promise<void>((resolve) => controller.afterEdits(resolve));
  return { controller, settle };
}

describe('the rows of a map', () => {
  function choose(document: PlaygroundDocument, label: string): PlaygroundDocument {
    const option = document.display?.rows
      ?.flatMap(({ options }) => options)
      .find((one) => one.label === label);
    return reviseDocument(catalog, document, withSettings(document.scenario, option!.set));
  }

  it('give a kept team the reading time too', async () => {
    const kept = keep(choose(findExample('design-a-team').document, 'Gossip'));
    const setup = await plan(choose(choose(kept, 'Orchestrator'), 'Strong'));
    const { path } = setup.chart.parameters.find(({ param }) => /\bread/i.test(param.label))!;
    const { rows, moved } = planMap(setup, path)!;
    expect(rows.settings.length).toBeGreaterThan(3);
    const simulated = moved.map(({ variants }) =>
      variants.map(({ along }) => settingsOf(catalog, { ...along, commands: [] })(path)),
    );
    expect(simulated).toEqual(rows.settings.map((row) => [row[path], row[path]]));
  });

  it('name two teams by their choices, which need no “setup with” in a sentence', async () => {
    const kept = keep(findExample('design-a-team').document);
    const { variants } = await plan(choose(choose(kept, 'Orchestrator'), 'Strong'));
    expect(variants.map(({ label, setup }) => setup ?? label)).toEqual([
      'Orchestrator, strong',
      'Generalists, cheap',
    ]);
  });

  it('measure the commits in a partition for as long as each row’s lasts', async () => {
    const path = 'faults.0.lastsSeconds';
    const { rows, moved } = planMap(await plan(findExample('partition').document), path)!;
    expect(rows.settings.length).toBeGreaterThan(3);
    expect(moved.map((row) => scalingStudies(row).map(({ seconds }) => seconds))).toEqual(
      rows.settings.map((row) => [row[path], row[path]]),
    );
  });

  it('make one design of runs that differ only in their parameter', async () => {
    const setup = await plan(tweak(keep(findExample('gossip').document), LIMIT, 1e6));
    expect(setup.variants).toHaveLength(3);
    expect(planMap(setup, LIMIT)!.setup.variants.map(({ label }) => label)).toEqual(['Gossip', 'Broadcast']);
  });

  it('leave a design level that their parameter defines, and keep the dot from making it a twin', async () => {
    const { document } = findExample('commons');
    const path = 'environment.fee';
    const { setup, moved } = planMap(await plan(document), path)!;
    expect(new Set(moved.map(({ variants }) => settingsOf(catalog, variants[1])(path)))).toEqual(
      new Set([1]),
    );
    expect(setup.variants.map(({ label }) => label)).toEqual([
      'Harm paid by first fleet varied',
      'Pay for the harm',
    ]);
    const inTheWay = (fee: number) =>
      findRunInTheWay(catalog, document, { across: 'agents', values: { agents: 8, [path]: fee } });
    expect([inTheWay(0.5), inTheWay(1)]).toEqual([undefined, 1]);
  });

  it.each([
    ['alone defines a design', {}, [0.5, 1]],
    ['is one of several that differ', { seed: 2 }, [0.5, 0.5]],
  ])('of a saved map agree with a click where their parameter %s', async (_, other, fees) => {
    const path = 'environment.fee';
    const { view, pinned, ...example } = findExample('commons').document;
    const document = {
      ...example,
      pinned: pinned.map((run) => ({ ...run, scenario: { ...run.scenario, ...other } })),
      view: { ...view, scaling: { ...view.scaling, mapBy: { path, from: 0, to: 1, steps: 3, log: false } } },
    };
    const { rows, moved } = planMap(await plan(document), path)!;
    const { variants } = moved[rows.settings.findIndex((row) => row[path] === 0.5)];
    expect(variants.map(({ along }) => settingsOf(catalog, { ...along, commands: [] })(path))).toEqual(fees);
    const { controller } = await open(document);
    await controller.slider.swapTo('agents', document.scenario.agents, { [path]: 0.5 });
    expect(readAll(controller.state.document, path)).toEqual(fees);
  });
});

it('sets a kept run by a click on a cell, in one step of Undo, unless that would make it a twin', async () => {
  const small = tweak(findExample('gossip').document, 'agents', 8);
  const { controller, settle } = await open(small);
  keepRun(controller);
  await controller.restart({ 'protocol.periodSeconds': 0.2 });
  keepRun(controller);
  await controller.restart({ [LIMIT]: 1e5 });
  const before = controller.state.document;
  await controller.slider.swapTo('agents', 16, { [LIMIT]: 1e6 });
  expect(readAll(controller.state.document, 'agents')).toEqual([16, 16, 16, 16]);
  expect(readAll(controller.state.document, LIMIT)).toEqual([1e6, 1e6, 1e6, 20_000]);
  controller.moveInHistory('undo');
  await settle();
  for (const path of ['agents', LIMIT])
    expect(readAll(controller.state.document, path)).toEqual(readAll(before, path));
});

describe('two SARSA runs beside Q-learning', () => {
  const first = keep(findExample('q-learning').document);
  const learner = { ...first.scenario.learner, id: 'sarsa' };
  const sarsa = reviseDocument(catalog, first, { ...first.scenario, learner });
  const scaling = { ...sarsa.view.scaling, against: ALPHA };
  const document = tweak(keep({ ...sarsa, view: { ...sarsa.view, scaling } }), ALPHA, 0.3);
  const [, alpha] = readAll(document, ALPHA);

  it('are named by their module first', () => {
    expect(runLabels(catalog, document)).toEqual([
      'SARSA, learning rate α 0.3',
      `Q-learning, learning rate α ${String(alpha)}`,
      `SARSA, learning rate α ${String(alpha)}`,
    ]);
    const larger = { ...document, scenario: { ...document.scenario, agents: 4 } };
    expect(runLabels(catalog, larger).map((label) => label.split(/,| \+/)[0])).toEqual([
      'SARSA',
      'Q-learning',
      'SARSA',
    ]);
  });

  it('are labelled points on one line, which the axis does not name', async () => {
    const setup = await plan(document);
    expect(setup.variants.map(({ label }) => label)).toEqual(['SARSA', 'Q-learning']);
    const [line] = simulatedCurves(
      setup,
      setup.variants.map(() => ({ samples: [], progress: 0 })),
    );
    expect(listRunsOn(setup, line).map(({ label, variant }) => [label, placeOnAxis(setup, variant)])).toEqual(
      [
        ['SARSA', 0.3],
        [`SARSA, learning rate α ${String(alpha)}`, alpha],
      ],
    );
  });

  it('have a column in a CSV for each setting that differs', () => {
    expect(listSettingColumns(catalog, addFault(document, 'crash'), [])).toEqual([
      { heading: 'Learner', cells: ['SARSA', 'Q-learning', 'SARSA'] },
      { heading: 'Crashes', cells: ['on', 'off', 'off'] },
      { heading: 'Learning rate α', cells: [0.3, alpha, alpha] },
    ]);
  });

  it('have none in a map’s CSV for what its axes vary', async () => {
    const map = planMap(await plan(document), 'learner.epsilon')!;
    const results = map.studies.map(({ vary }) => ({
      samples: [{ at: Number(vary[ALPHA][0]), outcomes: [1, 2], means: {} }],
      progress: 1,
    }));
    const { headers, rows } = await withSettingColumns(mapTable(readMap(map, results as never)), (varied) =>
      Promise.resolve(listSettingColumns(catalog, document, varied)),
    );
    expect(headers.slice(-2)).toEqual(['Rank', 'Learner']);
    expect(rows.slice(0, 2).map((row) => [row[2], row.at(-1)])).toEqual([
      ['SARSA', 'SARSA'],
      ['Q-learning', 'Q-learning'],
    ]);
  });
});

it.each([
  ['microservices', 'architecture'],
  ['gossip', 'protocol'],
] as const)(
  'selects the rival in %s when its module is chosen, and the first design again',
  async (id, family) => {
    const document = tweak(findExample(id).document, 'agents', 6);
    const { controller } = await open(document);
    const [own, rival] = readAll(document, `${family}.id`).map(String);
    await chooseModule(controller, family, rival);
    expect(locateEdited(controller.state.document)).toBe(1);
    await chooseModule(controller, family, own, 1);
    expect(locateEdited(controller.state.document)).toBe(0);
    expect(controller.state.document.example).toBe(id);
    expect(readAll(controller.state.document, `${family}.id`)).toEqual([own, rival]);
  },
);

describe('another system', () => {
  const topology = { id: 'given', graph: '0 1\n1 2\n2 3\n3 0\n0 2\n1 3' };
  const scenario = { ...blankDocument.scenario, agents: 4, topology, faults: [{ id: 'loss' }] };
  const drawn = { ...blankDocument, scenario };

  it('is offered the drawn network and the faults', async () => {
    const { controller, settle } = await open(drawn);
    await revealModule(controller, 'protocol.raft', null);
    const [offer] = noticeStore.getState().notices;
    expect(offer.text).toBe('This system can also run with your network and faults.');
    offer.action?.run();
    await settle();
    const { scenario: raft } = controller.state.document;
    expect(raft).toMatchObject({ agents: 4, topology, protocol: { id: 'raft' } });
    expect(raft.faults).toContainEqual({ id: 'loss' });
    await controller.open(blankDocument);
    expect(noticeStore.getState().notices).toEqual([]);
  });

  it('is offered neither what cannot act in it, nor an example’s own fault', () => {
    const workflow = demoDocument(catalog, 'environment', 'workflow').scenario;
    expect(bringAlong(catalog, drawn, workflow).brought).not.toContain('network');
    const raft = demoDocument(catalog, 'protocol', 'raft').scenario;
    expect(bringAlong(catalog, findExample('partition').document, raft).brought).toEqual([]);
  });
});
