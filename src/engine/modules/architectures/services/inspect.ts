/** The name of each agent of a deployment, and what the inspector shows about it. */

import type { Detail } from '../../../contract/inspection.ts';
import { offeredLoad } from './load.ts';
import type { Deployment } from './state.ts';

export function replicaName(deployment: Deployment, agent: number): string {
  const { state, isMonolith, values } = deployment;
  if (isMonolith) return `Instance ${agent}`;
  // Names are read once, and autoscaling moves agents between services.
  if (values.autoscale) return `Replica ${agent}`;
  const service = state.serviceOf[agent];
  // A service's replicas are consecutive agents, and are numbered from 1.
  const replicaNumber = agent - state.replicas[service][0] + 1;
  return `${state.serviceNames[service]} #${replicaNumber}`;
}

export function inspectReplica(deployment: Deployment, agent: number): Detail[] {
  const { state, values } = deployment;
  const service = state.serviceOf[agent];
  const isSpare = service < 0;
  if (isSpare) return [];
  const details: Detail[] = [
    { label: 'Service', value: state.serviceNames[service] },
    { label: 'Service load ρ', value: offeredLoad(deployment, service) },
  ];
  if (values.machineMemory > 0)
    details.push(
      { label: 'Memory per copy (GB)', value: state.memoryPerCopy[service] },
      { label: 'Workers that fit', value: state.workersPerReplica[service] },
    );
  const callsByService = state.callsInFlight.subarray(
    agent * state.serviceCount,
    (agent + 1) * state.serviceCount,
  );
  details.push({ label: 'Outgoing calls', value: callsByService.reduce((sum, count) => sum + count, 0) });
  return details;
}
