/** Puts each note on the stage in clear space, with a leader line to the mark that it is about. */
import { least, range, sort } from 'd3';
import { clamp, contains, overlaps, type Point, type Rect } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { measureRoute, type Route } from './routes.ts';
import { type Draft, type Label, MIXED, type Note, since } from './script.ts';

const MAX_NOTES = 2;
const LINE_HEIGHT = 14;
const [LABEL_SIZE, NOTE_SIZE] = [12, 14];
/** A shorter leader would not be seen, and a longer one not be followed. */
const [MIN_LEADER, MAX_LEADER] = [6, 130];
/** A place costs the length of its leader in pixels, plus penalties. This one is for another mark within the gap. */
const [SIDE_GAP, CLOSENESS_COST] = [9, 40];
const SAMPLE_SPACING = 4;
/** The width of a text such as "12 others", which stands for a pile of different answers. */
const OTHERS_WIDTH = 60;
/** The penalties for a note that covers links, and for a leader that crosses a tray or the dots of a crowd. */
const [PLATE_COST, CROSSING_COST] = [70, 60];

type PlacedText = Omit<Label, 'from' | 'to'>;

export const fontOfLabel = ({ tone, size = LABEL_SIZE }: PlacedText) => ({ size, bold: tone !== 'soft' });

const noteSize = ({ isNarrow }: Draft): number => (isNarrow ? LABEL_SIZE : NOTE_SIZE);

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

const nearestPoint = ({ x, y, width, height }: Rect, at: Point): Point => ({
  x: clamp(at.x, x, x + width),
  y: clamp(at.y, y, y + height),
});

export const padRect = ({ x, y, width, height }: Rect, by: number): Rect => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});

/** Runs towards `at`, and stops where it enters `subject`. */
function routeLeader(box: Rect, at: Point, subject: Rect): { leader: Route; length: number } {
  const start = nearestPoint(padRect(box, 1), at);
  const [dx, dy] = [at.x - start.x, at.y - start.y];
  const edge = nearestPoint(subject, start);
  const share = Math.max(dx && (edge.x - start.x) / dx, dy && (edge.y - start.y) / dy);
  const leader = [start, { x: start.x + share * dx, y: start.y + share * dy }];
  return { leader, length: share * Math.hypot(dx, dy) };
}

interface Place {
  box: Rect;
  leader: Route;
  hasPlate: boolean;
  cost: number;
}

/** The nearest place from which a leader reaches the note's mark without crossing another. */
function findPlace(
  draft: Draft,
  { text, tone, from, at }: Note,
  room: Rect,
  reserved: readonly Rect[],
): Place | undefined {
  const { links, trays, discs } = draft.script;
  const { width } = boundsOfLabel({ text, tone, size: noteSize(draft), anchor: 'start', ...at });
  const obstacles = [...reserved, ...listObstacles(draft, from)];
  const around = obstacles.filter((one) => contains(one, at));
  const subject = least(around, (one) => one.width * one.height) ?? square(at, 2);
  const others = obstacles.filter((one) => !around.includes(one));
  const tray = trays.find((one) => contains(one, at));
  const crossable = [
    ...(tray ? [tray] : []),
    ...discs.filter(({ isDot }) => isDot).map((dot) => square(dot, 2 * dot.radius + 2)),
  ];
  const linkPoints = links.flatMap(({ route, to }) => (to > from ? samplePoints(route) : []));
  // The candidates lie on a grid around the mark, and are tried from the nearest.
  const boxes = range(-30, 31).flatMap((row) =>
    range(-10, 11).map((column) => ({
      x: clamp(at.x - width / 2 + column * (width / 20 + 5), room.x, room.x + room.width - width),
      y: clamp(at.y - LINE_HEIGHT / 2 + row * 3, room.y, room.y + room.height - LINE_HEIGHT),
      width,
      height: LINE_HEIGHT,
    })),
  );
  const options = boxes.map((box) => {
    const { leader, length } = routeLeader(box, at, subject);
    return { box, leader, length, cost: length + 0.08 * Math.abs(box.x + width / 2 - at.x) };
  });
  let best: Place | undefined;
  for (const { box, leader, length, cost: base } of sort(options, ({ cost }) => cost)) {
    if (best && base >= best.cost) break;
    if (length < MIN_LEADER || length > MAX_LEADER || obstacles.some((one) => overlaps(box, one))) continue;
    const cuts = samplePoints(leader).filter((point) => others.some((one) => contains(one, point)));
    if (cuts.some((point) => !crossable.some((one) => contains(one, point)))) continue;
    const padded = padRect(box, 2);
    const hasPlate = linkPoints.some((point) => contains(padded, point));
    const spaced = { ...box, x: box.x - SIDE_GAP, width: width + 2 * SIDE_GAP };
    const isClose = others.some((one) => overlaps(spaced, one));
    const cost =
      base +
      (hasPlate ? PLATE_COST : 0) +
      (cuts.length > 0 ? CROSSING_COST : 0) +
      (isClose ? CLOSENESS_COST : 0);
    if (best && cost >= best.cost) continue;
    // The note names its part, so its leader can stop at the tray instead of crossing other tiles.
    best = {
      box,
      leader: tray && cuts.length > 0 ? routeLeader(box, at, tray).leader : leader,
      hasPlate,
      cost,
    };
  }
  return best;
}

/** Turns the first notes into labels within `room` and outside `reserved`. One that finds no place is left out. */
export function placeNotes(draft: Draft, room: Rect, reserved: readonly Rect[]): void {
  for (const note of draft.notes.slice(0, MAX_NOTES)) {
    const marks = [note.at, note.orAt ?? []].flat();
    const place = least(
      marks.flatMap((at) => findPlace(draft, { ...note, at }, room, reserved) ?? []),
      ({ cost }) => cost,
    );
    if (!place) continue;
    const { box, leader, hasPlate } = place;
    draft.script.labels.push({
      text: note.text,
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
