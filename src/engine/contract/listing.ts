import type { Value } from './params.ts';

/** The groups of the module menus, in their order. */
export const moduleTopics = {
  dissemination: 'Spreading information',
  aggregation: 'Averaging',
  opinions: 'Opinions',
  epidemics: 'Epidemics',
  membership: 'Failure detection and membership',
  consensus: 'Consensus',
  byzantine: 'Byzantine agreement',
  replication: 'Replication',
  bandits: 'Bandits',
  values: 'Learning values',
  policies: 'Policy gradients',
  games: 'Games',
  cooperation: 'Learning to cooperate',
  training: 'Distributed training',
  teams: 'Agent teams',
  services: 'Services',
  workloads: 'Workloads',
  control: 'Single-agent problems',
  industries: 'Industries',
  lattices: 'Lattices and cliques',
  trees: 'Trees and hubs',
  random: 'Random graphs',
  realistic: 'Models of real networks',
  agentFaults: 'Agent faults',
  networkFaults: 'Network faults',
  delivery: 'Reliable messages',
  redundancy: 'Redundant work',
  containment: 'Containing failures',
} as const;
export type ModuleTopic = keyof typeof moduleTopics;

/** A module's entry in its menu. */
export interface Listing {
  /** Entries without one come last, under no heading. */
  topic?: ModuleTopic;
  /** What it does: at most 60 characters, without a full stop. */
  tagline: string;
  /** Compare lists it beside the modules of its topic, unless it waits for a request, or does another job than they. */
  inCompare?: 'onRequest' | 'never';
  /** For a fault or mitigation: the example on which its link opens, and a fault or topology that it needs there. */
  shownOn?: { example: string; fault?: string; topology?: string };
  /** Its row in Compare has these values in place of defaults that its advocates would not choose. */
  rowValues?: Readonly<Record<string, Value>>;
  /** A parameter that its row in Compare leaves at the default, and what the row says if others have another value. */
  unshared?: { key: string; remark: string };
  /** A second row in Compare, with these values. */
  variant?: { label: string; tagline: string; values: Readonly<Record<string, Value>> };
}
