/**
 * Puts each note on the stage in clear space, with a leader line to the mark that it is about. It tries a grid of
 * places around the mark and takes the cheapest. A place costs the length of its leader in pixels, plus penalties.
 * A `Draft` holds the script, the list of timed marks, while it is being built (see script.ts).
 */
import { least, range, sort } from 'd3';
import {
  clamp,
  contains,
  nearestIn,
  overlaps,
  padRect,
  type Point,
  type Rect,
} from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { measureRoute, type Route } from './routes.ts';
import { type Draft, type Label, MIXED, type Note, since } from './script.ts';

const MAX_NOTES = 2;
/** In a lower scene, a note on a plate would hide much of the team. It gets one small note, in clear space only. */
const MIN_TALL_SCENE = 100;
const LINE_HEIGHT = 14;
const [LABEL_SIZE, NOTE_SIZE] = [13, 14];
/** A shorter leader would not be seen, and a longer one not be followed. */
const [MIN_LEADER, MAX_LEADER] = [6, 130];
/** The cost of each pixel by which a note's centre is to the left or right of its mark. */
const OFF_CENTRE_COST = 0.08;
/** The penalty for a note that covers links, and so needs a plate: an opaque background. */
const PLATE_COST = 70;
/** A plate is larger than its text, which therefore keeps this far from other marks. */
const PLATE_GAP = 4;
/** The penalty for a leader that crosses a tray or the dots of a crowd. */
const CROSSING_COST = 60;
/** The penalty for a note that has another mark within `SIDE_GAP` pixels to its left or right. */
const CLOSENESS_COST = 40;
const SIDE_GAP = 9;
/** The penalty for a note that is within `CLEARANCE` pixels of any mark or link, and so seems to touch it. */
const TOUCHING_COST = 65;
const CLEARANCE = 6;
/** Lines are tested for collisions at points this many pixels apart. */
const SAMPLE_SPACING = 4;
/** The width of a text such as "12 others", which stands for a pile of different answers. */
const OTHERS_WIDTH = 60;

type PlacedText = Omit<Label, 'from' | 'to'>;

export const fontOfLabel = ({ tone, size = LABEL_SIZE }: PlacedText) => ({ size, bold: tone !== 'soft' });

const isLow = ({ area }: Draft): boolean => area.height < MIN_TALL_SCENE;

const noteSize = (draft: Draft): number => (draft.isNarrow || isLow(draft) ? LABEL_SIZE : NOTE_SIZE);

export function boundsOfLabel(label: PlacedText): Rect {
  const { text, x, y, anchor } = label;
  const width = textWidth(text, fontOfLabel(label));
  const left = x - width * { start: 0, middle: 0.5, end: 1 }[anchor];
  return { x: left, y: y - LINE_HEIGHT / 2, width, height: LINE_HEIGHT };
}

const square = ({ x, y }: Point, size: number): Rect => ({
  x: x - size / 2,
  y: y - size / 2,
  width: size,
  height: size,
});

/** The boxes of everything that a note which appears at the time `from` must not cover. */
function listObstacles({ script }: Draft, from: number): Rect[] {
  const resting = script.tiles.filter(({ route, to }) => route.length === 1 && to > from);
  return [
    ...script.trays,
    ...script.pills,
    ...script.discs.map((disc) => square(disc, 2 * disc.radius + 2)),
    ...resting.map(({ route: [at], size }) => square(at, size + 2)),
    ...script.bars.map(({ x, y, look, lengthPerTile, arrivals }) => ({
      x,
      y: y - 8,
      width: look.text === MIXED ? OTHERS_WIDTH : lengthPerTile * arrivals.length + 34,
      height: 16,
    })),
    ...script.labels.map((label) => padRect(boundsOfLabel(label), 2)),
    ...script.labels.flatMap(({ leader }) => (leader ? samplePoints(leader).map((at) => square(at, 4)) : [])),
  ];
}

export function samplePoints(route: Route): Point[] {
  const { length, pointAt } = measureRoute(route);
  const count = Math.max(1, Math.ceil(length / SAMPLE_SPACING));
  return range(count + 1).map((i) => pointAt(i / count));
}

/** Runs towards `at`, and stops where it enters `subject`. */
function routeLeader(box: Rect, at: Point, subject: Rect): { leader: Route; length: number } {
  const start = nearestIn(padRect(box, 1), at);
  const [dx, dy] = [at.x - start.x, at.y - start.y];
  const edge = nearestIn(subject, start);
  // The share of the way at which the line is within `subject` on both axes. An axis without movement gives 0.
  const share = Math.max(dx && (edge.x - start.x) / dx, dy && (edge.y - start.y) / dy);
  const leader = [start, { x: start.x + share * dx, y: start.y + share * dy }];
  return { leader, length: share * Math.hypot(dx, dy) };
}

/** What lies around the point that a note is about. */
interface Surroundings {
  at: Point;
  /** The smallest obstacle that contains the point, which is the note's own mark. */
  subject: Rect;
  /** The tray that contains the point, if any. */
  tray?: Rect;
  obstacles: Rect[];
  /** The obstacles that do not contain the point. */
  otherMarks: Rect[];
  /** The areas in which a leader may cross other marks, at a penalty. */
  crossable: Rect[];
  linkPoints: Point[];
}

