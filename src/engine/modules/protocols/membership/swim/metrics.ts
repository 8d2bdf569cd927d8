import type { Verdict } from '../../../../contract/frame.ts';
import type { Host } from '../../../../contract/host.ts';
import type { Metric } from '../../../../contract/metric.ts';
import { percent, ratio } from '../../../../math/ratio.ts';
import { missingPercent, readMeanDelay, UNDETECTED_CRASHES, undetectedMetric } from '../meanDelay.ts';
import { readBeliefs } from './channels.ts';
import type { Values } from './params.ts';
import { ALIVE, countRunning, type SwimState } from './state.ts';

export const metrics: readonly Metric<SwimState, Values>[] = [
  {
    id: 'false-suspicions',
    label: 'False suspicions',
    unit: '',
    help: 'Times a running member was suspected because of a probe that failed.',
    better: 'less',
    primary: true,
    read: ({ counts }) => counts.falseSuspicions,
  },
  {
    id: 'false-deaths',
    label: 'Falsely declared dead',
    unit: '',
    help: 'Times a running member was declared dead.',
    better: 'less',
    primary: true,
    read: ({ counts }) => counts.falseDeaths,
  },
  {
    id: 'first-ping',
    label: 'Time to first probe',
    unit: 'periods',
    better: 'less',
    help: 'Mean time from a crash to the first ping of the crashed member.',
    kind: 'time',
    leavesOut: UNDETECTED_CRASHES,
    sinceStartOnly: true,
    read: ({ counts }, _host, { periodSeconds }) => readMeanDelay(counts.firstPingTime) / periodSeconds,
  },
  {
    id: 'detection',
    label: 'Detection time',
    unit: 's',
    better: 'less',
    help: 'Mean time from a crash until the first member suspects it or declares it dead.',
    leavesOut: UNDETECTED_CRASHES,
    sinceStartOnly: true,
    read: ({ counts }) => readMeanDelay(counts.detectionTime),
  },
  {
    id: 'dissemination',
    label: 'Dissemination time',
    unit: 's',
    help: 'Mean time from a crash until all running members have marked it dead.',
    leavesOut: { metric: 'unannounced', clause: 'of crashes never become known to all' },
    better: 'less',
    sinceStartOnly: true,
    read: ({ counts }) => readMeanDelay(counts.disseminationTime),
  },
  { ...undetectedMetric, read: ({ counts }) => missingPercent(counts.detectionTime, counts.crashes) },
  {
    id: 'unannounced',
    label: 'Crashes not known to all',
    short: 'Not known to all',
    unit: '%',
    help: 'Percentage of crashes that some live member has not marked dead.',
    better: 'less',
    sinceStartOnly: true,
    read: ({ counts }) => missingPercent(counts.disseminationTime, counts.crashes),
  },
  {
    id: 'failed-probes',
    label: 'Failed probes',
    unit: '%',
    better: 'less',
    help: 'Percentage of probes with no direct or indirect Ack.',
    count: ({ counts }) => counts.probes,
    read: ({ counts }) => percent(counts.failedProbes, counts.probes),
  },
  {
    id: 'load',
    label: 'Messages per probe',
    unit: '',
    better: 'less',
    help: 'Messages sent per probe: 2 in a healthy cluster of any size.',
    count: ({ counts }) => counts.probes,
    read: ({ counts }) => ratio(counts.sent, counts.probes),
  },
  {
    id: 'refutations',
    label: 'Refutations',
    unit: '',
    help: 'Times a suspected member announced that it is alive.',
    read: ({ counts }) => counts.refutations,
  },
  {
    id: 'aware',
    label: 'Members aware of the crash',
    short: 'Members aware',
    unit: '%',
    help: 'Percentage of running members that suspect the member that crashed last, or have marked it dead.',
    better: 'more',
    intermittent: true,
    read(state, host) {
      const aware = readBeliefs(state, host).filter((belief, agent) => host.alive[agent] && belief !== ALIVE);
      return percent(aware.length, countRunning(host));
    },
  },
];

/**
 * Converged when all lists match the true state after a crash; diverged if a majority marks a running member
 * dead.
 */
export function verdict(state: SwimState, host: Host): Omit<Verdict, 'time'> | null {
  const running = countRunning(host);
  let down = 0;
  for (let member = 0; member < host.n; member++) {
    const deadBy = state.deadBy[member];
    if (!host.alive[member]) {
      down += 1;
      const isKnownToAll = deadBy >= running;
      if (!isKnownToAll) return null;
      continue;
    }
    if (2 * deadBy > running)
      return {
        state: 'diverged',
        text: `Agent ${member} is running, but ${deadBy} of ${running} members have marked it dead.`,
      };
    const isFalselyAccused = state.suspectedBy[member] + deadBy > 0;
    if (isFalselyAccused) return null;
  }
  if (down === 0 || running === 0) return null;
  return {
    state: 'converged',
    text: `All ${running} running members have detected the ${down} that ${down === 1 ? 'is' : 'are'} down, with no false suspicions.`,
  };
}
