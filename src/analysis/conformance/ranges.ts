import { catalog } from '../../engine/catalog.ts';
import type { Value } from '../../engine/contract/params.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { metricReaders } from '../../engine/kernel/outcome.ts';
import { expectSame, expectThat, type ConformanceCheck } from './check.ts';
import { base, boundaryValues, type Family, scenarioWith } from './scenarios.ts';
import { MAX_WORK, readOutputs, openCheckedWorld } from './worlds.ts';

/** Runs a scenario briefly. Returns a description of any error or NaN, or null. */
function findProblem(scenario: Scenario, events = MAX_WORK): string | null {
  try {
    const world = openCheckedWorld(scenario);
    const canLapse = metricReaders(world).map(({ source }) => source?.metric.intermittent);
    let before: number[] = [];
    for (let stop = 1; stop <= 3; stop++) {
      world.advance(10 * stop, events / 3);
      const { channels: shown, metrics: measured } = readOutputs(world);
      if (shown.some(Number.isNaN)) return 'a channel is NaN';
      // A metric may start as NaN, but only an intermittent one may return to it.
      if (measured.some((now, i) => !canLapse[i] && Number.isNaN(now) && !Number.isNaN(before[i] ?? now)))
        return 'a metric became NaN';
      before = measured;
    }
    return null;
  } catch (error) {
    return String(error);
  }
}

/** Whether an error names the field and what was expected. */
const namesField = (problem: string): boolean =>
  /^RangeError: (agents|[a-z]+(\.\w+)+): .*expected/.test(problem);

export const rangeChecks: readonly ConformanceCheck[] = [
  {
    says: 'runs with each parameter at its minimum and maximum',
    check(family, entry) {
      const values = Object.entries(entry.params).flatMap(([key, param]) =>
        boundaryValues(param).map((value) => ({ [key]: value })),
      );
      const wrong = values.flatMap((value) => {
        const found = findProblem(scenarioWith(family, entry.id, value));
        return found === null ? [] : `${JSON.stringify(value)}: ${found}`;
      });
      expectSame(wrong, [], 'values that do not run');
    },
  },
  {
    says: 'runs with all parameters at one extreme, or names the field that is too large',
    check(family, entry) {
      const wrong = [0, -1].flatMap((end) => {
        const all: Record<string, Value> = {};
        for (const [key, param] of Object.entries(entry.params)) {
          const value = boundaryValues(param).at(end);
          if (value !== undefined) all[key] = value;
        }
        const found = findProblem(scenarioWith(family, entry.id, all));
        return found === null || namesField(found) ? [] : `${JSON.stringify(all)}: ${found}`;
      });
      expectSame(wrong, [], 'values that do not run together');
    },
  },
  {
    says: 'runs with 1, 2 and 3 agents, or names the field that prevents it',
    check(family, entry) {
      for (const agents of [1, 2, 3]) {
        const found = findProblem({ ...scenarioWith(family, entry.id), agents }, 300);
        expectThat(
          found === null || namesField(found),
          `${agents} agents: ${found}; expected a RangeError that names the field`,
        );
      }
    },
  },
  {
    says: 'runs with every module of the other families',
    check(family, entry) {
      const own = scenarioWith(family, entry.id)[family];
      const wrong = (Object.keys(catalog) as Family[])
        .filter((other) => other !== family)
        .flatMap((other) =>
          [...catalog[other].keys()].flatMap((id) => {
            const found = findProblem({ ...base, ...scenarioWith(other, id), [family]: own }, 600);
            return found === null ? [] : `${other} ${id}: ${found}`;
          }),
        );
      expectSame(wrong, [], 'modules that it does not run with');
    },
  },
];
