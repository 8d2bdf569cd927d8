/** Checks that a page tells what its runs really did. */
import { expect } from 'vitest';
import { readSchedule } from '../../../src/app/playground/playback/schedule/store/items.ts';
import { readFailures } from '../../../src/app/session/failedCommands.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { runsOf } from '../../../src/document/designs.ts';
import { openWorld } from '../../../src/engine/open.ts';
import type { PlaygroundState } from '../../../src/app/playground/store/state.ts';

const MAX_WORK = 200_000;

export function listDigests(document: PlaygroundDocument, seconds: number): string[] {
  return runsOf(document).map(({ scenario, commands }) => {
    const world = openWorld(scenario, commands, { digest: true });
    world.advance(seconds, MAX_WORK);
    return world.digest.toString();
  });
}

/** Every command has its place on the timeline, and a past pin says what the recording's own tables show. */
export function expectTruePins(
  { catalog, document, horizon, session }: PlaygroundState,
  claim: string,
): void {
  const { data } = session ?? expect.unreachable(claim);
  const { recording } = data;
  const { alive } = recording;
  expect(document.commands, claim).toEqual(data.commands);
  const name = (agent: number): string => data.agentName(agent);
  const { items } = readSchedule(catalog, document, horizon, name, document.display, readFailures(recording));
  for (const { time, commands, pastLabel, hasFailed = false } of items) {
    const command = commands.at(0);
    if (!command) continue;
    expect(time, claim).toBeLessThanOrEqual(horizon);
    if (time > data.time || recording.verdict?.time === time) continue;
    if (command.do === 'partition')
      expect(
        recording.links?.map(({ at }) => at),
        claim,
      ).toContain(time);
    // A jump to a checkpoint skips rows.
    if (command.do !== 'crash' || !data.hasFirstRows('alive')) continue;
    const crashes = [...alive.at.keys()].filter(
      (row) => alive.at[row] === time && alive.agent[row] === command.agent && !alive.up[row],
    );
    expect(hasFailed, `${claim}${pastLabel}`).toBe(crashes.length === 0);
    if (!hasFailed && !command.role) expect(pastLabel, claim).toContain(name(alive.agent[crashes[0]]));
  }
}
