/**
 * Counts the states of two-phase commit as Lamport's TwoPhase.tla specifies it (Gray & Lamport, TODS 31(1), 2006).
 * A transaction manager (TM) commits once every resource manager (RM) has prepared. A state is inconsistent if one
 * RM has committed and another has aborted.
 */

interface StateCounts {
  states: number;
  inconsistent: number;
}

const WORKING = 0;
const PREPARED = 1;
const COMMITTED = 2;
const ABORTED = 3;
const TM_INIT = 0;
const TM_COMMITTED = 1;
const TM_ABORTED = 2;

/** Enumerates the reachable states for 1 to 6 resource managers, breadth first. */
export function reachableStates(managers: number): StateCounts {
  if (!Number.isInteger(managers) || managers < 1 || managers > 6)
    throw new RangeError(`reachableStates: managers is ${managers}; expected a whole number from 1 to 6`);
  const initial: ModelState = {
    rmState: new Array<number>(managers).fill(WORKING),
    tmState: TM_INIT,
    tmPrepared: 0,
    preparedMessages: 0,
    commitSent: false,
    abortSent: false,
  };
  const seen = new Set([keyOf(initial)]);
  const queue = [initial];
  let inconsistent = 0;
  // The loop also visits the states that it appends.
  for (const state of queue) {
    if (state.rmState.includes(COMMITTED) && state.rmState.includes(ABORTED)) inconsistent += 1;
    for (const next of successors(state)) {
      const key = keyOf(next);
      if (seen.has(key)) continue;
      seen.add(key);
      queue.push(next);
    }
  }
  return { states: seen.size, inconsistent };
}

interface ModelState {
  rmState: readonly number[];
  tmState: number;
  /** This and `preparedMessages` are bit sets of resource managers. */
  tmPrepared: number;
  preparedMessages: number;
  commitSent: boolean;
  abortSent: boolean;
}

/** The next-state relation. Comments give the action names in the specification. */
function* successors(state: ModelState): Generator<ModelState> {
  const { rmState, tmState, tmPrepared, preparedMessages, commitSent, abortSent } = state;
  const allManagers = (1 << rmState.length) - 1;
  const withRmState = (manager: number, value: number): ModelState => ({
    ...state,
    rmState: rmState.map((current, i) => (i === manager ? value : current)),
  });
  if (tmState === TM_INIT) {
    // TMCommit, TMAbort
    if (tmPrepared === allManagers) yield { ...state, tmState: TM_COMMITTED, commitSent: true };
    yield { ...state, tmState: TM_ABORTED, abortSent: true };
  }
  for (let manager = 0; manager < rmState.length; manager++) {
    const bit = 1 << manager;
    // TMRcvPrepared
    if (tmState === TM_INIT && (preparedMessages & bit) !== 0)
      yield { ...state, tmPrepared: tmPrepared | bit };
    // RMPrepare, RMChooseToAbort
    if (rmState[manager] === WORKING) {
      yield { ...withRmState(manager, PREPARED), preparedMessages: preparedMessages | bit };
      yield withRmState(manager, ABORTED);
    }
    // RMRcvCommitMsg, RMRcvAbortMsg
    if (commitSent) yield withRmState(manager, COMMITTED);
    if (abortSent) yield withRmState(manager, ABORTED);
  }
}

/** A number that identifies a state: one bit for each flag, two for each manager, and six for each bit set. */
function keyOf({
  rmState,
  tmState,
  tmPrepared,
  preparedMessages,
  commitSent,
  abortSent,
}: ModelState): number {
  let packed = tmState * 4 + Number(commitSent) * 2 + Number(abortSent);
  for (const current of rmState) packed = packed * 4 + current;
  return (packed * 64 + tmPrepared) * 64 + preparedMessages;
}
