/** A run's figures and their bars. The page shows them as elements, and an exported picture paints them. */
import type { OutcomeFilter } from '../../../../engine/contract/replay.ts';
import { BLUE, GREEN, mix, ORANGE, type Palette } from '../../drawing/draw/palette.ts';
import { drawRunLine } from '../../drawing/draw/runStyle.ts';
import { roundedRect } from '../../drawing/draw/shapes.ts';
import type { Surface } from '../../drawing/draw/surface.ts';
import { wrapText } from '../../drawing/draw/text.ts';
import type { StageRow } from './rows.ts';

/** The tasks of a run that ended in one way. */
export interface Outcome extends OutcomeFilter {
  label: string;
  /** A whole percentage of all tasks. */
  percent: number;
}

export interface BarPart {
  kind: 'right' | 'saved' | 'wrong' | 'missing' | 'other' | 'work' | 'messages' | 'redo' | 'cost';
  /** From 0 to 1. */
  share: number;
  outcome?: Outcome;
}

export interface StageFigure {
  value: string;
  /** Follows the value: "solved", "a task". */
  noun: string;
  /** "± 3 points", for a percentage whose 95% interval is known. */
  margin?: string;
  /** Whether it covers all tasks so far. */
  isSinceStart: boolean;
  help: string;
  isStale: boolean;
  parts: BarPart[];
}

/** The text of a part in the key under its bar. The score counts the solved tasks, and so implies the rest. */
export function labelPart({ kind, outcome }: BarPart): string | undefined {
  if (kind === 'right' || kind === 'other' || kind === 'cost') return undefined;
  return outcome ? `${outcome.percent}% ${outcome.label}` : kind;
}

export function partColour({ series, paper, live, muted }: Palette, { kind }: BarPart): string {
  if (kind === 'right' || kind === 'work') return series[BLUE];
  return {
    saved: series[GREEN],
    wrong: series[ORANGE],
    missing: series[ORANGE],
    other: mix(paper, muted, 0.6),
    redo: series[ORANGE],
    messages: live,
    cost: muted,
  }[kind];
}

/** The height that two figures need, with three lines in each key. */
export const PAINTED_FIGURES_HEIGHT = 196;

export function paintFigures(
  surface: Surface,
  palette: Palette,
  row: StageRow,
  { run, name }: { run: number; name: string },
  figures: readonly StageFigure[],
): void {
  const font = { size: 14, bold: true, fill: palette.ink };
  const colour = drawRunLine(surface, palette, run, { x: 0, y: row.name.y + 2 });
  for (const [line, text] of wrapText(name, row.name.width, font).entries())
    surface.text(text, 0, row.name.y + 16 + 17 * line, { ...font, fill: colour });
  const { x, width } = row.figures;
  let y = row.figures.y + 18;
  for (const { value, noun, parts } of figures) {
    surface.text(`${value} ${noun}`, x, y, { ...font, size: 18 });
    const bar = { x, y: y + 13, height: 12 };
    y += 37;
    for (const part of parts) {
      const fill = partColour(palette, part);
      surface.path({ fill }, (path) => roundedRect(path, { ...bar, width: part.share * width }, 0));
      bar.x += part.share * width;
      const label = labelPart(part);
      if (!label) continue;
      surface.path({ fill }, (path) => roundedRect(path, { x, y: y - 4, width: 8, height: 8 }, 2));
      surface.text(label, x + 13, y, { fill: palette.soft });
      y += 16;
    }
    y += 8;
  }
}
