/** A question keeps the runs and studies of release 0.14, although the page opens it as an ordinary document. */
import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { patched } from '../../../src/analysis/studies/patched.ts';
import { questionIds } from '../../../src/content/questions/ids.ts';
import { questions } from '../../../src/content/questions/index.ts';
import {
  allDesigns,
  baseScenario,
  listFreeParameters,
  settingPatch,
  sweptValues,
} from '../../../src/content/questions/setting.ts';
import { questionStudy } from '../../../src/content/questions/study.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { runsOf } from '../../../src/document/designs.ts';
import { scenarioDifferences } from '../../../src/document/differences.ts';
import { withValue } from '../../../src/document/parameters.ts';
import { reviseDocument } from '../../../src/document/revise.ts';
import { loadJson } from '../../../src/document/links/load.ts';
import { documentToJson } from '../../../src/document/links/savedFile.ts';
import { translateQuestion } from '../../../src/document/links/translateQuestion.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { MODEL_REVISION } from '../../../src/document/links/savedFile.ts';
import { placeRuns } from '../../../src/findings/curves/scores.ts';
import { setUpScaling } from '../../../src/findings/points/planning.ts';
import { withFurtherValues } from '../../../src/findings/points/setup.ts';
import { scalingStudies } from '../../../src/findings/points/studies.ts';
import { computeSamples } from '../../../src/node/tools/computeSamples.ts';
import { scenarioService } from '../../../src/worker/studies/scenarioService.ts';
import { readState } from '../../findings/states.ts';
import { presetSettings } from '../../content/questions/presetSettings.ts';
import { readCorpus } from './fixtures.ts';

interface Recorded {
  /** Hashes over every combination of presets: of the scenario of each design and axis value, and of the study. */
  scenarios: string;
  studies: string;
  /** The first seed's result of each design at the axis value `at`, by label. */
  at: number;
  firstSeed: Record<string, number | null>;
}

const recorded: Record<string, Recorded> = JSON.parse(readCorpus('release-0.14/questions'));
const catalog = describeCatalog();
const hash = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16);
const open = (...args: Parameters<typeof translateQuestion>) => translateQuestion(...args).document;
const setUp = (document: PlaygroundDocument) =>
  setUpScaling(scenarioService, catalog, document, document.view.duration ?? 10);

/** The curve measures the shortened runs on screen, or the experiment that the environment declares. */
const MEASURED_OTHERWISE = ['liars', 'save', 'analysts'];

/** Since revision 8, these results differ from the recorded ones, because their overdue requests count as missed. */
const WITH_OVERDUE: Record<string, number[]> = {
  'why-fall': [89.45, 24.5, 91.88],
  'turn-away': [4.149, 55.88, 17.4],
};

it('lists every question’s id for routing', () => {
  expect(questionIds).toEqual(questions.map(({ id }) => id));
  expect(Object.keys(recorded)).toEqual(questionIds);
});

describe.each(questions)('$id', (question) => {
  const { id, axis } = question;
  const { scenarios, studies, at, firstSeed } = recorded[id];
  const axisKey = axis.path.split('.').at(-1);
  const link = `${id}?${axisKey}=${at}&seed=1`;

  it('gives programs the same scenarios and studies', () => {
    const settings = presetSettings(question);
    const all = settings.flatMap((setting) =>
      axis.values.flatMap((value) =>
        allDesigns(question).map((design) =>
          patched(
            baseScenario(question, setting),
            settingPatch(question, { ...setting, at: value, design: design.id }),
          ),
        ),
      ),
    );
    expect(hash(all)).toBe(scenarios);
    expect(hash(settings.map((setting) => questionStudy(question, setting)))).toBe(studies);
  });

  it('opens as a document that a file holds whole', () => {
    const document = open(link);
    const saved = loadJson(JSON.parse(JSON.stringify(documentToJson(document))));
    expect(saved.notices).toEqual([]);
    expect(saved.document).toEqual(document);
  });

  it('has controls that give the same runs, under the same names, as a link', () => {
    const document = open(link);
    const moves = [
      { key: axisKey, path: axis.path, values: sweptValues(question) },
      ...listFreeParameters(question).map(({ id: key, path, options }) => ({
        key,
        path,
        values: options.map(({ value }) => value),
      })),
    ];
    for (const { key, path, values } of moves)
      for (const value of values) {
        const moved = reviseDocument(catalog, document, withValue(document.scenario, path, value));
        const linked = runsOf(open(`${link}&${key}=${String(value)}`));
        const differences = runsOf(moved).flatMap(({ scenario }, run) =>
          scenarioDifferences(catalog, scenario, linked[run].scenario),
        );
        expect(differences, `${key}=${String(value)}`).toEqual([]);
        expect(runsOf(moved).map(({ label }) => label)).toEqual(linked.map(({ label }) => label));
      }
  });

  it('has a dot on its curve for every run, with the same result', async () => {
    const setup = await setUp(open(link));
    expect(setup.variants.map(({ label }) => label)).toEqual(Object.keys(firstSeed));
    expect(placeRuns(withFurtherValues(setup))).toHaveLength(setup.variants.length);
    expect(setup.variants.filter(({ along }) => along.fixed)).toEqual([]);
    if (MEASURED_OTHERWISE.includes(id)) return;
    const results = scalingStudies(setup, [at]).map((study) => computeSamples({ ...study, seeds: 1 }, 1)[0]);
    expect(results.map(({ outcomes }) => outcomes[0])).toEqual(WITH_OVERDUE[id] ?? Object.values(firstSeed));
  });
});

