/**
 * What the Scaling view measures in an emergency department. `refine` adjusts how single metrics are studied,
 * and their `laws` are the curves that may be fitted. A mechanism is an explanation that is offered if the
 * curve moves as in `explains` and the mechanism's metric as in `shows`.
 */
import type { Scaling } from '../../../../contract/scaling.ts';
import type { Scenario } from '../../../../contract/scenario.ts';
import { staffScaling } from '../shared/scaling.ts';
import { meanTreatmentMinutes } from './arrivals.ts';
import type { Values } from './params.ts';

/** The clinicians that treatment alone keeps busy, in erlangs. */
export const offeredLoad = (values: Values): number => (values.perHour * meanTreatmentMinutes(values)) / 60;

/** Larger departments are not simulated unless the user asks for them. */
const MAX_SIZE = 200;

export function triageScaling(values: Values, { architecture }: Scenario): Scaling {
  const staff = staffScaling('perHour');
  // A team architecture has its own queue and times.
  if (architecture) return staff;
  const load = offeredLoad(values);
  const largest = Math.min(MAX_SIZE, Math.max(6, Math.ceil(2 * load)));
  // Second opinions and deterioration add work that the offered load leaves out.
  const isLoadExact = values.readers === 1 && values.worseMinutes[0].every((minutes) => minutes === 0);
  return {
    ...staff,
    sizes: [Math.floor(largest / 4), largest],
    thresholds: isLoadExact ? { agents: { at: load, label: 'Capacity = demand' } } : undefined,
    refine: {
      'environment.in-time': {
        // The curve is a step around the offered load, which none of the laws describes.
        laws: [],
        mechanisms: [
          {
            text: 'The queue drains once capacity exceeds demand, and short waits are paid for in idle time',
            explains: 'rises',
            shows: 'falls',
            label: 'Utilization',
            unit: '%',
            metric: 'environment.busy',
          },
        ],
      },
      'environment.waiting': { laws: [] },
    },
  };
}
