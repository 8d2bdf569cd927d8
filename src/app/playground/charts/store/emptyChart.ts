import type { MetricInfo } from '../../../../engine/contract/frame.ts';
import { countedNoun } from '../../../../findings/runs/chartMetric.ts';

/** Why a time chart has no line. `read` gives a metric's value at the playhead. */
export function explainEmptyChart(metrics: readonly MetricInfo[], read: (id: string) => number): string {
  const counter = metrics.find(({ axis }) => axis);
  if (counter && read(counter.id) === 0) return `No ${countedNoun(counter)} has ended yet`;
  return read('world.alive') === 0 ? 'No results: every agent is down' : 'Too few results to plot yet';
}
