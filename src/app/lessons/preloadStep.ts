import { mysteries } from '../../content/mysteries/index.ts';
import type { Step } from '../../teaching/lessons/lesson.ts';
import { fetchModulesAhead } from '../../worker/fetchAhead.ts';
import { preloadView } from '../playground/preloadView.ts';
import { preloadCatalog, preloadRuns } from '../session/client.ts';

/** Starts the workers of a lesson's first step beside the player, and not after it. The step reports a failure. */
export function preloadStep(step?: Step): void {
  const mystery = step?.mystery && mysteries[step.mystery];
  // Nearly every lesson has a run, so its worker starts even for a step without one.
  preloadRuns(mystery ? [{ scenario: mystery.scenario, commands: [] }] : []);
  preloadCatalog();
  if (!mystery) return;
  fetchModulesAhead([mystery.scenario]);
  preloadView(mystery.view);
  void Promise.allSettled([
    import('../results/workers.ts').then(({ preloadStudiesOf }) => preloadStudiesOf(mystery.scenario)),
    import('../playground/charts/EachAgent.tsx'),
  ]);
}
