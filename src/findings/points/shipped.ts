/** The file of an example's points, which `npm run generate -- curves` computes in advance. It is only a cache. */
import type { Study } from '../../analysis/studies/study.ts';
import type { Sample } from '../../analysis/studies/sweep/sweep.ts';
import { type StoredResult, POINT_DESIGN } from './measurement.ts';

/** Why some of a point's runs have no result. */
type Mishaps = Pick<Sample, 'violated' | 'cutShort' | 'stoppedAt'>;

/** The means are in the order of the study's further metrics. A text says why the point cannot be run. */
export type PackedPoint =
  [outcomes: Sample['outcomes'], means: (number | null)[], mishaps?: Mishaps] | string;

export interface ShippedCurves {
  /** Each result once, with the keys of the points that have it. A switch often leaves a design unchanged. */
  points: [keys: string[], result: PackedPoint][];
  /** By the key of the trial run that finds the level at which runs are done. */
  targets: Record<string, number | null>;
}

export const indexPoints = ({ points }: ShippedCurves): Map<string, PackedPoint> =>
  new Map(points.flatMap(([keys, result]) => keys.map((key) => [key, result] as const)));

export function packPoint({ measure }: Study, sample: Sample): PackedPoint {
  const { outcomes, means, design: _design, at: _at, ...mishaps } = sample;
  const listed = measure.slice(1).map((id) => means[id] ?? null);
  return Object.keys(mishaps).length > 0 ? [outcomes, listed, mishaps] : [outcomes, listed];
}

export function unpackPoint({ measure }: Study, packed: PackedPoint): StoredResult {
  if (typeof packed === 'string') return { samples: [], progress: 1, error: packed };
  const [outcomes, listed, mishaps] = packed;
  const means = Object.fromEntries(
    listed.flatMap((mean, i) => (mean === null ? [] : [[measure[i + 1], mean]])),
  );
  const sample = { design: POINT_DESIGN, at: null, outcomes, means, ...mishaps };
  return { samples: [sample], progress: 1 };
}