function survey(draft: Draft, { at, from }: Note): Surroundings {
  const { links, trays, discs } = draft.script;
  const obstacles = listObstacles(draft, from);
  const enclosing = obstacles.filter((one) => contains(one, at));
  const tray = trays.find((one) => contains(one, at));
  const crowdDots = discs.filter(({ isDot }) => isDot).map((dot) => square(dot, 2 * dot.radius + 2));
  return {
    at,
    subject: least(enclosing, (one) => one.width * one.height) ?? square(at, 2),
    tray,
    obstacles,
    otherMarks: obstacles.filter((one) => !enclosing.includes(one)),
    crossable: tray ? [tray, ...crowdDots] : crowdDots,
    linkPoints: links.flatMap(({ route, to }) => (to > from ? samplePoints(route) : [])),
  };
}

/** A possible place for a note. Its cost does not include the penalties. */
interface Candidate {
  box: Rect;
  leader: Route;
  leaderLength: number;
  cost: number;
}

/** Boxes for a text of some width, on a grid of 61 rows and 21 columns around the mark. The cheapest come first. */
function listCandidates({ at, subject }: Surroundings, width: number, room: Rect): Candidate[] {
  const rowStep = 3;
  const columnStep = width / 20 + 5;
  const boxes = range(-30, 31).flatMap((row) =>
    range(-10, 11).map((column) => ({
      x: clamp(at.x - width / 2 + column * columnStep, room.x, room.x + room.width - width),
      y: clamp(at.y - LINE_HEIGHT / 2 + row * rowStep, room.y, room.y + room.height - LINE_HEIGHT),
      width,
      height: LINE_HEIGHT,
    })),
  );
  const candidates = boxes.map((box) => {
    const { leader, length } = routeLeader(box, at, subject);
    const offCentre = Math.abs(box.x + width / 2 - at.x);
    return { box, leader, leaderLength: length, cost: length + OFF_CENTRE_COST * offCentre };
  });
  return sort(candidates, ({ cost }) => cost);
}

interface Place {
  box: Rect;
  leader: Route;
  hasPlate: boolean;
  cost: number;
}

/** Adds the penalties to a candidate's cost. Returns undefined if the note cannot stand there. */
function assessCandidate(candidate: Candidate, surroundings: Surroundings): Place | undefined {
  const { box, leaderLength } = candidate;
  const { at, tray, obstacles, otherMarks, crossable, linkPoints } = surroundings;
  if (leaderLength < MIN_LEADER || leaderLength > MAX_LEADER) return undefined;
  if (obstacles.some((one) => overlaps(box, one))) return undefined;
  const crossings = samplePoints(candidate.leader).filter((point) =>
    otherMarks.some((one) => contains(one, point)),
  );
  if (crossings.some((point) => !crossable.some((one) => contains(one, point)))) return undefined;

  const padded = padRect(box, 2);
  const hasPlate = linkPoints.some((point) => contains(padded, point));
  if (hasPlate && obstacles.some((one) => overlaps(padRect(box, PLATE_GAP), one))) return undefined;
  const widened = { ...box, x: box.x - SIDE_GAP, width: box.width + 2 * SIDE_GAP };
  let { cost } = candidate;
  if (hasPlate) cost += PLATE_COST;
  const surround = padRect(box, CLEARANCE);
  if (
    obstacles.some((one) => overlaps(surround, one)) ||
    linkPoints.some((point) => contains(surround, point))
  )
    cost += TOUCHING_COST;
  if (crossings.length > 0) cost += CROSSING_COST;
  if (otherMarks.some((one) => overlaps(widened, one))) cost += CLOSENESS_COST;
  // The note names its part, so its leader can stop at the tray instead of crossing other tiles.
  const leader = tray && crossings.length > 0 ? routeLeader(box, at, tray).leader : candidate.leader;
  return { box, leader, hasPlate, cost };
}

/** The cheapest place for a note, or undefined if there is none. */
function findPlace(draft: Draft, note: Note): Place | undefined {
  const { text, tone, at } = note;
  const { width } = boundsOfLabel({ text, tone, size: noteSize(draft), anchor: 'start', ...at });
  const surroundings = survey(draft, note);
  let best: Place | undefined;
  for (const candidate of listCandidates(surroundings, width, draft.area)) {
    // Penalties only add to a cost, so no later candidate can win.
    if (best && candidate.cost >= best.cost) break;
    const place = assessCandidate(candidate, surroundings);
    if (!place || (place.hasPlate && isLow(draft))) continue;
    if (!best || place.cost < best.cost) best = place;
  }
  return best;
}

/** Turns the first notes into labels. One that finds no place is left out. */
export function placeNotes(draft: Draft): void {
  for (const note of draft.notes.slice(0, MAX_NOTES)) {
    const marks = note.orAt ? [note.at, note.orAt] : [note.at];
    const findBest = (text: string): (Place & { text: string }) | undefined => {
      const places = marks.flatMap((at) => findPlace(draft, { ...note, text, at }) ?? []);
      const best = least(places, ({ cost }) => cost);
      return best && { ...best, text };
    };
    const isFull = isLow(draft) && draft.script.labels.some(({ leader }) => leader);
    const place = !isFull && (findBest(note.text) ?? (note.shortText && findBest(note.shortText)));
    if (!place) draft.script.omitted.push(note.text);
    if (!place) continue;
    const { text, box, leader, hasPlate } = place;
    draft.script.labels.push({
      text,
      tone: note.tone,
      size: noteSize(draft),
      x: box.x + box.width / 2,
      y: box.y + LINE_HEIGHT / 2,
      anchor: 'middle',
      leader,
      hasPlate,
      ...since(note.from),
    });
  }
}
