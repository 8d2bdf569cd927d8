/** Reads a run's verdict and metrics from its layers, which are its module instances. */
import type { MetricInfo, Verdict } from '../contract/frame.ts';
import type { Environment } from '../contract/environment.ts';
import { describeMetricAt, type FullName, type Metric, type WorldMetric } from '../contract/metric.ts';
import { atOnce, type Resumable } from '../contract/resumable.ts';
import type { World } from './world.ts';

/** The run's verdict: a violated invariant, or else that of the last layer that has one. */
export function verdictOf(world: World): Verdict {
  if (world.verdict) return world.verdict;
  for (const { module, state, host, values } of world.layersByHook.verdict) {
    const verdict = module.verdict?.(state, host, values);
    if (verdict) return { ...verdict, time: world.now };
  }
  return { state: 'running', text: '', time: world.now };
}

/** Whether the verdict is other than "running". It is cheap enough to call after every event. */
export function hasVerdict(world: World): boolean {
  if (world.verdict) return true;
  const layers = world.layersByHook.verdict;
  for (let i = 0; i < layers.length; i++) {
    const { hooks, state, host, values } = layers[i];
    const verdict = hooks.verdict?.(state, host, values);
    if (verdict) return verdict.state !== 'running';
  }
  return false;
}

/** A metric bound to a simulation. */
export interface MetricReader {
  /** With the full id. */
  info: MetricInfo;
  read(): number | Resumable<number>;
  /** The metric's declaration and what it reads, unless it is a "world.*" metric. */
  source?: { metric: Metric; layer: World['layers'][number] };
}

/** The latest description of each metric, because a study lists a run's metrics at every check. */
const latest = new WeakMap<object, { path: string; isRegression: boolean; info: MetricInfo }>();

function named(path: string, metric: Metric | WorldMetric, isRegression: boolean): MetricInfo {
  const known = latest.get(metric);
  if (known?.path === path && known.isRegression === isRegression) return known.info;
  const info = describeMetricAt(path, metric, isRegression);
  latest.set(metric, { path, isRegression, info });
  return info;
}

/** All metrics of a simulation: those of each layer, then the common "world.*" ones. */
export function metricReaders(world: World): MetricReader[] {
  const isRegression = world.layers.some(
    ({ path, module, values }) => path === 'environment' && (module as Environment).isRegression?.(values),
  );
  return [
    ...world.layers.flatMap((layer) =>
      (layer.module.metrics ?? []).map((metric) => ({
        info: named(layer.path, metric, isRegression),
        read: () => metric.read(layer.state, layer.host, layer.values),
        source: { metric, layer },
      })),
    ),
    ...world.parts.metrics.map((metric) => ({
      info: named('world', metric, isRegression),
      read: () => metric.read(world),
    })),
  ];
}

/** How a run ends if it did its work, or reached the threshold that a study asked for. */
export const FINISHED = ['done', 'converged', 'agreed', 'reached'];

function isUnfinished({ source }: MetricReader, ended: string): boolean {
  if (!source) return false;
  const { metric, layer } = source;
  if (metric.isStillCounting?.(layer.state, layer.host)) return true;
  return !FINISHED.includes(ended) && metric.isTimeToFinish?.(layer.values) === true;
}

/** The metrics of a stopped run that hold only a time or a count so far, which must not pass for a result. */
export const listUnfinished = (world: World, ended: string): string[] =>
  metricReaders(world)
    .filter((reader) => isUnfinished(reader, ended))
    .map(({ info }) => info.id);

/** The current value of every metric, by full id. */
export const metricValues = (world: World): Record<FullName, number> =>
  Object.fromEntries(metricReaders(world).map(({ info, read }) => [info.id, atOnce(read())]));
