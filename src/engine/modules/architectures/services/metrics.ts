import type { Metric } from '../../../contract/metric.ts';
import type { Host } from '../../../contract/host.ts';
import { UNSERVED_REQUESTS } from '../../../contract/task.ts';
import { percent, ratio } from '../../../math/ratio.ts';
import { billedSeconds, offeredLoad, utilisation } from './load.ts';
import type { DeploymentValues } from './params.ts';
import type { Deployment, DeploymentState } from './state.ts';

/**
 * The metrics of both architectures. `toDeployment` bundles a metric's arguments for the helper functions.
 */
export const deploymentMetrics = (
  toDeployment: (state: DeploymentState, host: Host, values: DeploymentValues) => Deployment,
): readonly Metric<DeploymentState, DeploymentValues>[] => [
  {
    id: 'utilisation',
    label: 'Utilization',
    unit: '%',
    help: 'Percentage of running agents’ capacity that is used. Workers that do not fit in memory count as idle.',
    primary: true,
    weight: (...args) => billedSeconds(toDeployment(...args)),
    read: (...args) => utilisation(toDeployment(...args)),
  },
  {
    id: 'load',
    label: 'Offered load ρ',
    unit: '',
    help: 'Work offered per worker-second at the busiest service, including retries. At 1 or more, its queue grows without bound.',
    better: 'less',
    primary: true,
    sinceStartOnly: true,
    read(...args) {
      const deployment = toDeployment(...args);
      if (billedSeconds(deployment) === 0) return Number.NaN;
      let load = 0;
      for (let service = 0; service < deployment.state.serviceCount; service++)
        load = Math.max(load, offeredLoad(deployment, service));
      return load;
    },
  },
  {
    id: 'wait',
    label: 'Mean queueing delay',
    unit: 's',
    help: 'Mean time from joining a queue to the start of service.',
    leavesOut: UNSERVED_REQUESTS,
    better: 'less',
    count: ({ served }) => served,
    read: ({ served, waitSeconds }) => ratio(waitSeconds, served),
  },
  {
    id: 'waited',
    label: 'Probability of waiting',
    unit: '%',
    help: 'Percentage of served requests that found all workers busy.',
    leavesOut: UNSERVED_REQUESTS,
    better: 'less',
    count: ({ served }) => served,
    read: ({ served, queued }) => percent(queued, served),
  },
  {
    id: 'attempts',
    label: 'Attempts per request',
    unit: '',
    help: 'Call attempts at all services divided by completed requests.',
    kind: 'cost',
    leavesOut: UNSERVED_REQUESTS,
    better: 'less',
    primary: true,
    count: ({ completed }) => completed,
    read: ({ completed, attempts }) => ratio(attempts, completed),
  },
  {
    id: 'retried',
    label: 'Retries',
    unit: '',
    help: 'Call attempts after the first.',
    better: 'less',
    cumulative: true,
    read: ({ retries }) => retries,
  },
  {
    id: 'timeouts',
    label: 'Timeouts',
    unit: '',
    help: 'Call attempts that timed out.',
    better: 'less',
    cumulative: true,
    read: ({ timeouts }) => timeouts,
  },
  {
    id: 'turned-away',
    label: 'Rejected calls',
    unit: '',
    help: 'Call attempts rejected by a full queue.',
    better: 'less',
    read: ({ rejected }) => rejected,
  },
  {
    id: 'lost-work',
    label: 'Work lost',
    unit: 's',
    help: 'Processing time lost on unfinished requests when agents went down.',
    better: 'less',
    read: ({ lostSeconds }) => lostSeconds,
  },
  {
    id: 'short-circuits',
    label: 'Short-circuited calls',
    unit: '',
    help: 'Call attempts blocked by a circuit breaker or bulkhead.',
    better: 'less',
    read: ({ shortCircuits }) => shortCircuits,
  },
  {
    id: 'cost',
    label: 'Cost',
    unit: 'agent-s',
    help: 'Total running time of all replicas, excluding spares.',
    kind: 'cost',
    leavesOut: UNSERVED_REQUESTS,
    better: 'less',
    read: (...args) => billedSeconds(toDeployment(...args)),
  },
  {
    id: 'cost-each',
    label: 'Cost per request',
    unit: 'agent-s',
    help: 'Replica running time divided by successful requests.',
    kind: 'cost',
    leavesOut: UNSERVED_REQUESTS,
    better: 'less',
    count: ({ succeeded }) => succeeded,
    read: (state, ...args) => ratio(billedSeconds(toDeployment(state, ...args)), state.succeeded),
  },
  {
    id: 'replicas',
    label: 'Replicas',
    unit: '',
    help: 'Replicas currently running, including those starting or draining.',
    read: ({ billedReplicas }) => billedReplicas,
  },
  {
    id: 'workers',
    label: 'Workers that fit',
    unit: '',
    help: 'Workers on all live serving replicas, after the memory limit. 0 means unlimited.',
    read({ liveReplicas, workersPerReplica }) {
      if (workersPerReplica.includes(Infinity)) return 0;
      return workersPerReplica.reduce((sum, workers, service) => sum + workers * liveReplicas[service], 0);
    },
  },
  {
    id: 'blast-radius',
    label: 'Blast radius',
    unit: '%',
    help: 'Mean percentage of open requests affected by one agent failure.',
    better: 'less',
    sinceStartOnly: true,
    read: ({ crashes, blastRadiusSum }) => percent(blastRadiusSum, crashes),
  },
  {
    id: 'deploy-disruption',
    label: 'Deploy error rate',
    unit: '%',
    help: 'Percentage of requests completed during a deploy that failed.',
    better: 'less',
    count: ({ completedInDeploy }) => completedInDeploy,
    read: ({ completedInDeploy, failedInDeploy }) => percent(failedInDeploy, completedInDeploy),
  },
];

export const staleness: Metric<DeploymentState, DeploymentValues> = {
  id: 'staleness',
  label: 'Staleness',
  unit: 's',
  help: 'Mean time from a write until it is passed to another agent. It is 0 if the lock holder updates everyone.',
  leavesOut: UNSERVED_REQUESTS,
  better: 'less',
  count: ({ copies }) => copies.deliveries,
  read: ({ copies }) => ratio(copies.delaySeconds, copies.deliveries),
};
