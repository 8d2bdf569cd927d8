import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { loadJson, loadLink } from '../../../src/document/links/load.ts';
import { documentToJson } from '../../../src/document/links/savedFile.ts';
import { questionIds } from '../../../src/content/questions/ids.ts';
import { questions } from '../../../src/content/questions/index.ts';
import { defaultSetting, presetSettings, withValue } from '../../../src/content/questions/setting.ts';
import { SessionService } from '../../../src/worker/session/service.ts';
import { scenarioService } from '../../../src/worker/studies/scenarioService.ts';
import { stubBrowser } from '../fakeBrowser.ts';

stubBrowser({
  scenarios: () => ({ ...scenarioService, duration: () => 10 }),
  session: () => new SessionService(),
});
vi.stubGlobal('fetch', () => Promise.reject(new Error('Offline.')));
const { catalog } = await import('./tweaks.ts');
const { sectionOf } = await import('../../../src/app/common/store/route.ts');
const { PlaygroundController } = await import('../../../src/app/playground/store/controller.ts');
const { openLink } = await import('../../../src/app/playground/files/store/editing.ts');
const { changeSetting, questionDocument, revealAnswer } = await import(
  '../../../src/app/playground/question/store/document.ts'
);
const { readQuestion } = await import('../../../src/app/playground/question/store/experiment.ts');
const { listKeptRuns } = await import('../../../src/app/playground/question/store/keptRuns.ts');
const { keepRun } = await import('../../../src/app/playground/store/views.ts');
const { findGuess, isAsAsked, rememberGuess } = await import(
  '../../../src/app/playground/question/store/guesses.ts'
);

const gossip = questions.find(({ id }) => id === 'gossip') ?? expect.unreachable();

async function open(link: string, options?: Parameters<typeof openLink>[2]) {
  const controller = new PlaygroundController();
  onTestFinished(() => controller.close());
  await openLink(controller, link, options);
  return {
    controller,
    runs: () => [controller.state.document, ...controller.state.document.pinned],
    read: () => readQuestion(catalog, controller.state.document),
    settled: () => controller.edit(() => {}),
  };
}

it('lists every question’s id for routing', () => {
  expect(questionIds).toEqual(questions.map(({ id }) => id));
});

it.each([
  ['#leader', 'playground'],
  ['#architecture', 'evidence'],
  ['#architecture?view=explore', 'playground'],
  ['#my-task?agents=3&door=mine', 'questions'],
  ['#my-task?agents=3', 'playground'],
  ['#no-such-question', 'questions'],
])('routes %s to %s', (link, section) => expect(sectionOf(link)).toBe(section));

it.each(questions)('the document of $id has the runs of its study, also after saving', async (question) => {
  for (const at of [question.axis.values[0], question.guess.at]) {
    const setting = { ...(presetSettings(question).at(-1) ?? expect.unreachable()), at };
    const experiment = { question, setting, view: 'run' as const, mapRows: 0, isGuessing: false };
    const built = await questionDocument(catalog, experiment, question.scenario.seed);
    const { document } = loadJson(JSON.parse(JSON.stringify({ pinned: [], ...documentToJson(built) })));
    expect(document.pinned.map((run) => run.chartAliases)).toEqual(
      built.pinned.map((run) => run.chartAliases),
    );
    expect(readQuestion(catalog, document)?.setting).toEqual({ ...setting, changes: {} });
    if (!question.run.patch && at === question.guess.at && setting.design === question.designs[0].id)
      expect({ ...built.scenario, title: undefined }).toEqual(
        loadLink(built.view.question ?? '').document.scenario,
      );
  }
});

