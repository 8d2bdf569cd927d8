import { MAX_STUDY_AGENTS } from '../../../src/engine/contract/session.ts';
import { catalog } from '../../../src/engine/catalog.ts';
import type { ByPath } from '../../../src/analysis/studies/study.ts';
import type { Random } from './random.ts';

/** A generator of a very long value for a text parameter, and the question whose scenario receives it. */
export interface LongText {
  question: string;
  /** The family, module id and parameter key. */
  parameter: readonly ['topology' | 'environment', string, string];
  extraValues?: ByPath;
  write(length: number, random: Random): string;
}

/** Characters reserved for the header and footer around the rows. */
const MARGIN = 8000;

/** Generates rows until their total length reaches `length`. */
function fillRows(length: number, row: (i: number) => string): string[] {
  const rows: string[] = [];
  for (let remaining = length - MARGIN; ;) {
    const item = row(rows.length);
    remaining -= item.length + 1;
    if (remaining < 0) return rows;
    rows.push(item);
  }
}

const joinItems = (length: number, item: (i: number) => unknown, separator = ','): string =>
  Array.from({ length }, (_, i) => item(i)).join(separator);

const sampleRow = (features: number, random: Random): string =>
  `${joinItems(features, () => random.below(100))},${random.below(2)}`;

const table = (features: number, extraValues: ByPath = {}, ending = '\n'): LongText => ({
  question: 'data',
  parameter: ['environment', 'dataset', 'table'],
  extraValues: { 'environment.source': 'table', ...extraValues },
  write: (length, random) =>
    [joinItems(features + 1, (i) => `c${i}`), ...fillRows(length, () => sampleRow(features, random))].join(
      ending,
    ),
});

const graph = (write: LongText['write']): LongText => ({
  question: 'gossip',
  parameter: ['topology', 'given', 'graph'],

  write,
});

const edges = (n: number, ending = '\n') =>
  graph((length, random) => fillRows(length, () => `${random.below(n)} ${random.below(n)}`).join(ending));

const nodesAndLinks = (ending: string) =>
  graph((length, random) => {
    const links = fillRows(length, () => `{"source":${random.below(1000)},"target":${random.below(1000)}}`);
    return `{"nodes":[${joinItems(1000, (i) => i)}],"links":[${links.join()}${ending}`;
  });

const tasks = (steps: number): LongText => ({
  question: 'how-many',
  parameter: ['environment', 'tasks', 'given'],
  extraValues: { 'environment.shape': 'given' },
  write(length, random) {
    const step = (i: number) => `{"needs":[${i > 0 ? random.below(i) : ''}],"difficulty":0.4}`;
    return `{"tasks":[${fillRows(length, () => `{"steps":[${joinItems(steps, step)}]}`).join()}]}`;
  },
});

const patients = (features: number): LongText => ({
  question: 'doctors',
  parameter: ['environment', 'triage', 'cases'],
  write(length, random) {
    const rows = fillRows(length, () => sampleRow(features, random));
    return [`${rows.length},${features},sick,well`, ...rows].join('\n');
  },
});

const shop: LongText = {
  question: 'gossip',
  parameter: ['environment', 'job-shop', 'instance'],
  extraValues: { 'environment.shop': 'file' },
  write(length, random) {
    const jobs = fillRows(length, () => joinItems(10, (machine) => `${machine} ${1 + random.below(9)}`, ' '));
    return [`${jobs.length} 10`, ...jobs].join('\n');
  },
};

/** Inputs whose names start with "refused" are expected to be rejected. */
export const longTexts: Readonly<Record<string, LongText>> = {
  'a table': table(10),
  'a narrow table': table(1),
  'a wide table': table(999),
  'a table with a closed form': table(10, { 'environment.task': 'numbers', 'environment.model': 'linear' }),
  'a table with full-batch training': table(10, { 'environment.batch': 0, 'environment.split': 'one' }),
  'refused: a table in one line': table(10, {}, '\r'),
  'an edge list of 1,000 nodes': edges(1000),
  'an edge list at the page’s agent limit': edges(MAX_STUDY_AGENTS),
  'refused: edges of a million': edges(1_000_000),
  'refused: edges in one line': edges(1000, ' '),
  'nodes and links': nodesAndLinks(']}'),
  'refused: nodes and links cut off': nodesAndLinks(''),
  'many tasks': tasks(100),
  'long tasks': tasks(5000),
  patients: patients(30),
  'patients of one feature': patients(1),
  'a job shop': shop,
};

/** A scenario patch with a text of the parameter's maximum length, or of `limit` if that is smaller. */
export function createLongTextPatch(
  { parameter, extraValues, write }: LongText,
  random: Random,
  limit = Infinity,
): ByPath {
  const [family, id, key] = parameter;
  const param = catalog[family].get(id)?.params[key];
  if (param?.kind !== 'text') throw new Error(`${parameter.join('.')} is not a text parameter`);
  // Cloning flattens the string, as posting it to a worker would.
  const text = structuredClone(write(Math.min(limit, param.maxLength), random));
  return { [`${family}.id`]: id, ...extraValues, [`${family}.${key}`]: text };
}
