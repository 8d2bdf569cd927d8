import type { Host } from '../../../../contract/host.ts';
import type { Values } from './params.ts';
import { noiseDeviation } from './signals.ts';
import { type AnalystsState, GOOD, SILENT } from './state.ts';

/** How the analysts' signals or reports are combined into the group's forecast. */

/**
 * Adds the analyst's Gaussian signal to the running estimate, and returns a number with the estimate's sign.
 * The full estimate is passed on, so no information is lost and no cascade can form.
 */
export function forecastGaussian(state: AnalystsState, host: Host, values: Values, agent: number): number {
  const deviation = noiseDeviation(values, agent, host.n);
  const precision = 1 / (deviation * deviation);
  state.weightedSum += precision * state.signal[agent];
  state.totalWeight += precision;
  return state.weightedSum;
}

/** Adds an independent report to the running totals that `groupForecast` reads. */
export function addReport(
  state: AnalystsState,
  host: Host,
  values: Values,
  agent: number,
  report: number,
): void {
  const deviation = noiseDeviation(values, agent, host.n);
  const precision = values.evidence === 'binary' ? 1 : 1 / (deviation * deviation);
  const weight = values.combine === 'equal' || values.combine === 'median' ? 1 : precision;
  state.weightedSum += weight * report;
  state.totalWeight += weight;
  state.reports.push(report);
  if (precision > state.bestPrecision) {
    state.bestReport = report;
    state.bestPrecision = precision;
  }
}

/** The group's estimate of the true value. Its sign is the forecast, and 0 means that there is none. */
export function groupForecast(state: AnalystsState, host: Host, values: Values): number {
  const { evidence: signalType, order, combine, prior } = values;
  const { weightedSum, totalWeight } = state;
  const priorPrecision = 1 / (prior * prior);
  // Dividing by the precision of the signals plus that of the prior, whose mean is 0, gives the posterior mean.
  if (order === 'sequence')
    return signalType === 'binary' ? lastForecast(state) : weightedSum / (totalWeight + priorPrecision);
  if (combine === 'best') return state.bestReport;
  if (combine === 'median') return median(state.reports);
  // A tied vote is decided by a coin flip.
  if (signalType === 'binary' && weightedSum === 0) return host.dice.flip(0.5) ? 1 : -1;
  if (signalType === 'binary') return weightedSum;
  if (totalWeight === 0) return 0;
  return weightedSum / (totalWeight + (combine === 'precision' ? priorPrecision : 0));
}

function lastForecast({ sequence, turn, forecast }: AnalystsState): number {
  const agent = sequence[Math.min(turn, sequence.length) - 1];
  if (agent === undefined || forecast[agent] === SILENT) return 0;
  return forecast[agent] === GOOD ? 1 : -1;
}

function median(reports: readonly number[]): number {
  const sorted = [...reports].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  if (sorted.length === 0) return 0;
  return sorted.length % 2 === 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
}
