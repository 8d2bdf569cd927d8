import type { MetricInfo, Verdict } from '../contract/frame.ts';
import type { FullName } from '../contract/metric.ts';
import { atOnce, type Pausing } from '../contract/pausing.ts';
import type { World } from './world.ts';

/** How the run stands: a broken promise first, then what the upper layers say, then the lower. */
export function verdictOf(world: World): Verdict {
  if (world.verdict) return world.verdict;
  for (const { module, state, host, values } of world.having.verdict) {
    const verdict = module.verdict?.(state, host, values);
    if (verdict) return { ...verdict, time: world.now };
  }
  return { state: 'running', text: '', time: world.now };
}

/** A metric of a world that stands in hand. */
export interface Measured {
  /** By its full name. */
  info: MetricInfo;
  read(): number | Pausing<number>;
}

/** All that a world measures: each layer's metrics by its path, "environment.stepsRight", then those that every world has, "world.sent". */
export function measuredIn(world: World): Measured[] {
  const named = (path: string, { read: _read, ...info }: MetricInfo & { read: unknown }): MetricInfo => ({
    ...info,
    id: `${path}.${info.id}`,
  });
  return [
    ...world.layers.flatMap((layer) =>
      (layer.module.metrics ?? []).map((metric) => ({
        info: named(layer.path, metric),
        read: () => metric.read(layer.state, layer.host, layer.values),
      })),
    ),
    ...world.parts.metrics.map((metric) => ({
      info: named('world', metric),
      read: () => metric.read(world),
    })),
  ];
}

/** The value of every metric now, by its full name. */
export const measures = (world: World): Record<FullName, number> =>
  Object.fromEntries(measuredIn(world).map(({ info, read }) => [info.id, atOnce(read())]));
