/**
 * A patient's stay: waiting, treatment, second opinions and discharge. Each agent is a clinician. Acuity level 0
 * is the most urgent. Waiting patients are treated in order of `rank`, lowest first. After the treatment, the clinician
 * and any colleagues that it consults each give an opinion, and together these decide the diagnosis.
 */
import { formatFixed } from '../../../../contract/format.ts';
import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import { LATE, LISTENING, OPEN, RIGHT, WORKING, WRONG } from '../../../../contract/work.ts';
import { dequeue, earliestTime } from '../../../../math/timeQueue.ts';
import { addDeadline, rearmTimer } from '../shared/deadlines.ts';
import { endService, enqueueJob, markIdle, nextAssignment, startService } from '../shared/serverPool.ts';
import { chooseConsultants, diagnose, examine, isPositive } from './diagnosis.ts';
import type { Values } from './params.ts';
import { RULES } from './rules.ts';
import { CONSULTING, IDLE, type Patient, secondsWaited, treatingLevel, type TriageState } from './state.ts';

export const ARRIVAL_TIMER = 0;
const DEADLINE_TIMER = 1;
export const ACTIVITY_TIMER = 2;

/** Message kinds. */
const CONSULT_REQUEST = 0;
export const OPINION = 1;

const CONSULT_TIMEOUT_SECONDS = 2 * 3600;
const MINUTE = 60;
const REQUEST_BYTES = 2048;
const OPINION_BYTES = 64;

/**
 * Reads a one-row table by acuity level. If the row is too short, its last entry applies to the other levels.
 */
export const valueAtLevel = (rows: readonly (readonly number[])[], level: number): number => {
  const row = rows[0] ?? [];
  return row[Math.min(level, row.length - 1)] ?? 0;
};

/** Queues a patient according to the current acuity level, and schedules the next deterioration. */
export function enqueuePatient(state: TriageState, host: Host, values: Values, patient: Patient): void {
  if (values.order === 'acuity') patient.rank = patient.level;
  else if (values.order === 'first') patient.rank = patient.arrivedAt;
  else patient.rank = patient.arrivedAt + valueAtLevel(values.targets, patient.level) * MINUTE;
  // If a team architecture treats the patients, the clinicians' queue is not used.
  if (!state.usesArchitecture) enqueueJob(state.servers, patient.rank, patient.id);
  const minutes = valueAtLevel(values.worseMinutes, patient.level);
  patient.deterioratesAt =
    minutes > 0 ? host.now + host.moduleRandom.exponential(minutes * MINUTE) : Infinity;
  if (patient.deterioratesAt < Infinity)
    addDeadline(state.deadlines, host, DEADLINE_TIMER, patient.deterioratesAt, patient.id);
}

/** Handles the deteriorations and consult timeouts that are due. An entry that matches neither is stale. */
export function handleDueDeadlines(state: TriageState, host: Host, values: Values): void {
  while (earliestTime(state.deadlines) <= host.now) {
    const patient = state.patients.get(dequeue(state.deadlines));
    if (patient === undefined) continue;
    if (patient.deterioratesAt === host.now) deteriorate(state, host, values, patient);
    else if (patient.consultDeadline === host.now) stopAwaitingOpinions(state, host, values, patient);
  }
  rearmTimer(state.deadlines, host, DEADLINE_TIMER);
  startTreatments(state, host, values);
}

/** Diagnoses the patient from the opinions that have come. */
function stopAwaitingOpinions(state: TriageState, host: Host, values: Values, patient: Patient): void {
  const secondOpinions = patient.opinions - 1;
  if (patient.awaitedClinicians.length >= secondOpinions) state.lackedOpinions[patient.arrivalLevel] += 1;
  discharge(state, host, patient, diagnose(values, patient));
}

