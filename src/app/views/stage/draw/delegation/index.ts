/**
 * Workers do the steps and report to an orchestrator, perhaps through managers. Without one, each works alone. A
 * `Draft` holds the script, the list of timed marks, while it is being built (see ../script.ts). `when` converts a
 * simulated time to seconds of the animation.
 */
import { max, sort } from 'd3';
import type { ReplayMessage } from '../../../../../engine/contract/replay.ts';
import { RIGHT } from '../../../../../engine/contract/work.ts';
import type { Point } from '../../../drawing/draw/surface.ts';
import { addFailureNotes, addMismatchNote, namePart } from '../notes.ts';
import { curve, measureRoute, type Route, shift } from '../routes.ts';
import { addLink, type Draft, type Note, resultLook, stepText, type TileLook } from '../script.ts';
import { INSTANT } from '../timing.ts';
import { addTrays, addWaitingTiles, type Ends, submitTile } from '../trays.ts';
import { type Job, listJobs } from './jobs.ts';
import { createPlaces, type Places } from './places.ts';
import { addTree, type Tree } from './tree.ts';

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
  /** By step: the note on its first rejection. */
  rejections: Map<number, Note>;
}

function addTile(
  { draft, tileSize }: Scene,
  step: number,
  look: TileLook,
  route: Route,
  from: number,
  to: number,
): void {
  if (to > from) draft.script.tiles.push({ look, route, from, to, size: tileSize, step });
}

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
  const { draft, ends, workers, leavesAt } = scene;
  const { attempt, assignment } = job;
  const { agent, step } = attempt;
  const [start, end] = [draft.when(attempt.from), draft.when(attempt.to)];
  const assignedAt = draft.when(assignment.at(-1)?.to ?? attempt.from);
  const desk = scene.atDesk(agent, {
    from: Math.min(assignedAt, start),
    to: scene.keepsResults ? Infinity : end,
  });
  const look: TileLook = { state: isFirst ? 'working' : 'redoing', text: stepText(draft.replay, step) };
  const returned = scene.returning.get(job);
  if (returned) {
    sendTile(scene, returned.look, assignment, returned.place, desk);
    addTile(scene, step, look, [desk], assignedAt, end);
    return desk;
  }
  addDots(scene, assignment);
  const leaves = Math.min(Math.max(start, assignedAt), end);
  const isFetched = isFirst || assignment.length > 0;
  const arrives = isFetched ? Math.min(leaves + FETCH_SECONDS, (leaves + end) / 2) : leaves;
  addTile(
    scene,
    step,
    look,
    [ends.task.cells[step], ...curve(ends.start, workers.entry(agent)), desk],
    leaves,
    arrives,
  );
  addTile(scene, step, look, [desk], arrives, end);
  leavesAt.set(step, Math.min(leaves, leavesAt.get(step) ?? Infinity));
  return desk;
}

const arrivalOf = ({ when }: Draft, { attempt, report }: Job): number =>
  when(report.at(-1)?.to ?? attempt.to);

const verdictTimeOf = (draft: Draft, job: Job): number =>
  Math.max(arrivalOf(draft, job), job.review ? draft.when(job.review.to) : 0);

function noteRejection(
  { draft, between, rejections, keepsResults }: Scene,
  job: Job,
  redo: Job,
  desk: Point,
): void {
  const { step, result } = job.attempt;
  const way = redo.assignment.at(-1);
  if (rejections.has(step)) return;
  const isFalseAlarm = result === RIGHT;
  const onTheWay = way && measureRoute(between(way.recipients[0], way.sender)).pointAt(0.45);
  rejections.set(step, {
    text: `${namePart(draft, step)}${isFalseAlarm ? 'right, but' : 'wrong:'} ${way ? 'sent back' : 'redone'}`,
    tone: isFalseAlarm ? 'ink' : 'wrong',
    from: verdictTimeOf(draft, job),
    at: onTheWay && !keepsResults ? onTheWay : desk,
    // A kept result is what the note explains, so its leader must end there.
    orAt: keepsResults ? undefined : onTheWay,
  });
}

