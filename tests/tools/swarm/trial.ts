import { HONEST } from '../../../src/engine/contract/host.ts';
import type { Module } from '../../../src/engine/contract/module.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../src/engine/kernel/world.ts';
import type { LossState } from '../../../src/engine/modules/faults/loss.ts';
import { openWorld } from '../../../src/engine/open.ts';
import type { Profile } from './profile.ts';
import { RewindCheck } from './rewind.ts';

export interface Trial {
  seed: number;
  scenario: Record<string, unknown>;
  /** The violated invariant, or null. */
  violation: { text: string; seconds: number } | null;
  /** Whether progress was expected after the faults stopped, and there was none. */
  stalled: boolean;
  /** The kinds of fault that actually occurred. */
  injectedFaults: ReadonlySet<string>;
  events: number;
}

/** Stops a runaway simulation. A correct run needs about 1% of this. */
const MAX_EVENTS = 3_000_000;
/** Every fifth seed is also replayed from its midpoint. */
const REWIND_EVERY = 5;

/**
 * Runs one scenario, checking invariants after every event. `protocol` substitutes a mutant, and `finalCheck`
 * can report a violation at the end.
 */
export function runTrial(
  profile: Profile,
  scenario: Record<string, unknown>,
  protocol?: Module,
  finalCheck?: (world: World) => string | null,
): Trial {
  const isRewound = Number(scenario.seed) % REWIND_EVERY === 0;
  const world = openWorld(scenario, [], { digest: isRewound, ...(protocol && { protocol }) });
  const end = profile.units * profile.unitSeconds;
  const rewind = isRewound ? new RewindCheck(world, end / 2) : null;
  // Faults stop two thirds of the way through. Progress is measured over the last sixth.
  world.advance((end * 5) / 6, MAX_EVENTS);
  const progressBefore =
    profile.progressMetric === undefined ? 0 : (metricValues(world)[profile.progressMetric] ?? 0);
  world.advance(end, MAX_EVENTS);
  const progressAfter =
    profile.progressMetric === undefined ? 1 : (metricValues(world)[profile.progressMetric] ?? 0);
  const finalViolation = world.verdict === null ? (finalCheck?.(world) ?? null) : null;
  const converged = profile.hasConverged?.(world) ?? true;
  const injectedFaults = findInjectedFaults(world);
  const { events } = world;
  const seconds = world.verdict?.time ?? world.now;
  const text = world.verdict?.text ?? finalViolation ?? rewind?.findDifference() ?? null;
  return {
    seed: Number(scenario.seed),
    scenario,
    violation: text === null ? null : { text, seconds },
    stalled:
      text === null &&
      (progressAfter <= progressBefore || !converged) &&
      isLivenessExpected(profile, scenario),
    injectedFaults,
    events,
  };
}

/**
 * On a sparse topology, multi-hop heartbeats arrive too late and cascading failures are permanent, so only
 * safety is checked.
 */
function isLivenessExpected(profile: Profile, scenario: Record<string, unknown>): boolean {
  const isComplete = (scenario.topology as { id: string }).id === 'complete';
  const hasCascade = (scenario.faults as { id: string }[]).some(({ id }) => id === 'cascade');
  return (
    (profile.expectsProgress?.(scenario) ?? true) &&
    (isComplete || (profile.leaderRole === undefined && !hasCascade))
  );
}

/** The kinds of timeline note that faults produce. */
const FAULT_NOTES: ReadonlySet<string> = new Set([
  'crash',
  'restart',
  'lost write',
  'partition',
  'loss',
  'duplication',
  'reordering',
  'garbled',
  'slow',
  'hang',
  'overload',
  'turned',
]);

function findInjectedFaults(world: World): Set<string> {
  const kinds = new Set<string>();
  for (const { kind } of world.notes) if (FAULT_NOTES.has(kind)) kinds.add(kind);
  if (world.skew.some((rate) => rate !== 1)) kinds.add('skew');
  if (world.byzantine.some((behaviour) => behaviour !== HONEST)) kinds.add('byzantine');
  for (const { module, values, state } of world.layers)
    if (module.id === 'loss' && values.eachLink && (state as LossState).links.size > 0)
      kinds.add('loss on links');
  let lastCrashAt = -1;
  for (const { kind, time } of world.notes) {
    if (kind === 'crash') lastCrashAt = time;
    else if (kind === 'restart' && time - lastCrashAt <= 0.005) kinds.add('fast restart');
  }
  return kinds;
}
