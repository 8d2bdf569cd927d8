/** Stops a run with a message when a learner's values grow without bound, as with too high a learning rate. */
import type { Host } from '../../../contract/host.ts';
import type { Context, Transition } from './algorithm.ts';

/** Values of this magnitude or more count as diverged. */
const DIVERGENCE_LIMIT = 1e12;

/** False for NaN too. Hot loops test this first, to avoid building the text for `checkDivergence`. */
export const isBounded = (newValue: number): boolean => Math.abs(newValue) < DIVERGENCE_LIMIT;

/** Stops the run if a value is NaN or has diverged, naming the learner, agent, step and quantity. */
export function checkDivergence(
  host: Host,
  learner: string,
  agent: number,
  time: number,
  quantityName: string,
  newValue: number,
): void {
  if (isBounded(newValue)) return;
  host.violate(
    'Numerical divergence',
    `${learner}: agent ${agent}, step ${time + 1}: ${quantityName} became ${newValue}.`,
  );
}

/** Checks the value that an update wrote for a state and action. */
export function checkUpdate(
  { label, quantityName }: { label: string; quantityName: string },
  { host, time }: Context<unknown>,
  agent: number,
  { state, action }: Pick<Transition, 'state' | 'action'>,
  newValue: number,
): void {
  if (isBounded(newValue)) return;
  checkDivergence(
    host,
    label,
    agent,
    time,
    `${quantityName} of action ${action + 1} in state ${state}`,
    newValue,
  );
}
