/** A recent task that stays beside the end that it reached, as a case of its cause. */
import { hasOutcome, isMatched, type TaskReplay } from '../../../../../engine/contract/replay.ts';
import type { Marks } from '../../../drawing/draw/marks.ts';
import { arrow, circle, roundedRect } from '../../../drawing/draw/shapes.ts';
import type { Rect } from '../../../drawing/draw/surface.ts';
import { textWidth, wrapText } from '../../../drawing/draw/text.ts';
import { type End, HUES } from '../ends.ts';
import { shift } from '../routes.ts';
import {
  drawBrokenTask,
  drawPart,
  drawSkill,
  drawTask,
  findLostStep,
  fitTray,
  listFinalStates,
} from './parts.ts';

const CAPTION_SIZE = 13;
const LINE = 15;

export const describeLoss = (task: TaskReplay): string =>
  `Lost after part ${Math.max(1, findLostStep(task))}`;

function describeCase(task: TaskReplay): string {
  if (hasOutcome(task, { has: 'caught' })) return 'One missed it, another saw it';
  if (hasOutcome(task, { has: 'overlooked' })) return 'Nobody saw it';
  if (hasOutcome(task, { has: 'stateLost' })) return describeLoss(task);
  if (listFinalStates(task).includes('missing') && !hasOutcome(task, { has: 'error' }))
    return 'Parts left undone';
  return hasOutcome(task, { has: 'error' }) ? 'Any wrong part fails it' : 'Not done in time';
}

/** One part, its worker and its result: the part that failed the task, or else one that reached its expert. */
function drawRouting(marks: Marks, room: Rect, task: TaskReplay, stroke: string): void {
  const { surface, palette } = marks;
  const isSolved = hasOutcome(task, { has: 'solved' });
  const event = isSolved ? task.attempts.find((attempt) => isMatched(task, attempt)) : task.causes[0];
  if (!event) return;
  const skill = task.specialties?.[event.agent] ?? -1;
  const isAstray = hasOutcome(task, { has: 'misrouted' });
  const hasCaption = room.height > 2.5 * LINE;
  const height = Math.min(room.height - (hasCaption ? LINE + 2 : 0), room.width / 4);
  const size = 0.74 * height;
  const [part, worker, result] = [0.55, 1.95, 3.35].map((along) => shift(room, along * height, height / 2));
  surface.path({ stroke, width: 1.2 }, (path) =>
    roundedRect(path, { ...room, width: 3.9 * height, height }, height / 5),
  );
  drawPart(marks, part, isAstray ? 'astray' : 'moving', size);
  drawSkill(marks, task.steps[event.step].skill, part, size);
  surface.path({ fill: marks.pieceColour('done') }, (path) => circle(path, worker.x, worker.y, 0.56 * size));
  if (skill >= 0) drawSkill(marks, skill, worker, size);
  else if (size > 20) marks.word('any', worker, { fill: palette.paper, bold: true, anchor: 'middle' });
  drawPart(marks, result, isSolved ? 'done' : 'lost', size);
  surface.path({ stroke: palette.soft, fill: palette.soft }, (path) => {
    for (const { x, y } of [part, worker]) arrow(path, x + 0.5 * height, y, x + 0.9 * height, y, height / 7);
  });
  const verb = skill < 0 ? 'had no expert' : 'met its expert';
  const caption = `This part ${isAstray ? 'went astray' : verb}`;
  if (hasCaption)
    marks.word(caption, shift(room, 0, height + 0.7 * LINE), { fill: palette.ink, size: CAPTION_SIZE });
}

export function drawCase(marks: Marks, { caseRoom: room, kind, outcome }: End, task: TaskReplay): void {
  if (!room) return;
  const stroke = marks.palette.series[HUES[kind]];
  if (task.specialties && ['solved', 'misrouted', 'error'].includes(outcome.has))
    return drawRouting(marks, room, task, stroke);
  const isBroken = outcome.has === 'stateLost';
  const tray = fitTray(task.steps.length, (isBroken ? 1.1 : 1.4) * room.height);
  const width = tray.width + (isBroken ? 0.3 * tray.height + 1.3 * tray.pitch : 0);
  const at = shift(room, width / 2, room.height / 2);
  if (isBroken) drawBrokenTask(marks, at, task, tray);
  else drawTask(marks, at, listFinalStates(task), tray, stroke);
  const style = { fill: marks.palette.ink, size: CAPTION_SIZE };
  const [free, leading] = [room.width - width - 6, style.size + 2];
  const lines = wrapText(describeCase(task), free, style);
  if (lines.length * leading > room.height + 4 || lines.some((line) => textWidth(line, style) > free)) return;
  for (const [i, line] of lines.entries())
    marks.word(line, shift(at, width / 2 + 6, leading * (i - (lines.length - 1) / 2)), style);
}
