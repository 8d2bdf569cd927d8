import { expect, it } from 'vitest';
import { plainScenario } from '../../src/engine/contract/demo.ts';
import { atOnce } from '../../src/engine/contract/resumable.ts';
import { Recorder } from '../../src/engine/kernel/recording/recorder.ts';
import { DEFAULT_WORK_LIMIT, partsOf } from '../../src/engine/open.ts';
import { inspectAgent } from '../../src/engine/session/inspect.ts';

it('the inspector calls a learner’s last action by its name in the environment', () => {
  const parts = partsOf({
    ...plainScenario,
    agents: 1,
    environment: { id: 'corridor' },
    learner: { id: 'q-learning' },
  });
  const recorder = new Recorder(parts, []);
  const seen = new Set();
  for (let seconds = 1; seconds <= 30; seconds++) {
    atOnce(recorder.record(seconds, DEFAULT_WORK_LIMIT));
    for (const detail of atOnce(inspectAgent(recorder.world, 0)).flatMap(({ details }) => details))
      if (detail.label === 'Last action' && 'value' in detail) seen.add(detail.value);
  }
  expect(seen).toEqual(new Set(['Left', 'Right']));
});
