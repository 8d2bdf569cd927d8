/** Checks the fields of a study before it is planned. Studies can come from files, so no type is trusted. */
import { show } from '../../engine/contract/values.ts';
import type { Study } from './study.ts';

/** A larger study is almost certainly a mistake. */
const MAX_CELLS = 100_000;
const MAX_SEEDS = 1_000_000;

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

function fail(text: string): never {
  throw new RangeError(text);
}

/** Throws a RangeError that names the first invalid field. */
export function checkStudy(study: Study): void {
  checkCollections(study);
  checkComparison(study);
  checkStopConditions(study);
  checkVariedPaths(study);
  checkCellCount(study);
}

function checkCollections({ vary, points = [], designs, measure }: Study): void {
  if (!isObject(vary)) fail(`vary: ${show(vary)}; expected lists of values by their paths`);
  if (!Array.isArray(points) || !points.every(isObject))
    fail(`points: ${show(points)}; expected a list of objects with values by their paths`);
  if (!isObject(designs)) fail(`designs: ${show(designs)}; expected an object of named designs`);
  for (const [name, patch] of Object.entries(designs))
    if (!isObject(patch)) fail(`designs.${name}: ${show(patch)}; expected values by their paths`);
  if (!Array.isArray(measure) || !measure.every((name) => typeof name === 'string'))
    fail(`measure: ${show(measure)}; expected a list of names`);
}

function checkComparison({ designs, measure, seeds, against }: Study): void {
  if (Object.keys(designs).length === 0) fail('designs: none; expected at least one');
  if (measure.length === 0)
    fail('measure: nothing; expected at least one metric, such as world.sent (--metric on the command line)');
  if (!Number.isInteger(seeds) || seeds < 1 || seeds > MAX_SEEDS)
    fail(`seeds: ${show(seeds)}; expected a whole number from 1 to ${MAX_SEEDS}`);
  if (against !== undefined && !Object.hasOwn(designs, against))
    fail(`against: ${show(against)}; expected one of ${Object.keys(designs).join(', ')}`);
}

function checkStopConditions({ seconds, maxEvents, until, reach, settle }: Study): void {
  if (seconds !== undefined && !(seconds > 0 && seconds < Infinity))
    fail(`seconds: ${show(seconds)}; expected simulated seconds above 0`);
  if (maxEvents !== undefined && !(Number.isSafeInteger(maxEvents) && maxEvents > 0))
    fail(`maxEvents: ${show(maxEvents)}; expected a positive whole number`);
  if (until !== undefined && !(until > 0 && until < Infinity))
    fail(`until: ${show(until)}; expected an interval width above 0`);
  if (reach) {
    const hasOneBound = (reach.atLeast === undefined) !== (reach.atMost === undefined);
    const hasValidInterval = (reach.every ?? 1) > 0;
    if (!hasOneBound || !hasValidInterval)
      fail(`reach: ${reach.measure}; expected either atLeast or atMost, and a check interval above 0`);
  }
  if (settle && !(settle.seconds > 0))
    fail(`settle.seconds: ${show(settle.seconds)}; expected simulated seconds above 0`);
}

function checkVariedPaths({ vary, measure }: Study): void {
  for (const [path, values] of Object.entries(vary)) {
    if (path === 'seed')
      fail('vary.seed: the seed cannot be varied; expected the number of seeds in "seeds"');
    if (measure.includes(path))
      fail(
        `measure: ${path}; this is also a varied parameter; expected its short name, ${path.split('.').at(-1)}`,
      );
    if (!Array.isArray(values)) fail(`vary.${path}: ${show(values)}; expected a list of values`);
    if (values.length === 0) fail(`vary.${path}: no values; expected at least one`);
  }
}

function checkCellCount({ vary, points = [], designs }: Study): void {
  const designCount = Object.keys(designs).length;
  const gridCells = Object.values(vary).reduce((count, values) => count * values.length, designCount);
  const cells = gridCells + points.length * designCount;
  if (cells > MAX_CELLS) fail(`vary: ${cells} points and designs; expected at most ${MAX_CELLS}`);
}
