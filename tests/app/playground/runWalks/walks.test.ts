/** Seeded random walks through the examples that compare runs. A full run takes 500, and any other a sample of them. */
import { range } from 'd3';
import { expect, it, onTestFinished } from 'vitest';
import { examples } from '../../../../src/content/examples/index.ts';
import { errorText } from '../../../../src/engine/contract/values.ts';
import { sampled } from '../../../helpers/sample.ts';
import { stubWorkers } from '../inThreadWorkers.ts';
import { actions } from './actions.ts';
import { Walk } from './walk.ts';

const WALKS = 500;
const ACTIONS_PER_WALK = 12;

const frequent = ['moveSlider', 'moveSlider', 'resize', 'tick', 'tick', 'untick', 'keep', 'edit'] as const;
const offered = [...Object.values(actions), ...frequent.map((name) => actions[name])];
const comparing = examples.filter(({ document }) => document.pinned.length > 0);
const walks = range(WALKS).map((seed) => ({ seed, example: comparing[seed % comparing.length] }));

stubWorkers();

it.each(sampled(walks, ({ seed }) => String(seed), 40))(
  'walk $seed through $example.id keeps its runs, names and controls true',
  async ({ seed, example }) => {
    const walk = new Walk(example, seed + 1);
    onTestFinished(() => walk.controller.close());
    await walk.start();
    expect(walk.screen.runs).toHaveLength(1 + example.document.pinned.length);
    try {
      // An action that the screen does not offer does not count.
      while (walk.log.length < ACTIONS_PER_WALK) {
        await walk.random.pick(offered)(walk);
        walk.check();
      }
    } catch (error) {
      throw new Error(`After ${walk.log.join('; ')}: ${errorText(error)}`, { cause: error });
    }
  },
);
