/** How the analysts' signals or reports are combined into the group's forecast. */
import type { Host } from '../../../../contract/host.ts';
import type { Values } from './params.ts';
import { noiseDeviation } from './signals.ts';
import { type AnalystsState, GOOD, SILENT } from './state.ts';

/**
 * Adds the analyst's Gaussian signal to the running estimate, and returns a number with the estimate's sign.
 * The full estimate is passed on, so no information is lost and no cascade can form.
 */
export function forecastGaussian(state: AnalystsState, host: Host, values: Values, agent: number): number {
  const deviation = noiseDeviation(values, agent, host.n);
  // The best estimate weights each signal by its precision, the inverse of its variance.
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
  const { order, combine } = values;
  const { weightedSum, totalWeight } = state;
  const isBinary = values.evidence === 'binary';
  if (order === 'sequence') return isBinary ? lastForecast(state) : posteriorMean(state, values);
  if (combine === 'best') return state.bestReport;
  if (combine === 'median') return median(state.reports);
  if (isBinary) return voteMargin(state, host);
  if (totalWeight === 0) return 0;
  return combine === 'precision' ? posteriorMean(state, values) : weightedSum / totalWeight;
}

/** For signals that are weighted by their precision. The prior has mean 0 and standard deviation `prior`. */
function posteriorMean({ weightedSum, totalWeight }: AnalystsState, { prior }: Values): number {
  const priorPrecision = 1 / (prior * prior);
  return weightedSum / (totalWeight + priorPrecision);
}

/** The lead of the good reports over the bad ones. A tie is decided by a coin flip. */
function voteMargin({ weightedSum }: AnalystsState, host: Host): number {
  if (weightedSum !== 0) return weightedSum;
  return host.moduleRandom.flip(0.5) ? 1 : -1;
}

/** The latest forecast of a sequence: 1 for good, −1 for bad, and 0 if there is none. */
function lastForecast({ sequence, forecast }: AnalystsState): number {
  const agent = sequence.findLast((speaker) => forecast[speaker] !== SILENT);
  if (agent === undefined) return 0;
  return forecast[agent] === GOOD ? 1 : -1;
}

function median(reports: readonly number[]): number {
  const sorted = [...reports].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  if (sorted.length === 0) return 0;
  return sorted.length % 2 === 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
}
