import { defineAgentFault } from './schedule/agents.ts';
import { targetsByLinks } from './schedule/targets.ts';

/** A hang is modelled as an extreme slowdown, which outlasts a run but keeps completion times finite. */
const SLOWDOWN = 10_000;

/** Gray failures: the agent still answers messages and health checks, but its work makes no progress. */
export const hang = defineAgentFault({
  id: 'hang',
  label: 'Gray failures',
  summary: 'Some agents pass health checks but do no work until they are restarted.',
  listing: {
    topic: 'agentFaults',
    tagline: 'Agents look healthy but do no work',
    shownOn: { example: 'hot-service' },
  },
  words: 'grey failure, hang, hung, stuck, zombie, deadlock',
  source: 'Huang et al., Gray failure: the Achilles’ heel of cloud-scale systems, HotOS 2017.',
  profile: { needs: ['timedWork'], readsLinks: targetsByLinks },
  params: {},
  inject(host, _values, agent) {
    host.traits.speed[agent] /= SLOWDOWN;
    host.note('hang', `Agent ${agent} hangs.`, agent, 'bad');
  },
  /** The stuck work would never finish, so recovery is a restart. */
  recover(host, _values, agent) {
    host.crash(agent);
    host.traits.speed[agent] *= SLOWDOWN;
    host.restart(agent);
  },
  onCrash(host, _values, agent) {
    host.traits.speed[agent] *= SLOWDOWN;
  },
});
