import { expect, test } from '../playground/fixture.ts';

test('a circuit breaker lets overloaded microservices recover', async ({ playground }) => {
  const IN_TIME = 'Availability';
  await playground.openExample('retry-storm');
  await playground.seek(1);
  expect(await playground.lastValue(IN_TIME, 'No retry budget')).toBeLessThan(10);

  await playground.add('mitigation', 'Circuit breaker');
  await expect(playground.field('Failure threshold')).toBeVisible();
  await playground.seek(1);
  expect(await playground.lastValue(IN_TIME)).toBeGreaterThan(90);
  await expect(playground.chart('Blocked traffic')).toBeHidden();
});
