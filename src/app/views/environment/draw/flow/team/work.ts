/** The belt, the tasks and results that ride it, and the two arrows in which the results end. */
import { range } from 'd3';
import { RESULT_TASK_TIMES } from '../../../../../../engine/contract/flowPicture.ts';
import { formatCount, formatQuantity } from '../../../../../common/format.ts';
import { bend, type Course, pointAlong, traceCourse } from '../../../../drawing/draw/marks.ts';
import { mix } from '../../../../drawing/draw/palette.ts';
import { segment } from '../../../../drawing/draw/shapes.ts';
import type { PathBuilder, Point } from '../../../../drawing/draw/surface.ts';
import type { HitArea } from '../../panel.ts';
import { listTrayTurns, measureTrays, turnOfKind } from './queues.ts';
import { drawCrosses, drawSquares, fitPitch, SQUARE_SHARE, type Stage } from './stage.ts';
import { pointOnBelt, pointOnRing, type Table } from './table.ts';

/** How long a task and a result travel, in mean times of work. */
const [TASK_TRAVEL, RESULT_TRAVEL] = [0.6, 1];
/** Marks follow the belt in straight steps of this share of a turn. */
const TURN_STEP = 0.02;
/** The arrows' scale lets one of them hold this many results. Only a larger number shrinks its marks. */
const ARROW_CAPACITY = 160;
/** The room between the arrows, for the words that say when. */
const ARROW_GAP = 17;
const FORK_LENGTH = 22;

/** The upper half of the belt if `side` is 1, and the lower half if it is -1. */
function traceHalf(
  path: PathBuilder,
  { centre, radius, straight, flare, entrance, exit }: Table,
  side: number,
): void {
  const meeting = Math.asin(flare / (radius + flare));
  const arc = (x: number, y: number, size: number, from: number, to: number): void =>
    path.arc(x, y, size, side * from, side * to, side * from > side * to);
  path.moveTo(entrance.x, entrance.y);
  arc(entrance.x, centre.y - side * flare, flare, Math.PI / 2, meeting);
  arc(centre.x - straight, centre.y, radius, Math.PI + meeting, 1.5 * Math.PI);
  arc(centre.x + straight, centre.y, radius, 1.5 * Math.PI, 2 * Math.PI - meeting);
  arc(exit.x, centre.y - side * flare, flare, Math.PI - meeting, Math.PI / 2);
}

const floorOfTray = (stage: Stage, turn: number): Point =>
  pointOnRing(stage.table, turn, stage.table.beltWidth / 2 + measureTrays(stage) * stage.table.trayDepth);

/** The belt, and a branch from each tray to the specialists who serve it. */
export function drawBelt(stage: Stage): void {
  const { surface, colours, team, table, seats, seating } = stage;
  const { room, entrance, exit, beltWidth, unit } = table;
  const isAlone = seats.length === 1;
  surface.path({ stroke: colours.belt, width: beltWidth }, (path) => {
    segment(path, room.x, entrance.y, isAlone ? exit.x : entrance.x + 1, entrance.y);
    if (!isAlone) for (const side of [1, -1]) traceHalf(path, table, side);
  });
  if (!seating.after.hasTrays) return;
  const width = Math.min(7 * unit, 0.45 * Math.min(...seats.map(({ radius }) => radius)));
  for (const [agent, seat] of seats.entries())
    surface.path({ stroke: colours.belt, width }, (path) => {
      for (const turn of listTrayTurns(team, agent)) {
        const [from, corner] = [
          floorOfTray(stage, turn),
          pointOnRing(table, turn, beltWidth + table.trayDepth),
        ];
        path.moveTo(from.x, from.y);
        path.quadraticCurveTo(corner.x, corner.y, seat.x, seat.y);
      }
    });
}

/** The way along the belt between two turns of one half. A lone agent's belt is straight, and has none. */
function followBelt({ table, seats }: Stage, from: number, to: number): Course {
  if (seats.length === 1) return [];
  const steps = Math.max(1, Math.ceil(Math.abs(to - from) / TURN_STEP));
  return range(steps + 1).map((step) => pointOnBelt(table, from + ((to - from) * step) / steps));
}

const followFromEntrance = (stage: Stage, turn: number): Course =>
  followBelt(stage, turn <= 0.5 ? 0 : 1, turn);

/** The curve from the exit to the name of an arrow. Solved is above, where `side` is -1. */
function planFork({ table: { exit, unit }, wordSize }: Stage, side: number): Course {
  const end = { x: exit.x + FORK_LENGTH * unit, y: exit.y + side * (ARROW_GAP / 2 + 0.7 * wordSize) };
  const middle = { x: (exit.x + end.x) / 2, y: (exit.y + end.y) / 2 };
  const inset = 0.8 * (middle.x - exit.x);
  return [
    ...bend(exit, { ...exit, x: exit.x + inset }, middle),
    ...bend(middle, { ...end, x: end.x - inset }, end),
  ];
}

