/**
 * Places agents as a column of discs, a crowd of dots or a ring, and says what each is doing when. A `Draft` holds
 * the script, the list of timed marks, while it is being built (see script.ts). `when` converts a simulated time to
 * seconds of the animation. A `Cast` is a group of agents with their places. A pitch is the distance between the
 * centres of neighbours, and all lengths are in pixels.
 */
import { group, range, sort } from 'd3';
import type { ReplayAttempt } from '../../../../engine/contract/replay.ts';
import { RIGHT } from '../../../../engine/contract/work.ts';
import { formatNumber, formatQuantity } from '../../../common/format.ts';
import { clamp, type Point, type Rect } from '../../drawing/draw/surface.ts';
import { shift } from './routes.ts';
import { addLabel, type Disc, type DiscState, type Draft, isAnswer, since, skillLetter } from './script.ts';
import { MAX_TILE } from './trays.ts';

const MAX_DISCS = 12;
const MAX_DOTS = 64;
/** Closer together, the tiles beside the discs could not be read. */
const MIN_DISC_PITCH = 15;
/** Each voter also has lines to its pile, which would merge. */
const MIN_VOTER_PITCH = 20;
/** Where agents have specialties, the letters on the discs have to be read too. */
const MIN_SPECIALIST_PITCH = 24;
const MAX_DISC_PITCH = 58;
const MAX_VOTER_PITCH = 40;
const MAX_RADIUS = 16;
const MAX_DOT_PITCH = 34;
/** The radius of a dot, as a share of the distance between dots. */
const DOT_SHARE = 0.43;
const MIN_RADIUS = 6;
const MIN_RADIUS_FOR_LETTER = 6;
const MIN_RADIUS_FOR_NAME = 12;
/** Where discs show prices, the strong model's is in proportion to this one. */
const CHEAP_RADIUS = 8;
const MAX_STRONG_RADIUS = 34;
const CAPTION_HEIGHT = 15;

/** A group of agents placed on the stage. In a crowd they are small dots, without tiles of their own. */
export interface Cast {
  agents: readonly number[];
  isCrowd: boolean;
  bounds: Rect;
  tileSize: number;
  /** An agent without a dot of its own shares that of another. */
  centre(agent: number): Point;
  /** Where links reach an agent from the left, and leave it to the right. */
  entry(agent: number): Point;
  exit(agent: number): Point;
}

export interface CastOptions {
  /** They assign and review work instead of doing it. */
  decides?: boolean;
  /** Gives each disc a short name, such as W1. */
  prefix?: string;
  /** The attempts that colour the dots of a crowd. Default: all. */
  attempts?: readonly ReplayAttempt[];
  /** The height of each disc, where even spacing would not suit. */
  heightOf?(agent: number): number;
  maxRadius?: number;
}

export const fitsColumn = (count: number, height: number, pitch = MIN_DISC_PITCH): boolean =>
  count <= MAX_DISCS && height / count >= pitch;

/** Samples up to MAX_DOTS agents, in proportion to their last results. `places` maps every agent to its dot. */
function chooseShown(agents: readonly number[], attempts: readonly ReplayAttempt[]) {
  if (agents.length <= MAX_DOTS) return { shown: agents, places: new Map(agents.map((one, i) => [one, i])) };
  const results = new Map(attempts.map(({ agent, result }) => [agent, result]));
  // Those that are right come first, and those without a result last.
  const ordered = sort(
    agents,
    (agent) => results.get(agent) !== RIGHT,
    (agent) => !results.has(agent),
  );
  const agentsPerDot = agents.length / MAX_DOTS;
  return {
    shown: range(MAX_DOTS).map((i) => ordered[Math.floor((i + 0.5) * agentsPerDot)]),
    places: new Map(ordered.map((agent, i) => [agent, Math.floor(i / agentsPerDot)])),
  };
}

function stateAfter(result: number): DiscState {
  if (result === RIGHT) return 'right';
  return isAnswer(result) ? 'wrong' : 'waiting';
}

