import { expect, it } from 'vitest';
import { listQuantities, newPrediction, newStep } from '../../../src/app/lessons/store/newParts.ts';
import { metricsOf } from '../../../src/analysis/studies/metrics.ts';
import { examples } from '../../../src/content/examples/index.ts';
import { packLesson } from '../../../src/teaching/lessons/links.ts';
import { loadPackedLesson } from '../../../src/teaching/lessons/load.ts';
import { describe } from '../../../src/engine/describe.ts';

const catalog = describe();
const stepOf = (id: string) => {
  const { title, document } = examples.filter((example) => example.id === id)[0];
  const playground = { ...document, example: id };
  return { ...newStep(title, { playground }, catalog), playground };
};

it.each(examples)('$id makes a valid step, whose verdict comes within its timeline', ({ id }) => {
  const step = stepOf(id);
  const prediction = { ...newPrediction(step, catalog), options: ['a', 'b'] };
  expect(loadPackedLesson(packLesson({ title: id, steps: [{ ...step, prediction }] })).notices).toEqual([]);
  expect(prediction.verdictAt ?? 0).toBeLessThan(step.playground.view.duration ?? Infinity);
});

it('opens a prediction on the example’s own picture', () => {
  const pictures = ['rate-limit', 'team-designs', 'small-world-gossip'].map(
    (id) => newPrediction(stepOf(id), catalog).picture,
  );
  expect(pictures).toEqual(['environment', 'stage', 'network']);
});

it('lists the charted metrics first, and each quantity once', () => {
  const step = stepOf('scale-free-gossip');
  const metrics = [...metricsOf(step.playground.scenario)].map(([id, metric]) => ({ ...metric, id }));
  const groups = listQuantities(step, metrics, catalog);
  const ids = groups.flatMap(([, goals]) => goals.map(({ id }) => id));
  expect(ids[0]).toBe(step.playground.view.charts?.[0]);
  expect(groups[1][1].map(({ id }) => id)).toContain('protocol.fanout');
  expect(new Set(ids).size).toBe(ids.length);
});
