import { expect, it } from 'vitest';
import { blankDocument } from '../../src/document/presentation.ts';
import { placeRuns } from '../../src/findings/curves/scores.ts';
import { setUpScaling } from '../../src/findings/points/planning.ts';
import { withFurtherValues, withShownValues } from '../../src/findings/points/setup.ts';
import { withControls } from '../../src/findings/points/withControls.ts';
import { scenarioService } from '../../src/worker/studies/scenarioService.ts';
import { catalog } from '../app/playground/tweaks.ts';

it('puts the points and the dot of a hypercube at the sizes that run', async () => {
  const scenario = { ...blankDocument.scenario, agents: 100, topology: { id: 'hypercube' } };
  const view = { ...blankDocument.view, scaling: { against: 'agents', from: 10, to: 300 } };
  const setup = await setUpScaling(scenarioService, catalog, { ...blankDocument, scenario, view }, 10);
  for (const { axis } of [setup, withShownValues(setup), withFurtherValues(setup)])
    expect(axis.values).toEqual([8, 16, 32, 64, 128, 256]);
  expect(placeRuns(setup)).toEqual([{ line: 0, at: 128 }]);
  expect(withControls(setup, { agents: 40 }).parameter.value).toBe(32);
});
