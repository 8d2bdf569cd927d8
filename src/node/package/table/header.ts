/** The header of a study's result table, and the comparison of two headers when tables are resumed or merged. */
import { firstSeedIndex, parseShard } from '../../../analysis/studies/shard.ts';
import type { Study } from '../../../analysis/studies/study.ts';
import { build } from '../../../analysis/build.ts';
import { migrateScenario } from '../../../document/links/migrations/index.ts';
import { sortedJson } from '../../../document/links/sortedJson.ts';
import { isListOf, isObject } from '../../../engine/contract/values.ts';
import { type RegisteredFile, registeredFiles } from '../register.ts';

/** The first line of a results table: everything needed to reproduce its rows. */
export interface Header {
  /** The version of Murmuration that wrote the table. */
  murmuration: string;
  /** A digest of the engine's source code. */
  engine: string;
  /** Files with custom modules that were registered. */
  modules: RegisteredFile[];
  study: Study;
  /** The number of runs in the whole study, across all shards. */
  runs: number;
  /** The shard that this table holds, such as "3/64". Absent for a whole study. */
  shard?: string;
  /** Digests of earlier engines that produced some of the rows. */
  previousEngines?: string[];
}

export const createHeader = (study: Study, cells: number, shard?: string): Header => ({
  murmuration: build.version,
  engine: build.engine,
  modules: registeredFiles(),
  study,
  runs: cells * study.seeds,
  ...(shard !== undefined && { shard }),
});

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) > 0;

function isReadableStudy(study: unknown): boolean {
  if (!isObject(study)) return false;
  const { vary, points = [], designs, measure, seeds, leavesOut = [] } = study;
  const hasAxes = isObject(vary) && Object.values(vary).every(Array.isArray) && isListOf(points, isObject);
  const hasDesigns = isObject(designs) && Object.values(designs).every(isObject);
  const hasMetrics = isListOf(measure, (name) => typeof name === 'string') && isListOf(leavesOut, isObject);
  return hasAxes && hasDesigns && hasMetrics && isCount(seeds);
}

/** Checks the fields that reading a table depends on. */
export function isHeader(json: unknown): json is Header {
  if (!isObject(json) || typeof json.engine !== 'string') return false;
  if (json.shard !== undefined && typeof json.shard !== 'string') return false;
  return isCount(json.runs) && isListOf(json.modules, isObject) && isReadableStudy(json.study);
}

/**
 * The shard, from 1, that a run belongs to when the study is split into `count` shards. The seeds of each cell (one
 * design at one point) are dealt out to the shards in turn.
 */
export function shardOfRun({ runs, study }: Header, run: number, count: number): number {
  // A run's number is `seed index × cells + cell index`.
  const cells = runs / study.seeds;
  const seedIndex = Math.floor(run / cells);
  // The dealing starts at another seed in each cell, which spreads expensive cells over all shards.
  const firstSeedOfShardOne = firstSeedIndex({ part: 1, of: count }, run % cells);
  return ((seedIndex - firstSeedOfShardOne + count) % count) + 1;
}

export const shardCount = ({ shard }: Header): number => (shard === undefined ? 1 : parseShard(shard).of);

/** The fields that determine each row. The number of seeds and the stopping rule do not. */
const IDENTITY_FIELDS = [
  'scenario',
  'commands',
  'vary',
  'points',
  'designs',
  'measure',
  'called',
  'seconds',
  'reach',
  'maxEvents',
] as const;

function serializeField(study: Study, field: (typeof IDENTITY_FIELDS)[number]): string {
  const value = field === 'scenario' ? migrateScenario(study.scenario) : study[field];
  if (field !== 'scenario' || !isObject(value)) return JSON.stringify(value) ?? 'none';
  // Neither a scenario's title nor the order of its keys affects results.
  return sortedJson({ ...value, title: undefined });
}

/** Describes the first difference between two studies, or returns null. Engines and imports are not compared. */
export function findStudyDifference(first: Header, second: Header): string | null {
  const digests = [first, second].map(
    ({ modules }) => modules.map(({ digest }) => digest).join(', ') || 'none',
  );
  if (digests[0] !== digests[1]) return `registered modules ${digests.join(' vs ')}`;
  for (const field of IDENTITY_FIELDS) {
    const [a, b] = [first, second].map(({ study }) => serializeField(study, field));
    if (a !== b) return `${field} ${excerptDifference(a, b)} vs ${excerptDifference(b, a)}`;
  }
  return null;
}

/** Whether two tables of one study were written with different versions of the files that its custom modules import. */
export const differInImports = (first: Header, second: Header): boolean =>
  first.modules.some(({ imports }, i) => imports !== second.modules[i].imports);

/** The part of `text` around its first difference from `other`. */
function excerptDifference(text: string, other: string): string {
  let from = 0;
  while (from < text.length && text[from] === other[from]) from += 1;
  from = Math.max(0, from - 20);
  return `${from > 0 ? '…' : ''}${text.slice(from, from + 60)}${text.length > from + 60 ? '…' : ''}`;
}
