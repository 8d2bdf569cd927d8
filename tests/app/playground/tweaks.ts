/** Applies a main control's value to an example as the page does, and reads its runs. */
import {
  createSliderScale,
  createStopScale,
  narrowRange,
  SLIDER_POSITIONS,
} from '../../../src/app/common/store/sliderScale.ts';
import { type Snapshot, takeSnapshot } from '../../../src/findings/runs/snapshot.ts';
import { findParameter, withValue } from '../../../src/document/parameters.ts';
import { reviseDocument } from '../../../src/document/revise.ts';
import type { PlaygroundDocument, RunSpec } from '../../../src/content/schema/document.ts';
import type { Example } from '../../../src/content/examples/example.ts';
import { examples } from '../../../src/content/examples/index.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import type { MetricSeries } from '../../../src/engine/contract/session.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { MetricRun } from '../../../src/engine/session/metricRun.ts';
import { findCompoundRow } from '../../../src/content/schema/rows.ts';
import { findOption, withSettings } from '../../../src/document/rows.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';

export const catalog = describeCatalog();

export function findExample(id: string): Example {
  const example = examples.find((candidate) => candidate.id === id);
  if (!example) throw new Error(`There is no example "${id}"`);
  return example;
}

/** A row that sets several things takes the position of an option as its value. */
export function changeControl(
  { display }: PlaygroundDocument,
  scenario: Scenario,
  path: string,
  value: Value,
): Scenario {
  const row = findCompoundRow(display, path);
  return row ? withSettings(scenario, row.options[Number(value)].set) : withValue(scenario, path, value);
}

export const tweak = (document: PlaygroundDocument, path: string, value: Value): PlaygroundDocument =>
  reviseDocument(
    catalog,
    document,
    changeControl(document, document.scenario, path, value),
    document.commands,
  );

/** A control's other options, or its slider's values at both ends and after a quarter of the way. */
export function otherValues({ document }: Example, path: string): Value[] {
  const row = findCompoundRow(document.display, path);
  if (row) {
    const chosen = findOption(catalog, document.scenario, row);
    return row.options.flatMap((option, position) => (option === chosen ? [] : position));
  }
  const parameter = findParameter(catalog, document.scenario, path);
  if (!parameter) throw new Error(`There is no parameter "${path}"`);
  const { param, value } = parameter;
  if (param.kind === 'toggle') return [!value];
  if (param.kind === 'choice')
    return param.options.map((option) => option.value).filter((other) => other !== value);
  if (param.kind !== 'number') throw new Error(`"${path}" is no slider, menu or switch`);
  const stops = document.display?.sliderStops?.[path];
  const scale = stops
    ? createStopScale(stops, Number(value))
    : createSliderScale(narrowRange(param, document.display?.sliderRanges?.[path], Number(value)));
  const values = [0, 0.25, 1].map((share) => scale.valueAt(share * SLIDER_POSITIONS));
  return [...new Set(values)].filter((other) => other !== value);
}

export function simulate({ scenario, commands }: RunSpec, seconds: number): MetricSeries {
  const run = new MetricRun(partsOf(scenario), commands, { now: () => 0, isLate: () => false });
  return atOnce(run.advance(seconds, Infinity));
}

/** One seed of each run. Only the first `ready` runs have been computed. */
export function snapshotAt(document: PlaygroundDocument, time: number, ready = Infinity): Snapshot {
  const runs = [document, ...document.pinned].map((run, index) => ({
    seeds: index < ready ? [simulate(run, time)] : [],
  }));
  return takeSnapshot({ document, runs, time, horizon: document.view.duration ?? time });
}
