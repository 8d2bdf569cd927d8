/** The few words that say what went wrong, and where they go. */
import { least, range } from 'd3';
import type { CauseKind } from '../../../../engine/contract/causes.ts';
import { PROPAGATED } from '../../../../engine/contract/results.ts';
import { RIGHT } from '../../../../engine/contract/work.ts';
import { clamp, contains, overlaps, type Point, type Rect } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { measureRoute, type Route } from './routes.ts';
import { type Draft, type Label, type Note, since, skillLetter, stepText, type Tray } from './script.ts';
import { type Ends, planningEnd } from './trays.ts';

const MAX_NOTES = 2;
const LINE_HEIGHT = 14;
const [LABEL_SIZE, NOTE_SIZE] = [12, 14];
/** A note that is further than this from its mark gets a line to it, if that crosses no other mark. */
const NEAR = 20;

/** What an agent did, where that was more than a plain error. */
const ORIGINS: Partial<Record<CauseKind, string>> = {
  lie: 'lied',
  stateLost: 'input lost at the handoff',
  misreadInput: 'misread its input',
  missingFact: 'was not told a fact',
};

const LIMITS: Partial<Record<CauseKind, string>> = {
  deadline: 'out of time',
  budget: 'out of tokens',
  crash: 'left undone by a crash',
  late: 'right, but late',
};

/** How a wrong result got into the answer, by the first of these that its chain of causes has. */
const FATES: readonly [CauseKind, string][] = [
  ['spoiled', 'spoils the right one'],
  ['outvoted', 'outvotes the right one'],
  ['reviewMissed', 'the check missed it'],
  ['testsMissed', 'the tests missed it'],
  ['reviewRejected', 'caught, not repaired'],
  ['testsRejected', 'caught, not repaired'],
];

const UNCHECKED = 'nobody checks';

/** The start of a note about a step, with its space. A task of one step needs none. */
export const namePart = ({ replay }: Draft, step: number): string =>
  replay.steps.length === 1 ? '' : `part ${stepText(replay, step)} `;

function describeFate({ replay }: Draft, step: number): string {
  const fate = FATES.find(([kind]) =>
    replay.causes.some((cause) => cause.kind === kind && cause.step === step),
  );
  if (fate) return fate[1];
  if (replay.reviews.some((review) => review.step === step)) return 'redo not checked';
  const hasRivals = replay.attempts.filter((attempt) => attempt.step === step).length > 1;
  return hasRivals ? 'nobody had it right' : UNCHECKED;
}

export function addCrashNote({ replay, when, notes }: Draft, placeOf: (agent: number) => Point): void {
  const crash = replay.crashes.findLast(({ at }) => at > replay.startedAt) ?? replay.crashes.at(0);
  if (crash) notes.push({ text: 'crashed', tone: 'ink', from: when(crash.at), at: placeOf(crash.agent) });
}

/** Notes on a failed task's first cause, then on a crash, then on what the error spoiled. `arrivals` has when each step reaches the answer. */
export function addFailureNotes(
  draft: Draft,
  { task, answer }: Pick<Ends, 'task' | 'answer'>,
  arrivals: ReadonlyMap<number, number>,
  placeOf: (agent: number) => Point,
): void {
  const { replay, when, notes } = draft;
  const root = replay.causes.at(0);
  const add = (text: string, from: number, at: Point): void =>
    void notes.push({ text, tone: 'wrong', from, at });
  if (root) {
    const { kind, step, agent } = root;
    const [origin, limit] = [ORIGINS[kind], LIMITS[kind]];
    if (kind === 'overlooked')
      add(`nobody noticed part ${stepText(replay, step)}`, planningEnd(draft), task.cells[step]);
    else if (limit) add(limit, when(replay.endedAt), answer.cells[step]);
    else {
      if (origin) add(`${namePart(draft, step).replace(/ $/, ': ')}${origin}`, when(root.to), placeOf(agent));
      const from = arrivals.get(step) ?? when(replay.endedAt);
      const fate = describeFate(draft, step);
      if (!origin || fate !== UNCHECKED)
        add(`${namePart(draft, step)}wrong: ${fate}`, from, answer.cells[step]);
    }
  }
  addCrashNote(draft, placeOf);
  addSpreadNote(draft, answer, arrivals);
}

/** Names the parts that are wrong only because they use a wrong one. */
function addSpreadNote({ replay, notes }: Draft, answer: Tray, arrivals: ReadonlyMap<number, number>): void {
  const spoiled = [...replay.steps.keys()].filter((step) => replay.steps[step].code === PROPAGATED);
  const last = spoiled.at(-1);
  if (last === undefined) return;
  const subject =
    spoiled.length > 1 ? `${spoiled.length} later parts build` : `part ${stepText(replay, last)} builds`;
  notes.push({
    text: `${subject} on an error`,
    tone: 'wrong',
    from: arrivals.get(last) ?? 0,
    at: answer.cells[last],
  });
}

