import { expect, it } from 'vitest';
import { examples } from '../../../src/content/examples/index.ts';
import { Recorder } from '../../../src/engine/kernel/recording/recorder.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { readScenes } from '../../../src/engine/session/scenes.ts';

it('Figure 8 shows a no-op protecting the entry, although the later command is cut off', () => {
  const [{ document }] = examples.filter(({ id }) => id === 'raft-figure-8');
  const { scenario, commands } = document;
  const protocol = { ...scenario.protocol, id: 'raft', noOp: true };
  const { world } = new Recorder(partsOf({ ...scenario, protocol }), commands);
  world.advance(1.6);
  const [{ points, landmarks }] = readScenes(world, 0).filter((scene) => scene.kind === 'plot');
  expect(points.filter(({ name }) => /^Frame 1.*Newer no-op/.test(name))).toHaveLength(3);
  expect(landmarks?.at(-1)?.text).toBe('3. Kept');
});
