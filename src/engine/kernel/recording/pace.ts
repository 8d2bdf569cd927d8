import type { Layer } from '../host/layer.ts';

/** Simulated seconds per second of playback: what the last module with a `paceSeconds` hook suggests, or two message latencies. */
export function paceSeconds(layers: readonly Layer[], latency: number): number {
  const layer = layers.findLast(({ module }) => module.paceSeconds !== undefined);
  return layer?.module.paceSeconds?.(layer.values, latency) ?? latency * 2;
}

/** Simulated seconds between metric samples: four per round, or twelve per second of playback. */
export function sampleSeconds(layers: readonly Layer[], latency: number): number {
  const periods = layers.map((layer) => layer.period()).filter((period) => period > 0);
  return periods.length > 0 ? Math.min(...periods) / 4 : paceSeconds(layers, latency) / 12;
}
