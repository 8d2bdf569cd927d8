/** Reads the texts in which a case describes a queueing system and what to measure in it. */
import { numberIn, textOf } from '../summary.ts';
import type { Case } from '../types.ts';
import type { ServiceMeasurement, ServiceSetup } from './serving.ts';

type ParamValues = Record<string, unknown>;

/** A common default deadline lets all metrics of one queue share a cached run. */
const DEFAULT_DEADLINE_SECONDS = 5;

/** The arrival rate λ, from the key `lam` or from a description such as "tandem of 3 M/M/1, lam=0.5". */
export const parseArrivalRate = ({ lam, system }: ParamValues): number =>
  Number(lam ?? numberIn(textOf(system), 'lam'));

/** The mean service time, given directly or as a rate μ. It is 1 if the case gives neither. */
function parseMeanService({ mean_service: mean, mu, system }: ParamValues): number {
  if (mean !== undefined) return Number(mean);
  if (mu !== undefined) return 1 / Number(mu);
  return 1 / (numberIn(textOf(system), 'mu') || 1);
}

/**
 * The setup for "tandem of 3 M/M/1", "2-queue fork-join" or Kendall's notation, such as "M/D/4 FCFS": Poisson
 * arrivals, deterministic service and four servers. Returns null if the system is not supported.
 */
export function parseOpenSystem({ scenario, metric }: Case): ServiceSetup | null {
  const system = textOf(scenario.system);
  const mean = parseMeanService(scenario);
  const serviceCode = /\/([A-Z])\//.exec(system)?.[1];
  const work = parseServiceTime(textOf(scenario.service), mean, serviceCode);
  if (work === null) return null;
  const deadlineSeconds = numberIn(metric, 'sojourn>') || DEFAULT_DEADLINE_SECONDS;
  const environment = { rate: parseArrivalRate(scenario), deadlineSeconds, ...work };

  const tandem = /^tandem of (\d+)/.exec(system);
  const network = tandem ?? /^(\d+)-queue fork-join/.exec(system);
  if (network) {
    const services = Number(network[1]);
    const means = new Array<number>(services).fill(mean);
    return {
      agents: services,
      environment: { ...environment, services: [means], shape: tandem ? 'chain' : 'parallel' },
      architecture: { id: 'microservices', services },
    };
  }

  const servers = /^M\/[A-Z]\/(\d+|inf)/.exec(system)?.[1];
  const afterNotation = system.replace(/^M\/[A-Z]\/[^ ]+/, '').trim();
  const discipline = parseDiscipline(afterNotation);
  if (servers === undefined || discipline === null) return null;
  const capacity = scenario.K === undefined ? {} : { capacity: Number(scenario.K) };
  const architecture = { id: 'monolith', layout: 'pooled', ...capacity, ...discipline } as const;
  // 0 workers means no limit.
  if (servers === 'inf') return { agents: 1, environment, architecture: { ...architecture, workers: 0 } };
  return { agents: Number(servers), environment, architecture };
}

/** The measurements that a case's metric asks for. Returns null if it is not supported. */
export function parseMetric(metric: string): (keyof ServiceMeasurement)[] | null {
  if (/^mean wait/.test(metric)) return ['wait'];
  if (/^P\(wait\)/.test(metric)) return ['waitedShare'];
  if (/^P\(sojourn>/.test(metric)) return ['lateShare'];
  if (/^P\(loss\)/.test(metric)) return ['lostShare'];
  if (/^mean busy; variance/.test(metric)) return ['meanInSystem', 'variance'];
  if (/^mean number in system/.test(metric)) return ['meanInSystem'];
  if (/^99th percentile/.test(metric)) return ['p99'];
  if (/^mean (sojourn|response|end-to-end)/.test(metric)) return ['sojourn'];
  return null;
}

/** The service demands in a description such as "stations with demands 0.1, 0.2 and 0.3 s". */
export function parseDemands(description: string): number[] {
  const list = /demands ([\d.]+(?:(?:, | and )[\d.]+)*)/.exec(description)?.[1] ?? '';
  return (list.match(/\d*\.?\d+/g) ?? []).map(Number);
}

/** Parses the queue discipline that follows Kendall's notation. Returns null if it is not supported. */
function parseDiscipline(description: string): ParamValues | null {
  if (/^(FCFS( one queue)?|\(K incl\. in service\))?$/.test(description)) return {};
  if (/^processor sharing$/.test(description)) return { discipline: 'sharing' };
  return /^(LIFO|LCFS)$/.test(description) ? { discipline: 'lifo' } : null;
}

/**
 * Parses a service time distribution from its Kendall code or a description such as "deterministic, mean 1",
 * "50/50 exp(0.2)/exp(1.8), mean 1" or "ANY distribution with mean 1". Returns null if it is not supported.
 */
function parseServiceTime(description: string, defaultMean: number, kendallCode = 'M'): ParamValues | null {
  const mean = numberIn(description, 'mean') || defaultMean;
  const phaseMeans = [...description.matchAll(/exp\(([\d.]+)\)/g)].map(([, text]) => Number(text));
  const weights = /^([\d./]+)\s*exp/.exec(description)?.[1].split('/').map(Number) ?? [];
  if (/^deterministic/.test(description) || (kendallCode === 'D' && description === ''))
    return { services: [[mean]], distribution: 'deterministic' };
  if (phaseMeans.length > 1) {
    const phases = phaseMeans.map((phaseMean, i) => [weights[i] / 100, phaseMean]);
    return { services: [[1]], distribution: 'hyperexponential', phases };
  }
  // A distribution more variable than the exponential is the stronger test of an insensitivity result.
  if (/^any/i.test(description)) return { services: [[mean]], distribution: 'hyperexponential' };
  return /^exp/.test(description) || (kendallCode === 'M' && description === '')
    ? { services: [[mean]] }
    : null;
}
