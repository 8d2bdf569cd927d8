import { microservicesDemo } from './demos.ts';
import { defineDeployment } from './deployment.ts';
import { microservicesParams } from './params.ts';

/**
 * Agents are replicas of services, each with its own queue. A request follows its call graph from service to
 * service over the network, so every call can be delayed, lost, timed out and retried. A crash or a deploy
 * affects only one service's replicas. The sources describe patterns, not a model: deployment.ts simulates
 * them as a queueing network, which the monolith shares.
 */
export const microservices = defineDeployment(
  {
    id: 'microservices',
    label: 'Microservices',
    summary:
      'Each service has its own replicas and queues and calls others over the network, with timeouts and retries.',
    words: 'service-oriented architecture, SOA, service mesh, RPC, deployment, cloud, Kubernetes, servers',
    source:
      'Newman, Building Microservices, 2nd edition, 2021; Nygard, Release It!, 2nd edition, 2018, chapters 4 and 5.',
    profile: { isDeployment: true, hasTimers: false, sendsMessages: [{ key: 'services', not: 1 }] },
    demo: microservicesDemo,
    params: microservicesParams,
  },
  { isMonolith: false },
);
