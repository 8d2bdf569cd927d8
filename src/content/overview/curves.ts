/** The Overview's curves of a result against the number of agents: their studies, their values and recorded data. */
import { mean, pairs } from 'd3';
import type { Study } from '../../analysis/studies/study.ts';
import type { Sample } from '../../analysis/studies/sweep/sweep.ts';
import { RECORDED_REWRITES, relayModels } from '../../engine/modules/architectures/teams/relayModels.ts';
import { presets } from '../../engine/modules/environments/workloads/attempts/presets.ts';
import { type Landmarks, MAX_AGENTS, type Measure, type OverviewSystem, scenarioAt } from './systems.ts';

const SIZES = [1, 2, 3, 4, 6, 8, 10, 12, 16, 20, 24, 32, MAX_AGENTS];
export const OVERVIEW_SEEDS = 20;
/** The plateau begins where the curve reaches this share of its best value. */
const PLATEAU_SHARE = 0.98;
/** No run may be cut short. */
const LIMITS = { maxEvents: 1e9, maxSeconds: 1e5 };

/** The contents of `samples.json`, by system. `npm run generate -- answers overview` writes it. */
export type OverviewSamples = Readonly<Record<string, readonly Sample[]>>;

export interface CurvePoint {
  agents: number;
  value: number;
}

export interface RecordedCurve {
  name: string;
  points: CurvePoint[];
  /** The largest recorded size. Beyond it, the simulated curve is an extrapolation. */
  largest: number;
}

export function overviewStudy(system: OverviewSystem): Study {
  const { metric, seconds, tasks } = system.measure;
  return {
    scenario: scenarioAt(system, 1),
    vary: { agents: SIZES },
    designs: { [system.id]: tasks ? { 'environment.limit': tasks } : {} },
    seeds: OVERVIEW_SEEDS,
    measure: [metric],
    ...LIMITS,
    ...(seconds !== undefined && { seconds }),
  };
}

/** The mean over the seeds at each measured size. */
export function curveOf({ measure }: OverviewSystem, samples: readonly Sample[]): CurvePoint[] {
  const means = samples.map(({ at, outcomes }) => ({ agents: Number(at), value: mean(outcomes) ?? NaN }));
  // For the unit ×, the metric is a cost, and the curve shows how many times lower it is than for one agent.
  if (measure.unit !== '×') return means;
  return means.map(({ agents, value }) => ({ agents, value: means[0].value / value }));
}

/** Interpolates linearly between the measured sizes. */
export function valueAt(curve: readonly CurvePoint[], agents: number): number {
  const segment = pairs(curve).find(([, to]) => agents <= to.agents);
  if (!segment) return NaN;
  const [from, to] = segment;
  return from.value + ((to.value - from.value) * (agents - from.agents)) / (to.agents - from.agents);
}

export const formatValue = (value: number, { unit }: Measure): string =>
  `${value.toFixed(unit === '×' && value < 10 ? 1 : 0)}${unit}`;

export function findLandmarks(curve: readonly CurvePoint[]): Landmarks {
  const best = Math.max(...curve.map(({ value }) => value));
  const firstToReach = (level: number): number => curve.find(({ value }) => value >= level)?.agents ?? NaN;
  return { peak: firstToReach(best), plateau: firstToReach(PLATEAU_SHARE * best) };
}

/** What a real model did, if the system simulates one. */
export function recordedCurve({ scenario }: OverviewSystem): RecordedCurve | null {
  const [, preset] = Object.entries(presets).find(([id]) => id === scenario.environment.preset) ?? [];
  const [, relay] =
    Object.entries(relayModels).find(([id]) => id === scenario.architecture?.handoffModel) ?? [];
  if (preset) return toRecordedCurve(preset.cheap.name, preset.sizes, preset.cheap.vote);
  if (!relay) return null;
  // The first agent of a relay writes, and each later one rewrites.
  const sizes = RECORDED_REWRITES.map((rewrites) => rewrites + 1);
  return toRecordedCurve(relay.name, sizes, relay.intact);
}

function toRecordedCurve(name: string, sizes: readonly number[], values: readonly number[]): RecordedCurve {
  const points = sizes.map((agents, i) => ({ agents, value: values[i] }));
  return { name, points: points.filter(({ agents }) => agents <= MAX_AGENTS), largest: Math.max(...sizes) };
}
