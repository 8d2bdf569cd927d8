/**
 * The one rule for the values of a run that stopped before its time. Such a run has counted only its first moments, so
 * a design that breaks would otherwise look cheap.
 */
import type { Value } from '../../engine/contract/params.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { modulesOf } from './messageCounts.ts';
import { studyMetricsOf } from './metrics.ts';
import type { Study } from './study.ts';

/** These grow as long as a run lasts, although they are not declared `cumulative`, since they have no rate to chart. */
const OTHER_TOTALS = ['world.seconds', 'world.busiest'];

/**
 * Whether a run broke, and stopped there. A violation stops any run, as does a learner's diverging model. A module's
 * verdict "diverged" stops only a run without a fixed duration.
 */
export const hasBroken = ({ seconds }: Pick<Study, 'seconds'>, ended: string): boolean =>
  ended === 'violated' || (ended === 'diverged' && seconds === undefined);

/** The metrics that breaking cannot flatter: whether safety was violated, and shares of work that was set in advance. */
function listKeptAtViolation(scenario: Scenario): string[] {
  const shares = modulesOf(scenario).flatMap(({ path, module, values }) =>
    (module.metrics ?? [])
      .filter((metric) => metric.isShareOfSetWork?.(values as Record<string, Value>))
      .map(({ id }) => `${path}.${id}`),
  );
  return ['world.broken', ...shares];
}

/** The full ids of the metrics that have no value, because the run broke or reached the work limit. */
export function listStoppedMetrics(
  study: Pick<Study, 'seconds'>,
  ended: string,
  scenario: Scenario,
): string[] {
  if (ended !== 'events' && !hasBroken(study, ended)) return [];
  const metrics = studyMetricsOf(scenario);
  const ids = [...metrics.keys()];
  if (ended === 'events') return ids;
  if (ended === 'violated') {
    const kept = listKeptAtViolation(scenario);
    return ids.filter((id) => !kept.includes(id));
  }
  // The state in which the agents have diverged, such as their number of opinions, is a result.
  return ids.filter((id) => metrics.get(id)?.cumulative || OTHER_TOTALS.includes(id));
}
