import { atOnce, type Resumable } from '../../../src/engine/contract/resumable.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { Session } from '../../../src/engine/session/session.ts';
import { Slices } from '../../../src/analysis/studies/slices.ts';
import { LiveData } from '../../../src/app/session/liveData.ts';
import { SLICE_MS } from '../../../src/worker/session/scheduler.ts';
import { Updater } from '../../../src/worker/session/updater.ts';

/** The Playground's worker side and page side in one thread: recording, checkpoints, updates and indexing. */
export function openLiveRun(scenario: Scenario, horizon?: number) {
  const slices = new Slices();
  const timer = { now: () => performance.now(), isLate: slices.isLate };
  const finish = <T>(work: Resumable<T>): T => {
    for (;;) {
      slices.begin(SLICE_MS);
      const result = slices.goOn(work);
      if (result) return result;
    }
  };
  const session = new Session(partsOf(scenario), [], timer, { horizon });
  const updater = new Updater(session, timer);
  const data = new LiveData(atOnce(session.start()));
  data.apply(atOnce(updater.update(true)));
  const seek = (time: number, playing = true): void => {
    while (data.time !== time && !data.finished)
      data.apply(finish(updater.seek({ time, playing, focus: 0 })));
    if (data.time !== time) throw new Error(`The run ended early, at ${data.time} s.`);
  };
  return { session, data, seek };
}

/** Push-pull gossip on a small world with random latency and 1% loss. */
export const smallWorldGossip = (
  agents: number,
  environment: Scenario['environment'] = { id: 'facts' },
): Scenario => ({
  version: 1,
  seed: 1,
  agents,
  topology: { id: 'watts-strogatz' },
  network: { id: 'exponential', meanSeconds: 0.4, loss: 0.01 },
  protocol: { id: 'gossip', mode: 'push-pull', periodSeconds: 1 },
  environment,
});
