/** The stage as a figure to download. It draws the headers, which on screen are elements of the page. */
import type { TaskReplay } from '../../../engine/contract/replay.ts';
import type { RunData } from '../../session/runData.ts';
import type { Size, Surface } from '../drawing/draw/surface.ts';
import type { ExportableFigure } from '../export/draw/figure.ts';
import { drawHeader } from '../export/draw/header.ts';
import { attemptTable, outcomeTable } from './draw/describe.ts';
import type { StageFigures } from './draw/figures.ts';
import type { StagePlan } from './draw/stage.ts';
import type { StageRun } from './stageRun.ts';

/** Of one row. */
const EXPORT_SIZE = { width: 800, height: 260 };

/** A task on stage, with the name of its run and the source of its agents' names. */
interface ShownTask {
  name: string;
  names: RunData;
  replay: TaskReplay;
}

function listShownTasks(runs: readonly StageRun[], replays: readonly (TaskReplay | null)[]): ShownTask[] {
  return runs.flatMap(({ name, source }, row) => {
    const replay = replays[row];
    return source && replay ? { name, names: source.data, replay } : [];
  });
}

interface ShownStage extends Pick<ExportableFigure, 'caption' | 'palette' | 'legend'> {
  runs: readonly StageRun[];
  figures: readonly StageFigures[];
  /** Only while one task is replayed. */
  replays?: readonly (TaskReplay | null)[];
  planAt(size: Size): StagePlan;
  paint(surface: Surface, plan: StagePlan): void;
}

export function exportStage(stage: ShownStage): ExportableFigure {
  const { runs, figures, replays, caption, palette, legend } = stage;
  const size = { width: EXPORT_SIZE.width, height: runs.length * EXPORT_SIZE.height };
  const plan = stage.planAt(size);
  return {
    title: 'Stage',
    caption,
    palette,
    legend,
    size,
    draw(surface) {
      stage.paint(surface, plan);
      for (const [i, { header }] of plan.rows.entries()) {
        const { score, cost } = figures[i];
        drawHeader(
          surface,
          palette,
          { run: runs[i].run, runName: runs[i].name, header: score },
          header,
          header.width,
        );
        if (cost)
          surface.text(`${cost.value} ${cost.measure}`, header.width, header.y + 18, {
            fill: palette.soft,
            anchor: 'end',
          });
      }
    },
    tables: {
      ...(replays && { Attempts: () => attemptTable(listShownTasks(runs, replays)) }),
      Outcomes: () => outcomeTable(runs.map(({ name }, i) => ({ name, ...figures[i] }))),
    },
  };
}
