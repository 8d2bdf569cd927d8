/**
 * Conformance checks that run a module: it must be deterministic, replayable and restorable from a snapshot.
 */
import type { Command } from '../../engine/contract/command.ts';
import type { Entry } from '../../engine/contract/entry.ts';
import { degree, neighbour } from '../../engine/contract/graph.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { checkValue } from '../../engine/contract/values.ts';
import { save } from '../../engine/kernel/snapshot.ts';
import type { World } from '../../engine/kernel/world.ts';
import { expectSame, expectThat, type ConformanceCheck } from './check.ts';
import { boundaryValues, type Family, scenarioWith } from './scenarios.ts';
import {
  countInFlight,
  fingerprint,
  findHorizon,
  MAX_WORK,
  readOutputs,
  restoreWorld,
  openCheckedWorld,
} from './worlds.ts';

/** The work allowed in each call when a run is advanced "event by event". */
const EVENTS_PER_CALL = 7;

/** Runs a scenario to a time in one call. */
function runUntil(scenario: Scenario, until: number, commands: readonly Command[] = []): World {
  const world = openCheckedWorld(scenario, commands);
  world.advance(until);
  return world;
}

/** Commands that crash, restart, cut, slow, heal and inject, and set each live parameter to an extreme. */
function sampleCommands(world: World, family: Family, entry: Entry, until: number): Command[] {
  const { graph } = world;
  // The first agent that has a neighbour, for the commands that need a link.
  const linked = Array.from({ length: world.n }, (_, agent) => agent).find(
    (agent) => degree(graph, agent) > 0,
  );
  const commands: Command[] = [
    { time: until * 0.2, do: 'crash', agent: world.n - 1 },
    { time: until * 0.3, do: 'inject', agent: 0 },
    { time: until * 0.6, do: 'restart', agent: world.n - 1 },
    { time: until * 0.8, do: 'heal' },
  ];
  if (linked !== undefined) {
    const link = { from: linked, to: neighbour(graph, linked, 0) };
    commands.push(
      { time: until * 0.4, do: 'cut', ...link },
      { time: until * 0.5, do: 'slow', ...link, value: 3 },
    );
  }
  const owner = family === 'faults' || family === 'remedies' ? `${family}.0` : family;
  Object.entries(entry.params).forEach(([key, param], i) => {
    const value = boundaryValues(param).at(-1);
    if (!param.live || value === undefined || checkValue(param, value, key) !== null) return;
    // The changes are spread over ten moments, from 30% to 75% of the run.
    const progress = 0.3 + (i % 10) / 20;
    commands.push({ time: until * progress, do: 'set', path: `${owner}.${key}`, value });
  });
  return commands.sort((a, b) => a.time - b.time);
}

/** A check on short runs of a small scenario that contains the module. `until` is their length in seconds. */
const runCheck = (
  says: string,
  check: (scenario: Scenario, until: number, family: Family, entry: Entry) => void,
): ConformanceCheck => ({
  says,
  check(family, entry) {
    const scenario = scenarioWith(family, entry.id);
    check(scenario, findHorizon(scenario), family, entry);
  },
});

/** The same with commands. A rate at its extreme multiplies the work, so the runs may have to be shorter. */
const commandCheck = (
  says: string,
  check: (scenario: Scenario, until: number, commands: Command[]) => void,
) =>
  runCheck(says, (scenario, horizon, family, entry) => {
    for (let until = horizon; ; until /= 4) {
      const commands = sampleCommands(openCheckedWorld(scenario), family, entry, until);
      const probe = openCheckedWorld(scenario, commands);
      const isAffordable = probe.advance(until, 20 * MAX_WORK) || probe.verdict !== null;
      if (isAffordable || until <= horizon / 64) return check(scenario, until, commands);
    }
  });

const expectRun = (world: World, expected: string, what: string): void =>
  expectSame(fingerprint(world), expected, `digest of ${what}`);

