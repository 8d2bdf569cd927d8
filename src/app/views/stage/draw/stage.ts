/**
 * All rows of the stage: on screen, where the page adds the names and figures, and as an exported figure. A
 * `Script` is the list of the timed marks of one task's animation (see script.ts).
 */
import { max, min, sort } from 'd3';
import type { TaskReplay } from '../../../../engine/contract/replay.ts';
import { mix, type Palette } from '../../drawing/draw/palette.ts';
import { segment } from '../../drawing/draw/shapes.ts';
import type { Size, Surface } from '../../drawing/draw/surface.ts';
import { wrapText } from '../../drawing/draw/text.ts';
import { paintScript } from './paint.ts';
import { layOutRows, type StageRow } from './rows.ts';
import type { Script, StageScale } from './script.ts';
import { createTiming } from './timing.ts';
import { durationOf, listMoments, writeScript } from './writeScript.ts';

export interface StagePlan {
  rows: (StageRow & { script?: Script })[];
  duration: number;
  moments: number[];
}

/** `agents` has each run's number of agents, which is known before its first task. */
export function planStage(
  agents: readonly number[],
  replays: readonly (TaskReplay | null)[],
  size: Size,
): StagePlan {
  const timing = createTiming(replays.filter((replay) => replay !== null));
  const rooms = layOutRows(agents, size);
  const scale: StageScale = {
    sharedHeight: min(rooms, ({ area }) => area.height) ?? 0,
    showsPrices: replays.some((replay) => replay?.models?.strong.length),
  };
  const rows = rooms.map((row, i) => {
    const replay = replays[i];
    return { ...row, script: replay && size.width > 0 ? writeScript(replay, timing, row, scale) : undefined };
  });
  const scripts = rows.flatMap(({ script }) => script ?? []);
  return {
    rows,
    duration: max(scripts, durationOf) ?? 0,
    moments: sort(new Set(scripts.flatMap(listMoments))),
  };
}

/** `notices` says, by row, why it has no task. */
export function paintStage(
  surface: Surface,
  palette: Palette,
  { rows }: StagePlan,
  time: number,
  notices: readonly string[] = [],
): void {
  for (const [i, { script, bounds, area, figures, isStacked }] of rows.entries()) {
    surface.path({ stroke: mix(palette.paper, palette.soft, i === 0 ? 0.38 : 0.2) }, (path) => {
      const y = Math.round(bounds.y) + 0.5;
      segment(path, 0, y, isStacked ? bounds.width : area.x + area.width, y);
      if (!isStacked) segment(path, figures.x, y, bounds.width, y);
    });
    if (script) paintScript(surface, palette, script, time);
    else
      surface.text(notices[i] ?? '', area.x + area.width / 2, area.y + area.height / 2, {
        fill: palette.soft,
        anchor: 'middle',
      });
  }
}

/** The first of a row's `figures` is its score. */
export function paintCaptions(
  surface: Surface,
  palette: Palette,
  { rows }: StagePlan,
  captions: readonly { name: string; figures: readonly string[] }[],
): void {
  for (const [i, { name, figures }] of rows.entries()) {
    const font = { size: 14, bold: true };
    for (const [line, text] of wrapText(captions[i].name, name.width, font).entries())
      surface.text(text, 0, name.y + 16 + 17 * line, { ...font, fill: palette.ink });
    for (const [line, text] of captions[i].figures.entries()) {
      const style = line === 0 ? { size: 18, bold: true, fill: palette.ink } : { fill: palette.soft };
      surface.text(text, figures.x, figures.y + 20 + 22 * line, style);
    }
  }
}
