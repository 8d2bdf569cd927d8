/** What release 0.17 added must keep its meaning. Its files are frozen in corpus/release-0.17. */
import { csvParse } from 'd3';
import { describe, expect, it } from 'vitest';
import { loadJson, loadLink } from '../../../src/document/links/load.ts';
import { documentToJson } from '../../../src/document/links/savedFile.ts';
import * as library from '../../../src/node/package/index.ts';
import { builtInLessons } from '../../../src/teaching/lessons/library/index.ts';
import { loadLesson } from '../../../src/teaching/lessons/load.ts';
import { gradeResult } from './marks.ts';
import { expectNear, openRelease } from './releases.ts';

const { file, readText, readJson } = openRelease('0.17');
const documents = readJson('documents');

type Json = ReturnType<typeof JSON.parse>;

/** What the user entered for a node. A migration may add fields, and the notes of an import are free. */
function enteredNode({
  assumed: _assumed,
  optional: _optional,
  draftCheck,
  check = draftCheck,
  next = [],
  ...node
}: Json) {
  return { ...node, check, next: next.map(({ label: _label, ...branch }: Json) => branch) };
}

function withReadGraph(scenario: Json) {
  const { graph } = scenario.environment;
  if (scenario.environment.id !== 'workflow' || !graph) return scenario;
  const nodes = Object.entries(JSON.parse(graph).nodes).map(([name, node]) => [name, enteredNode(node)]);
  const entered = JSON.parse(JSON.stringify(Object.fromEntries(nodes)));
  return { ...scenario, environment: { ...scenario.environment, graph: entered } };
}

const meaningOf = (saved: Json) => ({
  title: saved.view?.title,
  runs: [saved, ...(saved.pinned ?? [])].map(({ scenario, commands }) => ({
    scenario: withReadGraph(scenario),
    commands,
  })),
});

describe.each(Object.keys(documents))('a link and a file of %s', (name) => {
  const { link, file: saved, seconds, values, about = [] } = documents[name];

  it('give the stored results, and ignore no field', () => {
    const [fromFile, fromLink] = [file(`${name}.json`, JSON.stringify(saved)), link].map((source) => {
      const outcome = library.run(source, { seconds });
      return [outcome, ...(outcome.pinned ?? [])].map(({ measures }) => measures);
    });
    expect(fromLink).toEqual(fromFile);
    expect(fromFile).toHaveLength(values.length);
    for (const [i, measures] of fromFile.entries()) {
      // "#" stands for any number.
      for (const [metric, value] of Object.entries<number | '#' | 'NaN'>(values[i]))
        if (typeof value === 'string') expect(Number.isNaN(measures[metric]), metric).toBe(value === 'NaN');
        else expect(measures[metric], metric).toBeCloseTo(value, 6);
      for (const [metric, value] of Object.entries<number>(about[i] ?? {}))
        expectNear(measures[metric], value, 0.06);
    }
    expect([...loadJson(saved).notices, ...loadLink(link).notices].join()).not.toMatch(/ignored/i);
  });

  it('are saved again with their runs, commands and title', () => {
    for (const { document } of [loadJson(saved), loadLink(link)])
      expect(meaningOf(documentToJson(document))).toMatchObject(meaningOf(saved));
  });
});

it('the scenarios in the file of Download all open whole', () => {
  const items = readJson('all.work').items.filter(({ kind }: Json) => kind === 'scenario');
  expect(items).not.toEqual([]);
  for (const { body } of items) {
    const { document } = loadJson({ format: 'murmuration-playground', version: 2, ...body });
    expect(meaningOf(documentToJson(document))).toMatchObject(meaningOf(body));
  }
});

const builtIn = builtInLessons.map(({ lesson }) => lesson);

it.each([
  { gradebook: 'team', row: 0, lessons: builtIn },
  { gradebook: 'team', row: 1, lessons: builtIn },
  { gradebook: 'briefs', row: 0, lessons: [loadLesson(readJson('briefs.lesson')).lesson] },
])('result $row of $gradebook earns the same marks', async ({ gradebook, row, lessons }) => {
  // Graded without the other student's file, a second start gets another remark.
  const { Remarks: _remarks, ...marks } = csvParse(readText(`${gradebook}.gradebook.csv`))[row];
  expect(await gradeResult(marks.File, JSON.parse(readText(marks.File)), lessons)).toMatchObject(marks);
});
