/** The facts of a `flow` scene, in which still shapes show a result and a note names its cause. Times are simulated seconds. */
import type { FullName } from './fullName.ts';
import type { TimeUse } from './timeUses.ts';

export interface FlowNote {
  text: string;
  /** Continues the text, where there is room. */
  detail?: string;
  /** It names what holds the system back. */
  isBad?: boolean;
}

/** Workers around a server, whose model descends towards the best one. */
export interface StarFlow {
  layout: 'star';
  note: FlowNote;
  /** Replaces the note while a compared run is ahead. */
  drawback?: FlowNote;
  server: number;
  workers: readonly {
    agent: number;
    state: 'working' | 'slow' | 'waiting' | 'down';
    /** When its present computation began, and will end. */
    span?: readonly [from: number, to: number];
    /** The server holds its update, and has not applied it yet. */
    isBuffered: boolean;
  }[];
  /** A step waits for every worker. */
  hasBarrier: boolean;
  /** The metric that counts the model's steps. */
  steps: FullName;
  /** The first of these metrics that has a value places the model on the slope. `goal` names its zero. */
  errors: readonly { metric: FullName; goal: string }[];
}

/** Machines that hold copies of services in their memory, and take requests from one stream. */
export interface MachinesFlow {
  layout: 'machines';
  note: FlowNote;
  /** Of each machine, in GB. */
  memory: number;
  machines: readonly {
    agent: number;
    /** The service that does most of the work, another one, all in one program, or none. */
    runs: 'busy' | 'other' | 'whole' | 'nothing';
    service: string;
    state: 'serving' | 'starting' | 'down';
    copies: number;
    /** In GB. */
    copySize: number;
    /** With more memory it would run another copy. */
    lacksRoom: boolean;
    queue: number;
  }[];
  /** Requests a second: as set, and lately. */
  rates: { usual: number; arrived: number };
  /** The share of requests that were missed lately, their number since the start, and whether a whole service is down. */
  missed: { share: number; count: number; isOutage?: boolean };
  /** One request in `stride`: when a machine took it on, or when it was missed. */
  sample: {
    stride: number;
    starts: readonly { at: number; agent: number; caller: number }[];
    misses: readonly number[];
  };
}

/** Workers whose requests may have to pass a lock. */
export interface FunnelFlow {
  layout: 'funnel';
  note: FlowNote;
  /** What happens at the lock, if there is one. */
  rule?: { text: string; sendsUpdates: boolean };
  /** All of `workerCount`, or an even sample. */
  workers: readonly {
    agent: number;
    state: 'working' | 'waiting' | 'holding' | 'idle' | 'down';
    /** When the work that needs no lock began, and will end. */
    span?: readonly [from: number, to: number];
    /** As many workers as it must update, by their index. */
    updates: readonly number[];
  }[];
  workerCount: number;
  /** The requests a second that the running workers could serve without a lock, and how many of those there are. */
  capacity: number;
  offered: number;
  /** The metric of the requests that they do serve a second. */
  served: FullName;
  /** The latest. */
  answers: readonly { id: number; at: number }[];
}

/** Whom a protocol needs to agree on a command: `needed` of the `voters`, and a leader. */
export interface Quorum {
  voters: readonly number[];
  needed: number;
  /** Absent while none is running. */
  leader?: number;
}

/** Requests that need the votes of a quorum within a timeout. */
export interface BridgeFlow {
  layout: 'bridge';
  note: FlowNote;
  quorum: Quorum | null;
  down: readonly number[];
  timeout: number;
  /** The latest, in order of arrival. One `isStranded` if the agent that it went to is down. */
  requests: readonly {
    arrivedAt: number;
    outcome: 'waiting' | 'in time' | 'too late';
    isStranded: boolean;
  }[];
  /** Since the start. */
  late: number;
}

/** Recommenders that each look for the favourite of their own audience. */
export interface PoolsFlow {
  layout: 'pools';
  note: FlowNote;
  options: readonly string[];
  /** At least one. `guess` and `favourite` index the options, and the guess is -1 at first. `tries` are all that it knows of. */
  learners: readonly { agent: number; guess: number; favourite: number; tries?: number }[];
  /** Each has a link to every other. */
  isComplete: boolean;
  /** The tries that each knows, if all share with all. */
  pooled?: number;
  /** Some of the latest tries. */
  sample: readonly { at: number; agent: number }[];
}

/** What a notebook holds on one kind of task. */
export const [MISSING_NOTE, RIGHT_NOTE, WRONG_NOTE] = [0, 1, 2];

/** Agents that each hold a notebook. The run's messages are the notes that they send each other. */
export interface NotebooksFlow {
  layout: 'notebooks';
  note: FlowNote;
  /** Those of the first agents, at least one. Each has `MISSING_NOTE`, `RIGHT_NOTE` or `WRONG_NOTE` by kind of task. */
  notebooks: readonly (readonly number[])[];
}

/** A team's picture shows a result for this many times the mean work of a task. */
export const RESULT_TASK_TIMES = 5;

/** A finished task. `next` is the kind that the task which replaced it seems to be. */
export interface TeamResult {
  at: number;
  isSolved: boolean;
  next: number;
}

export interface TeamMember {
  /** As in `NotebooksFlow`. */
  notebook: readonly number[];
  /** The kinds that a specialist serves. */
  kinds?: readonly number[];
  isStrong: boolean;
  activity: 'working' | 'reading' | 'leading' | 'other';
  /** When it took its present task, and the kind that this seemed to be. */
  task?: { at: number; label: number };
  /** At least those that the picture still shows. */
  results: readonly TeamResult[];
}

/** Agents with notebooks that take tasks from queues. The run's messages are their reports. */
export interface TeamFlow {
  layout: 'team';
  note: FlowNote;
  /** The moment that it shows. */
  at: number;
  /** The mean work of a task. */
  taskSeconds: number;
  /** The time between two rounds of reports, or 0 if each is sent at once. */
  roundSeconds: number;
  /** The number of tasks that wait or are under way, which is constant. */
  openTasks: number;
  /** The number of waiting tasks: in one queue, or in a queue for each kind if the agents have `kinds`. */
  queues: readonly number[];
  /** The agent through which every task passes, if there is one, and the index of its work among `uses`. */
  lead?: { agent: number; use: number };
  members: readonly TeamMember[];
  /** Since the start. */
  uses: readonly TimeUse[];
}

export type FlowPicture =
  StarFlow | MachinesFlow | FunnelFlow | BridgeFlow | PoolsFlow | NotebooksFlow | TeamFlow;
