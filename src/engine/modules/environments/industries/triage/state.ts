/**
 * The state of the emergency department: its patients, what each clinician (agent) is doing, and the totals.
 */
import { createTimeQueue, type TimeQueue } from '../../../../math/timeQueue.ts';
import { createServerPool, type ServerPool } from '../shared/serverPool.ts';

/** Acuity levels are numbered from 0 (resuscitation) to 4 here, and from 1 to 5 on screen. */
export const LEVELS = 5;
export const ACUITY_NAMES = ['1 Resuscitation', '2 Emergency', '3 Urgent', '4 Less urgent', '5 Non-urgent'];

/** Values of `TriageState.activity`, which are also the categories of its channel. */
export const IDLE = 0;
export const treatingLevel = (level: number): number => 1 + level;
export const CONSULTING = 1 + LEVELS;

export interface Patient {
  id: number;
  level: number;
  arrivalLevel: number;
  arrivedAt: number;
  /** Queue rank (lowest first), or NaN once treatment has started. */
  rank: number;
  /** When the patient deteriorates if still waiting. Infinity means never. */
  deterioratesAt: number;
  sick: boolean;
  /** The index of the skill that the diagnosis needs. */
  specialty: number;
  /** The row in the patient data, or -1 for a synthetic patient. */
  row: number;
  /** The treating clinician, or -1 while waiting. */
  agent: number;
  seenAt: number;
  /** Time in treatments that a crash cut short, which is no part of the wait. */
  treatedSeconds?: number;
  metTarget: boolean;
  /** At this time the diagnosis is made without the opinions that are still missing. */
  consultDeadline: number;
  /** The opinions received, how many of them were positive, and the sum of their log-likelihood ratios. */
  opinions: number;
  positiveOpinions: number;
  evidence: number;
  /** The clinicians whose opinion is still missing, and those who have received the request for it. */
  awaitedClinicians: number[];
  requestedClinicians: number[];
  /** The patient's number in the activity log, or -1 if it is not logged. */
  logId: number;
}

export const isWaiting = ({ agent }: Patient): boolean => agent < 0;

export interface TriageState {
  servers: ServerPool;
  /** Patients who are waiting or in care, by id. */
  patients: Map<number, Patient>;
  /** Patient ids by the time of their deterioration or consult deadline. */
  deadlines: TimeQueue;
  /** True if a team architecture treats the patients instead of the server pool. */
  usesArchitecture: boolean;

  arrivals: number;
  waiting: number;
  /** Per arrival level: the patients seen, their total wait, and how many were seen within the target. */
  seen: Float64Array;
  waitSeconds: Float64Array;
  seenInTarget: Float64Array;
  /** Per arrival level: the patients who died unseen, and their total wait. */
  died: Float64Array;
  diedWaitSeconds: Float64Array;
  /** Per arrival level: the patients who were diagnosed without half or more of their second opinions. */
  lackedOpinions: Float64Array;
  /** Patients who deteriorated at least once. */
  deteriorated: number;
  deaths: number;
  truePositives: number;
  falseNegatives: number;
  trueNegatives: number;
  falsePositives: number;
  timelyAndCorrect: number;

  /** Per agent: what it is doing, and for which patient (or -1). */
  activity: Uint8Array;
  currentPatient: Int32Array;
  /** Per agent: unanswered consult requests, oldest first. */
  inbox: { patient: number; from: number }[][];
  opinionsGiven: Uint32Array;
}

export const createState = (n: number): TriageState => ({
  servers: createServerPool(n),
  patients: new Map(),
  deadlines: createTimeQueue(),
  usesArchitecture: false,
  arrivals: 0,
  waiting: 0,
  seen: new Float64Array(LEVELS),
  waitSeconds: new Float64Array(LEVELS),
  seenInTarget: new Float64Array(LEVELS),
  died: new Float64Array(LEVELS),
  diedWaitSeconds: new Float64Array(LEVELS),
  lackedOpinions: new Float64Array(LEVELS),
  deteriorated: 0,
  deaths: 0,
  truePositives: 0,
  falseNegatives: 0,
  trueNegatives: 0,
  falsePositives: 0,
  timelyAndCorrect: 0,
  activity: new Uint8Array(n),
  currentPatient: new Int32Array(n).fill(-1),
  inbox: Array.from({ length: n }, () => []),
  opinionsGiven: new Uint32Array(n),
});

export const secondsWaited = ({ arrivedAt, treatedSeconds = 0 }: Patient, until: number): number =>
  until - arrivedAt - treatedSeconds;
