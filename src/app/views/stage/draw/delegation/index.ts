/**
 * Workers do the steps and report to an orchestrator, perhaps through managers. Without one, each works alone. A
 * `Draft` holds the script, the list of timed marks, while it is being built (see ../script.ts). `when` converts a
 * simulated time to seconds of the animation.
 *
 * A job is one attempt at a step. Its tile moves from the task to the worker's desk, then to the inbox of the agent that
 * it is reported to, and from there to the answer, or back to a desk for a redo.
 */
import { least, max, sort } from 'd3';
import type { ReplayMessage } from '../../../../../engine/contract/replay.ts';
import { RIGHT } from '../../../../../engine/contract/work.ts';
import type { Point } from '../../../drawing/draw/surface.ts';
import { addFailureNotes, addMismatchNote, namePart } from '../notes.ts';
import { curve, measureRoute, shift } from '../routes.ts';
import {
  addLink,
  type Draft,
  type Note,
  resultLook,
  ringIfRejected,
  stepText,
  type Tile,
  type TileLook,
} from '../script.ts';
import { INSTANT } from '../timing.ts';
import { addTrays, addWaitingTiles, type Ends, submitTile } from '../trays.ts';
import { type Job, listJobs } from './jobs.ts';
import { createPlaces, type Places } from './places.ts';
import { addTree, isDispatching, type Tree } from './tree.ts';

const FETCH_SECONDS = 0.4;
/** A result that its own author redoes at once stays in view for this long. */
const LINGER_SECONDS = 0.9;
/** A place stays free for this long before and after, while its tile flies in and out. */
const CLEARANCE_SECONDS = 0.2;

interface Scene extends Tree, Places {
  draft: Draft;
  ends: Ends;
  /** By step: when its tile leaves the task. */
  leavesAt: Map<number, number>;
  /** By redo: the rejected tile that travels with its assignment. */
  returning: Map<Job, { look: TileLook; place: Point }>;
  /** By step: the note on its first mistake that was caught. */
  rejections: Map<number, Note>;
}

/** A tile rests if its route is one point. `from` and `to` are seconds of the animation. */
function addTile({ draft, tileSize }: Scene, tile: Omit<Tile, 'size'>): void {
  if (tile.to > tile.from) draft.script.tiles.push({ ...tile, size: tileSize });
}

/** Draws messages that carry no tile. */
function addDots({ draft, between, castOf, workers }: Scene, messages: Iterable<ReplayMessage>): void {
  for (const { sender, recipients, from, to } of messages)
    for (const recipient of recipients) {
      const route = between(sender, recipient);
      if (castOf(sender) === castOf(recipient) && !workers.isCrowd) addLink(draft, 'solid', route);
      draft.script.dots.push({ route, from: draft.when(from), to: draft.when(to) });
    }
}

/** Carries a tile along the hops of a message, from one place of rest to another. */
function sendTile(
  scene: Scene,
  look: TileLook,
  hops: readonly ReplayMessage[],
  start: Point,
  end: Point,
): void {
  const { draft, between, tileSize: size } = scene;
  const [left, right] = [Math.min(start.x, end.x), Math.max(start.x, end.x)];
  for (const [i, { sender, recipients, steps, from, to }] of hops.entries()) {
    const way = between(sender, recipients[0]).filter(({ x }) => x > left && x < right);
    const route = [...(i === 0 ? [start] : []), ...way, ...(i === hops.length - 1 ? [end] : [])];
    const span = { from: draft.when(from), to: draft.when(to) };
    if (route.length > 1)
      draft.script.tiles.push({ look, route, size, step: steps[0], isSent: true, ...span });
  }
}

