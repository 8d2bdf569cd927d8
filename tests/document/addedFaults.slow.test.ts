/** A fault that the user adds must meet the run's work, however early that ends. */
import { expect, it } from 'vitest';
import { startFaultAtOnce } from '../../src/document/addedFaults.ts';
import { reviseDocument } from '../../src/document/revise.ts';
import type { Scenario } from '../../src/engine/contract/scenario.ts';
import { simulatedCurves } from '../../src/findings/curves/reading.ts';
import { scalingStudies } from '../../src/findings/points/studies.ts';
import { modulesOf, withValue } from '../../src/document/parameters.ts';
import { listFaultPeriods } from '../../src/app/playground/playback/schedule/store/faultTimes.ts';
import { runnerFor } from '../../src/node/generate/headlines.ts';
import { chooseModule } from '../../src/worker/playground/chooseModule.ts';
import { catalog, findExample } from '../app/playground/tweaks.ts';
import { withScaling } from '../findings/states.ts';

const gossip = findExample('gossip').document;
const DURATION = 60;

const addFault = (scenario: Scenario, id: string): Scenario =>
  startFaultAtOnce(catalog, chooseModule(scenario, 'faults', id, DURATION));

/** The seconds in which gossip reaches everybody, by seed. In smaller groups, a random split may leave a side empty. */
async function measureSpread(scenario: Scenario): Promise<number[]> {
  const document = withScaling(reviseDocument(catalog, gossip, scenario), { from: 16, to: 64, steps: 3 });
  const runner = runnerFor(document);
  const setup = await runner.setUp(document);
  const [curve] = simulatedCurves(setup, await runner.measure(scalingStudies(setup), 'curve'));
  expect(curve.points.map(({ n }) => n)).toEqual([16, 32, 64]);
  return curve.measurements.map(([, value]) => value);
}

it('holds up a rumour that would have spread in a second, at every size and seed', async () => {
  expect(Math.max(...(await measureSpread(gossip.scenario)))).toBeLessThan(2);
  const added = addFault(gossip.scenario, 'partition');
  const times = await measureSpread(withValue(added, 'faults.0.lastsSeconds', 20));
  expect(Math.min(...times)).toBeGreaterThan(20);
});

it('leaves a stored fault that names no schedule on its random one', async () => {
  const faults = [{ id: 'partition', betweenSeconds: 10, lastsSeconds: 20 }];
  expect(Math.min(...(await measureSpread({ ...gossip.scenario, faults })))).toBeLessThan(2);
});

it('starts every scheduled fault with the run, and repeats it', () => {
  const scheduled = catalog.find(({ family }) => family === 'faults')!.parts.filter(({ timing }) => timing);
  expect(scheduled.length).toBeGreaterThan(5);
  for (const { id } of scheduled) {
    const scenario = addFault({ ...gossip.scenario, agents: 8, environment: { id: 'notebook' } }, id);
    const fault = modulesOf(catalog, scenario).find(({ path }) => path === 'faults.0')!;
    const periods = listFaultPeriods(fault, { scenario, commands: [] }, DURATION);
    expect(periods?.[0].time, id).toBe(0);
    expect(periods?.length, id).toBeGreaterThan(3);
  }
});
