import { choice, integer, number } from '../../../contract/params.ts';
import { pow } from '../../../math/index.ts';

/** How a rate decays over time. */
export type Schedule = 'constant' | 'linear' | 'harmonic' | 'root' | 'exponential';

export const schedules: readonly { value: Schedule; label: string; help: string }[] = [
  { value: 'constant', label: 'Constant', help: 'No decay.' },
  { value: 'linear', label: 'Linear decay', help: 'Decreases linearly to the minimum.' },
  { value: 'harmonic', label: '1/t decay', help: 'Initial value / (1 + t/horizon).' },
  { value: 'root', label: '1/√t decay', help: 'Initial value / √(1 + t/horizon).' },
  {
    value: 'exponential',
    label: 'Exponential decay',
    help: 'Initial value × factorᵗ. A factor of 1 means no decay.',
  },
];

export interface ScheduleOptions {
  initial: number;
  min: number;
  /** The time scale in steps of the linear, 1/t and 1/√t schedules. */
  horizon: number;
  /** The decay per step of the exponential schedule. */
  factor: number;
}

/**
 * The value after `steps` steps. It never decays below `min`; an initial value below `min` stays constant.
 */
export function scheduledValue(
  schedule: Schedule,
  { initial, min, horizon, factor }: ScheduleOptions,
  steps: number,
): number {
  const floor = Math.min(initial, min);
  switch (schedule) {
    case 'constant':
      return initial;
    case 'linear':
      return initial + (floor - initial) * Math.min(1, steps / horizon);
    case 'harmonic':
      return Math.max(floor, initial / (1 + steps / horizon));
    case 'root':
      return Math.max(floor, initial / Math.sqrt(1 + steps / horizon));
    case 'exponential':
      return factor === 1 ? initial : Math.max(floor, initial * pow(factor, steps));
  }
}

/** The schedule for ε or the temperature. */
export const explorationDecayParams = {
  fading: choice<Schedule>({
    label: 'Exploration schedule',
    help: 'How ε or the temperature decays.',
    words: 'annealing, epsilon decay',
    default: 'exponential',
    options: schedules,
    live: true,
  }),
  decay: number({
    label: 'Exploration decay',
    help: 'Multiplies ε or the temperature at every step. 1 means no decay.',
    default: 1,
    min: 0.9,
    max: 1,
    step: 0.0001,
    live: true,
    when: { key: 'fading', is: ['exponential'] },
  }),
  fadeSteps: integer({
    label: 'Exploration horizon',
    help: 'Steps to reach the minimum (linear) or half the initial value (1/t). With 1/√t, halving takes three times as long.',
    unit: 'steps',
    default: 1000,
    min: 1,
    max: 1e6,
    scale: 'log',
    live: true,
    when: { key: 'fading', is: ['linear', 'harmonic', 'root'] },
  }),
};