export const runChecks: readonly ConformanceCheck[] = [
  runCheck('produces events with its defaults and violates no invariant', (scenario, until) => {
    const world = runUntil(scenario, until);
    expectThat(world.events > 0, 'nothing happened; expected events');
    expectSame(world.verdict, null, 'verdict');
  }),

  runCheck('is deterministic: the same scenario gives the same run', (scenario, until) =>
    expectRun(runUntil(scenario, until), fingerprint(runUntil(scenario, until)), 'the second run'),
  ),

  runCheck('gives a different run with a different seed', (scenario, until) => {
    const other = runUntil({ ...scenario, seed: scenario.seed + 1 }, until);
    const same = other.digest.toString() === runUntil(scenario, until).digest.toString();
    expectThat(!same, 'another seed gives the same events; expected others');
  }),

  commandCheck('gives the same run with live and replayed commands', (scenario, until, commands) => {
    const live = openCheckedWorld(scenario);
    for (const command of commands) {
      live.advance(command.time);
      live.addCommand(command);
    }
    live.advance(until);
    expectRun(live, fingerprint(runUntil(scenario, until, commands)), 'the live run');
  }),

  runCheck('gives the same run in one step, in 200 steps and event by event', (scenario, until) => {
    const stepped = openCheckedWorld(scenario);
    for (let i = 1; i < 200; i++) stepped.advance((until * i) / 200);
    stepped.advance(until);
    const events = openCheckedWorld(scenario);
    let hasArrived = events.advance(until, EVENTS_PER_CALL);
    while (!hasArrived && events.verdict === null) hasArrived = events.advance(until, EVENTS_PER_CALL);
    const expected = fingerprint(runUntil(scenario, until));
    expectRun(stepped, expected, '200 steps');
    expectRun(events, expected, 'event by event');
  }),

  runCheck('is not changed by reading its metrics and channels', (scenario, until) => {
    const watched = openCheckedWorld(scenario);
    for (let i = 1; i < 20; i++) {
      watched.advance((until * i) / 20);
      readOutputs(watched);
    }
    watched.advance(until);
    expectRun(watched, fingerprint(runUntil(scenario, until)), 'the observed run');
  }),

  commandCheck('continues identically from a snapshot', (scenario, until, commands) => {
    const world = openCheckedWorld(scenario, commands);
    world.advance(until * 0.45);
    const snapshot = save(world);
    const expected = fingerprint(runUntil(scenario, until, commands));

    const fresh = restoreWorld(scenario, snapshot);
    fresh.advance(until);
    expectRun(fresh, expected, 'the restored run');

    world.advance(until);
    expectRun(world, expected, 'the original run');
    const back = restoreWorld(scenario, snapshot);
    expectThat(fingerprint(back) !== expected, 'nothing happened after the snapshot; expected events');
    back.advance(until);
    expectRun(back, expected, 'the run restored a second time');
  }),

  runCheck('keeps its state as plain data', (scenario, until) => {
    const snapshot = save(runUntil(scenario, until));
    const lostPath = findDifference(structuredClone(snapshot), snapshot, 'state');
    expectSame(lostPath, null, 'what a copy of the state loses');
  }),

  runCheck('accounts for every message', (scenario, until) => {
    const world = runUntil(scenario, until);
    const { sent, duplicated, delivered, dropped } = world.transport;
    expectSame(
      delivered + dropped + countInFlight(world),
      sent + duplicated,
      'messages delivered, dropped or in flight',
    );
  }),
];

/** The first path at which a copy differs from the original, including prototypes, or null. */
function findDifference(copy: unknown, original: unknown, path: string): string | null {
  if (Object.is(copy, original)) return null;
  if (typeof original !== 'object' || original === null || typeof copy !== 'object' || copy === null)
    return path;
  if (Object.getPrototypeOf(copy) !== Object.getPrototypeOf(original)) return path;
  if (original instanceof Map || original instanceof Set)
    return findDifference([...(copy as Set<unknown>)], [...original], path);
  const keys = Object.keys(original);
  if (keys.length !== Object.keys(copy).length) return path;
  for (const key of keys) {
    const [one, other] = [copy, original].map((value) => (value as Record<string, unknown>)[key]);
    const found = findDifference(one, other, `${path}.${key}`);
    if (found !== null) return found;
  }
  return null;
}