describe('a question in the Playground', () => {
  it('waits for the guess, and then shows the point that was asked about', async () => {
    const { controller, read, settled } = await open('leader');
    expect(read()?.isGuessing).toBe(true);
    expect(controller.state.document.view).toMatchObject({ time: 0, main: 'compare' });
    revealAnswer(controller);
    await settled();
    expect(read()).toMatchObject({ isGuessing: false, setting: { at: 9 } });
  });

  it.each(['gossip?agents=16', 'leader?agents=5'])(
    'leaves %s alone if it opens before a guess is made',
    async (link) => {
      const { controller, read, settled } = await open('leader');
      void openLink(controller, link);
      revealAnswer(controller);
      await settled();
      expect(`${read()?.question.id}?agents=${read()?.setting.at}`).toBe(link);
    },
  );

  it('gives each design the values that keep a preset fair, and keeps other changes', async () => {
    const { controller, runs, read, settled } = await open('gossip?agents=8&scale=run');
    await controller.setParameter('environment.bytes', 500);
    changeSetting(controller, ({ setting }) => withValue(setting, 'rate', 200_000));
    await settled();
    expect(runs().map(({ scenario }) => scenario.protocol.fanout)).toEqual([undefined, 2, undefined]);
    expect(runs().map(({ scenario }) => scenario.environment.bytes)).toEqual([500, 500, 500]);
    expect(read()?.setting).toMatchObject({
      values: { rate: 200_000 },
      changes: { 'environment.bytes': 500 },
    });
  });

  it('measures a kept run at its own settings, once it has left its design’s line', async () => {
    const { controller, read, settled } = await open('gossip?agents=8&lost=0&scale=run');
    async function listKept() {
      await settled();
      return listKeptRuns(catalog, read() ?? expect.unreachable(), controller.state.document);
    }
    keepRun(controller);
    expect(await listKept()).toEqual([]);
    changeSetting(controller, ({ setting }) => ({ ...setting, at: 16 }));
    expect(await listKept()).toEqual([{ design: 'tell', at: 8, colourIndex: 3 }]);
    changeSetting(controller, ({ setting }) => withValue(setting, 'lost', 0.05));
    expect(await listKept()).toMatchObject([
      { study: { vary: { agents: [8] }, designs: { tell: { 'network.loss': 0 } } } },
    ]);
  });

  it('knows a stored run by its design’s former name', async () => {
    const { document } = (await open('storm?agents=2&scale=run')).controller.state;
    const pinned = document.pinned.with(2, { ...document.pinned[2], label: 'Single agent (full budget)' });
    expect(readQuestion(catalog, { ...document, pinned })?.question.id).toBe('storm');
  });

  it('no longer answers once a design has been changed', async () => {
    const { controller, read } = await open('leader?agents=5');
    await controller.setParameter('protocol.electionTimeoutMax', 0.5);
    expect(read()).toBeUndefined();
  });

  it('keeps the valid parts of a link, and names the others', async () => {
    const { controller, read } = await open(
      'gossip?agents=8&lost=7&environment.bytes=500&network.meanSeconds=-1',
    );
    expect(read()?.setting.changes).toEqual({ 'environment.bytes': 500 });
    expect(controller.state.report?.lines).toEqual([
      expect.stringContaining('lost: 7'),
      expect.stringContaining('network.meanSeconds'),
    ]);
  });

  it('carries over manual actions and an added design', async () => {
    const { runs, read } = await open(
      'gossip?agents=8&rival=flooding&hand=crash_agent_1_at_1&hand.gossip=crash_agent_2_at_2',
    );
    expect(runs().at(-1)?.scenario.protocol.id).toBe('flooding');
    expect(runs().map(({ commands }) => commands.map(({ agent }) => agent))).toEqual([[1], [1, 2], [1], [1]]);
    expect(read()?.question.addedDesign).toBe('flooding');
  });

  it('shows only the design and the views of a lesson step', async () => {
    const { controller, runs, read } = await open('gossip?agents=8&scale=run', {
      design: 'gossip',
      views: ['map'],
    });
    expect(runs().map(({ label }) => label)).toEqual(['Gossip']);
    expect([controller.state.document.view.main, read()?.view]).toEqual(['scaling', 'map']);
  });

  it('keeps a lesson step’s map while it waits for the guess', async () => {
    const { read } = await open('gossip', { views: ['map'] });
    expect(read()).toMatchObject({ view: 'map', isGuessing: true });
  });
});

describe('a guess', () => {
  it('is stored, but another workspace shows it only where stored guesses belong', () => {
    const [own, other] = [{}, {}];
    rememberGuess(own, gossip, { at: 8, value: 3 });
    expect(findGuess(own, gossip, true)).toBeUndefined();
    const guess = { at: 7, value: 3 };
    rememberGuess(own, gossip, guess);
    expect([findGuess(own, gossip, false), findGuess(other, gossip, true)]).toEqual([guess, guess]);
    expect(findGuess(other, gossip, false)).toBeUndefined();
  });

  it('is graded only at the presets that it was about', () => {
    const setting = defaultSetting(gossip);
    expect([setting, withValue(setting, 'lost', 0.05)].map((one) => isAsAsked(gossip, one))).toEqual([
      true,
      false,
    ]);
  });
});
