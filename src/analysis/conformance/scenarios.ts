/** The scenarios and parameter values with which the conformance checks exercise each module of the catalog. */
import type { Param, Value } from '../../engine/contract/params.ts';
import {
  type Choice,
  type Scenario,
  type SeveralFamily,
  several,
  type SingleFamily,
} from '../../engine/contract/scenario.ts';

/** The small gossip scenario in which modules are tested. */
export const base: Scenario = {
  version: 1,
  seed: 11,
  agents: 24,
  topology: { id: 'watts-strogatz' },
  network: { id: 'exponential' },
  protocol: { id: 'gossip' },
  environment: { id: 'facts', meanSeconds: 2 },
};

export type Family = SingleFamily | SeveralFamily;
const isSeveral = (family: Family): family is SeveralFamily =>
  (several as readonly string[]).includes(family);

/** The base scenario with one module substituted. */
export function scenarioWith(family: Family, id: string, values: Record<string, Value> = {}): Scenario {
  const choice: Choice = { id, ...values };
  return { ...base, [family]: isSeveral(family) ? [choice] : choice };
}

/** The limits of a numeric range, every option of a choice, and both values of a toggle. */
export function boundaryValues(param: Param): Value[] {
  switch (param.kind) {
    case 'number':
      return [param.min, param.max];
    case 'choice':
      return param.options.map((option) => option.value);
    case 'toggle':
      return [false, true];
    case 'text':
      return [param.default];
    case 'table': {
      const shape = (value: number): number[][] => param.default.map((row) => row.map(() => value));
      return [shape(param.min), shape(param.max)];
    }
  }
}
