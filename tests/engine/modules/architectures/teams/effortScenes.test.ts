import { mean } from 'd3';
import { expect, it } from 'vitest';
import { examples } from '../../../../../src/content/examples/index.ts';
import type { Scenario } from '../../../../../src/engine/contract/scenario.ts';
import { drive } from '../../../../app/session/helpers.ts';

const { document } = examples.find(({ id }) => id === 'incentives') ?? expect.unreachable();

function readAt(scenario: Scenario, time: number) {
  const { data, seek } = drive(scenario, []);
  seek(time);
  const [{ bars }] = data.scenesAt(time).filter((scene) => scene.kind === 'bars');
  const [plot] = data.scenesAt(time).filter((scene) => scene.kind === 'plot');
  return { ...plot, bars, effort: data.metricAt('architecture.effort', time) };
}

const runs = [document, ...document.pinned].map(({ scenario }) => readAt(scenario, 400));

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

it('draws the gain of partly selfish workers as one block', () => {
  const population = { ...(document.scenario.population ?? expect.unreachable()), ownWeight: 0.5 };
  const { landmarks, lines } = readAt({ ...document.scenario, population }, 400);
  expect(landmarks?.map(({ text }) => text)).toEqual(['Gain', 'Cost of effort', 'Orchestrator', 'Effort']);
  expect(lines.filter(({ look }) => look === 'area')).toEqual([]);
});

it('states no effort before the first task', () => {
  const notes = readAt(document.scenario, 0.01).points.flatMap(({ note }) => note ?? []);
  expect(new Set(notes)).toEqual(new Set(['no task finished yet']));
});
