import { choice } from '../../contract/params.ts';
import type { Chance } from '../../contract/chance.ts';
import { log } from '../../math/index.ts';

type Distribution = 'normal' | 'uniform' | 'lognormal' | 'exponential' | 'constant';

export const skillDistributionParam = choice<Distribution>({
  label: 'Skill distribution',
  help: 'Shape of the distribution for the given mean and standard deviation, clamped to the range 0 to 1.',
  default: 'normal',
  needs: 'skilledWork',
  options: [
    { value: 'normal', label: 'Normal', help: 'Most are near the mean.' },
    { value: 'uniform', label: 'Uniform', help: 'Equally likely across a range.' },
    { value: 'lognormal', label: 'Log-normal', help: 'Skewed: many below the mean, a few far above.' },
    {
      value: 'exponential',
      label: 'Exponential',
      help: 'Strongly skewed: most agents are near the minimum, with a long tail.',
    },
    { value: 'constant', label: 'Constant', help: 'Every agent has the mean skill.' },
  ],
});

/** Draws a skill with the given mean (at least 0) and standard deviation, clamped to the range 0 to 1. */
export function drawSkill(
  random: Chance,
  distribution: Distribution,
  mean: number,
  deviation: number,
): number {
  return Math.min(1, Math.max(0, drawUnclamped(random, distribution, mean, deviation)));
}

/** Each distribution is scaled and shifted to have the given mean and standard deviation. */
function drawUnclamped(random: Chance, distribution: Distribution, mean: number, deviation: number): number {
  switch (distribution) {
    case 'normal':
      return mean + deviation * random.normal(0, 1);
    case 'uniform':
      // A uniform variable between −√3 and √3 has a standard deviation of 1.
      return mean + deviation * Math.sqrt(3) * (2 * random.uniform() - 1);
    case 'lognormal': {
      if (mean === 0) return 0;
      const varianceOfLog = log(1 + (deviation * deviation) / (mean * mean));
      return random.logNormal(log(mean) - varianceOfLog / 2, Math.sqrt(varianceOfLog));
    }
    case 'exponential':
      // An exponential variable's mean equals its standard deviation.
      return mean - deviation + (deviation > 0 ? random.exponential(deviation) : 0);
    case 'constant':
      return mean;
  }
}
