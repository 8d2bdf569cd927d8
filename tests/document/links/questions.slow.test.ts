/** Question links, the files saved from them, and the names of release 086f3473. */
import { describe, expect, it } from 'vitest';
import { loadJson, loadLink, loadText } from '../../../src/document/links/load.ts';
import { formatQuestionLink } from '../../../src/document/links/questionLink.ts';
import { resolveQuestionLink } from '../../../src/document/links/readQuestion.ts';
import { formatLinkValue } from '../../../src/document/links/valueText.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import * as library from '../../../src/node/package/index.ts';
import { readCorpus } from './fixtures.ts';

const links: Record<string, { alive: number }> = JSON.parse(readCorpus('question-links'));
const questions: { id: string; keys: Record<string, Value[]> }[] = JSON.parse(readCorpus('question-keys'));
const aliveIn = (source: unknown): number => library.run(source, { seconds: 0.01 }).measures['world.alive'];

describe('question links', () => {
  it.each(questions)('$id opens by id and with every released value', ({ id, keys }) => {
    expect(loadLink(id)).toMatchObject({ question: { link: id }, notices: [] });
    const queries = Object.entries(keys).flatMap(([key, values]) =>
      values.map((value) => new URLSearchParams({ [key]: formatLinkValue(value) })),
    );
    expect(queries.flatMap((query) => resolveQuestionLink(`${id}?${query}`)?.problems)).toEqual([]);
  });

  it.each(Object.entries(links))('%s runs with its agents', (link, { alive }) => {
    expect(aliveIn(link)).toBe(alive);
  });

  it('keep parameters and the view in both directions, and read commands', () => {
    const link = 'how-many?agents=4&side=lead&work=1&bell=8&scale=map&environment.steps=20';
    expect(loadLink(`${link}&hand=crash_agent_3_at_0.5`).document).toMatchObject({
      scenario: {
        agents: 4,
        environment: { steps: 20, parallelShare: 1 },
        architecture: { id: 'centralized' },
      },
      commands: [{ time: 0.5, do: 'crash', agent: 3 }],
    });
    const state = resolveQuestionLink(link);
    expect(state && formatQuestionLink(state).split('&')).toEqual(expect.arrayContaining(link.split('&')));
  });

  it('add a catalog module as a rival design', () => {
    expect(loadLink('gossip?agents=16&side=plumtree').document.scenario.protocol.id).toBe('plumtree');
  });

  it('include the advisor', () => {
    expect(loadLink('my-task?agents=4').document.scenario).toMatchObject({
      agents: 4,
      environment: { id: 'tasks' },
    });
  });

  it('refuse a reference to text stored in a browser', () => {
    const { address } = JSON.parse(readCorpus('question-file-large-graph'));
    expect(() => loadLink(address)).toThrow('too large for a link');
  });
});

describe('files saved from a question', () => {
  it.each([
    ['question-file', 6],
    ['question-file-large-graph', 300],
  ])('%s runs with its own graph of %i agents', (name, agents) => {
    const saved = JSON.parse(readCorpus(name));
    const { document } = loadText(readCorpus(name), name);
    expect(document).toMatchObject({ scenario: saved.scenario, commands: saved.commands });
    expect(aliveIn(saved)).toBe(agents);
  });

  it('use an edited scenario instead of the address, in runs and studies', async () => {
    const saved = JSON.parse(readCorpus('question-file-large-graph'));
    saved.scenario.topology.graph = 'a b\nb c';
    expect(loadJson(saved).question?.edited).toBe(true);
    expect(aliveIn(saved)).toBe(3);
    const { rows } = await library.study({
      scenario: saved,
      vary: {},
      measure: ['world.alive'],
      seeds: 1,
      threads: 0,
    });
    expect(new Set(rows.map(({ measures }) => measures['world.alive']))).toEqual(new Set([3]));
  });
});

describe('released names', () => {
  it('all modules keep their parameters and metrics', () => {
    const released: Record<string, { params: string[]; measures: string[] }> = JSON.parse(
      readCorpus('question-modules'),
    );
    const current = new Map(library.describe().map((module) => [`${module.family}.${module.id}`, module]));
    for (const [name, { params, measures }] of Object.entries(released)) {
      expect(
        current.get(name)?.params.map(({ path }) => path),
        name,
      ).toEqual(expect.arrayContaining(params));
      expect(
        current.get(name)?.measures.map((metric) => metric.name),
        name,
      ).toEqual(expect.arrayContaining(measures));
    }
  });

  it('the library keeps its exports and common metrics', () => {
    const names = JSON.parse(readCorpus('names'));
    expect(Object.keys(library)).toEqual(expect.arrayContaining(names.library));
    expect(Object.keys(library.define)).toEqual(expect.arrayContaining(names.define));
    expect(Object.keys(library.run('leader', { seconds: 0.01 }).measures)).toEqual(
      expect.arrayContaining(names.worldMeasures),
    );
  });
});
