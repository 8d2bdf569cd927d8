import type { Layer } from '../host/layer.ts';

/** Simulated seconds per second of playback: what the last module with a `paceSeconds` hook suggests, or two message latencies. */
export function paceSeconds(layers: readonly Layer[], latency: number): number {
  const layer = layers.findLast(({ module }) => module.paceSeconds !== undefined);
  return layer?.module.paceSeconds?.(layer.values, latency) ?? latency * 2;
}

/** Simulated seconds between metric samples: four per round, or twelve per second of playback. */
export function sampleSeconds(layers: readonly Layer[], latency: number): number {
  // This runs at every sample event, even one that takes no sample, so it creates no arrays.
  let shortest: number | undefined;
  for (const layer of layers) {
    const period = layer.period();
    if (period > 0) shortest = Math.min(shortest ?? period, period);
  }
  return shortest === undefined ? paceSeconds(layers, latency) / 12 : shortest / 4;
}
