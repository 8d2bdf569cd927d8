import { cacheKey } from '../../../content/documents/longTexts.ts';
import type { ResultStatement } from '../../../content/examples/resultPhrases.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import { type AsyncResult, useAsync } from '../../common/useAsync.ts';
import { withLiveValues } from '../store/parameters.ts';
import type { Snapshot } from './store/snapshot.ts';

/** The scenario with its live changes so far, or null if `useLevelling` has no sentence for it. */
function levellingScenario(snapshot: Snapshot | undefined): Scenario | null {
  if (!snapshot) return null;
  const { example, view, scenario, commands } = snapshot.document;
  if (example !== 'votes-level-off' || view.main === 'compare') return null;
  const applied = commands.filter(({ time }) => time <= snapshot.time);
  return withLiveValues(scenario, applied);
}

/**
 * The result sentence of the example "votes-level-off", which says where adding voters stops helping. It has no
 * value for other examples, or while runs are compared.
 */
export function useLevelling(snapshot: Snapshot | undefined): AsyncResult<ResultStatement | undefined> {
  const scenario = levellingScenario(snapshot);
  const result = useAsync(cacheKey([scenario]), async () =>
    scenario
      ? (await import('../../../content/examples/levelling.ts')).describeLevelling(scenario)
      : undefined,
  );
  if (!scenario) return { isCurrent: true };
  // After a failure to load, the last value would belong to other settings.
  return result.error === undefined ? result : { isCurrent: result.isCurrent };
}
