import { expect, it } from 'vitest';
import { examples } from '../../../src/content/examples/index.ts';
import { Recorder } from '../../../src/engine/kernel/recording/recorder.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { readScenes } from '../../../src/engine/session/scenes.ts';

function readLogs(noOp: boolean) {
  const [{ document }] = examples.filter(({ id }) => id === 'raft-figure-8');
  const { scenario, commands } = document;
  const protocol = { ...scenario.protocol, id: 'raft', noOp };
  const { world } = new Recorder(partsOf({ ...scenario, protocol }), commands);
  world.advance(1.6);
  const [{ rows, caption }] = readScenes(world, 0).filter((scene) => scene.kind === 'matrix');
  const overwritten = rows.filter(({ cells }) => cells.some((cell) => cell?.style?.label === 'Overwritten'));
  return { overwritten: overwritten.length, caption };
}

it('Figure 8 shows a no-op protecting the entry, although the later command is cut off', () => {
  expect(readLogs(false)).toEqual({ overwritten: 3, caption: 'Term 3 overwrote an entry that 3 of 5 held' });
  expect(readLogs(true)).toEqual({
    overwritten: 0,
    caption: 'Agent 4 cannot win: its term 3 loses to term 4',
  });
});