/** Notes one step that went to a specialist in something else, by preference one that failed. */
export function addMismatchNote({ replay, when, notes }: Draft, placeOf: (agent: number) => Point): void {
  const { attempts, specialties, steps } = replay;
  const mismatches = attempts.filter(({ agent, step }) => {
    const specialty = specialties?.[agent] ?? -1;
    return specialty >= 0 && specialty !== steps[step].skill;
  });
  const shown = mismatches.find(({ result }) => result !== RIGHT) ?? mismatches.at(0);
  if (!shown || !specialties) return;
  const text = `expert in ${skillLetter(specialties[shown.agent])} gets part ${skillLetter(steps[shown.step].skill)}`;
  notes.push({ text, tone: 'ink', from: when(shown.from), at: placeOf(shown.agent) });
}

type PlacedText = Omit<Label, 'from' | 'to'>;

export const fontOfLabel = ({ tone, size = LABEL_SIZE }: PlacedText) => ({ size, bold: tone !== 'soft' });

const noteSize = ({ isNarrow }: Draft): number => (isNarrow ? LABEL_SIZE : NOTE_SIZE);

export function boundsOfLabel(label: PlacedText): Rect {
  const { text, x, y, anchor } = label;
  const width = textWidth(text, fontOfLabel(label));
  const left = anchor === 'middle' ? x - width / 2 : anchor === 'end' ? x - width : x;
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
    ...resting.map(({ route: [at], size }) => square(at, size + 6)),
    ...script.bars.map(({ x, y, lengthPerTile, arrivals }) => ({
      x,
      y: y - 8,
      width: lengthPerTile * arrivals.length + 34,
      height: 16,
    })),
    ...script.labels.map(boundsOfLabel),
  ];
}

/** A straight link has only its ends, which a note across it would not touch. */
function samplePoints(route: Route): Route {
  return route.length > 2 ? route : range(0, 1, 0.05).map(measureRoute(route).pointAt);
}

/** Whether a line from a note to its mark would cross another mark. */
function isLeaderCut(place: Rect, at: Point, obstacles: readonly Rect[]): boolean {
  const points = [0.1, 0.3, 0.5, 0.7].map(measureRoute([nearestPoint(place, at), at]).pointAt);
  return obstacles.some((other) => !contains(other, at) && points.some((point) => contains(other, point)));
}

/** The free place that is nearest to the note's mark and crosses the fewest links and other marks. */
function findPlace(
  draft: Draft,
  { text, tone, from, at }: Note,
  room: Rect,
  reserved: readonly Rect[],
): Rect | undefined {
  const { width } = boundsOfLabel({ text, tone, size: noteSize(draft), anchor: 'start', ...at });
  const obstacles = [...reserved, ...listObstacles(draft, from)];
  const linkPoints = draft.script.links.flatMap(({ route, to }) => (to > from ? samplePoints(route) : []));
  const candidates = range(-16, 17).flatMap((row) =>
    range(-8, 9).map((column) => ({
      x: clamp(at.x - width / 2 + column * (width / 12 + 4), room.x, room.x + room.width - width),
      y: clamp(at.y - LINE_HEIGHT / 2 + row * 5, room.y, room.y + room.height - LINE_HEIGHT),
      width,
      height: LINE_HEIGHT,
    })),
  );
  const cost = (place: Rect): number => {
    const crossed = linkPoints.filter((point) => overlaps(place, square(point, 2))).length;
    const offCentre = Math.abs(place.x + width / 2 - at.x);
    const isCut = isLeaderCut(place, at, obstacles);
    return distanceTo(place, at) + 0.08 * offCentre + 2 * Math.min(crossed, 8) + (isCut ? 40 : 0);
  };
  return least(
    candidates.filter((place) => !obstacles.some((obstacle) => overlaps(place, obstacle))),
    cost,
  );
}

export const nearestPoint = ({ x, y, width, height }: Rect, at: Point): Point => ({
  x: clamp(at.x, x, x + width),
  y: clamp(at.y, y, y + height),
});

function distanceTo(place: Rect, at: Point): number {
  const { x, y } = nearestPoint(place, at);
  return Math.hypot(at.x - x, at.y - y);
}

/** Turns the first notes into labels within `room` and outside `reserved`. One that finds no place is left out. */
export function placeNotes(draft: Draft, room: Rect, reserved: readonly Rect[]): void {
  for (const note of draft.notes.slice(0, MAX_NOTES)) {
    const place = findPlace(draft, note, room, reserved);
    if (!place) continue;
    const { text, tone, from, at } = note;
    const [x, y] = [place.x + place.width / 2, place.y + LINE_HEIGHT / 2];
    const hasLeader = distanceTo(place, at) > NEAR && !isLeaderCut(place, at, listObstacles(draft, from));
    const pointsTo = hasLeader ? at : undefined;
    draft.script.labels.push({
      text,
      tone,
      size: noteSize(draft),
      x,
      y,
      anchor: 'middle',
      pointsTo,
      ...since(from),
    });
  }
}
