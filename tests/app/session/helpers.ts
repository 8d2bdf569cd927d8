import { expose } from 'comlink';
import { onTestFinished } from 'vitest';
import type { Command } from '../../../src/engine/contract/command.ts';
import { atOnce, type Resumable } from '../../../src/engine/contract/resumable.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import type { LiveCommand } from '../../../src/engine/contract/session.ts';
import type { Parts } from '../../../src/engine/kernel/parts.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { Session } from '../../../src/engine/session/session.ts';
import { LiveData } from '../../../src/app/session/liveData.ts';
import type { RunData } from '../../../src/app/session/runData.ts';
import { Connection } from '../../../src/worker/session/connection.ts';
import { SessionService } from '../../../src/worker/session/service.ts';

export const gossip: Scenario = {
  version: 1,
  seed: 5,
  agents: 40,
  topology: { id: 'watts-strogatz' },
  network: { id: 'exponential', meanSeconds: 0.3, loss: 0.05 },
  protocol: { id: 'gossip' },
  environment: { id: 'facts' },
};

export const raft: Scenario = {
  ...gossip,
  agents: 5,
  topology: { id: 'complete' },
  network: { id: 'exponential', meanSeconds: 0.02 },
  protocol: { id: 'raft' },
  environment: { id: 'records' },
};

/** A session and its page-side data, without a worker. Its fake timer advances with the work done. */
export function drive(
  scenario: Scenario,
  commands: readonly Command[] = [],
  parts: Parts = partsOf(scenario),
  horizon = 0,
  speed = 100,
) {
  const scale = speed * Math.ceil(scenario.agents / 40);
  let calls = 0;
  const timer = { now: () => calls / scale, isLate: () => ++calls % (23 * scale) === 0 };
  const session = new Session(parts, commands, timer, { digest: true, horizon });
  const data = new LiveData(atOnce(session.start()));
  const perform = (work: Resumable) => {
    atOnce(work);
    const update = { ...atOnce(session.update()), current: atOnce(session.currentState(0)) };
    data.apply(structuredClone(update));
    return update;
  };
  perform(session.seek(0));
  return {
    session,
    data,
    seek: (time: number) => perform(session.seek(time)),
    command: (command: LiveCommand) => perform(session.command(command)),
  };
}

/** The same on a slow computer, which pauses and saves a checkpoint very often. */
export const driveSlowly: typeof drive = (scenario, commands, parts, horizon) =>
  drive(scenario, commands, parts, horizon, 1);

/** A session samples its history only as densely as its horizon needs, which for this one is hardly at all. */
const DISTANT_HORIZON = 1e9;

/** The same for a test that reads no history of metrics or channels, which can cost more than the run itself. */
export const driveWithoutHistory = (scenario: Scenario, commands: readonly Command[] = []) =>
  drive(scenario, commands, partsOf(scenario), DISTANT_HORIZON);

/** The real service behind Comlink, in this thread. */
export function connect(): Connection {
  const { port1, port2 } = new MessageChannel();
  expose(new SessionService(), port1);
  onTestFinished(() => port1.close());
  return new Connection(port2);
}

export function serialsInFlight(data: RunData, time: number): number[] {
  const serials: number[] = [];
  data.forEachMessage(time, time, (row) => {
    if (data.messageFate(row, time) === 'in-flight') serials.push(data.recording.messages.serial[row]);
  });
  return serials.sort((a, b) => a - b);
}
