import { mean } from 'd3';
import { expect, it } from 'vitest';
import { examples } from '../../../../../src/content/examples/index.ts';
import { drive } from '../../../../app/session/helpers.ts';

const { document } = examples.find(({ id }) => id === 'incentives') ?? expect.unreachable();
const runs = [document, ...document.pinned].map(({ scenario }) => {
  const { data, seek } = drive(scenario, []);
  seek(400);
  const [{ bars }] = data.scenesAt(400).filter((scene) => scene.kind === 'bars');
  const [plot] = data.scenesAt(400).filter((scene) => scene.kind === 'plot');
  return { ...plot, bars, effort: data.metricAt('architecture.effort', 400) };
});

it('fills the workers’ discs as far as the Effort metric', () => {
  for (const { points, effort } of runs) {
    const shares = [1, 2, 3, 4, 5, 6].map((worker) => {
      const [whole, filled] = points
        .filter(({ agent }) => agent === worker)
        .map(({ room }) => room?.[0] ?? NaN);
      return 100 * (filled / whole) ** 2;
    });
    expect(Math.abs((mean(shares) ?? NaN) - effort)).toBeLessThan(5);
  }
});

it('tips the balance to the cost if the gain is shared, and to the gain if it is kept', () => {
  const balances = runs.map(({ points, lines, bars, landmarks }) => {
    const find = (start: string) => points.filter(({ name }) => name.startsWith(start));
    const [pay, cost] = find('Hard work').map(({ room }) => room?.[1] ?? NaN);
    expect(pay / cost).toBeCloseTo(bars[0].value / bars[1].value, 10);
    const [left, right] = find('Pan').map(({ at }) => at[1]);
    return [
      landmarks?.[0].text,
      lines.filter(({ look }) => look === 'area').length,
      left < right ? 'gain' : 'cost',
    ];
  });
  expect(balances).toEqual([
    ['Keeps 1/7', 6, 'cost'],
    ['Keeps all', 0, 'gain'],
  ]);
});
