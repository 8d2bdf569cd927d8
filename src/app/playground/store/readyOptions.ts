/** Prepares the runs that a row's other options would open, so that a click need not wait for the worker. */
import type { Row, RowOption } from '../../../content/schema/display.ts';
import { findOption, withSettings } from '../../../document/rows.ts';
import { delay } from '../../common/delay.ts';
import { isCurveAwaited } from '../../results/demand.ts';
import { openSpareSession } from '../../session/client.ts';
import type { PlaygroundController } from './controller.ts';
import { openingOf } from './offScreen.ts';
import { sessionKey } from './readyStops.ts';
import { reviseForRestart } from './revision.ts';
import { acceptedSettings } from './state.ts';

/** The runs of a larger group would take too much memory. */
const MAX_AGENTS = 128;
/** All rows share the worker with the run on screen, so each asks for little at a time. */
const SLICE_MS = 20;
/** A run that needs more slices does the rest of its way on screen. */
const MAX_SLICES = 10;
const REST_MS = 200;

/** Waits until neither an edit, a slider, the run on screen nor the headline needs the processor. */
async function awaitRest({ store, clock, ready }: PlaygroundController, signal: AbortSignal): Promise<void> {
  function isBusy(): boolean {
    const { edits, dragged } = store.getState();
    const { caughtUp, achievedSpeed } = clock.status.getState();
    const isBehind = caughtUp !== null || achievedSpeed !== null;
    return edits.length > 0 || dragged !== null || ready.isWorking || isBehind || isCurveAwaited.getState();
  }
  do await delay(REST_MS);
  while (isBusy() && !signal.aborted);
}

async function prepareOption(controller: PlaygroundController, { set }: RowOption, signal: AbortSignal) {
  const { state, ready } = controller;
  const { document } = reviseForRestart(state, withSettings(acceptedSettings(state), set), {});
  const horizon = document.view.duration;
  const key = sessionKey(document, horizon);
  const session = await openSpareSession(document, { horizon, signal });
  const isSpare = (): boolean => ready.options.get(key) === session;
  if (signal.aborted || ready.options.has(key)) return session.close();
  ready.options.set(key, session);
  signal.addEventListener('abort', () => isSpare() && ready.options.delete(key) && session.close());

  const time = openingOf(document, session);
  for (let slice = 0; slice < MAX_SLICES && isSpare() && session.data.currentTime < time; slice++)
    await session.approach(time, SLICE_MS);
}

/** Prepares them for the present settings. `signal` must abort when those change, and closes the runs that are left. */
export async function prepareOptions(
  controller: PlaygroundController,
  row: Row,
  signal: AbortSignal,
): Promise<void> {
  const { catalog, document } = controller.state;
  if (document.scenario.agents > MAX_AGENTS) return;
  const chosen = findOption(catalog, document.scenario, row);
  for (const option of row.options.filter((one) => one !== chosen)) {
    await awaitRest(controller, signal);
    if (signal.aborted) return;
    // A click on the option will say what is wrong with it.
    await prepareOption(controller, option, signal).catch(() => undefined);
  }
}
