/**
 * Places what moves: a disc for each agent, and a square for each task without one. A mark sinks through its band as
 * its pass goes on. A move takes no simulated time, so it is drawn during the start of what follows.
 */
import type {
  ProcessAgent,
  ProcessMove,
  ProcessOrigin,
  ProcessPass,
  ProcessTaskMove,
} from '../../../../../engine/contract/processPicture.ts';
import { clamp, type Point } from '../../../drawing/draw/surface.ts';
import type { PanelContext } from '../panel.ts';
import type { Glass } from './glass.ts';
import { type Bowl, hasHandOff, pileUp, WALL } from './layout.ts';
import { along } from './lines.ts';

export type Look = 'working' | 'waiting' | 'idle' | 'back' | 'done' | 'down';

export interface Mark extends Point {
  look: Look;
  /** How far the ring of a conflict has spread, from 0 to 1. */
  ring?: number;
}

/** In seconds of playback. */
const TRIP_SECONDS = { onward: 0.35, back: 0.9, lap: 1.3, exit: 0.7 };
/** A short pass must not be spent on the way to it, so the trip takes at most this share of it. */
const MAX_TRIP_SHARE = 0.7;
/** A mark takes its new look just before it lands. */
const LANDING_SHARE = 0.9;
/** Multiples of the golden ratio scatter evenly, however many there are. */
const GOLDEN_RATIO = 0.618034;

type Clock = Pick<PanelContext, 'time' | 'motion' | 'playback'>;

/** How far a trip has got that began at a simulated time. In a still picture it is over. */
function tripShare({ time, motion, playback }: Clock, at: number, seconds: number, until = Infinity): number {
  if (!motion || !playback || at === 0) return 1;
  return (time - at) / Math.min(seconds * playback.rate, MAX_TRIP_SHARE * (until - at));
}

/** A place in a step's band. `progress` runs from 0 at its top to 1 at its bottom. */
function placeInBand({ picture, layout }: Glass, step: number, slot: number, progress: number): Point {
  const { centre, pitch, sections } = layout;
  const { floor, bottom, half } = sections[step];
  const { limit, width } = picture.steps[step];
  const hasLanes = limit === width && limit > 1 && limit * pitch < 2.5 * half;
  const across = hasLanes ? (slot % limit) / (limit - 1) : (0.5 + slot * GOLDEN_RATIO) % 1;
  const reach = Math.max(0, 2 * (half - WALL) - pitch);
  const depth = Math.max(0, bottom - floor - pitch);
  return {
    x: centre + (across - 0.5) * reach,
    y: (floor + bottom - depth) / 2 + clamp(progress, 0, 1) * depth,
  };
}

const placePass = (
  glass: Glass,
  { time }: Clock,
  step: number,
  { slot, startedAt, endsAt }: ProcessPass,
): Point => placeInBand(glass, step, slot, (time - startedAt) / (endsAt - startedAt || 1));

/** The way down from the step `first` to the step `next`, round all those between. */
const skipping = ({ routes }: Glass, first: number, next: number): Point[] =>
  routes.bypasses.slice(first, next).flat();

const mouthOf = ({ layout }: Glass): Point => ({ x: layout.centre, y: layout.sections[0].top });

/** The way from where a mark was to the step `next`, without its end. */
function wayFrom(glass: Glass, from: ProcessOrigin | null, next: number): Point[] {
  if (!from) return [mouthOf(glass), ...skipping(glass, 0, next)];
  const start = placeInBand(glass, from.step, from.slot, 1);
  if (from.way === 'onward') return [start, ...skipping(glass, from.step + 1, next)];
  const resumesAt = glass.picture.steps[from.step].backTo - 1;
  return [start, ...glass.routes.backs[from.step], ...skipping(glass, resumesAt, next)];
}

/** When a mark must have arrived: only a pass that began with the move is known to end soon. */
const deadlineOf = (move: ProcessMove, pass: ProcessPass | null | undefined): number =>
  pass?.startedAt === move.at ? pass.endsAt : Infinity;

/** Work that conflicts flashes one ring on its way back. */
const ringOf = ({ picture }: Glass, from: ProcessOrigin | null, share: number): number | undefined =>
  from?.way === 'back' && picture.steps[from.step].conflictAgents ? clamp(share, 0, 1) : undefined;

function travel(glass: Glass, clock: Clock, { step, pass, move, isFreed }: ProcessAgent, target: Mark): Mark {
  const { picture, routes } = glass;
  const isLap = isFreed && move.from !== null;
  const kind = isLap ? 'lap' : (move.from?.way ?? 'onward');
  const share = tripShare(clock, move.at, TRIP_SECONDS[kind], deadlineOf(move, pass));
  if (share >= 1 || (step === null && !isLap)) return target;
  const way = isLap
    ? [...wayFrom(glass, move.from, picture.agentSteps), ...routes.lap, ...skipping(glass, 0, step ?? 0)]
    : wayFrom(glass, move.from, step ?? 0);
  const looks: Record<typeof kind, Look> = {
    onward: target.look,
    back: 'back',
    lap: hasHandOff(picture) ? 'working' : 'done',
  };
  return {
    ...along([...way, target], share),
    look: share < LANDING_SHARE ? looks[kind] : target.look,
    ring: ringOf(glass, move.from, share),
  };
}

/** Those that are starting lie at the front of the tray. */
const startingIn = ({ picture }: Glass): readonly number[] => picture.start?.agents ?? [];

const listInTray = (glass: Glass): number[] => [...startingIn(glass), ...glass.picture.idle];

/** The places in the tray: first those of its agents, and then those of its tasks. */
const pileInTray = (glass: Glass, tray: Bowl): Point[] =>
  pileUp(glass.layout, tray, listInTray(glass).length + glass.picture.fresh + glass.picture.returned);

