import { cacheKey } from '../../../content/documents/longTexts.ts';
import type { ResultStatement } from '../../../content/examples/resultPhrases.ts';
import { type AsyncResult, useAsync } from '../../common/useAsync.ts';
import { withLiveValues } from '../store/parameters.ts';
import type { Snapshot } from './store/snapshot.ts';

/**
 * The result sentence of the example "votes-level-off", which says where adding voters stops helping. It has no
 * value for other examples, or while runs are compared.
 */
export function useLevelling(snapshot: Snapshot | undefined): AsyncResult<ResultStatement | undefined> {
  const isAsked =
    snapshot?.document.example === 'votes-level-off' && snapshot.document.view.main !== 'compare';
  const scenario =
    isAsked &&
    withLiveValues(
      snapshot.document.scenario,
      snapshot.document.commands.filter(({ time }) => time <= snapshot.time),
    );
  const result = useAsync(cacheKey([scenario]), async () =>
    scenario
      ? (await import('../../../content/examples/levelling.ts')).describeLevelling(scenario)
      : undefined,
  );
  if (!scenario) return { isCurrent: true };
  // After a failure to load, the last value would belong to other settings.
  return result.error === undefined ? result : { isCurrent: result.isCurrent };
}