/** Adds a disc per agent with its phases: results (for dots only), then work, then crashes. Later ones override earlier ones. */
function addDiscs(
  draft: Draft,
  placed: readonly (Point & { agent: number; radius: number })[],
  { isDot, decides = false, prefix, attempts = draft.replay.attempts }: CastOptions & Pick<Disc, 'isDot'>,
): void {
  const { replay, when, script } = draft;
  const { readings, aborted, reviews, debates, specialties, crashes, dishonest } = replay;
  const work = group([...readings, ...attempts, ...aborted, ...reviews], ({ agent }) => agent);
  const results = group(attempts, ({ agent }) => agent);
  for (const { agent, x, y, radius } of placed) {
    const own = results.get(agent) ?? [];
    const phases: Disc['phases'] = (isDot ? own : []).map(({ to, result }) => ({
      ...since(when(to)),
      state: stateAfter(result),
    }));
    const ownDebates = !isDot && own.length > 0 ? debates : [];
    for (const { from, to } of [...(work.get(agent) ?? []), ...ownDebates])
      phases.push({ from: when(from), to: when(to), state: 'working' });
    for (const { at } of crashes.filter((crash) => crash.agent === agent)) {
      const resumed = work.get(agent)?.find(({ from }) => from > at);
      const from = at > replay.startedAt ? when(at) : -Infinity;
      phases.push({ from, to: resumed ? when(resumed.from) : Infinity, state: 'crashed' });
    }
    const specialty = decides ? -1 : (specialties?.[agent] ?? -1);
    const name = prefix && !isDot && radius >= MIN_RADIUS_FOR_NAME ? `${prefix}${agent}` : '';
    const text = specialty >= 0 && radius >= MIN_RADIUS_FOR_LETTER ? skillLetter(specialty) : name;
    const isDishonest = dishonest.includes(agent);
    script.discs.push({ agent, x, y, radius, text, decides, isDot, isDishonest, phases });
  }
}

/** The radius at which a disc's area shows its agent's price, as far as the rows have room. Undefined if discs show none. */
function radiusByPrice(draft: Draft, agent: number): number | undefined {
  const { models } = draft.replay;
  if (!models || !draft.showsPrices) return undefined;
  if (!models.strong.includes(agent)) return CHEAP_RADIUS;
  const priceRatio = models.cheapPrice > 0 ? models.strongPrice / models.cheapPrice : Infinity;
  const largest = Math.min(draft.isNarrow ? MAX_RADIUS : MAX_STRONG_RADIUS, draft.sharedHeight / 2 - 14);
  return clamp(CHEAP_RADIUS * Math.sqrt(priceRatio), MIN_RADIUS, largest);
}

function placeColumn(draft: Draft, agents: readonly number[], box: Rect, options: CastOptions): Cast {
  const pitch = Math.min(
    draft.replay.steps.length > 1 ? MAX_DISC_PITCH : MAX_VOTER_PITCH,
    box.height / agents.length,
  );
  const widest = draft.isNarrow || draft.replay.models ? MAX_TILE / 2 - 1 : MAX_RADIUS;
  const radius = clamp(pitch / 2 - 1.5, MIN_RADIUS, options.maxRadius ?? widest);
  const radiusLimit = agents.length === 1 ? Infinity : pitch / 2;
  const x = box.x + box.width / 2;
  const top = clamp(
    draft.axis - (pitch * agents.length) / 2,
    box.y,
    box.y + box.height - pitch * agents.length,
  );
  const placed = agents.map((agent, i) => ({
    agent,
    x,
    y: agents.length === 1 ? draft.axis : (options.heightOf?.(agent) ?? top + (i + 0.5) * pitch),
    radius: Math.min(radiusLimit, radiusByPrice(draft, agent) ?? radius),
  }));
  addDiscs(draft, placed, { ...options, isDot: draft.showsPrices });
  const discOf = (agent: number) => placed[Math.max(0, agents.indexOf(agent))];
  const [y, bottom] = [placed[0].y - placed[0].radius, placed[placed.length - 1].y + placed[0].radius];
  return {
    agents,
    isCrowd: false,
    bounds: { x: x - radius, y, width: 2 * radius, height: bottom - y },
    tileSize: Math.min(draft.isNarrow ? 19 : MAX_TILE, pitch - 1.5),
    centre: discOf,
    entry: (agent) => shift(discOf(agent), -discOf(agent).radius),
    exit: (agent) => shift(discOf(agent), discOf(agent).radius),
  };
}

