/** The stage as a figure to download. It draws the headers, which on screen are elements of the page. */
import type { TaskReplay } from '../../../engine/contract/replay.ts';
import type { RunData } from '../../session/runData.ts';
import type { Size, Surface } from '../drawing/draw/surface.ts';
import type { ExportableFigure } from '../export/draw/figure.ts';
import { layOutHeaderLine } from '../export/draw/header.ts';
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

interface ShownStage extends Pick<ExportableFigure, 'caption' | 'note' | 'palette' | 'legend' | 'isPending'> {
  runs: readonly StageRun[];
  figures: readonly StageFigures[];
  /** Only while one task is replayed. */
  replays?: readonly (TaskReplay | null)[];
  planAt(size: Size): StagePlan;
  paint(surface: Surface, plan: StagePlan): void;
}

export function exportStage(stage: ShownStage, room?: Size): ExportableFigure {
  const { runs, figures, replays, caption, note, palette, legend, isPending } = stage;
  const size = room ?? { width: EXPORT_SIZE.width, height: runs.length * EXPORT_SIZE.height };
  const plan = stage.planAt(size);
  return {
    title: 'Stage',
    hasHeaders: true,
    caption,
    note,
    palette,
    legend,
    size,
    isPending,
    draw(surface) {
      stage.paint(surface, plan);
      for (const [i, { header }] of plan.rows.entries()) {
        const { score, cost } = figures[i];
        const beside = cost && [{ label: '', value: `${cost.value} ${cost.measure}` }];
        const words = { run: runs[i].run, runName: runs[i].name, header: score && { ...score, beside } };
        layOutHeaderLine(words, palette, header.width).draw(surface, header);
      }
    },
    tables: {
      ...(replays && { Attempts: () => attemptTable(listShownTasks(runs, replays)) }),
      Outcomes: () => outcomeTable(runs.map(({ name, run }, i) => ({ name, run, ...figures[i] }))),
    },
  };
}
