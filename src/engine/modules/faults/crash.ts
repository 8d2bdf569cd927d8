import { largestRunningComponent } from '../../contract/connectivity.ts';
import type { Host } from '../../contract/host.ts';
import { number } from '../../contract/params.ts';
import { defineAgentFault } from './schedule/agents.ts';
import { targetsByLinks } from './schedule/targets.ts';

const params = {
  wiped: number({
    label: 'Disk loss probability',
    help: 'Probability that an agent restarts with an empty disk. Most protocols are not safe under disk loss.',
    default: 0,
    min: 0,
    max: 1,
    percent: true,
    step: 0.05,
    live: true,
  }),
};

function connectedPercent(host: Host): number {
  const { graph, alive, n, down } = host;
  if (graph.complete) return down < n ? 100 : Number.NaN;
  const members = largestRunningComponent(graph, alive, host.addedLinks());
  return (100 * members.reduce((sum, isMember) => sum + isMember, 0)) / (n - down);
}

/**
 * Crash-recovery faults, or crash-stop faults if the duration is permanent. An agent restarts with its
 * persistent state unless its disk is lost. A periodic schedule on a fraction of the agents models a flash
 * crowd that joins and leaves.
 */
export const crash = defineAgentFault({
  id: 'crash',
  label: 'Crashes',
  summary: 'Agents crash and lose their volatile state, then recover or stay down.',
  listing: {
    topic: 'agentFaults',
    tagline: 'Agents stop and lose their volatile state',
    shownOn: { example: 'more-failures' },
  },
  words:
    'node failure, crash-stop, crash-recovery, fail-stop, outage, restart, leader failure, churn, flash crowd, fault tolerance',
  source:
    'The models of crash-recovery and crash-stop; Cachin, Guerraoui & Rodrigues 2011, section 2.2. Per-agent intervals give the churn model of Rhea et al., Handling churn in a DHT, USENIX 2004.',
  params,
  profile: {
    readsLinks: targetsByLinks,
    compareNotes: [
      {
        lists: ['protocol', 'protocol.mode'],
        text: 'Who stays connected does not depend on the protocol',
        measure: 'connected',
        isUnranked: true,
      },
    ],
  },
  metrics: [
    {
      id: 'connected',
      label: 'Survivors in the largest connected component',
      short: 'Survivors connected',
      unit: '%',
      help: 'Percentage of running agents in the largest group that links between running agents connect.',
      better: 'more',
      intermittent: true,
      read: (_state, host) => connectedPercent(host),
    },
  ],
  isOutage: true,
  inject: (host, _values, agent) => host.crash(agent),
  recover(host, { wiped: diskLossProbability }, agent) {
    if (host.isKeptDown(agent)) return;
    const losesDisk = diskLossProbability > 0 && host.chance.at(agent).uniform() < diskLossProbability;
    host.restart(agent, losesDisk);
  },
});
