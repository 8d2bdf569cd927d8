import { MAX_STUDY_AGENTS } from '../../../src/engine/contract/session.ts';
import { SLICE_MS, Slices } from '../../../src/analysis/studies/slices.ts';
import type { ByPath, Plan, Study } from '../../../src/analysis/studies/study.ts';
import { Thread } from '../../../src/analysis/studies/thread.ts';
import type { Resumable } from '../../../src/engine/contract/resumable.ts';
import { parsing } from '../../../src/engine/scenario/parse.ts';
import { Session } from '../../../src/engine/session/session.ts';
import { patched } from '../../../src/analysis/studies/patched.ts';
import { assemble } from '../../../src/worker/session/service.ts';
import type { TimeRequest } from './fuzzer.ts';

const clock = new Slices();

/** Runs a computation slice by slice, timing each. Returns null if it needs more than `maxSlices`. */
async function inSlices<T>(
  timed: TimeRequest,
  label: string,
  work: Resumable<T>,
  maxSlices = Infinity,
): Promise<T | null> {
  for (let slice = 0; slice < maxSlices; slice++) {
    const result = await timed(label, () => {
      clock.begin(SLICE_MS);
      return clock.goOn(work);
    });
    if (result !== null) return result;
  }
  return null;
}

/** Validates a scenario in slices. */
export async function validateInSlices(timed: TimeRequest, scenario: unknown, patch: ByPath): Promise<void> {
  await inSlices(timed, 'validating a scenario', parsing(patched(scenario, patch)));
}

/** Builds a live session, then runs it for a limited number of slices. */
export async function runSessionInSlices(
  timed: TimeRequest,
  maxSlices: number,
  scenario: unknown,
  patch: ByPath = {},
  seconds = 3600,
): Promise<void> {
  const parts = await inSlices(timed, 'building a graph', assemble(patched(scenario, patch)));
  if (!parts) return;
  const session = new Session(parts, [], { now: () => performance.now(), isLate: clock.isLate });
  await inSlices(timed, 'initializing modules', session.world.startup.initialization);
  if (await inSlices(timed, 'starting a run', session.start(), maxSlices))
    await inSlices(timed, 'a slice of a run', session.seek(seconds), maxSlices);
}

/** Plans a study on a thread, then runs the last cell of one design for at most `maxSlices` slices. */
export async function runStudyInSlices(
  timed: TimeRequest,
  maxSlices: number,
  study: Study,
  design: string,
  seed: number,
): Promise<void> {
  const thread = new Thread(MAX_STUDY_AGENTS);
  await timed('opening a study', () => thread.open(0, study));
  let plan: Plan | null = null;
  while (plan === null) plan = await timed('planning a study', () => thread.plan(0, SLICE_MS));
  const runs = plan.cells
    .filter((cell) => cell.design === design)
    .slice(-1)
    .map((cell) => ({ ...cell, run: 0, seed }));
  for (let remaining = maxSlices; remaining > 0; remaining--) {
    const rows = await timed('a slice of a study', () => thread.work(0, runs, SLICE_MS));
    if (rows.length === runs.length) return;
  }
}
