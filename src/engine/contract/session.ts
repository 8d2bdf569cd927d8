/** What a live session, which simulates in a worker, sends to the page: the changes to its growing `Recording`. */
import type { AgentTag } from './action.ts';
import type { Command } from './command.ts';
import type { GlyphValues, RuleActivity } from './explanation.ts';
import type { MetricInfo, Verdict } from './frame.ts';
import type { AgentInside, MessageInside } from './inside.ts';
import type { Scene } from './scene.ts';
import type { Recording } from './recording.ts';

/** Rows of each table that a live session keeps. Older rows are recomputed when the user rewinds. */
export const TABLE_WINDOW = 250_000;
export const MAX_SESSION_AGENTS = 100_000;
/** A larger session records no agent's earlier values. */
export const MAX_AGENTS_WITH_HISTORY = 1000;
/** The most agents in a study in the page. Beyond it, one step over all agents outlasts a time slice. */
export const MAX_STUDY_AGENTS = 10_000;

/** The fields of `Recording` that are tables of events. */
export const tableNames = [
  'activities',
  'submissions',
  'tasks',
  'causes',
  'leads',
  'messages',
  'heard',
  'committed',
  'byzantineChanges',
  'alive',
  'places',
  'states',
] as const;
export type TableName = (typeof tableNames)[number];

/** The two counts of messages that the kernel keeps for each agent. */
export type MessageCount = 'sentBy' | 'receivedBy';

/** A command before the session stamps it with the current time. */
export type LiveCommand = Omit<Command, 'time'>;

/** Replaces everything from index `start` on. After a rewind, `start` is below the current length. */
export interface Splice<T> {
  start: number;
  rows: T;
}

/** The state of a simulation at one instant. */
export interface CurrentState {
  /** One array per channel, one value per agent. */
  channels: Float32Array[];
  metrics: Float64Array;
  alive: Uint8Array;
  byzantine: Uint8Array;
  /** Absent if they were not read. The earlier ones then stand. */
  scenes?: Scene[];
  glyphs: GlyphValues[];
  tags: AgentTag[];
  /** See `Host.addedLinks`. */
  addedLinks: Int32Array;
  rules: RuleActivity;
  /** Absent if nothing is selected, or if no module explains the selection. */
  inside?: AgentInside | MessageInside;
}

/** What changed in a session since its previous update. */
export interface SessionUpdate {
  time: number;
  /** The time of the last event before `time`, or 0. */
  previousEventTime: number;
  /** The furthest time simulated with the current commands. */
  end: number;
  /** True if the run cannot continue beyond `end`. */
  finished: boolean;
  /** The limit or failure that ended the run. */
  error: string | null;
  verdict: Verdict;
  /** One message in this many is being recorded. */
  messageSampling: number;
  /** The time up to which the earlier messages may be only a sample. */
  sampledUntil?: number;
  tables: { [K in TableName]?: Splice<Recording[K]> };
  /** Messages in flight and activities in progress. They replace those of the previous update. */
  pending?: Pick<Recording, 'messages' | 'activities'>;
  steps?: Splice<Pick<Recording, 'needs' | 'kinds' | 'stepArrivals'>>;
  series?: Splice<Recording['series']>;
  notes?: Splice<Recording['notes']>;
  links?: Recording['links'];
  commands?: readonly Command[];
  current?: CurrentState;
  /** True if a seek stopped because what it was waiting for has happened. */
  isFound?: boolean;
  /** About how much memory the run's saved states take in the page's worker. */
  checkpointBytes?: number;
}

/** The metrics of a run over time, without messages or agent state. */
export interface MetricSeries {
  metrics: readonly MetricInfo[];
  series: Recording['series'];
  /** Simulated seconds covered. */
  seconds: number;
  /** True if the run ended by itself, so that extending it adds nothing. */
  finished: boolean;
  /** The metrics whose last value is only a time or a count so far, because what they wait for has not happened. */
  unfinished?: readonly string[];
  /** The events and steps simulated, if it was computed ahead. It is the same on every machine. */
  work?: number;
}
