import { readFileSync } from 'node:fs';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';

/** Reads a file written by an earlier release. These files are frozen: never regenerate them. */
export const readCorpus = (name: string): string =>
  readFileSync(new URL(`corpus/${name}.json`, import.meta.url), 'utf8');

export const gossip: Scenario = {
  version: 1,
  seed: 3,
  agents: 8,
  topology: { id: 'ring' },
  network: { id: 'constant' },
  protocol: { id: 'gossip' },
  environment: { id: 'facts' },
};

export const team: Scenario = {
  ...gossip,
  agents: 3,
  topology: { id: 'complete' },
  protocol: { id: 'flooding' },
  environment: { id: 'tasks', arrivals: 'one', limit: 10 },
  architecture: { id: 'centralized' },
};
