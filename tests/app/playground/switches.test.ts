import { expect, it } from 'vitest';
import { stateResult } from '../../../src/app/playground/result/store/sentence.ts';
import { takeSnapshot } from '../../../src/app/playground/result/store/snapshot.ts';
import { withValue } from '../../../src/app/playground/store/parameters.ts';
import { nextSwitch, switchCommands } from '../../../src/app/playground/store/switches.ts';
import { hiddenPicture } from '../../../src/content/examples/hiddenPicture.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import { describe } from '../../../src/engine/describe.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { MetricRun } from '../../../src/engine/session/metricRun.ts';

const catalog = describe();
const scenarioWith = (settings: Record<string, Value>) =>
  Object.entries(settings).reduce(
    (scenario, [path, value]) => withValue(scenario, path, value),
    hiddenPicture.document.scenario,
  );
const liars = { 'faults.1.enabled': true };
const reconnected = { 'faults.3.enabled': true, 'remedies.0.enabled': true };

it.each<[Record<string, Value>, string]>([
  [{}, 'Liars'],
  [liars, 'Drop outliers'],
  [{ ...liars, 'learner.screens': true }, 'Stragglers'],
  [{ 'faults.0.enabled': true, 'learner.waits': false }, 'Liars'],
])('with %o, Try suggests %s', (settings, label) => {
  const scenario = scenarioWith(settings);
  expect(nextSwitch(catalog, scenario, hiddenPicture)?.label).toBe(label);
});

it('tells the commands of a switch from manual actions', () => {
  const commands: Command[] = [
    { time: 1, do: 'set', path: 'faults.0.enabled', value: true },
    { time: 1, do: 'act', action: 'new-picture', agent: 0 },
    { time: 2, do: 'act', action: 'new-picture', agent: 0 },
    { time: 3, do: 'crash', agent: 4 },
  ];
  expect(switchCommands(hiddenPicture, commands)).toEqual(commands.slice(0, 2));
});

it.each<[Record<string, Value>, string]>([
  [{ agents: 1, ...liars }, 'Alone'],
  [{ agents: 4 }, 'only 28 of the 49'],
  [liars, 'spreads lies'],
  [reconnected, 'link up across the gaps'],
  [{ ...reconnected, agents: 16 }, 'few clues to spare'],
  [{ ...reconnected, 'topology.links': 'all' }, 'nothing to reconnect'],
])('with %o, the start page says "%s"', (settings, phrase) => {
  const scenario = scenarioWith(settings);
  const run = new MetricRun(partsOf(scenario), [], { now: () => 0, isLate: () => false });
  const runs = [{ seeds: [atOnce(run.advance(2, Infinity))] }];
  const document = { ...hiddenPicture.document, scenario };
  expect(stateResult(catalog, takeSnapshot({ document, runs, time: 2, horizon: 30 }))).toContain(phrase);
});
