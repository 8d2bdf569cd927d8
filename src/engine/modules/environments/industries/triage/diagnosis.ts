/**
 * How clinicians diagnose a patient: the evidence that each one sees, whom they consult, and how their
 * opinions are combined.
 */
import type { Host } from '../../../../contract/host.ts';
import { log } from '../../../../math/index.ts';
import { agentSkill } from '../../../tasks/success.ts';
import { drawEvidence } from '../shared/evidence.ts';
import { logLikelihoodRatio, loadPatientData } from './cases.ts';
import type { Values } from './params.ts';
import type { Patient } from './state.ts';

/** The skill at which a clinician has the d′ given by the `separation` parameter. */
const REFERENCE_SKILL = 0.5;
/** A specialist referral picks the most skilled of this many random colleagues. */
const REFERRAL_CANDIDATES = 20;

const logit = (p: number): number => log(p / (1 - p));

const priorLogOdds = (values: Values): number =>
  values.cases.trim() === '' ? logit(values.prevalence) : loadPatientData(values).priorLogOdds;

/**
 * A clinician's evidence for the disease, as a log-likelihood ratio.
 *
 * For a synthetic patient it is drawn with a d′ that is proportional to the clinician's skill in the patient's
 * specialty. For a row of the patient data it comes from naive Bayes on the clinician's group of features.
 */
export function examine(host: Host, values: Values, patient: Patient, agent: number): number {
  const { features: featureGroups, separation } = values;
  const isFromData = patient.row >= 0;
  if (isFromData)
    return logLikelihoodRatio(loadPatientData(values), patient.row, agent % featureGroups, featureGroups);
  const dPrime =
    (separation * Math.max(0, agentSkill(host.traits, agent, patient.specialty))) / REFERENCE_SKILL;
  return drawEvidence(host.chance.at(agent), patient.sick, dPrime);
}

/** Whether the evidence raises the probability of disease to the diagnostic threshold, `callAt`. */
export const isPositive = (values: Values, evidence: number): boolean =>
  evidence + priorLogOdds(values) >= logit(values.callAt);

/** Combines the opinions received. Returns true for a positive diagnosis. */
export function diagnose(values: Values, { opinions, positiveOpinions, evidence }: Patient): boolean {
  if (values.combine === 'any') return positiveOpinions > 0;
  if (values.combine === 'all') return positiveOpinions === opinions;
  if (values.combine === 'majority') return 2 * positiveOpinions > opinions;
  return isPositive(values, evidence);
}

/** The distinct colleagues to ask for a second opinion. */
export function chooseConsultants(
  host: Host,
  { readers: opinionsPerPatient, refer }: Values,
  { specialty }: Patient,
  agent: number,
): number[] {
  const count = Math.min(opinionsPerPatient - 1, host.n - 1);
  if (count === 0) return [];
  const candidateCount =
    refer === 'anyone' ? count : Math.min(host.n - 1, Math.max(count, REFERRAL_CANDIDATES));
  // Samples among the other agents, so ids from this one on are shifted up by one.
  const colleagues = Array.from(host.moduleRandom.sample(host.n - 1, candidateCount), (k) =>
    k < agent ? k : k + 1,
  );
  if (refer === 'anyone') return colleagues;
  const skillOf = (colleague: number): number => agentSkill(host.traits, colleague, specialty);
  return colleagues.sort((a, b) => skillOf(b) - skillOf(a) || a - b).slice(0, count);
}
