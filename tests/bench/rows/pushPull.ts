import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { metricValues, verdictOf } from '../../../src/engine/kernel/outcome.ts';
import { openWorld, partsOf } from '../../../src/engine/open.ts';
import { bestTimes, type Result, speedRatio, type Trial } from '../measure.ts';
import { openLiveRun, smallWorldGossip } from './liveRun.ts';
import { xorshift } from './random.ts';
import { type SchedulerFactory, simjs, typedArrays } from './rivals.ts';

const AGENTS = 100_000;
const RUMOURS = 3;
const ALL_RUMOURS = (1 << RUMOURS) - 1;
const WANTS_REPLY = 1 << RUMOURS;
const WORK = 'Push-pull gossip, 100,000 agents, small world, random latency, 1% loss, 3 rumours';

export const threeRumours = smallWorldGossip(AGENTS, { id: 'facts', own: RUMOURS / AGENTS });

function engine(): Trial & { seconds: number } {
  const world = openWorld(threeRumours);
  while (verdictOf(world).state === 'running') world.advance(world.now + 1);
  return { operations: metricValues(world)['world.sent'], kept: world, seconds: world.now };
}

function rival(create: SchedulerFactory): Trial {
  const { offsets, targets } = partsOf(threeRumours).graph;
  const loss = Number(threeRumours.network.loss);
  const latency = Number(threeRumours.network.meanSeconds);
  const random = xorshift(1);
  const known = new Uint8Array(AGENTS);
  const knownAtRoundStart = new Uint8Array(AGENTS);
  let sent = 0;
  const send = (to: number, from: number, value: number): void => {
    sent += 1;
    if (random() >= loss) scheduler.send(to, from, value, -latency * Math.log(1 - random()));
  };
  const scheduler = create(AGENTS, (agent, from, value) => {
    known[agent] |= value & ALL_RUMOURS;
    if (value & WANTS_REPLY && knownAtRoundStart[agent]) send(from, agent, knownAtRoundStart[agent]);
  });
  for (let rumour = 0; rumour < RUMOURS; rumour++) known[(random() * AGENTS) | 0] |= 1 << rumour;
  scheduler.run(() => {
    if (known.every((rumours) => rumours === ALL_RUMOURS)) return false;
    knownAtRoundStart.set(known);
    for (let agent = 0; agent < AGENTS; agent++) {
      const k = (random() * (offsets[agent + 1] - offsets[agent])) | 0;
      send(targets[offsets[agent] + k], agent, known[agent] | WANTS_REPLY);
    }
    return true;
  });
  return { operations: sent, kept: scheduler };
}

/** Until every agent has all rumours, including building the graph and reading the result. */
export function pushPull(): Result[] {
  // V8 compiles the engine during the first trial, and much of it again during the second.
  const [ours, loop] = bestTimes(3, engine, () => rival(typedArrays));
  const [library] = bestTimes(1, () => rival(simjs));
  return [
    speedRatio(WORK, 'a typed-array loop', [ours, loop], 0.5),
    speedRatio(WORK, 'simjs', [ours, library], 10),
  ];
}

/** Every agent crashes about every 20 s and is down for about 5 s. */
export function churnCost(): Result {
  const run = (faults: Scenario['faults']) => (): Trial => {
    const world = openWorld({ ...threeRumours, faults });
    world.advance(20);
    return { operations: world.events, kept: world };
  };
  const [plain, churned] = bestTimes(3, run([]), run([{ id: 'crash', each: true }]));
  return costRatio('Push-pull gossip, 100,000 agents, with churn, per event', plain, churned);
}

const costRatio = (work: string, without: number, cost: number, target = ''): Result => ({
  work,
  result: `${(cost / without).toFixed(2)}× the cost without it (${cost.toFixed(0)} ns against ${without.toFixed(0)} ns)`,
  target,
});

export function recordingCost(): Result {
  let seconds = 0;
  const unrecorded = (): Trial => {
    const trial = engine();
    seconds = trial.seconds;
    return trial;
  };
  const [plain, recorded] = bestTimes(3, unrecorded, () => {
    const run = openLiveRun(threeRumours);
    run.seek(seconds);
    return { operations: run.session.world.transport.sent, kept: run };
  });
  return costRatio(
    'Push-pull gossip, 100,000 agents, with the Playground’s recording',
    plain,
    recorded,
    '≤ 1.5×',
  );
}
