import type { Graph } from '../../../src/engine/contract/graph.ts';
import type { Parts } from '../../../src/engine/kernel/parts.ts';
import { World } from '../../../src/engine/kernel/world.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { bestTimes, type Result, speedRatio, type Trial } from '../measure.ts';
import { xorshift } from './random.ts';
import { type SchedulerFactory, simjs, typedArrays } from './rivals.ts';

const SECONDS = 100;

function engine(parts: Parts): Trial {
  const world = new World(parts);
  world.advance(SECONDS);
  return { operations: world.transport.sent, kept: world };
}

function rival(create: SchedulerFactory, { n, offsets, targets }: Graph, loss: number): Trial {
  const random = xorshift(1);
  const informed = new Uint8Array(n);
  let sent = 0;
  const scheduler = create(n, (agent, from) => {
    if (informed[agent]) return;
    informed[agent] = 1;
    for (let k = offsets[agent]; k < offsets[agent + 1]; k++) {
      if (targets[k] === from) continue;
      sent += 1;
      if (random() >= loss) scheduler.send(targets[k], agent, 0, -Math.log(1 - random()));
    }
  });
  let seconds = 0;
  scheduler.send(0, 0, 0, 0);
  scheduler.run(() => seconds++ < SECONDS);
  return { operations: sent, kept: scheduler };
}

/** One update floods a random graph of degree 6 with exponential latency. Building the graph is not timed. */
export function flooding(loss: number): Result[] {
  const parts = partsOf({
    version: 1,
    seed: 1,
    agents: 100_000,
    topology: { id: 'random-regular', degree: 6 },
    network: { id: 'exponential', meanSeconds: 1, loss },
    protocol: { id: 'flooding' },
    environment: { id: 'facts', limit: 1 },
  });
  const work = `Flooding, 100,000 agents, random latency, ${100 * loss}% loss`;
  const [ours, loop] = bestTimes(
    5,
    () => engine(parts),
    () => rival(typedArrays, parts.graph, loss),
  );
  const [library] = bestTimes(2, () => rival(simjs, parts.graph, loss));
  return [speedRatio(work, 'a typed-array loop', [ours, loop]), speedRatio(work, 'simjs', [ours, library])];
}
