/**
 * The analysts' private signals about the stock: binary (good or bad), or the true value plus Gaussian noise.
 */
import type { Host } from '../../../../contract/host.ts';
import { log, pow } from '../../../../math/index.ts';
import type { Values } from './params.ts';
import type { AnalystsState } from './state.ts';

/** A finite stand-in for the infinite log-odds of a signal that is always correct. */
export const CERTAIN_LOG_ODDS = 50;

/**
 * Standard deviation of an analyst's noise. It is log-spaced, from `noise` ÷ `unequal` for the best analyst
 * (agent 0) to `noise` × `unequal` for the worst.
 */
export const noiseDeviation = ({ noise, unequal }: Values, agent: number, n: number): number =>
  n === 1 ? noise : noise * pow(unequal, (2 * agent) / (n - 1) - 1);

/** The log-likelihood ratio of one binary signal. */
export const signalLogOdds = ({ precision: accuracy }: Values): number =>
  accuracy >= 1 ? CERTAIN_LOG_ODDS : log(accuracy / (1 - accuracy));

/** Samples the true value and every analyst's private signal. `moduleRandom` and `chance` are random streams. */
export function sampleSignals(state: AnalystsState, host: Host, values: Values): void {
  if (values.evidence === 'binary') sampleBinarySignals(state, host, values);
  else sampleGaussianSignals(state, host, values);
}

/** With probability `correlation`, an analyst gets the common signal instead of its own. */
function sampleBinarySignals(state: AnalystsState, { moduleRandom, chance, n }: Host, values: Values): void {
  const { precision: accuracy, shared: correlation } = values;
  state.truth = moduleRandom.flip(0.5) ? 1 : -1;
  const commonSignal = moduleRandom.flip(accuracy) ? state.truth : -state.truth;
  for (let agent = 0; agent < n; agent++) {
    const ownSignal = chance.at(agent).flip(accuracy) ? state.truth : -state.truth;
    const getsCommonSignal = correlation > 0 && chance.at(agent).flip(correlation);
    state.signal[agent] = getsCommonSignal ? commonSignal : ownSignal;
  }
}

/** The share `correlation` of the noise's variance is common to all analysts. */
function sampleGaussianSignals(
  state: AnalystsState,
  { moduleRandom, chance, n }: Host,
  values: Values,
): void {
  const { prior, shared: correlation } = values;
  state.truth = moduleRandom.normal(0, prior);
  const commonNoise = moduleRandom.normal(0, 1);
  const ownWeight = Math.sqrt(1 - correlation);
  const commonWeight = Math.sqrt(correlation);
  for (let agent = 0; agent < n; agent++) {
    const standardNoise = ownWeight * chance.at(agent).normal(0, 1) + commonWeight * commonNoise;
    state.signal[agent] = state.truth + noiseDeviation(values, agent, n) * standardNoise;
  }
}
