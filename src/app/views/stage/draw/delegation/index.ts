/** Workers do the steps and report to an orchestrator, perhaps through managers. Without one, each works alone. */
import { max, range, sort } from 'd3';
import type { ReplayMessage } from '../../../../../engine/contract/replay.ts';
import { RIGHT } from '../../../../../engine/contract/work.ts';
import type { Point } from '../../../drawing/draw/surface.ts';
import { addFailureNotes, addMismatchNote, namePart } from '../notes.ts';
import { curve, measureRoute, type Route, shift } from '../routes.ts';
import { addLink, type Draft, resultLook, type Span, stepText, type TileLook } from '../script.ts';
import { INSTANT } from '../timing.ts';
import { addTrays, addWaitingTiles, submitTile } from '../trays.ts';
import { type Job, listJobs } from './jobs.ts';
import { addTree } from './tree.ts';

const FETCH_SECONDS = 0.4;
/** A result that its own author redoes at once stays in view for this long. */
const LINGER_SECONDS = 0.9;
const MAX_PLACES = 5;

/** Gives each resting tile the first of some places that no other one has at that time. */
function createPlaces(size: number): (candidates: readonly Point[], span: Span) => Point {
  const taken: (Point & Span)[] = [];
  return (candidates, span) => {
    const busy = taken.filter(({ from, to }) => from < span.to && span.from < to);
    const isFree = (at: Point) =>
      !busy.some(({ x, y }) => Math.abs(x - at.x) < size && Math.abs(y - at.y) < size);
    const place = candidates.find(isFree) ?? candidates[0];
    taken.push({ x: place.x, y: place.y, ...span });
    return place;
  };
}