/** Reports a result and keeps it until it is sent back or the step is settled. Returns its place, unless it is redone. */
function addResult(
  scene: Scene,
  job: Job,
  others: readonly Job[],
  desk: Point,
  settledAt: number,
): Point | undefined {
  const { draft, returning } = scene;
  const { attempt, report, review } = job;
  const look = resultLook(draft, attempt.step, attempt.result);
  const [arrival, judgedAt] = [arrivalOf(draft, job), verdictTimeOf(draft, job)];
  const isRejected = review?.isRejected ?? attempt.hasPassedTests === false;
  const redo = others.find(
    (one) => isRejected && one !== job && draft.when(one.attempt.from) >= judgedAt - INSTANT,
  );
  // Of several results that went into one review, only the most common one is sent back.
  const isReturned = redo && !returning.has(redo) && (review ?? attempt).result === attempt.result;
  let until = redo ? judgedAt : settledAt;
  if (isReturned)
    until = redo.assignment[0] ? draft.when(redo.assignment[0].from) : judgedAt + LINGER_SECONDS;
  const holder = report.at(-1)?.recipients[0];
  const stay = { from: arrival - CLEARANCE_SECONDS, to: until + CLEARANCE_SECONDS };
  const isMoved = holder !== undefined || (until > arrival && !scene.keepsResults);
  const place = isMoved ? scene.inInbox(holder ?? attempt.agent, stay) : desk;
  const judged = { ...look, isRinged: isRejected };
  if (scene.keepsResults) {
    if (isMoved) addTile(scene, attempt.step, look, [desk], draft.when(attempt.to), judgedAt);
    const kept: TileLook = redo ? { state: 'redoing', text: look.text } : judged;
    addTile(scene, attempt.step, kept, [desk], isMoved ? judgedAt : until, Infinity);
  }
  sendTile(scene, look, report, desk, place);
  addTile(scene, attempt.step, look, [place], arrival, Math.min(judgedAt, until));
  addTile(scene, attempt.step, judged, [place], judgedAt, until);
  if (isReturned) {
    returning.set(redo, { look: judged, place });
    noteRejection(scene, job, redo, scene.keepsResults ? desk : place);
  }
  return redo ? undefined : place;
}

/** All attempts at one step. Returns when its result reaches the answer. */
function addStep(scene: Scene, step: number, jobs: readonly Job[]): number {
  const { draft, ends, castOf, tileSize } = scene;
  const { orchestrator, steps } = draft.replay;
  const settledAt = max(jobs, (job) => verdictTimeOf(draft, job)) ?? 0;
  let from: Point | undefined;
  for (const job of jobs) {
    const place = addResult(scene, job, jobs, addWork(scene, job, job === jobs[0]), settledAt);
    if (place && (!from || job.attempt.result === steps[step].result)) from = place;
  }
  const lastStop = orchestrator >= 0 ? castOf(orchestrator).exit(orchestrator) : ends.end;
  from ??= lastStop;
  return submitTile(
    draft,
    ends.answer,
    step,
    from.x < lastStop.x - tileSize ? curve(from, lastStop) : [from],
    settledAt,
  );
}

/** The note on the earliest mistake that was caught, or else on the earliest false alarm. */
function chooseRejection({ rejections }: Scene): Note[] {
  const notes = sort(rejections.values(), ({ from }) => from);
  const chosen = notes.find(({ tone }) => tone === 'wrong') ?? notes.at(0);
  return chosen ? [chosen] : [];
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
  const jobs = listJobs(draft, unused);
  const arrivals = new Map<number, number>();
  for (const [step, own] of sort(jobs, ([, [{ attempt }]]) => attempt.from))
    arrivals.set(step, addStep(scene, step, own));
  for (const step of replay.steps.keys())
    if (!jobs.has(step)) arrivals.set(step, submitTile(draft, ends.answer, step, [], when(replay.endedAt)));
  addDots(scene, unused);
  for (const { agent, step, from, to } of replay.aborted) {
    const span = { from: when(from), to: when(to) };
    addTile(
      scene,
      step,
      { state: 'working', text: stepText(replay, step) },
      [scene.atDesk(agent, span)],
      span.from,
      span.to,
    );
  }
  addWaitingTiles(draft, ends.task, scene.leavesAt);
  const placeOf = (agent: number): Point => tree.castOf(agent).centre(agent);
  addMismatchNote(draft, (agent) =>
    scene.keepsResults ? shift(tree.workers.exit(agent), scene.tileSize / 2 + 6) : placeOf(agent),
  );
  addFailureNotes(draft, ends, arrivals, placeOf);
  // The notes of a failed task are about its failure.
  if (replay.causes.length === 0) draft.notes.push(...chooseRejection(scene));
}
