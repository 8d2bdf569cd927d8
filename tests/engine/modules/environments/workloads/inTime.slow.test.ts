import { expect, it } from 'vitest';
import type { Recording } from '../../../../../src/engine/contract/recording.ts';
import { LATE, RIGHT, WRONG } from '../../../../../src/engine/contract/work.ts';
import { record } from '../../../../../src/engine/open.ts';

const base = { version: 1, seed: 4, topology: { id: 'complete' }, protocol: { id: 'flooding' } };

/** The percentage of submitted steps with a given result. */
const percentWithResult = ({ submissions }: Recording, result: number): number =>
  (100 * submissions.result.filter((submitted) => submitted === result).length) / submissions.count;
const finalMetric = ({ metrics, series }: Recording, id: string): number =>
  series.values[
    series.values.length - metrics.length + metrics.findIndex((metric) => metric.id === `environment.${id}`)
  ];

it('triage metrics match the recorded results', () => {
  const run = record({
    ...base,
    agents: 6,
    network: { id: 'constant', meanSeconds: 10 },
    environment: { id: 'triage', perHour: 10, readers: 3, limit: 200 },
  });
  // The default recording of one hour does not cover all patients, so record again to the end.
  expect(run.submissions.count).toBeLessThan(200);
  const fullRun = record(run.scenario, [], 1e6);
  expect(fullRun.submissions.count).toBe(200);
  expect(finalMetric(fullRun, 'helped')).toBeCloseTo(percentWithResult(fullRun, RIGHT), 9);
  expect(finalMetric(fullRun, 'correct')).toBeGreaterThan(finalMetric(fullRun, 'helped'));
  for (const result of [RIGHT, WRONG, LATE]) expect(percentWithResult(fullRun, result)).toBeGreaterThan(2);
});

it('the missed-deadline rate matches the recorded results', () => {
  const run = record({
    ...base,
    agents: 6,
    network: { id: 'exponential', meanSeconds: 0.005 },
    environment: { id: 'requests', rate: 2, forEach: true, deadlineSeconds: 1, limit: 1200 },
    architecture: { id: 'microservices', services: 3, deployEverySeconds: 20, timeoutSeconds: 10 },
  });
  expect(run.submissions.count).toBe(1200);
  expect(finalMetric(run, 'missed')).toBeCloseTo(100 - percentWithResult(run, RIGHT), 9);
  expect(percentWithResult(run, LATE)).toBeGreaterThan(2);
  // Six workers with two requests a second each.
  expect(1200 / run.stepArrivals[1199]).toBeCloseTo(12, 0);
});
