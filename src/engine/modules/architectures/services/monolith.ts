import { monolithDemo } from './demos.ts';
import { defineDeployment } from './deployment.ts';
import { monolithParams } from './params.ts';

/**
 * Every agent runs the whole application, so calls between its services are free. In return, each copy needs
 * the memory of all services, and a crash or a deploy of one service restarts them all. Requests wait at one
 * replica, or in a single shared queue in the pooled layout. The simulation is in deployment.ts.
 */
export const monolith = defineDeployment(
  {
    id: 'monolith',
    label: 'Monolith',
    summary:
      'Every agent runs all services in one process. There are no network hops, but each copy needs the memory, and has the bugs, of them all.',
    words: 'monolithic architecture, single service, deployment, server',
    source:
      'Newman, Building Microservices, 2nd edition, 2021, chapter 1; the pooled layout is an M/G/c queue.',
    profile: {
      isDeployment: true,
      hasTimers: false,
      worksAlone: true,
      weaknesses: [
        {
          clause: 'each copy needs the memory of all services, so fewer workers fit on a server',
          test: { words: 'With unlimited memory', path: 'architecture.machineMemory', value: 0 },
        },
      ],
    },
    demo: monolithDemo,
    params: monolithParams,
  },
  { isMonolith: true },
);
