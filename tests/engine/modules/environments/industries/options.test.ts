import { describe, expect, it } from 'vitest';
import { forecastBinary } from '../../../../../src/engine/modules/environments/industries/analysts/cascade.ts';
import type { Values as AnalystsValues } from '../../../../../src/engine/modules/environments/industries/analysts/params.ts';
import type { AnalystsState } from '../../../../../src/engine/modules/environments/industries/analysts/state.ts';
import { admitPatient } from '../../../../../src/engine/modules/environments/industries/triage/arrivals.ts';
import { screenPayment } from '../../../../../src/engine/modules/environments/industries/fraudReview/alerts.ts';
import { totalCost } from '../../../../../src/engine/modules/environments/industries/fraudReview/costs.ts';
import type { Values as FraudValues } from '../../../../../src/engine/modules/environments/industries/fraudReview/params.ts';
import type { FraudReviewState } from '../../../../../src/engine/modules/environments/industries/fraudReview/state.ts';
import { referenceMakespan } from '../../../../../src/engine/modules/environments/industries/jobShop/instances.ts';
import type { Values as ShopValues } from '../../../../../src/engine/modules/environments/industries/jobShop/params.ts';
import type { JobShopState } from '../../../../../src/engine/modules/environments/industries/jobShop/state.ts';
import type { Values as ModerationValues } from '../../../../../src/engine/modules/environments/industries/moderation/params.ts';
import {
  harmLogOdds,
  type ModerationState,
  UNFLAGGED,
} from '../../../../../src/engine/modules/environments/industries/moderation/state.ts';
import {
  enqueuePatient,
  targetSeconds,
} from '../../../../../src/engine/modules/environments/industries/triage/care.ts';
import {
  diagnose,
  isPositive,
} from '../../../../../src/engine/modules/environments/industries/triage/diagnosis.ts';
import type { Values as TriageValues } from '../../../../../src/engine/modules/environments/industries/triage/params.ts';
import type {
  Patient,
  TriageState,
} from '../../../../../src/engine/modules/environments/industries/triage/state.ts';
import {
  BELOW_ONE_SIGMA,
  expectBinomial,
  expectClose,
  expectShare,
  openLayer,
} from '../../../../helpers/layers.ts';

describe('a job shop', () => {
  const openShop = (options: object, seed = 1) =>
    openLayer<JobShopState, ShopValues>('environment', {
      seed,
      environment: { id: 'job-shop', shop: 'random', jobs: 2, machines: 4, ...options },
    });
  const jobsOf = (options: object, seed?: number) => openShop(options, seed).state.shop.jobs;

  it('sends each random job to every machine once', () => {
    const visits = jobsOf({ jobs: 2, machines: 3 }).map((job) =>
      job.map(({ machine }) => machine).toSorted(),
    );
    expect(visits).toEqual([
      [0, 1, 2],
      [0, 1, 2],
    ]);
  });

  it('depends on its own seed, plus that of the run if it is redrawn', () => {
    const seventh = jobsOf({ draw: 7 }, 1);
    expect(jobsOf({ draw: 7 }, 4)).toEqual(seventh);
    expect(jobsOf({ draw: 3 }, 4)).not.toEqual(seventh);
    expect(jobsOf({ draw: 3, redraws: true }, 4)).toEqual(seventh);
  });

  // Machine 1 has 2 + 4 units of work.
  it.each([
    { optimum: 0, units: 6, isOptimum: false },
    { optimum: 9, units: 9, isOptimum: true },
  ])('is compared with a given optimum, or else a lower bound: %j', ({ optimum, ...reference }) => {
    const { values } = openShop({ shop: 'file', instance: '2 2\n0 3 1 2\n1 4 0 1\n', optimum });
    expect(referenceMakespan(values)).toEqual(reference);
  });
});

