// Colours the agents of an averaging protocol by how close their estimates are to the true mean.

import type { ChannelInfo } from '../../../../contract/frame.ts';
import type { Host } from '../../../../contract/host.ts';
import type { GroundTruth } from './convergence.ts';

/** An estimate is close if its error is at most this share of the initial range. */
const CLOSE_SHARE = 0.02;

/** Indices into the channel's `categories`. */
const FAR = 0;
const CLOSE = 1;
const WORST = 2;

export const closenessChannel: ChannelInfo = {
  id: 'closeness',
  label: 'Distance from the mean',
  categories: ['still off', 'close to the true mean', 'furthest off'],
  colours: ['paleBlue', 'blue', 'wrong'],
};

/** Each agent's category in `closenessChannel`. */
export function readCloseness(estimates: Float64Array, truth: GroundTruth, { alive }: Host): Uint8Array {
  const errors = estimates.map((estimate, agent) => (alive[agent] ? Math.abs(estimate - truth.mean) : 0));
  const largest = errors.reduce((most, error) => Math.max(most, error), 0);
  const tolerance = CLOSE_SHARE * (truth.high - truth.low || 1);
  return Uint8Array.from(errors, (error) => {
    if (error <= tolerance) return CLOSE;
    return error === largest ? WORST : FAR;
  });
}
