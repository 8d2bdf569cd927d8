import { expect, it } from 'vitest';
import { examples } from '../../../src/content/examples/index.ts';
import { experiment } from './experiment.ts';

it('the rumour reaches the largest crowd of the Agents slider before the timeline ends', () => {
  const example = examples.find(({ id }) => id === 'large-gossip')!;
  const [, agents] = example.document.display!.sliderRanges!.agents;
  expect(experiment(example)('environment.informed', { set: { agents } })).toBe(agents);
});
