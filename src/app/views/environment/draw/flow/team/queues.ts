/** The waiting tasks: in one tray before the belt, or for specialists in trays inside it. */
import { greatest, range } from 'd3';
import { formatCount } from '../../../../../common/format.ts';
import { traceCourse } from '../../../../drawing/draw/marks.ts';
import { arrow } from '../../../../drawing/draw/shapes.ts';
import { clamp, type PathBuilder, type Point } from '../../../../drawing/draw/surface.ts';
import { textWidth } from '../../../../drawing/draw/text.ts';
import { boxAround, type HitArea } from '../../panel.ts';
import { drawSquares, drawTag, fitPitch, SQUARE_SHARE, type Stage } from './stage.ts';
import { measureRing, moveBy, pointOnRing, type Team } from './table.ts';

/** A tray with this many times its fair share of the open tasks shows their number. */
const SWAMPED = 3;
const MIN_SWAMPED_TASKS = 12;

/** Each specialist has a tray, until there are more of them than kinds. */
const countTrays = ({ members }: Team): number => Math.min(members.length, members[0].notebook.length);

const trayOfKind = (team: Team, kind: number): number =>
  Math.floor(((kind + 0.5) * countTrays(team)) / team.members[0].notebook.length);

const turnOfTray = (team: Team, tray: number): number => (tray + 0.5) / countTrays(team);

/** Where on the ring tasks of a kind wait for a specialist. */
export const turnOfKind = (team: Team, kind: number): number => turnOfTray(team, trayOfKind(team, kind));

/** The places on the ring from which a specialist usually takes its tasks. */
export function listTrayTurns(team: Team, agent: number): number[] {
  if (countTrays(team) === team.members.length) return [turnOfTray(team, agent)];
  return (team.members[agent].kinds ?? []).map((kind) => turnOfKind(team, kind));
}

/** How far the specialists' trays have slid out, from 0 to 1. The common queue shrinks as they do. */
export function measureTrays({ seating: { before, after, progress } }: Stage): number {
  return (before.hasTrays ? 1 - progress : 0) + (after.hasTrays ? progress : 0);
}

const describeQueue = (name: string, tasks: number) => (): string[] => [
  name,
  `${formatCount(tasks, 'task')} waiting`,
];

/** Its size is that of all open tasks, so that it and its label hold still. */
export function drawCommonQueue(stage: Stage, tasks: number): HitArea[] {
  const { surface, colours, team, table, wordSize } = stage;
  const { room, entrance, unit, beltWidth } = table;
  const padding = 3.5 * unit;
  const space = { width: entrance.x - room.x - 2 * padding, height: 0.95 * table.radius };
  const pitch = fitPitch(team.openTasks, space, table.pitch);
  const columns = Math.max(1, Math.floor(space.width / pitch));
  const rows = clamp(Math.ceil(team.openTasks / columns), 1, Math.max(1, Math.floor(space.height / pitch)));
  const shown = 1 - measureTrays(stage);
  const half = Math.max(beltWidth / 2, shown * Math.max(rows * pitch + 2 * padding, 1.3 * beltWidth) * 0.5);
  const [top, bottom] = [entrance.y - half, entrance.y + half];

  const y = top - 0.75 * wordSize;
  const font = { size: wordSize, bold: true };
  surface.text('Tasks', room.x, y, { ...font, fill: colours.ink });
  const tail = room.x + textWidth('Tasks', font) + 0.3 * wordSize;
  surface.path({ stroke: colours.ink, width: wordSize / 11 }, (path) =>
    arrow(path, tail, y, tail + 0.8 * wordSize, y, 0.3 * wordSize, 'open'),
  );
  if (shown === 0) return [];

  const corner = Math.min(half, 6 * unit);
  surface.path({ fill: colours.paper, stroke: colours.grey, width: 1.3, opacity: shown }, (path) => {
    path.moveTo(room.x, top);
    path.arcTo(entrance.x, top, entrance.x, bottom, corner);
    path.arcTo(entrance.x, bottom, room.x, bottom, corner);
    path.lineTo(room.x, bottom);
  });
  const places = range(Math.min(tasks, rows * columns)).map((i) => ({
    x: entrance.x - padding - pitch * (Math.floor(i / rows) + 0.5),
    y: entrance.y + shown * pitch * ((i % rows) - (rows - 1) / 2),
  }));
  drawSquares(surface, colours.soft, places, SQUARE_SHARE * pitch * shown);
  const rect = { x: room.x, y: top, width: entrance.x - room.x, height: 2 * half };
  return [{ rect, describe: describeQueue('Queue', tasks) }];
}

