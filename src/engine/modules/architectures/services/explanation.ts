/**
 * What the views show of a deployment: its rules in plain words, and the marks (glyphs) on each agent. A station is
 * one queue with its workers. Each agent has its own, except that a pooled monolith shares station 0.
 */
import type { AlgorithmRule, Glyph } from '../../../contract/explanation.ts';
import type { DeploymentValues } from './params.ts';
import { countQueued, type DeploymentState } from './state.ts';
import { listRunningJobs } from './workers.ts';

export const RULES = {
  route: { when: 'A call starts', action: 'Send it to the replica that the load balancer picks.' },
  admit: { when: 'A call arrives', action: 'Start it if a worker is free. Otherwise queue it.' },
  callNext: { when: 'It needs another service', action: 'Call that over the network, and wait.' },
  reply: { when: 'All its work is done', action: 'Reply to the caller.' },
  timeout: { when: 'A call times out', action: 'Stop waiting. The replica still does the work.' },
  retry: { when: 'A call fails', action: 'Repeat it, within the retry limit and budget.' },
} satisfies Record<string, AlgorithmRule>;

const { callNext: _callNext, ...monolithRules } = RULES;

export const deploymentRules = (isMonolith: boolean): Record<string, AlgorithmRule> =>
  isMonolith ? monolithRules : RULES;

export const glyphs: Glyph<DeploymentState, DeploymentValues>[] = [
  {
    kind: 'arc',
    label: 'Workers busy',
    read(state, host, values, agent) {
      const { running, workers } = state.stations[values.layout === 'pooled' ? 0 : agent];
      if (workers === 0 || workers === Infinity) return undefined;
      // Each of the pool's n instances has 1/n of its workers.
      if (values.layout === 'pooled')
        return (host.n * listRunningJobs(state, host, values, agent).length) / workers;
      return running.length / workers;
    },
  },
  {
    kind: 'badge',
    label: 'Calls waiting',
    read({ stations }, _host, { layout }, agent) {
      // A pooled monolith has one queue, which is shown at its first instance.
      if (layout === 'pooled' && agent > 0) return undefined;
      const waiting = countQueued(stations[agent]);
      return waiting > 0 ? waiting : undefined;
    },
  },
];
