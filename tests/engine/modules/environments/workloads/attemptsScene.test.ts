import { mean } from 'd3';
import { expect, it } from 'vitest';
import type { PlotScene } from '../../../../../src/engine/contract/scene.ts';
import { teamScenario } from '../../../../helpers/teams.ts';
import { drive } from '../../../../app/session/helpers.ts';

function plotOf(environment: object): PlotScene {
  const scenario = teamScenario('sampling', { agents: 9 });
  const { data, seek } = drive({ ...scenario, environment: { id: 'attempts', ...environment } });
  seek(100);
  return data.scenesAt(100).filter((scene) => scene.kind === 'plot')[0];
}

it.each([
  ['cheap', 'gpt-oss-20b (cheap): 63.8% correct, 1 ¢ a try', 63.8],
  ['strong', 'Qwen3-30B (strong): 72% correct, 10 ¢ a try', 72],
])('the attempts of the %s model scatter around its solid curve', (model, label, accuracy) => {
  const { lines, points } = plotOf({ model });
  const [{ positions, style }] = lines.filter(({ look }) => look !== 'dashed');
  expect(style.label).toBe(label);
  expect(mean(positions, ([, chance]) => chance)).toBeCloseTo(accuracy, 0);
  expect(points).toHaveLength(60);
  // The share of nine attempts has a standard deviation of at most 17 points.
  expect(mean(points, ({ at: [x, y] }) => Math.abs(y - positions[Math.floor(x)][1]))).toBeLessThan(17);
  for (const { at, style: outcome } of points) expect(outcome.label === 'Nobody found it').toBe(at[1] === 0);
});

it('independent errors make the curve flat', () => {
  const [{ positions }] = plotOf({ preset: 'mmlu', equalTasks: true }).lines;
  expect(new Set(positions.map(([, chance]) => chance)).size).toBe(1);
});
