// For the Scaling view: a breakdown of the machines' time into work, lock overhead and idleness, and the formula
// for the throughput of a monolith with a shared lock.
import type { Host } from '../../../contract/host.ts';
import type { Metric } from '../../../contract/metric.ts';
import type { Formula, Mechanism, Scaling } from '../../../contract/scaling.ts';
import type { Scenario } from '../../../contract/scenario.ts';
import { percent } from '../../../math/ratio.ts';
import { billedSeconds, utilisation } from './load.ts';
import type { DeploymentValues } from './params.ts';
import type { Deployment, DeploymentState } from './state.ts';

function percentOfCapacity(deployment: Deployment, seconds: number): number {
  const capacity = billedSeconds(deployment) * Math.max(1, deployment.values.workers);
  return percent(seconds, capacity);
}

function lockWaitPercent(deployment: Deployment): number {
  const { state, host } = deployment;
  const ongoingWaitSeconds = state.lockQueue.reduce(
    (sum, id) => sum + host.now - (state.jobs.get(id)?.lockRequestedAt ?? host.now),
    0,
  );
  return percentOfCapacity(deployment, state.lockWaitSeconds + ongoingWaitSeconds);
}

const coherencyPercent = (deployment: Deployment): number =>
  percentOfCapacity(deployment, deployment.state.coherencySeconds);

/** The disjoint uses of machine time. Each is a metric and a part of the breakdown. */
const parts = [
  {
    id: 'time-working',
    label: 'Work',
    colour: 'blue',
    doing: 'serving requests',
    read: (deployment: Deployment) =>
      Math.max(0, utilisation(deployment) - lockWaitPercent(deployment) - coherencyPercent(deployment)),
  },
  {
    id: 'time-updating',
    label: 'Updating the others',
    colour: 'pink',
    doing: 'updating other agents',
    read: coherencyPercent,
  },
  {
    id: 'time-locked',
    label: 'Waiting for the lock',
    colour: 'grey',
    doing: 'waiting for the lock',
    read: lockWaitPercent,
  },
  {
    id: 'time-idle',
    label: 'Idle',
    colour: 'paleGrey',
    doing: 'without a request',
    read: (deployment: Deployment) => Math.max(0, 100 - utilisation(deployment)),
  },
] as const;

export const machineTimeMetrics = (
  toDeployment: (state: DeploymentState, host: Host, values: DeploymentValues) => Deployment,
): Metric<DeploymentState, DeploymentValues>[] =>
  parts.map(({ id, label, doing, read }) => ({
    id,
    label: `Machine time: ${label.toLowerCase()}`,
    short: label,
    unit: '%',
    help: `Percentage of the agents’ capacity spent ${doing}.`,
    weight: (...args) => billedSeconds(toDeployment(...args)),
    read: (...args) => read(toDeployment(...args)),
  }));

/**
 * The throughput of `workers` that each work alone for `parallelSeconds` and then queue for one lock, by mean
 * value analysis of the machine-repair model (Reiser & Lavenberg, J. ACM 27(2), 1980).
 */
function machineRepairThroughput(workers: number, parallelSeconds: number, lockSeconds: number): number {
  let throughput = 0;
  let queueLength = 0;
  for (let active = 1; active <= workers; active++) {
    // An arriving worker finds the mean queue of a system with one worker fewer. Little's law gives the other two.
    const secondsAtLock = lockSeconds * (1 + queueLength);
    throughput = active / (parallelSeconds + secondsAtLock);
    queueLength = throughput * secondsAtLock;
  }
  return throughput;
}

/** The formula holds while the users keep this many requests in the system for each worker. */
const MIN_BACKLOG = 1.5;

/** For a pooled monolith whose users never let a worker be idle. */
function lockFormula(values: DeploymentValues, scenario: Scenario): Formula | undefined {
  const { architecture, environment, faults = [] } = scenario;
  const { layout, discipline, workers, lockShare, coherency } = values;
  const isPooled =
    architecture?.id === 'monolith' && layout === 'pooled' && discipline !== 'sharing' && workers > 0;
  const isClosed = environment.arrivals === 'closed' && environment.distribution === 'exponential';
  const isPlainLock = values.locks === 1 && values.peers === 0;
  if (!isPooled || !isClosed || !isPlainLock || faults.length > 0) return undefined;
  // The environment's `services` parameter lists the mean seconds of work at each service.
  const work = (environment.services as number[][]).flat().reduce((sum, seconds) => sum + seconds, 0);
  return {
    label: lockShare + coherency > 0 ? 'the machine-repair formula' : 'n ÷ service time',
    at(n) {
      // The lock is held for the serial share of the work, and while each of the other n − 1 agents is updated.
      const lockSeconds = work * (lockShare + coherency * (n - 1));
      const throughput = machineRepairThroughput(n * workers, work * (1 - lockShare), lockSeconds);
      // By Little's law, throughput × think time is the number of users who are thinking.
      const inSystem = Number(environment.users) - throughput * Number(environment.thinkSeconds);
      return inSystem >= MIN_BACKLOG * n * workers ? throughput : Number.NaN;
    },
  };
}

const slowerLock: Mechanism = {
  text: 'Every added server must be updated while the lock is held',
  explains: 'turns',
  shows: 'rises',
  label: 'Machine time spent waiting for it',
  unit: '%',
  metric: 'architecture.time-locked',
};

export function deploymentScaling(values: DeploymentValues, scenario: Scenario): Scaling {
  const throughput = lockFormula(values, scenario);
  // Each service has equally many replicas, unless they follow its load.
  const isSplitEvenly = scenario.architecture?.id === 'microservices' && !values.autoscale;
  const paysForEachAgent = values.coherency > 0 && (values.peers === 0 || values.entryShare > 0);
  return {
    sizeForm: isSplitEvenly ? { step: values.services, offset: 0 } : undefined,
    refine: paysForEachAgent ? { throughput: { mechanisms: [slowerLock] } } : undefined,
    formulas: throughput && { throughput },
    breakdowns: [
      {
        id: 'machine-time',
        label: 'Machine time',
        total: 'machine time',
        isCapacity: true,
        parts: parts.map(({ id, label, colour }) => ({ metric: `architecture.${id}`, label, colour })),
      },
    ],
  };
}