/** Brings a step to its worker, from the task or back from its reviewer. Returns where the worker has it. */
function addWork(scene: Scene, job: Job, isFirst: boolean): Point {
  const { draft, ends, leavesAt } = scene;
  const { attempt, assignment } = job;
  const { agent, step } = attempt;
  const [start, end] = [draft.when(attempt.from), draft.when(attempt.to)];
  const assignedAt = draft.when(assignment.at(-1)?.to ?? attempt.from);
  const desk = scene.atDesk(agent, {
    from: Math.min(assignedAt, start),
    to: scene.keepsResults ? Infinity : end,
  });
  const look: TileLook = { state: 'working', text: stepText(draft.replay, step) };
  const returned = scene.returning.get(job);
  if (returned) {
    sendTile(scene, returned.look, assignment, returned.place, desk);
    addTile(scene, { step, look, route: [desk], from: assignedAt, to: end });
    return desk;
  }
  addDots(scene, assignment);
  const leaves = Math.min(Math.max(start, assignedAt), end);
  // A worker that redoes a step without a new assignment already has its tile.
  const isFetched = isFirst || assignment.length > 0;
  const arrives = isFetched ? Math.min(leaves + FETCH_SECONDS, (leaves + end) / 2) : leaves;
  const taskToDesk = [ends.task.cells[step], ...scene.toWorker(agent), desk];
  addTile(scene, { step, look, route: taskToDesk, from: leaves, to: arrives });
  addTile(scene, { step, look, route: [desk], from: arrives, to: end });
  leavesAt.set(step, Math.min(leaves, leavesAt.get(step) ?? Infinity));
  return desk;
}

const arrivalOf = ({ when }: Draft, { attempt, report }: Job): number =>
  when(report.at(-1)?.to ?? attempt.to);

const verdictTimeOf = (draft: Draft, job: Job): number =>
  Math.max(arrivalOf(draft, job), job.review ? draft.when(job.review.to) : 0);

function noteRejection({ draft, between, rejections }: Scene, job: Job, redo: Job, place: Point): void {
  const { step, result } = job.attempt;
  const hopBack = redo.assignment.at(-1);
  if (rejections.has(step) || result === RIGHT) return;
  const onTheWay = hopBack && measureRoute(between(hopBack.recipients[0], hopBack.sender)).pointAt(0.45);
  const action = hopBack ? 'sent back' : 'redone';
  rejections.set(step, {
    text: `${namePart(draft, step)}wrong: ${action}`,
    shortText: action,
    tone: 'wrong',
    from: verdictTimeOf(draft, job),
    at: onTheWay ?? place,
  });
}

/** What becomes of a job's result. Times are seconds of the animation. */
interface Verdict {
  judgedAt: number;
  isRejected: boolean;
  /** The job that does the step again after the rejection. */
  redo?: Job;
  /** Whether this result's tile travels back to the worker of the redo. */
  isReturned: boolean;
  shownUntil: number;
}

/** `settledAt` is the time of the last verdict among `stepJobs`, the jobs of the same step. */
function findVerdict(
  { draft, returning }: Scene,
  job: Job,
  stepJobs: readonly Job[],
  settledAt: number,
): Verdict {
  const { attempt, review } = job;
  const judgedAt = verdictTimeOf(draft, job);
  const isRejected = review ? review.isRejected : attempt.hasPassedTests === false;
  const verdict = { judgedAt, isRejected, isReturned: false };
  const redo =
    isRejected &&
    stepJobs.find((other) => other !== job && draft.when(other.attempt.from) >= judgedAt - INSTANT);
  if (!redo) return { ...verdict, shownUntil: settledAt };
  // Of several results that went into one review, only the most common one is sent back, and only once.
  const isOutvoted = review !== undefined && review.result !== attempt.result;
  if (isOutvoted || returning.has(redo)) return { ...verdict, redo, shownUntil: judgedAt };
  const [firstHop] = redo.assignment;
  const shownUntil = firstHop ? draft.when(firstHop.from) : judgedAt + LINGER_SECONDS;
  return { ...verdict, redo, isReturned: true, shownUntil };
}

