import { type Channel, perAgent } from '../../../contract/channel.ts';
import type { Verdict } from '../../../contract/frame.ts';
import type { Host } from '../../../contract/host.ts';
import type { Metric } from '../../../contract/metric.ts';
import {
  addDelay,
  createMeanDelay,
  type MeanDelay,
  missingPercent,
  readMeanDelay,
  UNDETECTED_CRASHES,
  undetectedMetric,
} from './meanDelay.ts';

/**
 * Measures a failure detector against the true state of the agents. No agent reads these fields. A monitor is an
 * agent that watches for another's heartbeats.
 */
export interface DetectorStats {
  /** The number of monitors that currently suspect each agent. */
  suspectedBy: Int32Array;
  /** When each agent crashed, or Infinity while it is running. */
  crashedAt: Float64Array;
  /** When its latest crash was first suspected, or Infinity if it has not been. */
  detectedAt: Float64Array;
  crashes: number;
  suspicions: number;
  falseSuspicions: number;
  /** Suspicions that ended because a heartbeat arrived. */
  withdrawnSuspicions: number;
  detectionTime: MeanDelay;
}

export const createDetectorStats = ({ n }: Host): DetectorStats => ({
  suspectedBy: new Int32Array(n),
  crashedAt: new Float64Array(n).fill(Infinity),
  detectedAt: new Float64Array(n).fill(Infinity),
  crashes: 0,
  suspicions: 0,
  falseSuspicions: 0,
  withdrawnSuspicions: 0,
  detectionTime: createMeanDelay(),
});

/** Indices into the categories of `detectorChannel`. */
const TRUSTED = 0;
const FALSELY_SUSPECTED = 1;
const UNDETECTED = 2;
const DETECTED = 3;

export const detectorChannel: Channel<DetectorStats> = {
  id: 'role',
  label: 'Detector status',
  categories: ['alive', 'falsely suspected', 'down, undetected', 'down and suspected'],
  colours: ['grey', 'wrong', 'cyan', 'ochre'],
  meanings: { down: [UNDETECTED, DETECTED] },
  read: ({ suspectedBy }, host) =>
    perAgent(host, (agent) => {
      const isSuspected = suspectedBy[agent] > 0;
      if (host.alive[agent]) return isSuspected ? FALSELY_SUSPECTED : TRUSTED;
      return isSuspected ? DETECTED : UNDETECTED;
    }),
};

export const WITHDRAW_RULE = { when: 'A suspect’s heartbeat arrives', action: 'Stop suspecting it.' };

/** The caption of a monitor. */
export function describeSuspects(suspects: readonly number[]): string | undefined {
  if (suspects.length === 0) return undefined;
  return suspects.length === 1 ? `suspects agent ${suspects[0]}` : `suspects ${suspects.length} agents`;
}

export const detectorMetrics: readonly Metric<DetectorStats>[] = [
  {
    id: 'false-suspicions',
    label: 'False suspicions',
    unit: '',
    help: 'Times a monitor began to suspect an agent that was running.',
    better: 'less',
    primary: true,
    read: ({ falseSuspicions }) => falseSuspicions,
  },
  {
    id: 'detection',
    label: 'Detection time',
    unit: 's',
    help: 'Mean time from a crash until the first monitor suspects it.',
    leavesOut: UNDETECTED_CRASHES,
    better: 'less',
    primary: true,
    sinceStartOnly: true,
    read: ({ detectionTime }) => readMeanDelay(detectionTime),
  },
  { ...undetectedMetric, read: ({ detectionTime, crashes }) => missingPercent(detectionTime, crashes) },
  {
    id: 'suspicions',
    label: 'Suspicions',
    unit: '',
    help: 'Times a monitor began to suspect an agent.',
    read: ({ suspicions }) => suspicions,
  },
  {
    id: 'suspecting',
    label: 'Current suspicions',
    unit: '',
    help: 'Pairs of agents in which the first now suspects the second.',
    read: ({ suspectedBy }) => suspectedBy.reduce((sum, monitors) => sum + monitors, 0),
  },
  {
    id: 'corrected',
    label: 'Suspicions withdrawn',
    unit: '',
    help: 'Suspicions cleared by a late heartbeat.',
    read: ({ withdrawnSuspicions }) => withdrawnSuspicions,
  },
];

/** Records that `monitor` has started to suspect `subject`. */
export function beginSuspicion(stats: DetectorStats, host: Host, monitor: number, subject: number): void {
  stats.suspectedBy[subject] += 1;
  stats.suspicions += 1;
  if (host.alive[subject]) {
    stats.falseSuspicions += 1;
    host.note('suspected', `Agent ${monitor} falsely suspects agent ${subject}.`, subject, 'bad');
  } else if (stats.detectedAt[subject] === Infinity) {
    stats.detectedAt[subject] = host.now;
    addDelay(stats.detectionTime, host.now - stats.crashedAt[subject]);
    host.note('suspected', `Agent ${monitor} is the first to detect that agent ${subject} is down.`, subject);
  }
}

/** Records that a monitor stops suspecting `subject`, because a heartbeat has arrived. */
export function withdrawSuspicion(stats: DetectorStats, subject: number): void {
  stats.suspectedBy[subject] -= 1;
  stats.withdrawnSuspicions += 1;
}

/** Records that a monitor which suspected `subject` has crashed. */
export function dropSuspicion(stats: DetectorStats, subject: number): void {
  stats.suspectedBy[subject] -= 1;
}

export function recordCrash(stats: DetectorStats, host: Host, agent: number): void {
  stats.crashes += 1;
  stats.crashedAt[agent] = host.now;
  stats.detectedAt[agent] = Infinity;
}

export function recordRestart(stats: DetectorStats, agent: number): void {
  stats.crashedAt[agent] = Infinity;
}

/** Converged once every crashed agent is suspected and no running agent is. */
export function detectorVerdict(stats: DetectorStats, { alive, n }: Host): Omit<Verdict, 'time'> | null {
  let down = 0;
  for (let agent = 0; agent < n; agent++) {
    if (alive[agent] && stats.suspectedBy[agent] > 0) return null;
    if (!alive[agent] && stats.suspectedBy[agent] === 0) return null;
    if (!alive[agent]) down += 1;
  }
  return down === 0 || down === n
    ? null
    : { state: 'converged', text: `All crashes (${down}) are detected, with no false suspicions.` };
}
