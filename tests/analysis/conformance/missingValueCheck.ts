/** Checks that a mean or share of nothing is NaN, and not 0. Only built-in modules must pass this check. */
import type { Command } from '../../../src/engine/contract/command.ts';
import { demoFamilies, demoScenario } from '../../../src/engine/contract/demo.ts';
import type { Entry } from '../../../src/engine/contract/entry.ts';
import type { Metric } from '../../../src/engine/contract/metric.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { metricReaders } from '../../../src/engine/kernel/outcome.ts';
import { readTotals } from '../../../src/engine/kernel/recording/metricTotals.ts';
import type { World } from '../../../src/engine/kernel/world.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { type ConformanceCheck, expectSame } from '../../../src/analysis/conformance/check.ts';
import { type Family, scenarioWith } from '../../../src/analysis/conformance/scenarios.ts';

/** Help texts that describe a statistic over the running agents. */
const OVER_RUNNING_AGENTS = /\b(mean|share|percentage|variance|largest)\b.*\brunning (?!time)/i;
/** Long enough for the crashes at time 0 to apply, and too short for any repair. */
const INSTANT = 1e-9;

interface Reading {
  metric: Metric;
  value: number;
  /** Whether its declared `count`, `weight` or `percentile` shows that there is nothing to divide by. */
  isEmpty: boolean;
}

function readOwnMetrics(world: World, { id }: Entry): Reading[] {
  const readers = metricReaders(world).filter(({ source }) => source?.layer.module.id === id);
  const { counts, weights } = readTotals(readers);
  return readers.flatMap(({ source, read }, i) => {
    if (!source) return [];
    const divisor = source.metric.weight ? weights[i] : counts[i];
    return { metric: source.metric, value: atOnce(read()), isEmpty: divisor === 0 };
  });
}

function openWithAllCrashed(scenario: Scenario): World {
  const { n } = openWorld(scenario);
  const crashes = Array.from({ length: n }, (_, agent): Command => ({ time: 0, do: 'crash', agent }));
  const world = openWorld(scenario, crashes);
  world.advance(INSTANT);
  return world;
}

/** The metrics that should have no value, in the states where that can be told from their declarations. */
function readEmptyMetrics(family: Family, entry: Entry): Reading[] {
  const demoFamily = demoFamilies.find((one) => one === family);
  const base = scenarioWith(family, entry.id);
  const scenario = demoFamily && entry.demo ? demoScenario(demoFamily, entry.id, entry.demo) : base;
  // The first command of this environment arrives after time 0, so nothing has happened yet.
  const idle = { ...base, ...(family !== 'environment' && { environment: { id: 'records' } }) };
  const isOverPastEvents = ({ count, sinceStartOnly, period }: Metric) =>
    !count && (sinceStartOnly || period);
  const atStart = readOwnMetrics(openWorld(scenario), entry);
  const whileIdle = readOwnMetrics(openWorld(idle), entry);
  const withAllCrashed = readOwnMetrics(openWithAllCrashed(scenario), entry);
  return [
    ...atStart.filter(({ isEmpty }) => isEmpty),
    ...whileIdle.filter(({ metric, isEmpty }) => isEmpty || isOverPastEvents(metric)),
    ...withAllCrashed.filter(({ metric, isEmpty }) => isEmpty || OVER_RUNNING_AGENTS.test(metric.help)),
  ];
}

export const missingValueCheck: ConformanceCheck = {
  says: 'gives a mean or share of nothing no value',
  check(family, entry) {
    const wrong = readEmptyMetrics(family, entry).filter(({ value }) => !Number.isNaN(value));
    expectSame(
      [...new Set(wrong.map(({ metric, value }) => `${metric.id} = ${value}`))],
      [],
      'metrics that are not NaN with nothing to divide by',
    );
  },
};