/** Moves a result from its desk to where it waits for its verdict, and returns that place. */
function addResult(scene: Scene, job: Job, desk: Point, verdict: Verdict): Point {
  const { draft, keepsResults } = scene;
  const { attempt, report } = job;
  const { judgedAt, isRejected, redo, isReturned, shownUntil } = verdict;
  const rest = (look: TileLook, at: Point, from: number, to: number): void =>
    addTile(scene, { step: attempt.step, look, route: [at], from, to });
  const unjudged = resultLook(draft, attempt.step, attempt.result);
  const judged = { ...unjudged, ring: ringIfRejected(isRejected) };

  const arrivedAt = arrivalOf(draft, job);
  const recipient = report.at(-1)?.recipients[0];
  // An unreported result waits in its author's own inbox if the desk has no room to keep it.
  const leavesDesk = recipient !== undefined || (shownUntil > arrivedAt && !keepsResults);
  const stay = { from: arrivedAt - CLEARANCE_SECONDS, to: shownUntil + CLEARANCE_SECONDS };
  const place = leavesDesk ? scene.inInbox(recipient ?? attempt.agent, stay) : desk;
  if (keepsResults) rest(judged, desk, shownUntil, Infinity);
  sendTile(scene, unjudged, report, desk, place);
  rest(unjudged, place, arrivedAt, Math.min(judgedAt, shownUntil));
  rest(judged, place, judgedAt, shownUntil);
  if (redo && isReturned) {
    scene.returning.set(redo, { look: judged, place });
    noteRejection(scene, job, redo, place);
  }
  return place;
}

/** All attempts at one step. Returns when its result reaches the answer. */
function addStep(scene: Scene, step: number, jobs: readonly Job[]): number {
  const { draft, ends, castOf, tileSize } = scene;
  const { orchestrator, steps } = draft.replay;
  const settledAt = max(jobs, (job) => verdictTimeOf(draft, job)) ?? 0;
  // Where the tile for the answer starts: at a result that was not redone, by preference the submitted one.
  let origin: Point | undefined;
  for (const job of jobs) {
    const desk = addWork(scene, job, job === jobs[0]);
    const verdict = findVerdict(scene, job, jobs, settledAt);
    const place = addResult(scene, job, desk, verdict);
    if (!verdict.redo && (!origin || job.attempt.result === steps[step].result)) origin = place;
  }
  const lastStop =
    orchestrator >= 0 && !isDispatching(draft.replay) ? castOf(orchestrator).exit(orchestrator) : ends.end;
  origin ??= lastStop;
  const route = origin.x < lastStop.x - tileSize ? curve(origin, lastStop) : [origin];
  return submitTile(draft, ends.answer, step, route, settledAt);
}

export function stageDelegation(draft: Draft): void {
  const { replay, when } = draft;
  const ends = addTrays(draft);
  const tree = addTree(draft, ends);
  const scene: Scene = {
    ...tree,
    ...createPlaces(draft, tree),
    draft,
    ends,
    leavesAt: new Map(),
    returning: new Map(),
    rejections: new Map(),
  };
  const unused = new Set(replay.messages);
  const jobs = listJobs(replay, unused);
  // Such an orchestrator passes the results on unchecked, so their tiles go straight to the answer.
  if (isDispatching(replay)) for (const job of [...jobs.values()].flat()) job.report = [];
  const arrivals = new Map<number, number>();
  for (const [step, stepJobs] of sort(jobs, ([, [firstJob]]) => firstJob.attempt.from))
    arrivals.set(step, addStep(scene, step, stepJobs));
  for (const step of replay.steps.keys())
    if (!jobs.has(step)) arrivals.set(step, submitTile(draft, ends.answer, step, [], when(replay.endedAt)));
  addDots(scene, unused);
  for (const { agent, step, from, to } of replay.aborted) {
    const span = { from: when(from), to: when(to) };
    const look: TileLook = { state: 'working', text: stepText(replay, step) };
    addTile(scene, { step, look, route: [scene.atDesk(agent, span)], ...span });
  }
  addWaitingTiles(draft, ends.task, scene.leavesAt);
  const placeOf = (agent: number): Point => tree.castOf(agent).centre(agent);
  addMismatchNote(draft, ends.answer, (agent) =>
    scene.keepsResults ? shift(tree.workers.exit(agent), scene.tileSize / 2 + 6) : placeOf(agent),
  );
  addFailureNotes(draft, ends, arrivals, placeOf);
  // It would distract from why the task failed, or why it went better than in another row.
  const caught = least(scene.rejections.values(), ({ from }) => from);
  if (caught && draft.notes.length === 0) draft.notes.push(caught);
}
