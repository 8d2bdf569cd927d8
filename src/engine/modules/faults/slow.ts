import { number } from '../../contract/params.ts';
import { defineAgentFault } from './schedule/agents.ts';
import { targetsByLinks } from './schedule/targets.ts';

const params = {
  times: number({
    label: 'Slowdown factor',
    help: 'Work started while an agent is slow takes this many times longer.',
    default: 5,
    min: 1,
    max: 1000,
    scale: 'log',
  }),
};

/** Fail-slow faults: the agent's speed is divided by the slowdown factor until it recovers. */
export const slow = defineAgentFault({
  id: 'slow',
  label: 'Stragglers',
  summary: 'Some agents temporarily work much more slowly. Their message latency is unaffected.',
  listing: {
    topic: 'agentFaults',
    tagline: 'Some agents work much more slowly for a while',
    shownOn: { example: 'hidden-picture' },
  },
  words: 'slow agents, fail-slow, limping, degraded',
  source: 'Gunawi et al., Fail-slow at scale, USENIX FAST 2018.',
  profile: { needs: ['timedWork'], readsLinks: targetsByLinks },
  params,
  inject(host, { times: slowdown }, agent) {
    host.traits.speed[agent] /= slowdown;
    host.note('slow', `Agent ${agent} slows down.`, agent, 'bad');
  },
  recover({ traits }, { times: slowdown }, agent) {
    traits.speed[agent] *= slowdown;
  },
});
