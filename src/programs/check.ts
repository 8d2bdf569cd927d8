/**
 * The settings and the report of Check, which tests a user's program in many runs with random faults. It looks for
 * a run that breaks a property, such as agreement. `runCheck.ts` performs the search.
 */
import type { Command } from '../engine/contract/command.ts';
import type { ProtocolGoal } from '../engine/contract/program.ts';
import type { Choice, Scenario } from '../engine/contract/scenario.ts';
import { formatNumber } from '../engine/contract/format.ts';

export const faultKinds = ['loss', 'duplication', 'delay', 'crash', 'partition'] as const;
export type FaultKind = (typeof faultKinds)[number];

export const faultNames: Record<FaultKind, string> = {
  loss: 'loss',
  duplication: 'duplication',
  delay: 'delays',
  crash: 'crashes',
  partition: 'partitions',
};

/** A learner must keep a metric at or below a share of what this learner gets with the same seed. */
export interface Baseline {
  learner: Choice;
  metric: string;
  share: number;
  /** The learner must also do better than it does when all its messages are lost. */
  needsMessages?: boolean;
}

export interface CheckSettings {
  /** A problem that must be solved, besides those for which the program reports results. */
  goal?: ProtocolGoal;
  /** By default, Check continues until it has a failure or has done a fixed amount of work. */
  runs?: number;
  faults?: readonly FaultKind[];
  /** Faults and new work occur in this many seconds at the start. */
  faultSeconds?: number;
  /** How long a run continues after that. Liveness is checked at its end. */
  settleSeconds?: number;
  /** The most messages that a run may send. */
  maxMessages?: number;
  /** The most seconds from the last fault or new work until the goal is met. */
  maxLatency?: number;
  baseline?: Baseline;
  /** In runs with random faults, the largest minority of the agents crashes for good. */
  minorityStaysDown?: boolean;
  /** Each run has the bandit's arms in another order, so that a program cannot know the best one. */
  rotatesArms?: boolean;
}

/** The values of the settings that the user leaves out. A default check may go beyond these numbers. */
export const CHECK_DEFAULTS = { runs: 200, faults: faultKinds, faultSeconds: 10, settleSeconds: 30 } as const;
export const MAX_CHECK_RUNS = 10_000;
export const MAX_CHECK_SECONDS = 10_000;

/** "with random loss and crashes". */
export function describeFaults({ faults = faultKinds }: CheckSettings): string {
  const names = new Intl.ListFormat('en-GB').format(faults.map((kind) => faultNames[kind]));
  return faults.length > 0 ? `with random ${names}` : 'without faults';
}

export interface CheckRequest {
  scenario: Scenario;
  settings: CheckSettings;
  /** What Check may choose, because the scenario is only the default one for a program file. */
  varies?: { agents: boolean; workload: boolean };
}

export interface Property {
  id: string;
  label: string;
}

/** An ordinary run that breaks a property. */
export interface Counterexample {
  scenario: Scenario;
  commands: Command[];
  /** When the violation shows. */
  time: number;
  /** What went wrong, in one sentence. */
  text: string;
  /** Its size, such as "3 agents, 2 crashes". */
  summary: string;
}

export interface PropertyResult extends Property {
  /** The number of runs that break it. */
  failures: number;
  counterexample?: Counterexample;
}

/** How many updates, requests and faults of each kind there were. */
export interface Tally {
  updates: number;
  requests: number;
  crashes: number;
  partitions: number;
  lost: number;
  delayed: number;
  duplicated: number;
}

export interface CheckProgress {
  done: number;
  total: number;
  isShrinking: boolean;
}

export interface CheckReport {
  runs: number;
  passed: boolean;
  properties: PropertyResult[];
  /** The numbers of agents, and totals over all runs. */
  tried: Tally & { agents: number[] };
}

const TALLY_NOUNS: Record<keyof Tally, [singular: string, plural: string]> = {
  updates: ['update', 'updates'],
  requests: ['request', 'requests'],
  crashes: ['crash', 'crashes'],
  partitions: ['partition', 'partitions'],
  lost: ['lost message', 'lost messages'],
  delayed: ['delayed message', 'delayed messages'],
  duplicated: ['duplicated message', 'duplicated messages'],
};
export const tallyKeys = Object.keys(TALLY_NOUNS) as (keyof Tally)[];

/** "2 crashes", "1 lost message". Zeros are left out. */
export const listTally = (tally: Partial<Tally>): string[] =>
  tallyKeys.flatMap((key) => {
    const count = tally[key] ?? 0;
    const [singular, plural] = TALLY_NOUNS[key];
    return count > 0 ? `${formatNumber(count)} ${count === 1 ? singular : plural}` : [];
  });

/** What a check that passed has shown, and what it has not. */
export function describeTried({ tried }: Pick<CheckReport, 'tried'>): string {
  const list = new Intl.ListFormat('en-GB');
  const agents = `${list.format(tried.agents.map(String))} ${tried.agents.at(-1) === 1 ? 'agent' : 'agents'}`;
  const events = listTally(tried);
  const totals = events.length > 0 ? `, with ${list.format(events)} in all` : '';
  return `Tried ${agents}${totals}. This is no proof: a run that was not tried may still fail.`;
}

/** The id of the property that a run breaks when the program throws or exceeds a limit. */
export const ERROR_PROPERTY = 'error';
