/** Divides the stage into one row per run: its name, its scene and its figures. */
import { sum } from 'd3';
import { clamp, type Rect, type Size } from '../../drawing/draw/surface.ts';
import type { StageRoom } from './writeScript.ts';

/** Below this width, the name and the figures share a line above the scene. */
const MIN_WIDE = 560;
/** A scene below this width has smaller marks and fewer words. */
const MIN_WIDE_SCENE = 460;
const NAME_WIDTH = 104;
const NAME_HEIGHT = 52;
const NARROW_HEADER = 22;
/** At this height of a scene, three rows fit on a phone above the chart. */
const LOW_NARROW_SCENE = 68;
const COLUMN_GAP = 28;
const PADDING = 4;
/** A row gains nothing from more height than this multiple of its preferred height. */
const MAX_GROWTH = 3;

export interface StageRow extends StageRoom {
  /** The name and the figures are above the scene. */
  isStacked: boolean;
  bounds: Rect;
  name: Rect;
  figures: Rect;
}

/** The height at which a run of this many agents looks best. A crowd of dots needs less than a column of discs. */
function preferredHeight(agents: number): number {
  if (agents === 1) return 130;
  return agents > 9 ? 150 : 120 + 10 * Math.min(agents, 4);
}

export const isNarrowStage = (width: number): boolean => width < MIN_WIDE;

export const figuresWidth = (width: number): number => clamp(width * 0.29, 150, 280);

export function minStageHeight(agents: readonly number[], width: number): number {
  if (!isNarrowStage(width)) return sum(agents, (n) => preferredHeight(n) * 0.56);
  if (agents.length > 2) return agents.length * (NARROW_HEADER + LOW_NARROW_SCENE);
  return sum(agents, (n) => NARROW_HEADER + clamp(preferredHeight(n) * 0.66, 82, 124));
}

/** `agents` has each run's number of agents. */
export function layOutRows(agents: readonly number[], { width, height }: Size): StageRow[] {
  const isNarrow = isNarrowStage(width);
  const header = isNarrow ? NARROW_HEADER : 0;
  const growth = Math.min(MAX_GROWTH, (height - header * agents.length) / sum(agents, preferredHeight));
  let y = 0;
  return agents.map((n): StageRow => {
    const bounds = { x: 0, y, width, height: header + preferredHeight(n) * growth };
    y += bounds.height;
    const inner = { y: bounds.y + header + PADDING, height: bounds.height - header - 2 * PADDING };
    if (isNarrow) {
      const [line, area] = [
        { ...bounds, height: header },
        { ...inner, x: 1, width: width - 2 },
      ];
      return {
        bounds,
        isNarrow,
        isStacked: true,
        area,
        noteArea: area,
        reserved: [],
        name: line,
        figures: line,
      };
    }
    const right = width - figuresWidth(width) - COLUMN_GAP;
    const name = { x: 0, y: bounds.y, width: NAME_WIDTH - 6, height: NAME_HEIGHT };
    return {
      bounds,
      isNarrow: right - NAME_WIDTH < MIN_WIDE_SCENE,
      isStacked: false,
      name,
      area: { ...inner, x: NAME_WIDTH, width: right - NAME_WIDTH },
      noteArea: { y: bounds.y + 2, height: bounds.height - 4, x: 0, width: right + COLUMN_GAP / 2 },
      reserved: [name],
      figures: { ...bounds, x: right + COLUMN_GAP, width: figuresWidth(width) },
    };
  });
}