describe('triage', () => {
  const openWard = (options: object) =>
    openLayer<TriageState, TriageValues>('environment', { environment: { id: 'triage', ...options } });

  it('ranks a patient by arrival plus the target of their level', () => {
    const { state, host, values } = openWard({ order: 'target', targets: [[1, 2, 7, 8, 9]] });
    const patient = { id: 0, level: 2, arrivedAt: 100 } as Patient;
    enqueuePatient(state, host, values, patient);
    expect({ rank: patient.rank, target: targetSeconds(values, 2) }).toEqual({ rank: 520, target: 420 });
  });

  it('admits patients with the given mix of levels and prevalence', () => {
    const { state, host, values } = openWard({ shares: [[0, 3, 0, 1, 0]], prevalence: 0.1 });
    for (let patient = 0; patient < 400; patient++) admitPatient(state, host, values);
    const patients = [...state.patients.values()];
    expectShare(patients, ({ level }) => level === 1, 0.75);
    expectShare(patients, ({ level }) => level === 3, 0.25);
    expectShare(patients, ({ sick }) => sick, 0.1);
  });

  it('keeps a lone patient longer by the time of a second opinion', () => {
    function dischargeTime(readMinutes: number): number {
      const { world, state } = openWard({ limit: 1, readers: 2, readMinutes });
      world.advance(1e6, Infinity, () => state.arrivals === 1 && state.patients.size === 0);
      return world.now;
    }
    expect(dischargeTime(5) - dischargeTime(1)).toBeCloseTo(4 * 60, 6);
  });

  // Posterior odds are prior odds times the likelihood ratio.
  it.each([
    { prevalence: 0.2, callAt: 0.5, ratio: 4 },
    { prevalence: 0.2, callAt: 0.75, ratio: 12 },
    { prevalence: 0.6, callAt: 0.75, ratio: 2 },
  ])('calls a case positive from a likelihood ratio of $ratio', ({ ratio, ...options }) => {
    const { values } = openWard(options);
    expect(isPositive(values, Math.log(0.99 * ratio))).toBe(false);
    expect(isPositive(values, Math.log(1.01 * ratio))).toBe(true);
  });

  it.each([
    { combine: 'any', evidence: 5, sufficient: [1, 2, 3, 4] },
    { combine: 'majority', evidence: 5, sufficient: [3, 4] },
    { combine: 'all', evidence: 5, sufficient: [4] },
    { combine: 'evidence', evidence: 5, sufficient: [0, 1, 2, 3, 4] },
    { combine: 'evidence', evidence: -5, sufficient: [] },
  ])(
    'by $combine, diagnoses with $sufficient of four positive opinions',
    ({ combine, evidence, sufficient }) => {
      const { values } = openWard({ combine, readers: 4 });
      const isSufficient = (positiveOpinions: number) =>
        diagnose(values, { opinions: 4, positiveOpinions, evidence } as Patient);
      expect([0, 1, 2, 3, 4].filter(isSufficient)).toEqual(sufficient);
    },
  );
});

describe('fraud review', () => {
  const openDesk = (options: object) =>
    openLayer<FraudReviewState, FraudValues>('environment', {
      environment: { id: 'fraud-review', alertFrom: 0, ...options },
    });

  it('draws payments with the given share of fraud, median amount and separation of scores', () => {
    const { state, host, values } = openDesk({ fraudShare: 0.2, median: 300, separation: 2 });
    const alerts = Array.from({ length: 2000 }).flatMap(() => screenPayment(state, host, values) ?? []);
    expectShare(alerts, ({ isFraud }) => isFraud, 0.2);
    expectShare(alerts, ({ amount }) => amount < 300, 0.5);
    // Each class lies one standard deviation from the point at which a score leaves the odds at 1 : 4.
    expectShare(alerts, ({ isFraud, logOdds }) => isFraud === logOdds > Math.log(1 / 4), BELOW_ONE_SIGMA);
  });

  // Without evidence, approving risks 0.2 × 100 and declining 0.8 × the cost of a false alarm.
  it.each([
    { alarmCost: 24, costOfFraud: 0, costOfHonest: 24 },
    { alarmCost: 26, costOfFraud: 100, costOfHonest: 0 },
  ])(
    'pays for each review, and declines only if a false alarm costs under 25: %j',
    ({ alarmCost, costOfFraud, costOfHonest }) => {
      const payments = { limit: 30, fraudShare: 0.2, median: 100, sigma: 0, settleSeconds: 0 };
      const { world, state, values } = openDesk({
        ...payments,
        separation: 0,
        skill: 0,
        reviewCost: 7,
        alarmCost,
      });
      world.advance(500);
      expect(totalCost(state, values)).toBeCloseTo(
        30 * 7 + state.frauds * costOfFraud + (30 - state.frauds) * costOfHonest,
        6,
      );
    },
  );
});

