/** Thompson sampling's beliefs and the samples behind its latest choice, for the bandit's picture. */
import type { PolicyView } from '../../../contract/play.ts';
import { log } from '../../../math/index.ts';
import type { Context } from '../shared/algorithm.ts';
import { defineObserver } from '../shared/latestUpdate.ts';
import type { SampleAverages } from '../shared/sampleAverages.ts';
import { rowIndex } from '../shared/tableLayout.ts';

type BeliefContext = Context<{ belief: string; deviation: number }>;

interface SampleLog {
  /** By agent and action. NaN if the agent drew none. */
  samples: Float32Array;
}

export interface ObservedBeliefs extends SampleAverages, SampleLog {
  successes: Float64Array;
}

export const createSampleLog = ({ host, play }: Context<unknown>): SampleLog => ({
  samples: new Float32Array(host.n * play.actionCount()).fill(NaN),
});

/** The learner reports its draws to this observer. `Infinity` records them for every agent. */
export const observeSamples = defineObserver(
  ({ samples, actions }: ObservedBeliefs, _context: Context<unknown>, agent) => ({
    sampled(action: number, sample: number): void {
      samples[agent * actions + action] = sample;
    },
    exploited(): void {
      samples.fill(NaN, agent * actions, (agent + 1) * actions);
    },
  }),
  Infinity,
);

/** The posterior of the entry at `index`, if rewards are normal with the standard deviation `noise`. */
type NormalPosterior = (memory: SampleAverages, noise: number, index: number) => Normal;

interface Normal {
  mean: number;
  deviation: number;
}

/** The learner's `interval` and `describeEstimates` hooks, for the normal and the Beta posterior. */
export const createThompsonPictures = (normalPosterior: NormalPosterior) => ({
  interval: {
    label: 'Belief: ±2 standard deviations',
    read(
      memory: ObservedBeliefs,
      { values }: BeliefContext,
      agent: number,
      state: number,
      action: number,
    ): Interval {
      const index = rowIndex(memory, agent, state) + action;
      if (values.belief === 'normal') return normalInterval(normalPosterior(memory, values.deviation, index));
      return betaInterval(memory.successes[index], memory.count[index]);
    },
  },
  describeEstimates(
    memory: ObservedBeliefs,
    { values }: BeliefContext,
    agent: number,
    state: number,
  ): Pick<PolicyView, 'posterior'> {
    const samples = memory.samples.slice(agent * memory.actions, (agent + 1) * memory.actions);
    const logDensity = (action: number, value: number): number => {
      const index = rowIndex(memory, agent, state) + action;
      if (values.belief === 'normal')
        return normalLogDensity(normalPosterior(memory, values.deviation, index), value);
      return betaLogDensity(memory.successes[index], memory.count[index], value);
    };
    return { posterior: { samples, logDensity } };
  },
});

/** The mean ± 2 standard deviations. */
type Interval = [low: number, high: number];

const normalInterval = ({ mean, deviation }: Normal): Interval => [
  mean - 2 * deviation,
  mean + 2 * deviation,
];

/** Of Beta(1 + successes, 1 + failures), cut off at 0 and 1. */
function betaInterval(successes: number, pulls: number): Interval {
  const mean = (1 + successes) / (2 + pulls);
  const halfWidth = 2 * Math.sqrt((mean * (1 - mean)) / (3 + pulls));
  return [Math.max(0, mean - halfWidth), Math.min(1, mean + halfWidth)];
}

/** Both log densities leave out their normalizing constant. */
function normalLogDensity({ mean, deviation }: Normal, value: number): number {
  const zScore = (value - mean) / deviation;
  return (-zScore * zScore) / 2;
}

function betaLogDensity(successes: number, pulls: number, value: number): number {
  if (value <= 0 || value >= 1) return -Infinity;
  return successes * log(value) + (pulls - successes) * log(1 - value);
}
