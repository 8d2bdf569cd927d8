/** What an agent knows of the way, and what a peer's trip has changed about it. */
import type { Host } from '../../../../contract/host.ts';
import {
  type Inside,
  type InsideHooks,
  MAX_DECIDING_AGENTS,
  type Part,
} from '../../../../contract/inside.ts';
import type { GridScene, SceneStyle } from '../../../../contract/scene.ts';
import { counted } from '../../../../contract/wording.ts';
import { decodeSteps, LESSON, type Lesson, readSharedSteps } from '../../../../contract/learning.ts';
import { DIRECTIONS } from '../gridMap.ts';
import type { GridMap } from './formula.ts';
import { toBoard } from './board.ts';
import { followGreedyPolicy, followMoves, readGreedyMoves } from './knownRoutes.ts';
import type { GridWorldState } from './state.ts';

/** The cells of a larger map would be too small on the card. */
const MAX_CELLS_DRAWN = 100;
/** An agent that does not know the way yet is checked once in this many steps. */
const STEPS_PER_CHECK = 10;

const CHANGED: SceneStyle = { label: 'Changed', colour: 'pink' };

/** Call it after an agent's step in a recorded run. */
export function noteWhenKnown({ knownAt, steps, map }: GridWorldState, host: Host, agent: number): void {
  if (host.n > MAX_DECIDING_AGENTS) return;
  const isDue = knownAt[agent] < 0 && steps[agent] % STEPS_PER_CHECK === 0;
  if (isDue && followGreedyPolicy(map, host, agent)) knownAt[agent] = host.now;
}

export const insideHooks: InsideHooks<GridWorldState, unknown> = {
  inside(state, host, _values, agent, recall) {
    const { map, knownAt } = state;
    if (!host.actionScores(agent, map.start)) return undefined;
    const milestone = knownAt[agent] >= 0 ? { at: knownAt[agent], label: 'learns the way' } : undefined;
    const lesson = recall<Lesson>(agent, LESSON);
    if (!lesson) return { ...explainAlone(state, host, agent), milestone };
    return { at: lesson.at, ...explainLesson(map, lesson.facts, lesson.inputs.at(-1)?.serial), milestone };
  },

  insideMessage({ map }, host, _values, message) {
    const shared = readSharedSteps(host, message);
    return shared && drawTrip(map, shared);
  },
};

const drawGrid = (map: GridMap, content: Partial<GridScene>): GridScene | undefined =>
  map.cells.length > MAX_CELLS_DRAWN
    ? undefined
    : { kind: 'grid', label: '', ...toBoard(map, new Int32Array(0)), moves: DIRECTIONS, ...content };

const findRoute = (map: GridMap, moves: readonly number[]): number[] | null =>
  followMoves(map, (cell) => (moves[cell] < 0 ? [] : [moves[cell]]));

function drawMoves(label: string, map: GridMap, moves: readonly number[], changed: number[] = []): Part {
  const route = findRoute(map, moves);
  const marks = changed.map((cell) => ({ cell, style: CHANGED }));
  const picture = drawGrid(map, { policy: Int32Array.from(moves), routes: route ? [route] : [], marks });
  return { label, note: 'its best moves', picture };
}

function drawTrip(map: GridMap, { from, transitions }: Pick<Lesson, 'from' | 'transitions'>): Part {
  const steps = decodeSteps(transitions);
  const picture = drawGrid(map, { trail: steps.map(({ state }) => state) });
  return { label: 'A trip', note: counted(steps.length, 'step'), picture, from };
}

function explainLesson(map: GridMap, lesson: Lesson, serial: number | undefined): Inside {
  const { from, before, after } = lesson;
  const changed = [...after.keys()].filter((cell) => after[cell] !== before[cell]);
  const moves = changed.length > 0 ? counted(changed.length, 'move') : 'no move';
  const outcome = `That changes ${moves}, ${describeRoutes(findRoute(map, before), findRoute(map, after))}.`;
  return {
    has: drawMoves('Had', map, before),
    hears: [{ ...drawTrip(map, lesson), serial, effect: `The receiver replays it as its own. ${outcome}` }],
    hearsNote: `agent ${from}’s trip`,
    does: { ...drawMoves('Changes', map, after, changed), note: moves },
    sentence: `It replays the trip as its own. ${outcome}`,
  };
}

function describeRoutes(before: number[] | null, after: number[] | null): string {
  if (!after) return before ? 'which breaks its route' : 'but it has no route from the start to the goal yet';
  const length = counted(after.length - 1, 'step');
  if (!before) return `which completes a route of ${length}`;
  return before.length === after.length
    ? `and its route still has ${length}`
    : `and its route now has ${length}`;
}

function explainAlone({ map, episodes }: GridWorldState, host: Host, agent: number): Inside {
  const movesAt = readGreedyMoves(map, host, agent);
  const moves = Array.from(map.cells, (_, cell) => movesAt(cell).at(0) ?? -1);
  const arrows = moves.filter((move) => move >= 0).length;
  const route = findRoute(map, moves);
  // The picture of a lone agent already shows its arrows.
  const has = host.n > 1 ? drawMoves('Has', map, moves) : undefined;
  const trips =
    episodes[agent] > 0
      ? `It has reached the goal ${counted(episodes[agent], 'time')}.`
      : 'It has not reached the goal yet.';
  if (route)
    return {
      has,
      sentence: `${trips} It now follows its route of ${counted(route.length - 1, 'step')}, unless it explores.`,
    };
  if (arrows === 0)
    return { has, sentence: `${trips} No move looks better than another, so it wanders at random.` };
  return {
    has,
    sentence: `${trips} It has a best move in ${counted(arrows, 'cell')}, but no route from the start, so it is still searching.`,
  };
}
