/**
 * Reads the texts in which a case of cases.json describes a queueing system and what to measure in it. queue.ts
 * runs the result. Kendall's notation names a queue as arrivals/service/servers, where M is exponential, D is
 * deterministic and G is any distribution.
 */
import type { JsonObject } from '../../../engine/contract/values.ts';
import { captureNumbers, numberIn, textOf } from '../summary.ts';
import type { Case } from '../types.ts';
import type { ServiceMeasurement, ServiceSetup } from './serving.ts';

/** A common default deadline lets all metrics of one queue share a cached run. */
const DEFAULT_DEADLINE_SECONDS = 5;

/** Captures the "D" of "M/D/4". */
const SERVICE_CODE = /\/([A-Z])\//;
/** Captures the "4" of "M/D/4", or the "inf" of "M/G/inf". */
const SERVER_COUNT = /^M\/[A-Z]\/(\d+|inf)/;
const KENDALL_NOTATION = /^M\/[A-Z]\/[^ ]+/;

/** The arrival rate λ, from the key `lam` or from a description such as "tandem of 3 M/M/1, lam=0.5". */
export const parseArrivalRate = ({ lam, system }: JsonObject): number =>
  Number(lam ?? numberIn(textOf(system), 'lam'));

/** The mean service time, given directly or as a rate μ. It is 1 if the case gives neither. */
function parseMeanService({ mean_service: mean, mu, system }: JsonObject): number {
  if (mean !== undefined) return Number(mean);
  if (mu !== undefined) return 1 / Number(mu);
  return 1 / (numberIn(textOf(system), 'mu') || 1);
}

/**
 * The setup for "tandem of 3 M/M/1", "2-queue fork-join" or Kendall's notation, such as "M/D/4 FCFS": Poisson
 * arrivals, deterministic service and four servers. Returns null if the system is not supported.
 */
export function parseOpenSystem({ scenario: fields, metric }: Case): ServiceSetup | null {
  const system = textOf(fields.system);
  const mean = parseMeanService(fields);
  const serviceCode = SERVICE_CODE.exec(system)?.[1];
  const work = parseServiceTime(textOf(fields.service), mean, serviceCode);
  if (work === null) return null;
  const deadlineSeconds = numberIn(metric, 'sojourn>') || DEFAULT_DEADLINE_SECONDS;
  const environment = { rate: parseArrivalRate(fields), deadlineSeconds, ...work };

  const { inSeries } = captureNumbers(/^tandem of (?<inSeries>\d+)/, system);
  if (inSeries !== undefined) return createQueueNetwork('chain', inSeries, mean, environment);
  const { inParallel } = captureNumbers(/^(?<inParallel>\d+)-queue fork-join/, system);
  if (inParallel !== undefined) return createQueueNetwork('parallel', inParallel, mean, environment);
  return parseSingleQueue(fields, environment);
}

/** Several queues with one server each and the same mean service time. */
function createQueueNetwork(
  shape: 'chain' | 'parallel',
  services: number,
  mean: number,
  environment: ServiceSetup['environment'],
): ServiceSetup {
  const means = new Array<number>(services).fill(mean);
  return {
    agents: services,
    environment: { ...environment, services: [means], shape },
    architecture: { id: 'microservices', services },
  };
}

/** One queue in Kendall's notation. The key `K` limits the number of requests in the system. */
function parseSingleQueue(fields: JsonObject, environment: ServiceSetup['environment']): ServiceSetup | null {
  const system = textOf(fields.system);
  const servers = SERVER_COUNT.exec(system)?.[1];
  const afterNotation = system.replace(KENDALL_NOTATION, '').trim();
  const discipline = parseDiscipline(afterNotation);
  if (servers === undefined || discipline === null) return null;
  const capacity = fields.K === undefined ? {} : { capacity: Number(fields.K) };
  const architecture = { id: 'monolith', layout: 'pooled', ...capacity, ...discipline } as const;
  // 0 workers means no limit.
  if (servers === 'inf') return { agents: 1, environment, architecture: { ...architecture, workers: 0 } };
  return { agents: Number(servers), environment, architecture };
}

/** The measurements that a case's metric asks for. Returns null if it is not supported. */
export function parseMetric(metric: string): (keyof ServiceMeasurement)[] | null {
  if (metric.startsWith('mean wait')) return ['wait'];
  if (metric.startsWith('P(wait)')) return ['waitedShare'];
  if (metric.startsWith('P(sojourn>')) return ['lateShare'];
  if (metric.startsWith('P(loss)')) return ['lostShare'];
  if (metric.startsWith('mean busy; variance')) return ['meanInSystem', 'variance'];
  if (metric.startsWith('mean number in system')) return ['meanInSystem'];
  if (metric.startsWith('99th percentile')) return ['p99'];
  if (/^mean (sojourn|response|end-to-end)/.test(metric)) return ['sojourn'];
  return null;
}

/** The service demands in a description such as "stations with demands 0.1, 0.2 and 0.3 s". */
export function parseDemands(description: string): number[] {
  const list = /demands ([\d.]+(?:(?:, | and )[\d.]+)*)/.exec(description)?.[1] ?? '';
  return (list.match(/\d*\.?\d+/g) ?? []).map(Number);
}

/** Parses the queue discipline that follows Kendall's notation. Returns null if it is not supported. */
function parseDiscipline(description: string): JsonObject | null {
  // First come, first served is the default.
  if (['', 'FCFS', 'FCFS one queue', '(K incl. in service)'].includes(description)) return {};
  if (description === 'processor sharing') return { discipline: 'sharing' };
  return ['LIFO', 'LCFS'].includes(description) ? { discipline: 'lifo' } : null;
}

/**
 * Parses a service time distribution from its Kendall code or a description such as "deterministic, mean 1",
 * "50/50 exp(0.2)/exp(1.8), mean 1" or "ANY distribution with mean 1". Returns null if it is not supported.
 */
function parseServiceTime(description: string, defaultMean: number, kendallCode = 'M'): JsonObject | null {
  const mean = numberIn(description, 'mean') || defaultMean;
  // A description overrides the letter in Kendall's notation.
  const code = description === '' ? kendallCode : undefined;
  if (description.startsWith('deterministic') || code === 'D')
    return { services: [[mean]], distribution: 'deterministic' };
  const phases = parsePhases(description);
  // A phase's time is a multiple of the service time, so with a service time of 1 it is the phase's own mean.
  if (phases.length > 1) return { services: [[1]], distribution: 'hyperexponential', phases };
  // A distribution more variable than the exponential is the stronger test of an insensitivity result.
  if (/^any/i.test(description)) return { services: [[mean]], distribution: 'hyperexponential' };
  return description.startsWith('exp') || code === 'M' ? { services: [[mean]] } : null;
}

/** The parts of a mixture of exponentials, such as "50/50 exp(0.2)/exp(1.8)". */
function parsePhases(description: string): [probability: number, mean: number][] {
  const percentages = /^([\d./]+)\s*exp/.exec(description)?.[1].split('/').map(Number) ?? [];
  const means = Array.from(description.matchAll(/exp\(([\d.]+)\)/g), ([, mean]) => Number(mean));
  return means.map((mean, i) => [percentages[i] / 100, mean]);
}