/** Tasks on their way to a tray or an agent, and results on their way to an arrow. */
export function drawTraffic(stage: Stage): void {
  const { surface, colours, context, team, table, seats, seating } = stage;
  const { hasTrays, lead } = seating.after;
  const { entrance, room } = table;
  const [tasks, solved, failed]: Point[][] = [[], [], []];
  function travel(marks: Point[], at: number, duration: number, plan: () => Course): void {
    const progress = (context.time - at) / (duration * team.taskSeconds);
    if (progress >= 0 && progress < 1) marks.push(pointAlong(plan(), progress));
  }
  const forks = [planFork(stage, -1), planFork(stage, 1)];
  for (const [agent, { task, results }] of team.members.entries()) {
    const seat = seats[agent];
    if (task)
      travel(tasks, task.at, hasTrays ? TASK_TRAVEL / 2 : TASK_TRAVEL, () =>
        hasTrays
          ? [floorOfTray(stage, turnOfKind(team, task.label)), seat]
          : [
              entrance,
              ...(lead < 0 ? [] : [seats[lead]]),
              ...followFromEntrance(stage, seat.turn).slice(lead < 0 ? 0 : 1),
              seat,
            ],
      );
    for (const { at, isSolved, next } of results) {
      travel(isSolved ? solved : failed, at, RESULT_TRAVEL, () => [
        seat,
        ...followBelt(stage, seat.turn, 0.5),
        ...forks[isSolved ? 0 : 1],
      ]);
      if (hasTrays)
        travel(tasks, at, RESULT_TRAVEL, () => [
          { x: room.x + table.pitch, y: entrance.y },
          ...followFromEntrance(stage, turnOfKind(team, next)),
        ]);
    }
  }
  const size = 0.95 * table.pitch;
  drawSquares(surface, colours.soft, tasks, size);
  drawSquares(surface, colours.blue, solved, size);
  drawCrosses(surface, colours.orange, failed, size);
}

/** The results that have reached the arrows and are still in them, and the period that this covers. */
export function countResults({ team, context }: Stage): { solved: number; failed: number; period: string } {
  const [first, last] = [RESULT_TASK_TIMES, RESULT_TRAVEL].map(
    (age) => context.time - age * team.taskSeconds,
  );
  const held = team.members.flatMap(({ results }) => results).filter(({ at }) => at > first && at <= last);
  const solved = held.filter(({ isSolved }) => isSolved).length;
  const period = formatQuantity((RESULT_TASK_TIMES - RESULT_TRAVEL) * team.taskSeconds, 's');
  return { solved, failed: held.length - solved, period };
}

/** Each arrow has its name by the axis and grows away from it, so that its width is a rate and its name holds still. */
export function drawArrows(stage: Stage): HitArea[] {
  const { surface, colours, table, wordSize } = stage;
  const { room, exit, unit, beltWidth } = table;
  const { solved, failed, period } = countResults(stage);
  const padding = 4 * unit;
  const [left, tip] = [exit.x + FORK_LENGTH * unit, room.x + room.width];
  const shoulder = tip - 11 * unit;
  const nameHeight = 1.4 * wordSize;
  const space = {
    width: shoulder - left - padding,
    height: (room.height - ARROW_GAP) / 2 - nameHeight - padding,
  };
  const pitch = fitPitch(Math.max(ARROW_CAPACITY, solved, failed), space, table.pitch);
  const columns = Math.max(1, Math.floor(space.width / pitch));
  const arrows = [
    { name: 'Solved', count: solved, side: -1, colour: colours.blue, drawMarks: drawSquares },
    { name: 'Failed', count: failed, side: 1, colour: colours.orange, drawMarks: drawCrosses },
  ];
  // The page's figures cover whole runs, from which a team that still learns is far off.
  surface.text(`last ${period}`, left + padding + 1, exit.y, { fill: colours.ink });
  for (const { side } of arrows)
    surface.path({ stroke: colours.belt, width: 0.8 * beltWidth }, (path) =>
      traceCourse(path, planFork(stage, side)),
    );
  return arrows.map(({ name, count, side, colour, drawMarks }) => {
    const yAt = (distance: number): number => exit.y + side * (ARROW_GAP / 2 + distance);
    const height = nameHeight + Math.ceil(count / columns) * pitch + (count > 0 ? padding : 0);
    const [near, far] = [yAt(0), yAt(height)];
    surface.path({ fill: mix(colours.paper, colour, 0.17) }, (path) => {
      traceCourse(path, [
        { x: shoulder, y: near },
        { x: tip, y: yAt(height / 2) },
        { x: shoulder, y: far },
      ]);
      path.arcTo(left, far, left, near, 5 * unit);
      path.arcTo(left, near, shoulder, near, 5 * unit);
    });
    surface.text(name, left + padding + 1, yAt(nameHeight / 2), { fill: colour, size: wordSize, bold: true });
    const places = range(count).map((i) => ({
      x: left + padding + pitch * ((i % columns) + 0.5),
      y: yAt(nameHeight + pitch * (Math.floor(i / columns) + 0.5)),
    }));
    drawMarks(surface, colour, places, SQUARE_SHARE * pitch);
    return {
      rect: { x: left, y: Math.min(near, far), width: tip - left, height },
      describe: () => [name, `${formatCount(count, 'task')} in ${period} of this run`],
    };
  });
}
