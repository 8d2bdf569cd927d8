import { metricValues } from '../../../../../src/engine/kernel/outcome.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { describe, expect, it } from 'vitest';
import { priorityWaits } from '../../../../../src/extras/evidence/theory/priorityWaits.ts';
import {
  givenCases,
  logLikelihoodRatio,
} from '../../../../../src/engine/modules/environments/industries/triage/cases.ts';
import type { TriageState } from '../../../../../src/engine/modules/environments/industries/triage/state.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';
import { atOnce } from '../../../../../src/engine/contract/resumable.ts';

type Values = Scenario['environment'];

const scenario = (values: Omit<Values, 'id'>, rest: Partial<Scenario> = {}): Scenario => ({
  version: 1,
  seed: 2,
  agents: 10,
  topology: { id: 'complete' },
  network: { id: 'constant', meanSeconds: 5 },
  protocol: { id: 'flooding' },
  environment: { id: 'triage', ...values },
  ...rest,
});

function runForHours(hours: number, values: Omit<Values, 'id'>, rest?: Partial<Scenario>) {
  const world = openWorld(scenario(values, rest), [], { checks: true });
  world.advance(hours * 3600);
  const metrics = metricValues(world);
  return {
    state: layerState<TriageState>(world, 'environment'),
    metric: (id: string) => metrics[`environment.${id}`],
  };
}

describe('the priority queue', () => {
  it('matches Cobham’s formula when patients do not deteriorate', () => {
    const { metric } = runForHours(
      20_000,
      { perHour: 1.5, worseMinutes: [[0]], separation: 0 },
      { agents: 1 },
    );
    const expected = priorityWaits(
      1,
      [5, 14, 46, 25, 10].map((share) => (1.5 / 60) * (share / 100)),
      [73.6, 38.9, 26.3, 15, 10.9],
    );
    expected.forEach((wait, level) => expect(metric(`wait-${level + 1}`) / wait).toBeCloseTo(1, 0.7));
  });

  it('has fewer deaths when ordered by acuity than first come, first served', () => {
    const deaths = (order: string) => runForHours(600, { order }, { agents: 8 }).state.deaths;
    expect(deaths('acuity')).toBeLessThan(0.6 * deaths('first'));
  });

  it('counts every patient once: waiting, in care, diagnosed or dead', () => {
    const { state } = runForHours(100, { perHour: 20, readers: 3 });
    const seen = state.seen.reduce((sum, count) => sum + count, 0);
    const diagnosed = state.truePositives + state.falseNegatives + state.trueNegatives + state.falsePositives;
    expect(seen + state.waiting + state.deaths).toBe(state.arrivals);
    expect(diagnosed + state.patients.size + state.deaths).toBe(state.arrivals);
  });
});

describe('a department that is too slow to see any patient', () => {
  const runStalled = () =>
    runForHours(
      10,
      { perHour: 6, readers: 2, secondsATurn: 5 },
      { architecture: { id: 'decentralized', budget: 10_000, turnSeconds: 1000 } },
    );

  it('sees none within target', () => {
    const { state, metric } = runStalled();
    expect(state.seen.reduce((sum, count) => sum + count, 0)).toBe(0);
    expect(state.deaths).toBeGreaterThan(2);
    expect(metric('in-time')).toBe(0);
  });

  it('counts a patient who deteriorates repeatedly only once', () => {
    const { state, metric } = runStalled();
    expect(state.deteriorated).toBeGreaterThanOrEqual(state.deaths);
    expect(metric('worsened')).toBeCloseTo((100 * state.deteriorated) / state.arrivals, 12);
    const deterioratedAndWaiting = [...state.patients.values()].filter(
      ({ level, arrivalLevel }) => level < arrivalLevel,
    ).length;
    expect(state.deteriorated).toBe(deterioratedAndWaiting + state.deaths);
  });
});

