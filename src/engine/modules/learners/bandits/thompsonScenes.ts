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

/** The learner's `interval` and `describeEstimates` hooks, for the normal and the Beta posterior. */
export const createThompsonPictures = (
  normalPosterior: (
    memory: SampleAverages,
    noise: number,
    index: number,
  ) => { mean: number; deviation: number },
) => ({
  interval: {
    label: 'Belief: ±2 standard deviations',
    read(
      memory: ObservedBeliefs,
      { values }: BeliefContext,
      agent: number,
      state: number,
      action: number,
    ): [number, number] {
      const index = rowIndex(memory, agent, state) + action;
      const pulls = memory.count[index];
      if (values.belief === 'normal') {
        const { mean, deviation } = normalPosterior(memory, values.deviation, index);
        return [mean - 2 * deviation, mean + 2 * deviation];
      }
      // The mean and twice the standard deviation of Beta(1 + successes, 1 + failures).
      const mean = (1 + memory.successes[index]) / (2 + pulls);
      const halfWidth = 2 * Math.sqrt((mean * (1 - mean)) / (3 + pulls));
      return [Math.max(0, mean - halfWidth), Math.min(1, mean + halfWidth)];
    },
  },
  describeEstimates: (
    memory: ObservedBeliefs,
    { values }: BeliefContext,
    agent: number,
    state: number,
  ): Pick<PolicyView, 'posterior'> => ({
    posterior: {
      samples: memory.samples.slice(agent * memory.actions, (agent + 1) * memory.actions),
      logDensity(action, value) {
        const index = rowIndex(memory, agent, state) + action;
        if (values.belief === 'normal') {
          const { mean, deviation } = normalPosterior(memory, values.deviation, index);
          const zScore = (value - mean) / deviation;
          return (-zScore * zScore) / 2;
        }
        if (value <= 0 || value >= 1) return -Infinity;
        const successes = memory.successes[index];
        return successes * log(value) + (memory.count[index] - successes) * log(1 - value);
      },
    },
  }),
});