/** Says how many agents a dot stands for. Returns the box that is left for the dots. */
function captionCrowd(draft: Draft, count: number, box: Rect): Rect {
  if (count <= MAX_DOTS) return box;
  const y = box.y + box.height - CAPTION_HEIGHT / 2;
  const each = `${count % MAX_DOTS ? '≈' : '='} ${formatNumber(count / MAX_DOTS, 2)}`;
  if (draft.isNarrow) addLabel(draft, `dot ${each}`, { x: box.x + box.width / 2, y });
  else addLabel(draft, `1 dot ${each} agents`, { x: box.x, y }, { anchor: 'start' });
  return { ...box, height: box.height - CAPTION_HEIGHT };
}

function placeCrowd(draft: Draft, agents: readonly number[], room: Rect, options: CastOptions): Cast {
  const { shown, places } = chooseShown(agents, options.attempts ?? draft.replay.attempts);
  const box = captionCrowd(draft, agents.length, room);
  // The price goes under the dots.
  const maxHeight = box.height - (draft.replay.models && agents.length <= MAX_DOTS ? 2 * CAPTION_HEIGHT : 0);
  const largest = Math.min(MAX_DOT_PITCH, (radiusByPrice(draft, shown[0]) ?? Infinity) / DOT_SHARE);
  const pitchFor = (columns: number): number =>
    Math.min(largest, box.width / columns, maxHeight / Math.ceil(shown.length / columns));
  // Of the grids whose dots are nearly the largest, one with the fewest gaps.
  const candidates = range(1, shown.length + 1);
  const leastPitch = 0.9 * Math.max(...candidates.map(pitchFor));
  const [columns] = sort(
    candidates,
    (one) => pitchFor(one) < leastPitch,
    (one) => Math.ceil(shown.length / one) * one,
    (one) => -pitchFor(one),
  );
  const pitch = pitchFor(columns);
  const [width, height] = [columns * pitch, Math.ceil(shown.length / columns) * pitch];
  const y = clamp(draft.axis - height / 2, box.y, box.y + box.height - height);
  const bounds = { x: box.x + (box.width - width) / 2, y, width, height };
  const placed = shown.map((agent, i) => ({
    agent,
    x: bounds.x + ((i % columns) + 0.5) * pitch,
    y: y + (Math.floor(i / columns) + 0.5) * pitch,
    radius: pitch * DOT_SHARE,
  }));
  addDiscs(draft, placed, { ...options, isDot: true });
  const centre = (agent: number): Point => placed[places.get(agent) ?? 0];
  return {
    agents,
    isCrowd: true,
    bounds,
    tileSize: Math.max(17, 0.75 * pitch),
    centre,
    entry: (agent) => ({ x: bounds.x - 2, y: centre(agent).y }),
    exit: (agent) => ({ x: bounds.x + width + 2, y: centre(agent).y }),
  };
}

/** A dot for each agent, in a row that runs to the right from `start`. Returns their centres. */
export function placeDotRow(
  draft: Draft,
  agents: readonly number[],
  start: Point,
  pitch: number,
): Map<number, Point> {
  const placed = agents.map((agent, i) => ({
    agent,
    radius: pitch * DOT_SHARE,
    ...shift(start, (i + 0.5) * pitch),
  }));
  addDiscs(draft, placed, { isDot: true });
  return new Map(placed.map((dot) => [dot.agent, dot]));
}

/** The whole height of the stage, around `x`. */
export const columnBox = ({ area }: Draft, x: number, width: number): Rect => ({
  x: x - width / 2,
  y: area.y,
  width,
  height: area.height,
});

function minColumnPitch({ replay: { models, specialties } }: Draft): number {
  if (specialties) return MIN_SPECIALIST_PITCH;
  return models ? MIN_VOTER_PITCH : MIN_DISC_PITCH;
}

