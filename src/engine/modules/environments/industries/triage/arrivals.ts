/** New patients: when they arrive, their acuity and condition, and their admission. */
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import type { Step } from '../../../../contract/task.ts';
import { ARRIVAL_TIMER, enqueuePatient, startTreatments, valueAtLevel } from './care.ts';
import { loadPatientData } from './cases.ts';
import type { Values } from './params.ts';
import { RULES } from './rules.ts';
import { LEVELS, type Patient, type TriageState } from './state.ts';

/** The mean treatment time over the acuity mix. */
export function meanTreatmentMinutes({ shares, minutes }: Values): number {
  let totalShare = 0;
  let sum = 0;
  for (let level = 0; level < LEVELS; level++) {
    const share = (shares[0] ?? [])[level] ?? 0;
    totalShare += share;
    sum += share * valueAtLevel(minutes, level);
  }
  return totalShare === 0 ? 0 : sum / totalShare;
}

export function scheduleNextArrival(host: Host, values: Values): void {
  host.after(NO_AGENT, ARRIVAL_TIMER, host.moduleRandom.exponential(3600 / values.perHour));
}

/** Samples a patient, who joins the queue or becomes a task for the architecture. */
export function admitPatient(state: TriageState, host: Host, values: Values): void {
  const patient = samplePatient(host, values, state.arrivals++);
  state.patients.set(patient.id, patient);
  state.waiting += 1;
  host.log?.followed(NO_AGENT, RULES.arrive);
  if (offerToArchitecture(host, values, patient)) state.usesArchitecture = true;
  // An architecture may have answered already, which discharges the patient.
  if (!state.patients.has(patient.id)) return;
  // Registers the patient in the activity log as one step ("piece") without dependencies.
  if (!state.usesArchitecture) patient.logId = host.log?.pieces([[]]) ?? -1;
  enqueuePatient(state, host, values, patient);
  if (!state.usesArchitecture) startTreatments(state, host, values);
}

function samplePatient(host: Host, values: Values, id: number): Patient {
  const level = sampleLevel(host, values);
  const data = values.cases.trim() === '' ? null : loadPatientData(values);
  // With a table of real patients, this one is a random row of it.
  const row = data === null ? -1 : host.moduleRandom.below(data.sick.length);
  return {
    id,
    level,
    arrivalLevel: level,
    arrivedAt: host.now,
    rank: 0,
    deterioratesAt: Infinity,
    sick: data === null ? host.moduleRandom.flip(values.prevalence) : data.sick[row] === 1,
    specialty: host.moduleRandom.below(host.traits.skills),
    row,
    agent: -1,
    seenAt: 0,
    metTarget: false,
    consultDeadline: Infinity,
    opinions: 0,
    positiveOpinions: 0,
    evidence: 0,
    awaitedClinicians: [],
    requestedClinicians: [],
    logId: -1,
  };
}

function sampleLevel(host: Host, { shares }: Values): number {
  const row = shares[0] ?? [];
  const totalShare = row.reduce((sum, share) => sum + share, 0);
  let remaining = host.moduleRandom.uniform() * totalShare;
  for (let level = 0; level < Math.min(LEVELS, row.length); level++) {
    remaining -= row[level];
    if (remaining < 0) return level;
  }
  return LEVELS - 1;
}

/** Offers the patient as a task with one parallel step per opinion. Returns false without an architecture. */
function offerToArchitecture(host: Host, values: Values, { id, level, specialty }: Patient): boolean {
  // A step's work is in turns. The treatment time is divided among the `readers`, who each give one opinion.
  const work = (valueAtLevel(values.minutes, level) * 60) / values.readers / values.secondsATurn;
  const step: Step = Object.freeze({
    needs: [],
    skill: specialty,
    difficulty: 0.5,
    work,
    tools: 0,
    evidence: 1,
  });
  const steps = new Array<Step>(values.readers).fill(step);
  return host.offer(Object.freeze({ serial: id, arrivedAt: host.now, deadline: Infinity, value: 1, steps }));
}
