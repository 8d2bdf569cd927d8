import type { JsonObject } from '../../../../engine/contract/values.ts';
import { priorityWaits } from '../../theory/priorityWaits.ts';
import type { Outcome, Experiment } from '../../types.ts';
import { averageMetrics, caseDefaults, industryScenario } from './run.ts';

const HOUR = 3600;
const NO_DETERIORATION = [[0, 0, 0, 0, 0]];
/** The default percentage of patients at each acuity level. */
const ACUITY_MIX = [5, 14, 46, 25, 10];
/** The default mean treatment time at each level. */
const TREATMENT_MINUTES = [73.6, 38.9, 26.3, 15, 10.9];

interface Clinic {
  clinicians: number;
  hours: number;
  /** Parameters of the triage environment. Patients never deteriorate, as the closed forms assume. */
  values: JsonObject;
}

function measureTriage(
  { clinicians, hours, values }: Clinic,
  metrics: readonly string[],
  seed: number,
): Outcome {
  const environment = { id: 'triage', ...values, worseMinutes: NO_DETERIORATION };
  return averageMetrics(industryScenario(environment, clinicians, seed), hours * HOUR, metrics);
}

const oneClinician: Clinic = { clinicians: 1, hours: 40_000, values: { perHour: 1.8, separation: 0 } };
const sixClinicians: Clinic = {
  clinicians: 6,
  hours: 8000,
  values: { perHour: 16.2, minutes: [[20]], separation: 0 },
};

const WAIT_METRICS = [1, 2, 3, 4, 5].map((level) => `wait-${level}`);
const ratesPerMinute = (perHour: number) => ACUITY_MIX.map((share) => (perHour / 60) * (share / 100));
const sixCliniciansWaits = priorityWaits(6, ratesPerMinute(16.2), [20, 20, 20, 20, 20]);
const COBHAM = 'Cobham, Priority assignment in waiting line problems, Operations Research 2(1), 1954';

/** Waits by acuity level and the sensitivity of combined opinions, compared with their closed forms. */
export const triageCases: readonly Experiment[] = [
  {
    ...caseDefaults,
    id: 'domains-triage-cobham-one',
    scenario: {
      clinicians: 1,
      patientsAnHour: 1.8,
      minutesByLevel: TREATMENT_MINUTES,
      worsening: 'none',
    },
    metric: 'mean wait in minutes for acuity levels 1 to 5',
    expected: priorityWaits(1, ratesPerMinute(1.8), TREATMENT_MINUTES),
    tol: { type: 'rel', value: 0.06 },
    source: `${COBHAM}, one channel: W_k = Σλ_iE[S_i²]/2 / ((1 − σ_(k−1))(1 − σ_k)).`,
    run: ({ seed }) => measureTriage(oneClinician, WAIT_METRICS, seed),
  },
  {
    ...caseDefaults,
    id: 'domains-triage-cobham-many',
    scenario: { clinicians: 6, patientsPerHour: 16.2, minutes: 20, worsening: 'none' },
    metric: 'mean wait in minutes for acuity levels 1 to 5',
    expected: sixCliniciansWaits,
    tol: { type: 'rel', value: 0.05 },
    source: `${COBHAM}, several channels: W_k = C(c, a)E[S]/c / ((1 − σ_(k−1))(1 − σ_k)).`,
    run: ({ seed }) => measureTriage(sixClinicians, WAIT_METRICS, seed),
  },
  {
    ...caseDefaults,
    id: 'domains-triage-first-come',
    scenario: { clinicians: 6, patientsPerHour: 16.2, minutes: 20, order: 'first come, first served' },
    metric: 'sum over levels of share × mean wait: equal for all queue disciplines that ignore service time',
    expected: overallMeanWait(sixCliniciansWaits),
    tol: { type: 'rel', value: 0.04 },
    source:
      'Kleinrock, A conservation law for a wide class of queueing disciplines, Naval Research Logistics Quarterly 12, 1965.',
    run: ({ seed }) => {
      const clinic = { ...sixClinicians, values: { ...sixClinicians.values, order: 'first' } };
      const outcome = measureTriage(clinic, WAIT_METRICS, seed);
      return { ...outcome, value: overallMeanWait(outcome.value as number[]) };
    },
  },
  ...secondOpinionCases(),
];

/**
 * The mean wait over all patients, which Kleinrock's conservation law makes independent of the discipline.
 */
function overallMeanWait(waits: readonly number[]): number {
  return waits.reduce((sum, wait, i) => sum + (ACUITY_MIX[i] / 100) * wait, 0);
}

/**
 * Two or three unbiased clinicians read the same patient. The evidence of ill and healthy patients lies d′ = 2
 * standard deviations apart (`separation`), so each alone detects the share s = Φ(1) of the ill.
 */
function secondOpinionCases(): Experiment[] {
  const s = 0.8413447460685429;
  const rules = [
    {
      combine: 'any',
      readers: 2,
      metric: 'sensitivity of two readers, positive if either is',
      expected: 1 - (1 - s) * (1 - s),
      source: '1 − (1 − s)²: independent double reading.',
    },
    {
      combine: 'all',
      readers: 2,
      metric: 'sensitivity of two readers, positive if both are',
      expected: s * s,
      source: 's²: independent double reading.',
    },
    {
      combine: 'majority',
      readers: 3,
      metric: 'sensitivity of three readers by majority',
      expected: s * s * (3 - 2 * s),
      source: 's³ + 3s²(1 − s): Condorcet, Essai, 1785.',
    },
    {
      combine: 'evidence',
      readers: 2,
      metric: 'sensitivity of two readers with pooled evidence',
      expected: 0.9213503964748575,
      source: 'Φ(√2): d′ of independent observations adds in squares, Green & Swets 1966, chapter 9.',
    },
  ];
  return rules.map(({ combine, readers, metric, expected, source }) => ({
    ...caseDefaults,
    id: `domains-readers-${combine}`,
    scenario: { readers, combine, separation: 2, prevalence: 0.5 },
    metric: `${metric} (%)`,
    expected: 100 * expected,
    tol: { type: 'abs', value: 0.5 },
    source,
    run({ seed }) {
      const values = {
        perHour: 60,
        minutes: [[1]],
        readMinutes: 0.5,
        readers,
        combine,
        separation: 2,
        prevalence: 0.5,
      };
      return measureTriage({ clinicians: 6, hours: 200, values }, ['sensitivity'], seed);
    },
  }));
}
