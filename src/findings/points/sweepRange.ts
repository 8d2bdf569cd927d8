import { ticks } from 'd3';
import { type FamilyDescription, findDescription } from '../../engine/contract/description.ts';
import type { NumberParam, Param, Value } from '../../engine/contract/params.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { impliedValue } from '../../document/parameters.ts';
import { holdsShare, MAX_SHARE } from '../../document/quantity.ts';
import type { Axis } from '../../analysis/studies/sweep/sweep.ts';

/** A parameter of one of a scenario's modules, with its current value. */
export interface ScenarioParameter<P extends Param = Param> {
  path: string;
  /** The module's label. */
  group: string;
  param: P;
  value: Value;
}

export interface SweepRange {
  path: string;
  from: number;
  to: number;
  steps: number;
  log: boolean;
}

/** The parameters that are in effect in a scenario, in catalog order. */
export function listParameters(
  catalog: readonly FamilyDescription[],
  scenario: Scenario,
): ScenarioParameter[] {
  return catalog.flatMap((section) =>
    [scenario[section.family] ?? []].flat().flatMap((choice, index) => {
      const { family } = section;
      const module = findDescription(section, choice);
      if (!module) return [];
      const prefix = Array.isArray(scenario[family]) ? `${family}.${index}` : family;
      const read = (key: string): Value =>
        choice[key] ?? impliedValue(choice, key) ?? module.params[key].default;
      return (
        Object.entries(module.params)
          // `when` makes a parameter apply only while another one has one of some values.
          .filter(([, { when }]) => !when || when.is.some((value) => value === read(when.key)))
          .map(([key, param]) => ({ path: `${prefix}.${key}`, group: module.label, param, value: read(key) }))
      );
    }),
  );
}

export const isNumeric = (one: ScenarioParameter): one is ScenarioParameter<NumberParam> =>
  one.param.kind === 'number';

/** A range that starts from “No limit” spans this ratio, since any order of magnitude may be the one that matters. */
const OPEN_RATIO = 1e4;

/**
 * A range around the current value. The declared limits are usually far outside the interesting region. Runs are read
 * after `seconds`, so a time goes up to half of that: what starts later would hardly show. A 0 that stands for
 * something else, such as “No limit”, is left out.
 */
export function defaultRange(
  { path, param, value }: ScenarioParameter<NumberParam>,
  seconds = Infinity,
): SweepRange {
  const { min, integer, scale, zeroLabel } = param;
  const current = Number(value);
  const isWithinRun = param.unit === 's' && current < seconds && min < seconds / 2;
  const max = isWithinRun ? Math.min(param.max, Math.max(current, seconds / 2)) : param.max;
  if (zeroLabel && current === 0) {
    const from = integer ? 1 : Math.min(1, max / 100);
    return { path, from, to: Math.min(max, from * OPEN_RATIO), steps: 5, log: true };
  }
  if (holdsShare(param, current))
    return { path, from: current / 4, to: Math.min(MAX_SHARE, current * 4), steps: 5, log: true };
  // From a quarter to four times the value, unless that is not positive or the parameter is a linear share of 1.
  if (current > 0 && (param.max > 1 || scale === 'log' || zeroLabel)) {
    const from = Math.max(min, integer ? Math.ceil(current / 4) : current / 4);
    return { path, from, to: Math.min(max, current * 4), steps: 5, log: true };
  }
  const [from, to] = [Math.max(min, current - 10), Math.min(max, current + 10)];
  // A limit just short of the whole, such as 95%, would give steps of 23.75%.
  const isNearlyWhole = to > 0.9 && to < 1;
  const roundEnd = Math.max(current, ...ticks(from, to, 4));
  return { path, from, to: isNearlyWhole && from === 0 ? roundEnd : to, steps: 5, log: false };
}

/** Distinct, rounded values in ascending order. */
export function rangeValues({ from, to, steps, log }: SweepRange, param: NumberParam): number[] {
  const { min, max } = param;
  const integer = param.integer && !holdsShare(param, to);
  const values = Array.from({ length: steps }, (_, step) => {
    if (step === 0 || step === steps - 1) return step === 0 ? from : to;
    const share = step / (steps - 1);
    const value = log && from > 0 && to > 0 ? from * (to / from) ** share : from + share * (to - from);
    return Math.min(max, Math.max(min, integer ? Math.round(value) : Number(value.toPrecision(3))));
  });
  return [...new Set(values)].toSorted((a, b) => a - b);
}

/** The sweep axis of a parameter. */
export function parameterAxis(range: SweepRange, param: NumberParam): Axis {
  const unit = param.percent ? '%' : param.unit;
  return {
    path: range.path,
    label: unit ? `${param.label} (${unit})` : param.label,
    values: rangeValues(range, param),
    displayFactor: param.percent ? 100 : 1,
  };
}
