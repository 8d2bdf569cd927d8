/**
 * How clinicians diagnose a patient: the evidence that each one sees, whom they consult, and how their
 * opinions are combined.
 */
import type { Host } from '../../../../contract/host.ts';
import { log } from '../../../../math/index.ts';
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
 * For a synthetic patient it follows equal-variance signal detection (Green & Swets 1966, chapter 3): the
 * finding is normal with mean ±d′/2, and d′ is proportional to the clinician's skill in the patient's
 * specialty. With patient data it comes from naive Bayes on the clinician's group of features.
 */
export function examine(host: Host, values: Values, patient: Patient, agent: number): number {
  if (patient.row >= 0)
    return logLikelihoodRatio(loadPatientData(values), patient.row, agent % values.features, values.features);
  const { skill, skills } = host.traits;
  const dPrime =
    (values.separation * Math.max(0, skill[agent * skills + patient.specialty])) / REFERENCE_SKILL;
  return dPrime * host.chance.at(agent).normal(patient.sick ? dPrime / 2 : -dPrime / 2, 1);
}

/** Whether the evidence raises the probability of disease to the diagnostic threshold. */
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
  { readers, refer }: Values,
  { specialty }: Patient,
  agent: number,
): number[] {
  const count = Math.min(readers - 1, host.n - 1);
  if (count === 0) return [];
  const candidateCount =
    refer === 'anyone' ? count : Math.min(host.n - 1, Math.max(count, REFERRAL_CANDIDATES));
  // Samples among the other agents, so ids from this one on are shifted up by one.
  const colleagues = Array.from(host.dice.sample(host.n - 1, candidateCount), (k) => (k < agent ? k : k + 1));
  if (refer === 'anyone') return colleagues;
  const { skill, skills } = host.traits;
  return colleagues
    .sort((a, b) => skill[b * skills + specialty] - skill[a * skills + specialty] || a - b)
    .slice(0, count);
}