/** The patient becomes one level more acute, or dies if already at the most acute level. */
function deteriorate(state: TriageState, host: Host, values: Values, patient: Patient): void {
  host.log?.followed(NO_AGENT, RULES.deteriorate);
  // Only a patient's first deterioration is counted.
  if (patient.level === patient.arrivalLevel) state.deteriorated += 1;
  if (patient.level === 0) {
    state.patients.delete(patient.id);
    state.waiting -= 1;
    state.deaths += 1;
    state.died[patient.arrivalLevel] += 1;
    state.diedWaitSeconds[patient.arrivalLevel] += secondsWaited(patient, host.now);
    if (patient.logId >= 0) host.log?.recordResult(patient.logId, LATE);
    host.note(
      'lost',
      `Patient ${patient.id + 1} dies after waiting ${formatFixed(secondsWaited(patient, host.now) / MINUTE, 0)} min.`,
      undefined,
      'bad',
    );
    return;
  }
  patient.level -= 1;
  enqueuePatient(state, host, values, patient);
}

/** Assigns waiting patients to idle clinicians. */
export function startTreatments(state: TriageState, host: Host, values: Values): void {
  // A patient who deteriorates is queued again, so an entry with another rank is stale.
  const isCurrent = (id: number, rank: number): boolean => state.patients.get(id)?.rank === rank;
  for (;;) {
    const assignment = nextAssignment(state.servers, host, isCurrent);
    if (assignment === null) return;
    const { agent, job } = assignment;
    const patient = state.patients.get(job) as Patient;
    startService(state.servers, agent, host.now);
    host.log?.followed(agent, RULES.treat);
    markSeen(state, host, values, patient);
    patient.agent = agent;
    state.activity[agent] = treatingLevel(patient.level);
    state.currentPatient[agent] = patient.id;
    const seconds = host.chance.at(agent).exponential(valueAtLevel(values.minutes, patient.level) * MINUTE);
    startActivity(host, agent, WORKING, patient, seconds);
  }
}

/** The longest acceptable wait. A target of 0 minutes ("immediately") allows one minute. */
export const targetSeconds = ({ targets }: Values, level: number): number =>
  Math.max(1, valueAtLevel(targets, level)) * MINUTE;

export const isWithinTarget = ({ now }: Host, values: Values, patient: Patient): boolean =>
  secondsWaited(patient, now) <= targetSeconds(values, patient.arrivalLevel);

/** Ends the patient's wait and adds it to the statistics. */
export function markSeen(state: TriageState, host: Host, values: Values, patient: Patient): void {
  const seconds = secondsWaited(patient, host.now);
  state.waiting -= 1;
  state.seen[patient.arrivalLevel] += 1;
  state.waitSeconds[patient.arrivalLevel] += seconds;
  patient.metTarget = isWithinTarget(host, values, patient);
  state.seenInTarget[patient.arrivalLevel] += patient.metTarget ? 1 : 0;
  patient.seenAt = host.now;
  // NaN equals no rank, which makes all of the patient's queue entries stale.
  patient.rank = Number.NaN;
  patient.deterioratesAt = Infinity;
}

/** A clinician has finished a treatment or a consult. */
export function finishActivity(state: TriageState, host: Host, values: Values, agent: number): void {
  const patient = state.patients.get(state.currentPatient[agent]);
  // A consult request stays at the front of the inbox until it is answered.
  const consultRequest = state.activity[agent] === CONSULTING ? state.inbox[agent].shift() : undefined;
  state.activity[agent] = IDLE;
  state.currentPatient[agent] = -1;
  endService(state.servers, host.now);
  if (patient && consultRequest) {
    state.opinionsGiven[agent] += 1;
    const evidence = examine(host, values, patient, agent);
    host.route(agent, consultRequest.from, OPINION, patient.id, evidence, OPINION_BYTES);
  } else if (patient) requestOpinions(state, host, values, patient, agent);
  startNextActivity(state, host, values, agent);
}

export function onConsultRequest(
  state: TriageState,
  host: Host,
  values: Values,
  agent: number,
  from: number,
  patientId: number,
): void {
  const recipientsSoFar = state.patients.get(patientId)?.requestedClinicians;
  // The network can deliver a request twice.
  if (recipientsSoFar?.includes(agent)) {
    host.redundant();
    return;
  }
  recipientsSoFar?.push(agent);
  state.inbox[agent].push({ patient: patientId, from });
  if (state.activity[agent] !== IDLE || !state.servers.isIdle[agent]) return;
  state.servers.isIdle[agent] = 0;
  startNextActivity(state, host, values, agent);
}

