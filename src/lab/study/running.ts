import type { Pausing } from '../../engine/contract/pausing.ts';
import { verdictOf } from '../../engine/kernel/outcome.ts';
import { HANDLED_AT_MOST, partsOf } from '../../engine/open.ts';
import type { Parts } from '../../engine/kernel/parts.ts';
import { stride } from '../../engine/kernel/stride.ts';
import { World } from '../../engine/kernel/world.ts';
import { Watch } from './level.ts';
import { readMeasures } from './measures.ts';
import { scenarioOf } from './plan.ts';
import { namesFor, type Row, type Run, type Study } from './study.ts';

/** Simulated seconds of a run that does not end by itself. */
const SECONDS_AT_MOST = 3600;
/** Messages that arrive together are judged after so many at most. Counted and not timed, for the row depends on it. */
const STRIDE = 1000;

const known = new WeakMap<Study, Map<string, Parts>>();

/** What the worlds of a cell are made of: read once, and not for every seed. */
function partsFor(study: Study, { design, values }: Run): Parts {
  const parts = known.get(study) ?? new Map<string, Parts>();
  known.set(study, parts);
  const key = JSON.stringify([design, values]);
  const found = parts.get(key) ?? partsOf(scenarioOf(study, { design, values }));
  parts.set(key, found);
  return found;
}

/** One run of a study, from building its world to its tidy row. */
export function* running(study: Study, run: Run, isLate?: () => boolean): Pausing<Row> {
  const parts = partsFor(study, run);
  const world = new World({ ...parts, scenario: { ...parts.scenario, seed: run.seed } }, study.commands);
  yield* world.beginning.building;
  const watch = study.reach ? new Watch(world, study.reach) : null;
  const end = study.seconds ?? SECONDS_AT_MOST;
  const isSettled = () => study.seconds === undefined && verdictOf(world).state !== 'running';
  const further = () => Math.min(world.handled + STRIDE, HANDLED_AT_MOST);
  for (let last = further(); ; ) {
    const until = Math.min(end, watch?.next ?? end);
    const isThere = yield* stride(world, until, last - world.handled, isSettled, isLate);
    yield;
    if (world.verdict !== null || world.handled >= HANDLED_AT_MOST) break;
    if (isThere) {
      if (world.now >= until) watch?.look();
      if (world.now >= end || watch?.isReached || isSettled()) break;
    } else last = further();
  }
  return yield* rowOf(study, run, world, watch?.isReached ?? false);
}

function* rowOf(study: Study, run: Run, world: World, isReached: boolean): Pausing<Row> {
  const { state } = verdictOf(world);
  const names = namesFor(study, run.design);
  const read = yield* readMeasures(world, names);
  const bound = world.handled >= HANDLED_AT_MOST ? 'events' : 'time';
  return {
    ...run,
    ended: isReached ? 'reached' : state === 'running' ? bound : state,
    measures: Object.fromEntries(study.measure.map((name, i) => [name, read[names[i]]])),
  };
}
