/** All rows of the stage: on screen, where the page adds the names and figures, and as an exported figure. */
import { max, sort } from 'd3';
import type { TaskReplay } from '../../../../engine/contract/replay.ts';
import type { Tally } from '../../../../worker/session/tally.ts';
import { mix, type Palette } from '../../drawing/draw/palette.ts';
import { segment } from '../../drawing/draw/shapes.ts';
import type { Size, Surface } from '../../drawing/draw/surface.ts';
import { wrapText } from '../../drawing/draw/text.ts';
import { chooseHeaps, hasHeaps } from './heaps/choose.ts';
import { type HeapCard, layOutHeaps } from './heaps/layout.ts';
import { paintHeaps } from './heaps/paint.ts';
import { paintScript } from './paint.ts';
import { addStrip, layOutRows, type StageRow } from './rows.ts';
import type { Script } from './script.ts';
import { createTiming } from './timing.ts';
import { durationOf, listMoments, writeScript } from './writeScript.ts';

export interface StagePlan {
  rows: (StageRow & { script?: Script; heaps?: { cards: HeapCard[]; tasks: number } })[];
  duration: number;
  moments: number[];
}

/** `agents` has each run's number of agents, which is known before its first task. */
export function planStage(
  agents: readonly number[],
  replays: readonly (TaskReplay | null)[],
  size: Size,
  allowsHeaps = true,
): StagePlan {
  const rivals = replays.filter((replay) => replay !== null);
  const timing = createTiming(rivals);
  const rows = layOutRows(agents, size).map((whole, i) => {
    const replay = replays[i];
    const row = allowsHeaps && replay && hasHeaps(replay, rivals) ? addStrip(whole) : whole;
    return { ...row, script: replay && size.width > 0 ? writeScript(replay, timing, row) : undefined };
  });
  const scripts = rows.flatMap(({ script }) => script ?? []);
  return {
    rows,
    duration: max(scripts, durationOf) ?? 0,
    moments: sort(new Set(scripts.flatMap(listMoments))),
  };
}

/** Fills the strips with each row's tally. */
export function addHeaps(
  plan: StagePlan,
  replays: readonly (TaskReplay | null)[],
  tallies: readonly (Tally | null)[],
): StagePlan {
  const rivals = replays.filter((replay) => replay !== null);
  const cards = layOutHeaps(
    plan.rows.map(({ script, strip }, i) => {
      const [replay, tally] = [replays[i], tallies[i]];
      if (!script || !strip || !replay || !tally?.tasks) return undefined;
      return { strip, heaps: chooseHeaps(tally, replay, script, rivals) };
    }),
  );
  const rows = plan.rows.map((row, i) => ({
    ...row,
    heaps: { cards: cards[i], tasks: tallies[i]?.tasks ?? 0 },
  }));
  return { ...plan, rows };
}

/** `notices` says, by row, why it has no task. */
export function paintStage(
  surface: Surface,
  palette: Palette,
  { rows }: StagePlan,
  time: number,
  notices: readonly string[] = [],
): void {
  for (const [i, { script, bounds, area, figures, isStacked, strip, heaps }] of rows.entries()) {
    surface.path({ stroke: mix(palette.paper, palette.soft, i === 0 ? 0.38 : 0.2) }, (path) => {
      const y = Math.round(bounds.y) + 0.5;
      segment(path, 0, y, isStacked ? bounds.width : area.x + area.width, y);
      if (!isStacked) segment(path, figures.x, y, bounds.width, y);
    });
    if (strip && heaps) paintHeaps(surface, palette, heaps.cards, strip, heaps.tasks);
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