/** Consults have priority over new patients, because a colleague is waiting for the opinion. */
function startNextActivity(state: TriageState, host: Host, values: Values, agent: number): void {
  const [next] = state.inbox[agent];
  if (next === undefined) {
    markIdle(state.servers, agent, host.now);
    startTreatments(state, host, values);
    return;
  }
  startService(state.servers, agent, host.now);
  host.log?.followed(agent, RULES.consult);
  state.activity[agent] = CONSULTING;
  state.currentPatient[agent] = next.patient;
  startActivity(host, agent, LISTENING, state.patients.get(next.patient), values.readMinutes * MINUTE);
}

/** Sets the timer for the end of a treatment or consult, and logs the activity. */
function startActivity(
  host: Host,
  agent: number,
  activityType: number,
  patient: Patient | undefined,
  seconds: number,
): void {
  host.after(agent, ACTIVITY_TIMER, seconds);
  if (patient && patient.logId >= 0)
    host.log?.recordActivity(agent, activityType, patient.logId, host.now, host.now + seconds, 0, OPEN);
}

/** After the treatment, the clinician asks colleagues for second opinions and adds its own. */
function requestOpinions(
  state: TriageState,
  host: Host,
  values: Values,
  patient: Patient,
  agent: number,
): void {
  host.log?.followed(agent, RULES.diagnose);
  const consultants = chooseConsultants(host, values, patient, agent);
  patient.awaitedClinicians = [agent, ...consultants];
  patient.agent = agent;
  patient.consultDeadline = host.now + CONSULT_TIMEOUT_SECONDS;
  if (consultants.length > 0)
    addDeadline(state.deadlines, host, DEADLINE_TIMER, patient.consultDeadline, patient.id);
  for (const consultant of consultants)
    host.route(agent, consultant, CONSULT_REQUEST, patient.id, undefined, REQUEST_BYTES);
  addOpinion(state, host, values, patient, agent, examine(host, values, patient, agent));
}

/** Records an opinion. The last one completes the diagnosis. */
export function addOpinion(
  state: TriageState,
  host: Host,
  values: Values,
  patient: Patient,
  clinician: number,
  evidence: number,
): void {
  patient.opinions += 1;
  patient.evidence += evidence;
  patient.positiveOpinions += isPositive(values, evidence) ? 1 : 0;
  patient.awaitedClinicians = patient.awaitedClinicians.filter((other) => other !== clinician);
  if (patient.awaitedClinicians.length === 0) discharge(state, host, patient, diagnose(values, patient));
}

export function discharge(state: TriageState, host: Host, patient: Patient, diagnosedSick: boolean): void {
  state.patients.delete(patient.id);
  const isCorrect = patient.sick === diagnosedSick;
  if (isCorrect && patient.metTarget) state.timelyAndCorrect += 1;
  const timeliness = patient.metTarget ? RIGHT : LATE;
  if (patient.logId >= 0) host.log?.recordResult(patient.logId, isCorrect ? timeliness : WRONG);
  if (patient.sick) state[diagnosedSick ? 'truePositives' : 'falseNegatives'] += 1;
  else state[diagnosedSick ? 'falsePositives' : 'trueNegatives'] += 1;
}

/**
 * After a clinician crashes, its patient returns to the queue. An interrupted consult is dropped, and the
 * requester eventually times out.
 */
export function abortActivity(state: TriageState, host: Host, values: Values, agent: number): void {
  const patient = state.patients.get(state.currentPatient[agent]);
  const wasConsulting = state.activity[agent] === CONSULTING;
  state.activity[agent] = IDLE;
  state.currentPatient[agent] = -1;
  endService(state.servers, host.now);
  if (patient === undefined || wasConsulting) return;
  patient.agent = -1;
  state.waiting += 1;
  state.seen[patient.arrivalLevel] -= 1;
  // The whole wait is counted again when the patient is next seen.
  state.waitSeconds[patient.arrivalLevel] -= secondsWaited(patient, patient.seenAt);
  patient.treatedSeconds = (patient.treatedSeconds ?? 0) + host.now - patient.seenAt;
  if (patient.metTarget) state.seenInTarget[patient.arrivalLevel] -= 1;
  enqueuePatient(state, host, values, patient);
}