export function stageDelegation(draft: Draft): void {
  const { replay, script, when } = draft;
  const ends = addTrays(draft);
  const { workers, castOf, between } = addTree(draft, ends);
  const size = Math.max(workers.tileSize, 15);
  const reserve = createPlaces(size - 2);
  const unused = new Set(replay.messages);
  const jobs = listJobs(draft, unused);
  const leavesAt = new Map<number, number>();
  const arrivals = new Map<number, number>();
  const rejections: Draft['notes'] = [];

  const row = (first: Point, dx: number): Point[] => range(MAX_PLACES).map((i) => shift(first, i * dx));
  const deskOf = (agent: number): Point[] => row(shift(workers.exit(agent), size / 2 + 4), size + 2);
  const inboxOf = (agent: number): Point[] => {
    const cast = castOf(agent);
    if (cast === workers) return deskOf(agent).slice(1);
    const { x, y } = cast.centre(agent);
    const above = Math.max(draft.area.y + size / 2, y - (x - cast.entry(agent).x) - size / 2 - 5);
    return [0, -1, 1, -2, 2, -3].map((i) => ({ x: x + i * (size + 4), y: above }));
  };
  const addDots = (hops: Iterable<ReplayMessage>): void => {
    for (const { sender, recipients, from, to } of hops)
      for (const recipient of recipients) {
        const route = between(sender, recipient);
        if (castOf(sender) === castOf(recipient) && !workers.isCrowd) addLink(draft, 'solid', route);
        script.dots.push({ route, from: when(from), to: when(to) });
      }
  };

  for (const [step, own] of sort(jobs, ([, [{ attempt }]]) => attempt.from)) {
    const addTile = (look: TileLook, route: Route, from: number, to: number, isSent = false): void => {
      if (to > from) script.tiles.push({ look, route, from, to, size, step, isSent });
    };
    /** Carries a tile along the hops of a message, from one place of rest to another. */
    const send = (look: TileLook, hops: readonly ReplayMessage[], from: Point, to: Point): void => {
      for (const [i, hop] of hops.entries()) {
        const [left, right] = [Math.min(from.x, to.x), Math.max(from.x, to.x)];
        const way = between(hop.sender, hop.recipients[0]).filter(({ x }) => x > left && x < right);
        const route = [...(i === 0 ? [from] : []), ...way, ...(i === hops.length - 1 ? [to] : [])];
        addTile(look, route.length > 0 ? route : [to], when(hop.from), when(hop.to), true);
      }
    };
    const arrivalOf = ({ attempt, report }: Job): number => when(report.at(-1)?.to ?? attempt.to);
    const settledAt = max(own, (job) => Math.max(arrivalOf(job), job.review ? when(job.review.to) : 0)) ?? 0;
    /** Rejected tiles that wait for the assignment of their redo. */
    const returning = new Map<Job, { look: TileLook; place: Point }>();
    let submittedFrom: Point | undefined;
    for (const job of own) {
      const { attempt, assignment, report, review } = job;
      const [start, end] = [when(attempt.from), when(attempt.to)];
      const assignedAt = assignment.length > 0 ? when(assignment[assignment.length - 1].to) : start;
      const desk = reserve(deskOf(attempt.agent), { from: Math.min(assignedAt, start), to: end });
      const working: TileLook = {
        state: job === own[0] ? 'working' : 'redoing',
        text: stepText(replay, step),
      };
      const returned = returning.get(job);
      if (returned) send(returned.look, assignment, returned.place, desk);
      else addDots(assignment);
      const leaves = Math.min(Math.max(start, assignedAt), end);
      const isFetched = !returned && (job === own[0] || assignment.length > 0);
      const fetched = isFetched
        ? Math.min(leaves + FETCH_SECONDS, (leaves + end) / 2)
        : returned
          ? assignedAt
          : leaves;
      if (isFetched)
        addTile(
          working,
          [ends.task.cells[step], ...curve(ends.start, workers.entry(attempt.agent)), desk],
          leaves,
          fetched,
        );
      leavesAt.set(step, Math.min(leaves, leavesAt.get(step) ?? Infinity));
      addTile(working, [desk], fetched, end);

      const look = resultLook(draft, step, attempt.result);
      const arrival = arrivalOf(job);
      const judgedAt = review ? when(review.to) : arrival;
      const isRejected = review?.isRejected ?? attempt.hasPassedTests === false;
      const redo = isRejected
        ? own.find((one) => when(one.attempt.from) >= judgedAt - INSTANT && one !== job)
        : undefined;
      // Of several results that went into one review, only the most common one is sent back.
      const isReturned =
        redo !== undefined && !returning.has(redo) && (review?.result ?? attempt.result) === attempt.result;
      const returnsAt = redo?.assignment[0] ? when(redo.assignment[0].from) : judgedAt + LINGER_SECONDS;
      const until = isReturned ? returnsAt : redo ? judgedAt : settledAt;
      const holder = report.at(-1)?.recipients[0];
      const isKept = holder !== undefined || until > arrival;
      const place = isKept
        ? reserve(inboxOf(holder ?? attempt.agent), { from: arrival - 0.2, to: until + 0.2 })
        : desk;
      send(look, report, desk, place);
      addTile(look, [place], arrival, Math.min(judgedAt, until));
      addTile({ ...look, isRinged: isRejected }, [place], judgedAt, until);
      if (!redo && (!submittedFrom || attempt.result === replay.steps[step].result)) submittedFrom = place;
      if (!isReturned) continue;
      returning.set(redo, { look: { ...look, isRinged: true }, place });
      const way = redo.assignment.at(-1);
      const fate = way ? 'sent back' : 'redone';
      rejections.push({
        text: `${namePart(draft, step)}${attempt.result === RIGHT ? 'right, but' : 'wrong:'} ${fate}`,
        tone: attempt.result === RIGHT ? 'right' : 'wrong',
        from: judgedAt,
        at: way ? measureRoute(between(way.recipients[0], way.sender)).pointAt(0.45) : place,
      });
    }
    const from = submittedFrom ?? deskOf(own[0].attempt.agent)[0];
    const lastStop =
      replay.orchestrator >= 0 ? castOf(replay.orchestrator).exit(replay.orchestrator) : ends.end;
    const way = from.x < lastStop.x - size ? curve(from, lastStop) : [from];
    arrivals.set(step, submitTile(draft, ends.answer, step, way, settledAt));
  }

  addDots(unused);
  for (const { agent, step, from, to } of replay.aborted) {
    const span = { from: when(from), to: when(to) };
    const look: TileLook = { state: 'working', text: stepText(replay, step) };
    script.tiles.push({ look, route: [reserve(deskOf(agent), span)], size, step, ...span });
  }
  for (const step of replay.steps.keys())
    if (!jobs.has(step)) arrivals.set(step, submitTile(draft, ends.answer, step, [], when(replay.endedAt)));
  addWaitingTiles(draft, ends.task, leavesAt);
  const placeOf = (agent: number): Point => castOf(agent).centre(agent);
  addMismatchNote(draft, placeOf);
  addFailureNotes(draft, ends, arrivals, placeOf);
  draft.notes.push(
    ...sort(
      rejections,
      ({ tone }) => tone !== 'wrong',
      ({ from }) => from,
    ),
  );
}