/** Trays open towards the belt, and fill from their floor. */
export function drawTrays(stage: Stage): HitArea[] {
  const { surface, colours, team, table, seating } = stage;
  const { beltWidth, trayDepth, unit } = table;
  const depth = measureTrays(stage) * trayDepth;
  if (depth === 0) return [];
  const count = countTrays(team);
  const padding = 2 * unit;
  const half = Math.min(
    1.5 * table.pitch + padding,
    (0.41 * measureRing(table, beltWidth / 2 + trayDepth)) / count,
  );
  const trays = range(count).map((tray) => {
    const floor = pointOnRing(table, turnOfTray(team, tray), beltWidth / 2 + depth);
    const sideways = { x: -floor.outward.y, y: floor.outward.x };
    const at = (across: number, up: number): Point =>
      moveBy(moveBy(floor, sideways, across), floor.outward, up);
    return { at, outward: floor.outward, tasks: 0, kinds: [] as number[] };
  });
  if (seating.after.hasTrays)
    for (const [kind, tasks] of team.queues.entries()) {
      trays[trayOfKind(team, kind)].tasks += tasks;
      trays[trayOfKind(team, kind)].kinds.push(kind + 1);
    }

  const corner = Math.min(half, depth, 5 * unit);
  surface.path({ fill: colours.paper, stroke: colours.grey, width: Math.max(1, 1.3 * unit) }, (path) => {
    for (const { at } of trays) {
      const [left, right, end] = [at(-half, 0), at(half, 0), at(half, depth)];
      traceCourse(path, [at(-half, depth)]);
      path.arcTo(left.x, left.y, right.x, right.y, corner);
      path.arcTo(right.x, right.y, end.x, end.y, corner);
      path.lineTo(end.x, end.y);
    }
  });
  const space = { width: 2 * (half - padding) + 0.01, height: depth - padding };
  function traceTasks(path: PathBuilder, { at, tasks }: (typeof trays)[number]): void {
    const pitch = fitPitch(tasks, space, Math.min(table.pitch, space.width / 2));
    const columns = Math.floor(space.width / pitch);
    const reach = (SQUARE_SHARE * pitch) / 2;
    for (const i of range(Math.min(tasks, columns * Math.floor(space.height / pitch)))) {
      const x = pitch * ((i % columns) - (columns - 1) / 2);
      const y = padding + pitch * (Math.floor(i / columns) + 0.5);
      traceCourse(path, [
        at(x - reach, y - reach),
        at(x + reach, y - reach),
        at(x + reach, y + reach),
        at(x - reach, y + reach),
      ]);
    }
  }
  surface.path({ fill: colours.soft }, (path) => trays.forEach((tray) => traceTasks(path, tray)));

  const fullest = greatest(trays, ({ tasks }) => tasks) ?? trays[0];
  if (fullest.tasks >= Math.max(MIN_SWAMPED_TASKS, (SWAMPED * team.openTasks) / count))
    drawTag(
      stage,
      [String(fullest.tasks)],
      { at: fullest.at(0, depth), direction: fullest.outward, gap: -2 },
      colours.soft,
    );
  return trays.map(({ at, tasks, kinds }) => ({
    rect: boxAround({ ...at(0, depth / 2), radius: half }),
    describe: describeQueue(
      `Queue for ${kinds.length > 1 ? `kinds ${kinds[0]} to ${kinds.at(-1)}` : `kind ${kinds[0]}`}`,
      tasks,
    ),
  }));
}