describe('a link', () => {
  it.each([
    ['gossip', 12],
    ['gossip?seed=7', 7],
  ])('%s opens every design with seed %i', (link, seed) => {
    expect(runsOf(open(link)).map(({ scenario }) => scenario.seed)).toEqual([seed, seed, seed]);
  });

  it('gives each design the values that keep a preset fair, and no control that would not', () => {
    const document = open('gossip?agents=8&rate=200000');
    expect(runsOf(document).map(({ scenario }) => scenario.protocol.fanout)).toEqual([
      undefined,
      2,
      undefined,
    ]);
    expect(document.view.controls).toEqual(['agents', 'network.loss']);
  });

  it('keeps its valid parts, and names the others', () => {
    const { document, notices } = translateQuestion(
      'gossip?agents=8&lost=7&environment.bytes=500&network.meanSeconds=-1',
    );
    expect(document.scenario).toMatchObject({ environment: { bytes: 500 }, network: { meanSeconds: 0.1 } });
    expect(notices).toEqual([
      expect.stringContaining('lost: 7'),
      expect.stringContaining('network.meanSeconds'),
    ]);
  });

  it('carries over manual actions and an added design', () => {
    const runs = runsOf(
      open('gossip?agents=8&rival=flooding&hand=crash_agent_1_at_1&hand.gossip=crash_agent_2_at_2'),
    );
    expect(runs.at(-1)?.scenario.protocol.id).toBe('flooding');
    expect(runs.map(({ commands }) => commands.map(({ agent }) => agent))).toEqual([[1], [1, 2], [1], [1]]);
  });

  it('to a single agent shows it beside the teams', () => {
    const runs = runsOf(open('how-many?agents=1&side=stops'));
    expect(runs.map(({ scenario }) => scenario.agents)).toEqual([4, 4, 4, 1, 1]);
    expect(runs.at(-1)?.label).toBe('Single agent (one try)');
  });

  it('shows only the design and the views of a lesson’s step', () => {
    const document = open('gossip?agents=8&scale=run', { design: 'gossip', views: ['map'] });
    expect(document).toMatchObject({ label: 'Gossip', pinned: [], view: { main: 'scaling', when: true } });
  });
});

describe('the finding of a question', () => {
  it('waits for the seeds that take longer than the run on screen', { timeout: 120_000 }, async () => {
    const { text } = await readState(open('larger-world'), [1, 2]);
    expect(text).toMatch(/^“4 × 4 grid” .*“16 × 16 grid”/);
  });

  it('names the design that never finishes, and compares the others', { timeout: 120_000 }, async () => {
    const { text } = await readState(open('gossip?agents=128&lost=0.05'), [64, 128]);
    expect(text).toMatch(
      /^At 128 nodes, the update does not reach every agent.* for Broadcast\. Gossip .*ACKs/,
    );
  });
});

describe('a document that was saved from a question', () => {
  const opened = open('storm?agents=2&scale=run');
  const saved = {
    models: MODEL_REVISION,
    scenario: opened.scenario,
    label: opened.label,
    pinned: opened.pinned.map(({ scenario, label }) => ({
      scenario,
      linked: true,
      label: label?.replace('retrying', 'full budget'),
    })),
    view: { question: 'storm?agents=2&side=talk&scale=map&rows=often', scaling: { against: 'agents' } },
  };

  it('keeps its runs, and gains the question’s curve, map and stops', () => {
    const { document, notices } = loadJson(saved);
    expect(notices).toEqual([]);
    const meaningOf = (one: PlaygroundDocument) =>
      runsOf(one).map(({ scenario, design, own }) => ({ scenario, design, own }));
    expect(meaningOf(document)).toEqual(meaningOf(opened));
    expect(document.view).toMatchObject({
      scaling: opened.view.scaling,
      when: true,
      mapRows: 'faults.0.betweenSeconds',
    });
    expect(document.display).toMatchObject({
      sliderStops: opened.display?.sliderStops,
      asked: opened.display?.asked,
    });
  });

  it('is like any other once it has lost the question’s title', () => {
    const { document, notices } = loadJson({ ...saved, scenario: { ...saved.scenario, title: undefined } });
    expect([document.view, notices]).toEqual([{ scaling: { against: 'agents' } }, []]);
  });
});