describe('moderation', () => {
  /** A platform without new uploads, after some seconds. By default it reviews nothing. */
  function runPlatform(options: object, seconds = 0) {
    const environment = { id: 'moderation', uploads: 0, reviewFrom: 1, badShare: 0.5, ...options };
    const { world, state, values } = openLayer<ModerationState, ModerationValues>('environment', {
      environment,
    });
    world.advance(seconds);
    return { state, values, items: [...state.serial.keys()] };
  }

  it.each([2, 7])('shows %i items to a visitor who clicks on none', (slots) => {
    const { state } = runPlatform({ slots, top: 0 }, 1);
    expect(state.views / state.visits).toBe(slots);
  });

  it('multiplies the click-through rate of harmful items by their lure', () => {
    const { state, items } = runPlatform({ catalogue: 20, top: 0.1, skew: 0, lure: 3 });
    expectClose(
      state.attraction,
      items.map((item) => (state.isHarmful[item] ? 0.3 : 0.1)),
    );
  });

  it('scores an upload on the right side with probability Φ(separation / 2)', () => {
    const { state, items } = runPlatform({ catalogue: 1500, separation: 2 });
    expectShare(items, (item) => Number(state.score[item] > 0) === state.isHarmful[item], BELOW_ONE_SIGMA);
  });

  const reporting = { reportsBad: 0.4, reportsGood: 0.1 };

  it.each([
    { badShare: 1, share: 0.4 },
    { badShare: 0, share: 0.1 },
  ])('gets reports at the rate for the item’s kind: %j', ({ badShare, share }) => {
    const { state } = runPlatform(
      { ...reporting, badShare, catalogue: 1, visits: 500, reviewSeconds: 1e5 },
      1,
    );
    expectBinomial(state.itemReports[0], state.itemViews[0], share);
  });

  it('weighs two reports in three views by Bayes’ rule', () => {
    const { state, values } = runPlatform({ ...reporting, separation: 0 });
    state.itemViews[0] = 3;
    state.itemReports[0] = 2;
    expect(Math.exp(harmLogOdds(state, values, 0))).toBeCloseTo((0.4 * 0.4 * 0.6) / (0.1 * 0.1 * 0.9), 9);
  });

  it.each([
    { reviewFrom: 0.29, flagged: 10 },
    { reviewFrom: 0.31, flagged: 0 },
  ])(
    'flags $flagged of 10 items with a risk of 0.3 at a threshold of $reviewFrom',
    ({ reviewFrom, flagged }) => {
      const { state } = runPlatform(
        { catalogue: 10, badShare: 0.3, separation: 0, visits: 0.01, reviewFrom },
        5,
      );
      expect(state.status.filter((status) => status !== UNFLAGGED)).toHaveLength(flagged);
    },
  );

  it.each([0, 0.3])('removes a benign item if its review errs, with probability %d', (reviewErrs) => {
    const { state } = runPlatform(
      { badShare: 0, reviewFrom: 0, reviewSeconds: 0.01, visits: 0.01, reviewErrs },
      5,
    );
    expectBinomial(state.falseRemovals, state.reviewed, reviewErrs);
  });
});

it.each([
  { tie: 'own', follows: 1 },
  { tie: 'coin', follows: 0.5 },
])(
  'an analyst whose signal cancels the public belief follows it with probability $follows',
  ({ tie, follows }) => {
    const { state, host, values } = openLayer<AnalystsState, AnalystsValues>('environment', {
      environment: { id: 'analysts', precision: 0.75, tie },
    });
    state.publicLogOdds = Math.log(3);
    state.signal[0] = -1;
    const forecasts = Array.from({ length: 200 }, () => forecastBinary(state, host, values, 0));
    expectShare(forecasts, (forecast) => forecast === -1, follows);
  },
);

it.each(['sequence', 'at-once'])(
  'with a timetable, analysts in the order %s start a problem every 7 s',
  (order) => {
    // Four turns of 0.15 s with a message of 0.1 s each, and the pause.
    const { world, state } = openLayer<AnalystsState>('environment', {
      environment: { id: 'analysts', order, timetable: true, thinkSeconds: 0.15, pauseSeconds: 6 },
    });
    world.advance(71);
    expect(state.round).toBe(10);
    expect(state.startedAt).toBeCloseTo(70, 9);
  },
);
