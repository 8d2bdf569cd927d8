/**
 * All rows of the stage: on screen, where the page adds the names and figures, and as an exported figure. A
 * `Script` is the list of the timed marks of one task's animation (see script.ts).
 */
import { min, sort } from 'd3';
import type { TaskReplay } from '../../../../engine/contract/replay.ts';
import { drawLeaving, type Glide } from '../../drawing/draw/glide.ts';
import { Marks } from '../../drawing/draw/marks.ts';
import { mix, type Palette } from '../../drawing/draw/palette.ts';
import { segment } from '../../drawing/draw/shapes.ts';
import type { Size, Surface } from '../../drawing/draw/surface.ts';
import { paintEnds } from './ends.ts';
import { layOutFlow, paintFlow, type PlannedRow } from './flow/index.ts';
import type { Pane } from './flow/pane.ts';
import { drawSkill } from './flow/parts.ts';
import { type LiveAgents, paintScript } from './paint.ts';
import { layOutRows } from './rows.ts';
import type { StageScale } from './script.ts';
import { createTiming } from './timing.ts';
import { durationOf, idleTeam, listMoments, writeScript } from './writeScript.ts';

export interface StagePlan {
  rows: PlannedRow[];
  duration: number;
  moments: number[];
}

/** `agents` has each run's number of agents, which is known before its first task. */
export function planStage(
  agents: readonly number[],
  replays: readonly (TaskReplay | null)[],
  size: Size,
): StagePlan {
  const compared = replays.filter((replay) => replay !== null);
  const timing = createTiming(compared);
  const rooms = layOutRows(
    agents.map(() => 1),
    size,
  );
  const scale: StageScale = {
    sharedHeight: min(rooms, ({ area }) => area.height) ?? 0,
    showsPrices: compared.some(({ models }) => models?.strong.length),
    compared,
  };
  const rows = rooms.map((row, i) => {
    const replay = replays[i] ?? idleTeam(agents[i]);
    return { ...row, script: size.width > 0 ? writeScript(replay, timing, row, scale) : undefined };
  });
  const scripts = rows.flatMap(({ script }) => script ?? []);
  return {
    rows,
    duration: Math.max(0, ...scripts.map(durationOf)),
    moments: sort(new Set(scripts.flatMap(listMoments))),
  };
}

/** The same rows with many tasks at once. Of `replays`, only the teams matter. */
export function planFlow(
  agents: readonly number[],
  replays: readonly (TaskReplay | null)[],
  size: Size,
): StagePlan {
  const teams = agents.map((count, i) => replays[i] ?? idleTeam(count));
  return { rows: layOutFlow(teams, size), duration: 0, moments: [] };
}

export interface RowStatus extends LiveAgents {
  pane?: Pane;
  /** Why the row has no task. */
  notice?: string;
  /** Draws the team without its task. */
  isIdle?: boolean;
  /** Draws no team, because its shape is not known yet. */
  isLoading?: boolean;
}

/** `time` is in seconds of the replay or, while tasks flow, in beats since the last one entered. */
export function paintStage(
  surface: Surface,
  palette: Palette,
  { rows }: StagePlan,
  time: number,
  statuses: readonly RowStatus[] = [],
  glide?: Glide,
): void {
  for (const [i, row] of rows.entries()) {
    const { script, bounds, area, flowing } = row;
    const top = Math.round(bounds.y) + 0.5;
    if (i > 0)
      surface.path({ stroke: mix(palette.paper, palette.soft, 0.2) }, (path) =>
        segment(path, 0, top, bounds.width, top),
      );
    const { notice, isIdle, isLoading, pane = { ends: [] }, ...live } = statuses[i] ?? {};
    if (script && !isLoading) {
      const marks = new Marks(surface, palette, bounds);
      paintEnds(marks, pane.ends);
      paintFlow(marks, row, pane, time, live.alive);
      const { agents = script.discs, leaving } = glide?.place(`row ${i}`, script, script.discs) ?? {};
      drawLeaving(surface, palette, leaving);
      paintScript(surface, palette, { ...script, discs: [...agents] }, isIdle ? -1 : time, live);
      for (const disc of agents) {
        const skill = flowing?.team.specialties?.[disc.agent] ?? -1;
        if (skill >= 0 && !disc.decides && live.alive?.[disc.agent] !== 0)
          drawSkill(marks, skill, disc, 1.8 * disc.radius);
      }
    }
    if (notice)
      surface.text(notice, area.x + area.width, area.y + area.height - 8, {
        fill: palette.soft,
        anchor: 'end',
        halo: palette.paper,
      });
  }
}
