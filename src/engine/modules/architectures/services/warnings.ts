/** Warnings about settings of a monolith or of microservices, shown before the run starts. */
import type { Entry } from '../../../contract/entry.ts';
import { formatNumber } from '../../../contract/format.ts';
import type { Scenario } from '../../../contract/scenario.ts';
import type { DeploymentValues } from './params.ts';
import { memoryPerCopy } from './sizing.ts';

/** Whether a call between services can go unanswered for ever. A crash loses the messages sent to its agent. */
function canLoseMessages(
  values: DeploymentValues,
  scenario: Scenario | undefined,
  modules: readonly Entry[],
): boolean {
  const { network, faults = [], remedies = [] } = scenario ?? {};
  const hasRetransmission = remedies.some(({ id }) => id === 'repeat');
  if (hasRetransmission) return false;
  const hasCrashes =
    values.deployEverySeconds > 0 || values.crashing > 0 || faults.some(({ id }) => id === 'crash');
  return hasCrashes || Number(network?.loss) > 0 || modules.some(({ profile }) => profile?.dropsMessages);
}

/** Whether anything keeps retries from piling up in the queues. */
const limitsRetries = (
  { retryBudget, capacity, breakerShare }: DeploymentValues,
  scenario?: Scenario,
): boolean =>
  retryBudget > 0 ||
  capacity > 0 ||
  breakerShare > 0 ||
  (scenario?.remedies ?? []).some(({ id }) => id === 'breaker' || id === 'shed');

/** For both parameters, 0 means no limit. */
const hasUnlimitedWorkers = ({ workers, machineMemory }: DeploymentValues): boolean =>
  workers === 0 && machineMemory === 0;

/** The GB that a copy of the largest service needs. The environment lists one service time per step. */
function largestCopyMemory(values: DeploymentValues, serviceCount: number, scenario?: Scenario): number {
  const serviceTimes = scenario?.environment.services;
  const stepCount = Array.isArray(serviceTimes) ? (serviceTimes[0]?.length ?? 0) : 0;
  return Math.max(...memoryPerCopy(values, stepCount, serviceCount));
}

export function deploymentWarnings(
  n: number,
  values: DeploymentValues,
  isMonolith: boolean,
  scenario?: Scenario,
  modules: readonly Entry[] = [],
): string[] {
  const warnings: string[] = [];
  if (!isMonolith && values.services > n)
    warnings.push(`${values.services} services on ${n} agents: there will be only ${n} services.`);
  if (values.retries > 0 && values.timeoutSeconds > 0 && !limitsRetries(values, scenario))
    warnings.push(
      'Retries without a retry budget or a queue limit can turn a brief overload into a lasting storm.',
    );
  if (isMonolith && values.discipline === 'sharing' && values.lockShare > 0)
    warnings.push('The lock has no effect under processor sharing.');
  if (values.locks > 1 && values.lockShare + values.coherency === 0)
    warnings.push('Locks have no effect without a serial fraction or a coherency cost.');
  if (values.peers > 0 && values.coherency === 0)
    warnings.push('Without a coherency cost, there are no updates to bundle.');
  if (values.autoscale && values.layout === 'pooled') warnings.push('A pooled monolith does not autoscale.');
  else if (values.autoscale && hasUnlimitedWorkers(values))
    warnings.push('With unlimited workers, autoscaling has no utilization to measure.');
  if (!isMonolith && values.timeoutSeconds === 0 && canLoseMessages(values, scenario, modules))
    warnings.push('Without a timeout, a caller waits forever if its message is lost.');
  const memory = largestCopyMemory(values, isMonolith ? 1 : Math.min(values.services, n), scenario);
  if (values.machineMemory > 0 && memory > values.machineMemory)
    warnings.push(
      `A copy needs ${formatNumber(memory, 6)} GB, but an agent has ${values.machineMemory} GB. Each agent runs one copy anyway.`,
    );
  return warnings;
}