/** The places of the agents that wait, start or are idle. Those that their pile cannot hold lie at its end. */
function seatAgents(glass: Glass): Map<number, Point> {
  const { picture, layout } = glass;
  const seats = new Map<number, Point>();
  function seat(agents: readonly number[], places: readonly Point[]): void {
    for (const [k, agent] of agents.entries()) seats.set(agent, places[Math.min(k, places.length - 1)]);
  }
  for (const [index, { queue }] of picture.steps.entries())
    seat(queue, pileUp(layout, layout.sections[index], queue.length));
  if (layout.tray) seat(listInTray(glass), pileInTray(glass, layout.tray));
  return seats;
}

/** Crashed agents lie in a row under the labels. */
function placeCrashed({ layout }: Glass, count: number): Point {
  const { rect, left, labelWidth, margin, pitch } = layout;
  const step = Math.max(pitch, 8);
  const perRow = Math.max(1, Math.floor((0.8 * labelWidth) / step));
  return { x: left + step * (0.5 + (count % perRow)), y: rect.y + rect.height - margin / 2 };
}

/** By agent. */
export function placeAgents(glass: Glass, clock: Clock): Mark[] {
  const { picture, layout } = glass;
  const seats = seatAgents(glass);
  const starting = new Set(startingIn(glass));
  let crashed = 0;
  return picture.agents.map((one, agent): Mark => {
    const { step, pass, move } = one;
    if (pass && step !== null) {
      const place = placePass(glass, clock, step, pass);
      const share =
        pass.startedAt > move.at ? tripShare(clock, pass.startedAt, TRIP_SECONDS.onward, pass.endsAt) : 1;
      const front = { x: layout.centre, y: layout.sections[step].floor - layout.pitch / 2 };
      return travel(glass, clock, one, {
        ...(share < 1 ? along([front, place], share) : place),
        look: 'working',
      });
    }
    const seat = seats.get(agent);
    if (!seat) return { ...placeCrashed(glass, crashed++), look: 'down' };
    if (starting.has(agent)) return { ...seat, look: 'working' };
    const place = clock.motion?.place(`${agent} ${move.at}`, seat) ?? seat;
    return travel(glass, clock, one, { ...place, look: step === null ? 'idle' : 'waiting' });
  });
}

/** The tasks that wait for an agent. Without a tray, those that have come back lie on top of the glass. */
function placeInbox(glass: Glass): Mark[] {
  const { picture, layout } = glass;
  const { tray, sections, centre, wide, pitch } = layout;
  const { returned } = picture;
  const lookOf = (k: number): Look => (k < returned ? 'back' : 'waiting');
  if (tray)
    return pileInTray(glass, tray)
      .slice(listInTray(glass).length)
      .map((place, k) => ({ ...place, look: lookOf(k) }));
  return Array.from({ length: Math.min(returned, Math.floor(wide / pitch) - 1) }, (_, k) => ({
    x: centre + 10 + (k + 0.5) * pitch,
    y: sections[0].top - 0.35 * pitch,
    look: 'back',
  }));
}

/** A task on its way in or out of the glass, or null once it is there. */
function travelOutside(glass: Glass, clock: Clock, { at, from, to }: ProcessTaskMove): Mark | null {
  const { sections, tray, centre, wide, margin } = glass.layout;
  const share = tripShare(clock, at, to === 'returned' ? TRIP_SECONDS.back : TRIP_SECONDS.exit);
  if (share >= 1) return null;
  if (to === 'returned')
    return { ...along(wayFrom(glass, from, 0), share), look: 'back', ring: ringOf(glass, from, share) };
  if (to === 'arrived' && tray) {
    const y = (tray.top + tray.floor) / 2;
    return {
      ...along(
        [
          { x: centre - wide, y },
          { x: centre, y },
        ],
        share,
      ),
      look: 'waiting',
    };
  }
  const exit = { x: centre, y: sections[sections.length - 1].bottom + 0.6 * margin };
  return { ...along([...wayFrom(glass, from, sections.length), exit], share), look: 'done' };
}

/** The tasks at a step after the hand-off. */
function placeHandedOff(glass: Glass, clock: Clock, index: number): Mark[] {
  const { picture, layout } = glass;
  const { passes, waiting } = picture.steps[index];
  const working = passes.map((pass): Mark => ({ ...placePass(glass, clock, index, pass), look: 'working' }));
  const pile = pileUp(layout, layout.sections[index], waiting).map(
    (place): Mark => ({ ...place, look: 'waiting' }),
  );
  // The latest to come are at work since then, or else last in line.
  let last = pile.length;
  for (const move of picture.taskMoves.filter(({ to }) => to === index).reverse()) {
    const passAt = passes.findIndex(({ startedAt }) => startedAt === move.at);
    const share = tripShare(
      clock,
      move.at,
      TRIP_SECONDS[move.from?.way ?? 'onward'],
      deadlineOf(move, passes[passAt]),
    );
    const mark: Mark | undefined = passAt < 0 ? pile[--last] : working[passAt];
    if (mark && share < 1)
      Object.assign(mark, along([...wayFrom(glass, move.from, index), mark], share), {
        ring: ringOf(glass, move.from, share),
      });
  }
  return [...pile, ...working];
}

export function placeTasks(glass: Glass, clock: Clock): Mark[] {
  const { steps, agentSteps, taskMoves } = glass.picture;
  return [
    ...placeInbox(glass),
    ...steps.flatMap((_, index) => (index < agentSteps ? [] : placeHandedOff(glass, clock, index))),
    ...taskMoves.flatMap((move) =>
      typeof move.to === 'number' ? [] : (travelOutside(glass, clock, move) ?? []),
    ),
  ];
}
