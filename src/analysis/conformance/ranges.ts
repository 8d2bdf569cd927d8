/**
 * Conformance checks that a module runs at the extremes of its parameters, with few agents, and with any
 * other module.
 */
import { catalog } from '../../engine/catalog.ts';
import type { Entry } from '../../engine/contract/entry.ts';
import type { Params, Value } from '../../engine/contract/params.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { metricReaders } from '../../engine/kernel/outcome.ts';
import { expectSame, expectThat, type ConformanceCheck } from './check.ts';
import { base, boundaryValues, type Family, scenarioWith } from './scenarios.ts';
import { MAX_WORK, readOutputs, openCheckedWorld } from './worlds.ts';

/** Runs a scenario briefly. Returns a description of any error or NaN, or null. */
function findProblem(scenario: Scenario, events = MAX_WORK): string | null {
  try {
    const world = openCheckedWorld(scenario);
    const isIntermittent = metricReaders(world).map(({ source }) => source?.metric.intermittent);
    let hadValue: boolean[] = [];
    // Outputs are read three times, each after another 10 simulated seconds or a third of the allowed work.
    for (let stop = 1; stop <= 3; stop++) {
      world.advance(10 * stop, events / 3);
      const { channels, metrics } = readOutputs(world);
      if (channels.some(Number.isNaN)) return 'a channel is NaN';
      // A metric may start as NaN, but only an intermittent one may return to it.
      const hasValue = metrics.map((value) => !Number.isNaN(value));
      if (hadValue.some((had, i) => had && !hasValue[i] && !isIntermittent[i])) return 'a metric became NaN';
      hadValue = hasValue;
    }
    return null;
  } catch (error) {
    return String(error);
  }
}

/** Whether an error names the field and what was expected. */
const namesField = (problem: string): boolean =>
  /^RangeError: (agents|[a-z]+(\.\w+)+): .*expected/.test(problem);

/** Every parameter at the first, or at the last, of its boundary values. */
function extremeValues(params: Params, extreme: 'lowest' | 'highest'): Record<string, Value> {
  const values: Record<string, Value> = {};
  for (const [key, param] of Object.entries(params)) {
    const value = boundaryValues(param).at(extreme === 'lowest' ? 0 : -1);
    if (value !== undefined) values[key] = value;
  }
  return values;
}

/** A pair is the same scenario from either side, so a check of many modules can skip those that it has `done`. */
export const pairingCheck = {
  says: 'runs with every module of the other families',
  check(family: Family, entry: Entry, done?: ReadonlySet<Entry>): void {
    const own = scenarioWith(family, entry.id)[family];
    const wrong: string[] = [];
    for (const other of Object.keys(catalog) as Family[]) {
      if (other === family) continue;
      for (const [id, partner] of catalog[other]) {
        if (done?.has(partner)) continue;
        const found = findProblem({ ...base, ...scenarioWith(other, id), [family]: own }, 600);
        if (found !== null) wrong.push(`${other} ${id}: ${found}`);
      }
    }
    expectSame(wrong, [], 'modules that it does not run with');
  },
};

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
      const wrong = (['lowest', 'highest'] as const).flatMap((extreme) => {
        const all = extremeValues(entry.params, extreme);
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
  pairingCheck,
];