describe('second opinions', () => {
  const specialists = { population: { id: 'specialists', kinds: 4 } };

  it('improve accuracy, but five per patient take so long that waits and deaths rise', () => {
    const one = runForHours(300, { readers: 1 }, specialists);
    const two = runForHours(300, { readers: 2, refer: 'specialist' }, specialists);
    const five = runForHours(300, { readers: 5, refer: 'specialist' }, specialists);
    expect(one.metric('correct')).toBeLessThan(76);
    expect(two.metric('correct')).toBeGreaterThan(86);
    expect(five.metric('correct')).toBeGreaterThan(94);
    expect(two.metric('in-time')).toBeGreaterThan(95);
    expect(five.metric('in-time')).toBeLessThan(90);
    expect(five.state.deaths).toBeGreaterThan(2 * two.state.deaths);
  });

  it('time out when messages are lost, so that every patient is still diagnosed', () => {
    const { state } = runForHours(
      200,
      { readers: 3, limit: 500 },
      { network: { id: 'constant', meanSeconds: 5, loss: 0.3 } },
    );
    expect(state.patients.size).toBe(0);
  });
});

describe('patient data', () => {
  const text = [
    '8,2,malignant,benign',
    '9,1,0',
    '8,2,0',
    '9,2,0',
    '8,1,0',
    '1,2,1',
    '2,1,1',
    '1,1,1',
    '2,2,1',
  ].join('\n');

  it('gives stronger evidence from the informative feature than from the uninformative one', () => {
    const cases = atOnce(givenCases.read(text));
    const [sick] = cases.sick;
    expect(cases.sick).toHaveLength(4);
    expect(logLikelihoodRatio(cases, 0, 0, 2) > 0).toBe(sick === 1);
    expect(Math.abs(logLikelihoodRatio(cases, 0, 1, 2))).toBeLessThan(
      Math.abs(logLikelihoodRatio(cases, 0, 0, 2)),
    );
  });

  it('is diagnosed perfectly when clinicians see all features', () => {
    expect(runForHours(100, { cases: text, features: 1 }).metric('correct')).toBe(100);
  });

  it.each([
    ['a truncated file', text.slice(0, 40), /line 5: .*truncated/],
    ['a truncated line', text.replace('2,1,1', '2,1'), /line 7: 2 fields; expected 2 features and a class/],
    ['a non-numeric field', text.replace('9,1,0', '9,one,0'), /line 2: field 2: one; expected a number/],
    ['a missing header', '', /line 1/],
  ])('rejects %s and names the line', (_name, broken, message) => {
    expect(atOnce(givenCases.check(broken))).toMatch(message);
  });
});

it('offers each patient as a task when there is an architecture', () => {
  const architecture = { id: 'pool', budget: 10_000, turnSeconds: 1, handoffLoss: 0 };
  const { state } = runForHours(
    60,
    { perHour: 4 },
    { architecture, population: { id: 'alike', skill: 0.9 } },
  );
  expect(state.truePositives + state.trueNegatives).toBeGreaterThan(50);
  expect(state.servers.busySeconds).toBe(0);
});

it('asks each colleague once and counts each opinion once when the network duplicates messages', () => {
  const outcome = (duplication: number) => {
    const network = { id: 'constant', meanSeconds: 5, duplication };
    const { state } = runForHours(100, { readers: 3, limit: 300 }, { agents: 12, network });
    return [[...state.opinionsGiven], state.truePositives, state.trueNegatives];
  };
  expect(outcome(0.5)).toEqual(outcome(0));
});

it('does not count a treatment that a crash cuts short as waiting', () => {
  const crashes = Array.from({ length: 20 }, (_, agent) => ({ time: 7200, do: 'crash' as const, agent }));
  const world = openWorld(scenario({ minutes: [[600]], perHour: 5 }, { agents: 60 }), crashes);
  world.advance(7201);
  const { patients, waitSeconds } = layerState<TriageState>(world, 'environment');
  expect([...patients.values()].some(({ seenAt }) => seenAt === 7200)).toBe(true);
  for (const seconds of waitSeconds) expect(seconds).toBeCloseTo(0);
});
