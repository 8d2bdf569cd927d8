import { expect } from 'vitest';
import { runsOf } from '../../../src/document/designs.ts';
import { optionOf } from '../../../src/document/options.ts';
import { withLiveValues } from '../../../src/document/parameters.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { findCauses } from '../../../src/findings/why/causes.ts';
import type { TrialDesign } from '../../../src/findings/why/trials.ts';
import { catalog } from '../playground/tweaks.ts';
import { openTrials } from '../../findings/why/open.ts';
import type { Visit } from './page/actions.ts';
import { explain } from './visit.ts';

/** While rows are ticked in Compare, expects every trial that Why? shows under a run's name to have that run's option. */
export async function expectWhyOfOwnDesigns(visit: Visit): Promise<void> {
  const document = structuredClone(visit.page.controller.state.document);
  const path = document.comparison?.path;
  if (path === undefined) return;
  const { runner, setup } = await openTrials(document);
  // Only a page with a curve has trials.
  if (!setup) return;
  const watch = <Design extends TrialDesign>(design: Design): Design => ({
    ...design,
    run(_, scenario, options) {
      const run = runsOf(document)[design.colourIndex];
      const own = optionOf(catalog, withLiveValues(run.scenario, run.commands), path);
      const measure: typeof runner.measure = (study) => {
        const claim = `the figures of “${design.label}” in Why? are its own`;
        expect(optionOf(catalog, study.scenario as Scenario, path), explain(visit, claim)).toBe(own);
        return runner.measure(study);
      };
      return design.run({ ...runner, measure }, scenario, options);
    },
  });
  await findCauses(runner, { ...watch(setup), rivals: setup.rivals.map(watch) });
}
