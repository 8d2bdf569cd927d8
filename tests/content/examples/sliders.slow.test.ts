import { isDeepStrictEqual } from 'node:util';
import { afterEach, describe, expect, it } from 'vitest';
import { findParameter } from '../../../src/document/parameters.ts';
import type { RunSpec, ViewSettings } from '../../../src/content/schema/document.ts';
import { timeAfter } from '../../../src/document/links/pacing.ts';
import type { Example } from '../../../src/content/examples/example.ts';
import { examples } from '../../../src/content/examples/index.ts';
import type { Param, Value } from '../../../src/engine/contract/params.ts';
import { driveWithoutHistory } from '../../app/session/helpers.ts';
import { catalog } from '../../helpers/demos.ts';
import { sampledById } from '../../helpers/sample.ts';
import { findCompoundRow } from '../../../src/content/schema/rows.ts';
import { changeControl, otherValues } from '../../app/playground/tweaks.ts';

/** The slider is moved after this many seconds of playback, when a single event is over. */
const LATE_SECONDS = 20;
/** The seconds of playback after the move at which pictures are compared. */
const GLANCES = [0.7, 2.1, 4.3, 7.1, 10];

/** The data behind the opening picture at each glance. */
function* watch({ scenario, commands }: RunSpec, view: ViewSettings, from: number): Generator {
  const { data, seek } = driveWithoutHistory(scenario, commands);
  const picture = view.compared ?? view.main ?? 'network';
  for (const seconds of GLANCES) {
    const time = timeAfter(view, seconds, from);
    const { scenes = [], channels, glyphs, tags, alive } = seek(time).current;
    const { messages, activities, submissions } = data.recording;
    if (picture === 'environment') {
      const shown = scenes.filter(({ label, main }) => (view.panel ? label === view.panel : main));
      // A model's place on its slope is a metric that the scene names.
      const errors = shown.flatMap((scene) =>
        scene.kind === 'flow' && scene.layout === 'star' ? scene.errors : [],
      );
      yield [shown.length > 0 ? shown : scenes, errors.map(({ metric }) => data.metricAt(metric, time))];
    } else if (picture === 'stage')
      // The stage states each run's cost beside its replay.
      yield structuredClone([activities, submissions, data.metricAt('environment.cost', time)]);
    else yield structuredClone([channels, glyphs, tags, alive, messages]);
  }
}

/** Three places on a slider, or the options of a menu or switch. */
function valuesOf(param: Param, range?: readonly number[]): readonly Value[] {
  if (param.kind === 'number') {
    const [min, max] = range ?? [param.min, param.max];
    const low = min + (max - min) / 10;
    return [min, max, param.integer ? Math.round(low) : low];
  }
  return param.kind === 'choice' ? param.options.map(({ value }) => value) : [true, false];
}

/** The pictures of the unchanged runs, by run and the time from which they are watched. */
const originals = new Map<string, { seen: unknown[]; rest: Generator }>();
afterEach(() => originals.clear());

function changesPicture(example: Example, run: RunSpec, path: string): boolean {
  const { document } = example;
  const { sliderRanges, sliderStops, slidersReplayFrom = Infinity, slidersResumeAt } = document.display ?? {};
  const { view } = document;
  const { scenario, commands } = run;
  const parameter = findParameter(catalog, scenario, path);
  const isRow = findCompoundRow(document.display, path) !== undefined;
  if (!parameter && !isRow) return false;
  const late = timeAfter(view, LATE_SECONDS);
  const isLive = parameter?.param.live && late < slidersReplayFrom;
  const from = isLive ? late : (slidersResumeAt ?? view.start ?? 0);
  const key = JSON.stringify([scenario, commands, from]);
  const original = originals.get(key) ?? { seen: [], rest: watch(run, view, from) };
  originals.set(key, original);
  const values = parameter
    ? (sliderStops?.[path] ?? valuesOf(parameter.param, sliderRanges?.[path])).filter(
        (one) => one !== parameter.value,
      )
    : otherValues(example, path);
  return values.some((value) => {
    const changed: RunSpec = isLive
      ? { scenario, commands: [...commands, { time: late, do: 'set', path, value }] }
      : { scenario: changeControl(document, scenario, path, value), commands };
    let glance = 0;
    for (const picture of watch(changed, view, from)) {
      original.seen[glance] ??= original.rest.next().value;
      if (!isDeepStrictEqual(picture, original.seen[glance++])) return true;
    }
    return false;
  });
}

describe.each(sampledById(examples, 12, 'example'))('example $id', (example) => {
  const { view } = example.document;

  it('changes its picture with each main slider, also late in the run', { timeout: 120_000 }, () => {
    const { controls = [] } = view;
    const runs = [example.document, ...example.document.pinned];
    expect(controls).not.toEqual([]);
    expect(controls.filter((path) => !runs.some((run) => changesPicture(example, run, path)))).toEqual([]);
  });
});

describe.each(examples)('example $id', (example) => {
  const { view } = example.document;

  it('has something to show with reduced motion, and plays for ten seconds before it replays', () => {
    const { replayAt, stillAt } = example.document.display ?? {};
    const end = typeof replayAt === 'number' ? replayAt : (view.duration ?? 0);
    expect(stillAt ?? view.start).toBeGreaterThan(0);
    expect(end).toBeGreaterThan(timeAfter(view, 10));
    expect(end).toBeLessThanOrEqual(view.duration ?? 0);
  });
});