/** Discs if they fit into the box, and otherwise dots. */
export function placeAgents(
  draft: Draft,
  agents: readonly number[],
  box: Rect,
  options: CastOptions = {},
): Cast {
  const pitch = minColumnPitch(draft);
  const place =
    agents.length === 1 || fitsColumn(agents.length, box.height, pitch) ? placeColumn : placeCrowd;
  return place(draft, agents, box, options);
}

/**
 * Clockwise from the top of a ring: the angle of the i-th of `count` evenly spaced heights, left and right
 * in turn.
 */
function alternatingAngle(i: number, count: number): number {
  const angle = Math.acos(1 - (2 * i) / (count - 1));
  return i % 2 === 0 ? -angle : angle;
}

/** Peers on a ring. Discs alternate between its sides, so that each has a height of its own for its results. */
export function placeRing(draft: Draft, agents: readonly number[], room: Rect): Cast {
  const isCrowd = !fitsColumn(agents.length, room.height);
  const { shown, places } = chooseShown(agents, draft.replay.attempts);
  const box = captionCrowd(draft, agents.length, room);
  const count = shown.length;
  const pitch = Math.min(MAX_DISC_PITCH, box.height / count);
  const shorterSide = Math.min(box.height, box.width);
  const radius = isCrowd
    ? clamp((1.3 * shorterSide) / count, 2.2, 7)
    : clamp(pitch * 0.6, 7, draft.isNarrow ? 11 : 14);
  const halfHeight = isCrowd
    ? box.height / 2 - radius
    : Math.min((pitch * count) / 2, box.height / 2) - Math.max(radius, 10);
  const halfWidth = Math.min(box.width / 2 - radius, Math.max(halfHeight, 30));
  const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  const placed = shown.map((agent, i) => {
    const angle = isCrowd ? (2 * Math.PI * i) / count : alternatingAngle(i, count);
    return { agent, radius, ...shift(middle, halfWidth * Math.sin(angle), -halfHeight * Math.cos(angle)) };
  });
  addDiscs(draft, placed, { isDot: isCrowd });
  const centre = (agent: number): Point => placed[places.get(agent) ?? 0];
  const [left, width] = [middle.x - halfWidth - radius, 2 * (halfWidth + radius)];
  return {
    agents,
    isCrowd,
    bounds: { x: left, y: middle.y - halfHeight - radius, width, height: 2 * (halfHeight + radius) },
    tileSize: isCrowd ? 17 : Math.min(MAX_TILE, (2 * halfHeight) / (count - 1) - 1.5),
    centre,
    entry: () => ({ x: left, y: middle.y }),
    exit: (agent) => (isCrowd ? { x: left + width, y: middle.y } : shift(centre(agent), radius)),
  };
}

/** Names the model and price of agents that all have the same: under them, or else above the task. */
export function labelModel(draft: Draft, cast: Cast): void {
  const { agents, bounds, isCrowd, tileSize } = cast;
  const { models } = draft.replay;
  const tilesEnd = isCrowd ? 0 : cast.centre(agents[agents.length - 1]).y + tileSize / 2;
  const y = Math.max(bounds.y + bounds.height, tilesEnd) + 12;
  if (!models || agents.length > MAX_DOTS) return;
  const strongCount = agents.filter((agent) => models.strong.includes(agent)).length;
  if (strongCount > 0 && strongCount < agents.length) return;
  const price = formatQuantity(strongCount > 0 ? models.strongPrice : models.cheapPrice, '¢');
  const model = strongCount > 0 ? 'strong, ' : '';
  const at = { x: bounds.x + bounds.width / 2, y: agents.length === 1 ? y : y - 2 };
  const { area } = draft;
  if (y + 6 <= area.y + area.height)
    addLabel(draft, `${model}${price}${agents.length > 1 ? ' each' : ''}`, at);
  else if (
    !isCrowd &&
    !draft.showsPrices &&
    !draft.isNarrow &&
    draft.script.trays[0].y - area.y > CAPTION_HEIGHT
  )
    addLabel(draft, `${price} a call`, shift(area, 0, CAPTION_HEIGHT / 2), { anchor: 'start' });
}
