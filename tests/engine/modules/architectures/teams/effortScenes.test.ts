import { mean } from 'd3';
import { expect, it } from 'vitest';
import { examples } from '../../../../../src/content/examples/index.ts';
import { drive } from '../../../../app/session/helpers.ts';

it('the workers’ discs agree with the Effort metric, and hard work pays only where they work', () => {
  const { document } = examples.find(({ id }) => id === 'incentives') ?? expect.unreachable();
  const pays = [document, ...document.pinned].map(({ scenario }) => {
    const { data, seek } = drive(scenario, []);
    seek(400);
    const [reasons] = data.scenesAt(400).filter((scene) => scene.kind === 'bars');
    const discs = data.scenesAt(400).flatMap((scene) => (scene.kind === 'plot' && scene.discs) || []);
    expect(discs.map(({ agent }) => agent)).toEqual([1, 2, 3, 4, 5, 6]);
    for (const { rings, status } of discs)
      expect(status?.text).toBe(rings[0].area < 0.5 ? 'shirks' : 'works');
    const shown = mean(discs, ({ area, rings }) => (100 * rings[0].area) / area) ?? NaN;
    expect(Math.abs(shown - data.metricAt('architecture.effort', 400))).toBeLessThan(5);
    return reasons.bars[0].value > reasons.bars[1].value;
  });
  expect(pays).toEqual([false, true]);
});

it('splits a shared reward among all seven agents, and leaves an own reward whole', () => {
  const { document } = examples.find(({ id }) => id === 'incentives') ?? expect.unreachable();
  const splits = [document, ...document.pinned].flatMap(({ scenario }) => {
    const { data, seek } = drive(scenario, []);
    seek(400);
    return data.scenesAt(400).flatMap((scene) => (scene.kind === 'plot' && scene.split) || []);
  });
  expect(splits).toEqual([
    {
      title: 'Worker 1’s gain is split 7 ways',
      parts: 7,
      lastRecipient: 'Orchestrator',
      conclusion: { text: 'Hard work costs more than it pays', colour: 'wrong' },
    },
    {
      title: 'Worker 1 keeps its whole gain',
      parts: 1,
      lastRecipient: 'Orchestrator',
      conclusion: { text: 'Hard work pays more than it costs', colour: 'blue' },
    },
  ]);
});
