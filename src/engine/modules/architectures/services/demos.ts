import type { Demo } from '../../../contract/demo.ts';

/** Busy enough for queues to form and drain. */
const scenario: Demo['scenario'] = {
  agents: 6,
  network: { id: 'exponential', meanSeconds: 0.03 },
  environment: { id: 'requests', rate: 15 },
};

const view = {
  main: 'environment',
  charts: ['environment.sojourn', 'architecture.utilisation'],
  // Slow enough to follow a request through its services.
  pace: 0.25,
  start: 4,
  duration: 12,
  window: 2,
} as const;

export const monolithDemo: Demo = {
  topic: 'services',
  tagline: 'Every machine runs the whole application',
  scenario,
  view: {
    ...view,
    scaling: { measure: 'throughput' },
    controls: ['agents', 'environment.rate', 'architecture.routing', 'architecture.lockShare'],
  },
};

export const microservicesDemo: Demo = {
  topic: 'services',
  tagline: 'Services call each other over the network',
  values: { routing: 'shortest' },
  scenario,
  view: {
    ...view,
    charts: ['environment.sojourn', 'environment.latency-network'],
    scaling: { measure: 'throughput-per-machine' },
    controls: ['agents', 'environment.rate', 'architecture.failing', 'network.meanSeconds'],
  },
};
