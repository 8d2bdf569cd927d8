import type { Resumable } from '../../engine/contract/resumable.ts';
import { withAgentNames } from '../../engine/contract/agentNames.ts';
import { agentNames } from '../../engine/kernel/recording/descriptions.ts';
import { hasVerdict, verdictOf } from '../../engine/kernel/outcome.ts';
import { assembleParts } from '../../engine/open.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { completing } from '../../engine/scenario/parse.ts';
import { advanceResumable } from '../../engine/kernel/advanceResumable.ts';
import { World } from '../../engine/kernel/world.ts';
import { defaultEventLimit, MAX_PENDING_EVENTS } from './eventLimit.ts';
import { monitorOf } from './level.ts';
import { readMetrics } from './metrics.ts';
import { patched } from './patched.ts';
import { scenarioOf } from './plan.ts';
import { searchHighest } from './search.ts';
import { namesFor, type Row, type Run, type Study } from './study.ts';
import { programErrorIn, programsOf } from '../../engine/contract/program.ts';

/** The default time limit, in simulated seconds. */
const MAX_SECONDS = 3600;
/** Work between checks of the stop conditions. Rows depend on it, so it is counted and not timed. */
const CHUNK = 1000;
const UNFINISHED = ['time', 'events', 'failed', 'violated', 'diverged'];

const scenarioCache = new WeakMap<Study, Map<string, Scenario>>();

/** A cell's validated scenario, cached for all its seeds. */
function* scenarioFor(study: Study, { design, values }: Run): Resumable<Scenario> {
  const scenarios = scenarioCache.get(study) ?? new Map<string, Scenario>();
  scenarioCache.set(study, scenarios);
  const key = JSON.stringify([design, values]);
  const found = scenarios.get(key) ?? (yield* completing(scenarioOf(study, { design, values })));
  scenarios.set(key, found);
  return found;
}

interface Outcome {
  world: World;
  ended: string;
}

/** Executes one run of a study and returns its row. `isLate` asks it to yield sooner, and changes no result. */
export function* executeRun(
  study: Study,
  run: Run,
  isLate?: () => boolean,
  onWarning?: (warning: string) => void,
): Resumable<Row> {
  const scenario = { ...(yield* scenarioFor(study, run)), seed: run.seed };
  const { search } = study;
  const outcome = search
    ? yield* searchHighest(search, function* (value) {
        const tried = yield* simulate(
          study,
          yield* completing(patched(scenario, { [search.path]: value })),
          isLate,
        );
        const read = yield* readMetrics(tried.world, [search.metric]);
        return read[search.metric] <= search.atMost ? tried : null;
      })
    : yield* simulate(study, scenario, isLate);
  const names = namesFor(study, run.design);
  const hasValues = outcome !== null && !(study.finishedOnly && UNFINISHED.includes(outcome.ended));
  const read = hasValues ? yield* readMetrics(outcome.world, names) : {};
  const warn = (text: string): void =>
    onWarning?.(withAgentNames(text, outcome && agentNames(outcome.world)));
  for (const warning of outcome?.world.warnings ?? []) warn(warning);
  const violation = outcome?.world.verdict;
  if (violation && programsOf(scenario).length > 0) warn(violation.text);
  return {
    ...run,
    ended: outcome?.ended ?? 'failed',
    measures: Object.fromEntries(study.measure.map((name, i) => [name, read[names[i]] ?? Number.NaN])),
  };
}

function* simulate(study: Study, scenario: Scenario, isLate?: () => boolean): Resumable<Outcome> {
  const world = new World(yield* assembleParts(scenario), study.commands, {
    // The event limit is checked between events, and a single one can send n² messages.
    maxWorkPerEvent: Math.max(4 * MAX_PENDING_EVENTS, study.maxEvents ?? 0),
  });
  yield* world.startup.initialization;
  const monitor = monitorOf(world, study);
  const isCutShort = yield* advanceToEnd(world, study, monitor, isLate);
  const programError = programErrorIn(world.verdict);
  if (programError !== null)
    throw new RangeError(`The program failed with seed ${scenario.seed}. ${programError}`);
  if (monitor?.isReached) return { world, ended: 'reached' };
  if (isCutShort) return { world, ended: 'events' };
  // A run that misses its threshold has not succeeded, whatever another layer's verdict says.
  const state = monitor && world.verdict === null ? 'running' : verdictOf(world).state;
  return { world, ended: state === 'running' ? 'time' : state };
}

/** Runs until a verdict, the time limit or the monitor's threshold. Returns true if an event limit came first. */
function* advanceToEnd(
  world: World,
  study: Study,
  monitor: ReturnType<typeof monitorOf>,
  isLate?: () => boolean,
): Resumable<boolean> {
  const end = study.seconds ?? study.maxSeconds ?? MAX_SECONDS;
  const stopsAtVerdict = study.seconds === undefined && !monitor;
  const isSettled = () => stopsAtVerdict && hasVerdict(world);
  const maxEvents = study.maxEvents ?? defaultEventLimit(world.n, study.seconds);
  const nextChunkEnd = () => Math.min(world.handled + CHUNK, maxEvents);
  let chunkEnd = nextChunkEnd();
  for (;;) {
    const until = Math.min(end, monitor?.next ?? end);
    // Only a verdict or the event limit can end a run between two simultaneous messages.
    const isExact = stopsAtVerdict || world.handled > 0.9 * maxEvents - 2 * CHUNK;
    const hasArrived = yield* advanceResumable(
      world,
      until,
      chunkEnd - world.handled,
      isSettled,
      isLate,
      isExact ? 'verdict' : 'chunk',
    );
    yield;
    if (world.verdict !== null) return false;
    if (hasArrived) {
      if (world.now >= until) monitor?.check();
      if (world.now >= end || monitor?.isReached || isSettled()) return false;
    } else chunkEnd = nextChunkEnd();
    const isQueueFull = study.maxEvents === undefined && world.queue.size > MAX_PENDING_EVENTS;
    if (world.handled >= maxEvents || isQueueFull) return true;
  }
}
