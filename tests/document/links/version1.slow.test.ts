/** Links, files and parameters of release 29ea8d0. */
import { describe, expect, it } from 'vitest';
import { loadJson, loadLink } from '../../../src/document/links/load.ts';
import { migrateScenario } from '../../../src/document/links/migrations/index.ts';
import { MODEL_REVISION } from '../../../src/document/links/savedFile.ts';
import { packJson } from '../../../src/document/links/packedJson.ts';
import {
  type Choice,
  type Scenario,
  several,
  single,
  type SingleFamily,
} from '../../../src/engine/contract/scenario.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { parseScenario } from '../../../src/engine/scenario/parse.ts';
import { gossip, readCorpus, team } from './fixtures.ts';

/** `variants` are the compared scenarios as that release resolved them, titled with their labels. */
const presets: { id: string; link: string; savedFile: { scenario: Scenario }; variants: Scenario[] }[] =
  JSON.parse(readCorpus('v1-presets'));
/** `values` holds the default, every option and both ends of the range of each parameter. */
const modules: { family: string; id: string; values: Record<string, unknown[]> }[] = JSON.parse(
  readCorpus('v1-modules'),
);

function valuesByPath(scenario: Scenario): Map<string, unknown> {
  const entries = (path: string, choice?: Choice) =>
    Object.entries(choice ?? {}).map(([key, value]) => [`${path}.${key}`, value] as const);
  return new Map<string, unknown>([
    ['agents', scenario.agents],
    ['seed', scenario.seed],
    ...single.flatMap((family) => entries(family, scenario[family])),
    ...several.flatMap((family) =>
      (scenario[family] ?? []).flatMap((choice, i) => entries(`${family}.${i}`, choice)),
    ),
  ]);
}

it.each(presets)(
  'preset $id keeps every value and variant, or reports the change',
  ({ link, savedFile, variants }) => {
    const { document, notices } = loadLink(link);
    // Only a link tells its age.
    const ownNotices = notices.filter((notice) => !notice.startsWith('Defaults of'));
    expect(loadJson(savedFile)).toEqual({ document, notices: ownNotices });
    expect(document.pinned.map(({ label }) => label)).toEqual(variants.map(({ title }) => title));
    const runs = [document, ...document.pinned];
    for (const [i, original] of [savedFile.scenario, ...variants].entries()) {
      const loaded = valuesByPath(runs[i].scenario);
      for (const [path, value] of valuesByPath(original)) {
        if (!notices.some((notice) => notice.includes(`${path} = `)))
          expect(loaded.get(path.replace('downSeconds', 'lastsSeconds')), path).toEqual(
            value === 'blobs' ? 'dataset' : value,
          );
      }
      expect(openWorld(runs[i].scenario).n).toBe(original.agents);
    }
  },
);

it.each(modules)('$family $id accepts all its former values', ({ family, id, values }) => {
  const isList = several.some((name) => name === family);
  const scenarioWith = (parameters: object) => ({
    ...gossip,
    [family]: isList ? [{ id, ...parameters }] : { id, ...parameters },
  });
  const refused = Object.entries(values)
    .flatMap(([key, list]) =>
      list.map((value) => parseScenario(migrateScenario(scenarioWith({ [key]: value })))),
    )
    .filter(({ ok }) => !ok);
  expect(refused).toEqual([]);
});

it('gives each variant the commands that apply to it, and keeps the view', () => {
  const commands = [
    { time: 1, do: 'crash', agent: 6 },
    { time: 2, do: 'set', path: 'protocol.fanout', value: 3 },
  ];
  const variants = [
    { label: 'Small', agents: 4 },
    { label: 'Wide', protocol: { id: 'gossip', fanout: 2 } },
  ];
  const saved = {
    scenario: gossip,
    commands,
    beside: { label: 'Main', variants },
    time: 5,
    view: { layout: 'layers', agent: 2 },
  };
  const { document } = loadLink(`v1.${packJson(saved)}`);
  expect(document).toMatchObject({
    label: 'Main',
    commands,
    view: { main: 'compare', layout: 'layered', agent: 2, time: 5 },
  });
  expect(document.pinned.map((run) => run.commands)).toEqual([[commands[1]], [commands[0]]]);
});

describe('former names', () => {
  it.each<[SingleFamily, string, object, object]>([
    ['architecture', 'centralized', { assigning: 'contract' }, { giving: 'bids' }],
    ['architecture', 'independent', { merging: 'vote', voting: 'beta' }, { voting: 'record' }],
    ['architecture', 'independent', { merging: 'vote' }, { voting: 'alike' }],
    ['architecture', 'pool', { dispatch: 'choices' }, { dispatch: 'lines' }],
    ['architecture', 'single', { budget: 5, budgetIn: 'none' }, { budget: 10_000 }],
    ['environment', 'tasks', { ambiguity: 0.2 }, {}],
  ])('%s %s: %j becomes %j', (family, id, before, after) => {
    const { document, notices } = loadJson({ ...team, [family]: { id, ...before } });
    expect(document.scenario[family]).toEqual({ id, ...after });
    expect(notices).not.toEqual([]);
    expect(loadJson({ ...document, models: MODEL_REVISION }).notices).toEqual([]);
  });

  it('keep a crash-stop fault permanent', () => {
    const faults = [{ id: 'crash', returns: false, downSeconds: 3 }];
    const { scenario } = loadJson({ ...gossip, faults }).document;
    expect(scenario.faults?.[0].lastsSeconds).toBe(0);
  });

  it.each([
    ['gossip', 'infective', 'informed'],
    ['sir', 'infective', 'infected'],
    ['sir', 'susceptible', 'susceptible'],
    ['gossip', 'manager', 'manager'],
  ])('with %s, the role %s becomes %s', (id, named, present) => {
    const scenario = { ...gossip, protocol: { id }, faults: [{ id: 'crash', who: 'named', named }] };
    const commands = [{ time: 1, do: 'set', path: 'faults.0.named', value: named }];
    expect(loadJson({ scenario, commands }).document).toMatchObject({
      scenario: { faults: [{ named: present }] },
      commands: [{ value: present }],
    });
  });

  it('do not hide a mistyped option', () => {
    expect(() => loadJson({ ...team, architecture: { id: 'independent', voting: 'mayority' } })).toThrow(
      'architecture.voting: "mayority"',
    );
  });

  it('are upgraded in commands', () => {
    const commands = [
      { time: 1, do: 'set', path: 'faults.0.downSeconds', value: 2 },
      { time: 2, do: 'set', path: 'architecture.notice', value: 1 },
    ];
    const { document, notices } = loadJson({ scenario: { ...team, faults: [{ id: 'crash' }] }, commands });
    expect(document.commands).toEqual([{ ...commands[0], path: 'faults.0.lastsSeconds' }]);
    expect(notices).toContain('Commands that set architecture.notice during the run were removed.');
  });
});
