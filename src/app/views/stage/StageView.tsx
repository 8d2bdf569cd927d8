import { least, min } from 'd3';
import { type CSSProperties, type ReactNode, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { MenuItem } from '../../common/MenuItems.tsx';
import { ViewMenuItems } from '../../common/ViewMenuItems.tsx';
import type { PlaybackClock } from '../../session/clock.ts';
import { type Failure, findFailureOfTask } from '../../session/failures.ts';
import { CanvasSurface } from '../drawing/draw/canvasSurface.ts';
import type { Point, Rect } from '../drawing/draw/surface.ts';
import { FigureFrame, type FigureProps } from '../drawing/FigureFrame.tsx';
import { PlotCanvas } from '../drawing/PlotCanvas.tsx';
import { PlotTooltip, TooltipLines } from '../drawing/PlotTooltip.tsx';
import { usePalette } from '../drawing/usePalette.ts';
import { usePlotSize } from '../drawing/usePlotSize.ts';
import { PaintScheduler, useRunCanvas } from '../drawing/useRunCanvas.ts';
import type { ExportableFigure } from '../export/draw/figure.ts';
import { describeFailure } from '../failure/sentences.ts';
import { attemptTable, describeReplay, listMarks, nameTasks, type StageMark } from './draw/describe.ts';
import { stageLegend } from './draw/paint.ts';
import { figuresWidth, isNarrowStage, minStageHeight } from './draw/rows.ts';
import { paintCaptions, paintStage, planStage } from './draw/stage.ts';
import { buildWall } from './draw/wall.ts';
import { explainEarlierFailure, explainInRow } from './store/failures.ts';
import { TaskWall } from './TaskWall.tsx';
import { useStagePlayer } from './useStagePlayer.ts';
import { type StageSource, useTallies } from './useTallies.ts';
import './stage.css';

const EXPORT_WIDTH = 960;
/** From these heights, a row's figures have room for larger type and a bar of cost, and for captions. */
const [MEDIUM_ROW, TALL_ROW] = [88, 132];

export interface StageRun {
  name: string;
  agents: number;
  /** Undefined while the run starts, and if it cannot be shown. */
  source?: StageSource;
  /** Why it cannot be shown. */
  problem?: string;
  /** The page's elements on either side of the scene. */
  heading: ReactNode;
  figures: ReactNode;
  /** The figures as text, for an exported picture. */
  figureLines: readonly string[];
}

interface StageViewProps extends FigureProps {
  clock: PlaybackClock;
  runs: readonly StageRun[];
  /** What the figures are counted over. */
  figuresTitle: string;
  /** Called for an agent of the first run. */
  onSelectAgent(agent: number): void;
}

type RowMark = StageMark & { row: number };

function classifyRowHeight(height: number): 'tall' | 'medium' | 'low' {
  if (height >= TALL_ROW) return 'tall';
  return height >= MEDIUM_ROW ? 'medium' : 'low';
}

/**
 * A slow replay of LLM teams at work on one task: a row per run, beside that run's metrics over all tasks.
 * Under it, `TaskWall` sums up many tasks.
 */
export function StageView({
  clock,
  runs,
  figuresTitle,
  onSelectAgent,
  ...figure
}: StageViewProps): ReactNode {
  const palette = usePalette();
  const [plotRef, size] = usePlotSize();
  const canvas = useRef<HTMLCanvasElement>(null);
  const sources = runs.map(({ source }) => source);
  const { player, explained } = useStagePlayer(clock, sources);
  const { replays, isEmpty } = useStore(player.store);
  const [cursor, setCursor] = useState<{ index: number; mark: RowMark } | null>(null);
  const [announcement, announce] = useState('');
  const [scheduler] = useState(() => new PaintScheduler());
  // `runs` is a new array on every render, so its sizes and names are memoized by way of strings.
  const sizes = runs.map(({ agents }) => agents).join();
  const agents = useMemo(() => sizes.split(',').map(Number), [sizes]);
  const plan = useMemo(() => planStage(agents, replays, size), [agents, replays, size]);
  const isNarrow = isNarrowStage(size.width);
  const lowest = isNarrow ? 0 : (min(plan.rows, ({ figures }) => figures.height) ?? 0);
  const room = classifyRowHeight(lowest);
  const tallies = useTallies(sources, replays, isEmpty);
  const runNames = runs.map(({ name }) => name).join('\n');
  const wall = useMemo(
    () =>
      buildWall(runNames.split('\n').flatMap((name, row) => (tallies[row] ? { name, ...tallies[row] } : []))),
    [runNames, tallies],
  );
  const hasMissing =
    plan.rows.some(({ script }) => script?.tiles.some(({ look }) => look.state === 'missing')) ||
    tallies.some((row) => row?.tasks.some(({ parts }) => parts.some(({ state }) => state === 'missing')));
  const staged = runs.flatMap(({ name, source }, row) => {
    const replay = replays[row];
    return source && replay && !isEmpty ? { row, name, names: source.data, replay } : [];
  });
  // Seconds into the replay. A negative time draws the teams without a task.
  const time = (): number => (isEmpty ? -1 : Math.min(player.position, plan.duration));
  const notices = runs.map(
    ({ problem, source }) => problem ?? (isEmpty || !source ? '' : 'Has not finished this task yet'),
  );

  const summary = useRunCanvas({
    canvas,
    clock,
    size,
    scheduler,
    paint(element, ratio) {
      player.setPlan(plan);
      player.catchUp();
      paintStage(new CanvasSurface(element, size, ratio), palette, plan, time(), notices);
      if (player.isReplaying) scheduler.request();
      return () => ({
        legend: stageLegend(palette, hasMissing),
        description:
          staged.map(({ name, names, replay }) => `${name}: ${describeReplay(names, replay)}`).join(' ') ||
          'No task is finished yet.',
      });
    },
  });

  const data = runs.map(({ source }) => source?.data);
  const explain = (row: number, failure: Failure | undefined): void => {
    explainInRow(data, clock, row, failure);
    setCursor(null);
  };
  const explainEarlier = (): void => {
    if (!explainEarlierFailure(data, clock, explained?.row ?? 0)) announce('No earlier task has failed.');
  };
  const findMarks = (): RowMark[] =>
    staged.flatMap(({ row, names, replay }) => {
      const { script } = plan.rows[row];
      return script ? listMarks(names, replay, script, time()).map((mark) => ({ ...mark, row })) : [];
    });
  const findMarkAt = (at: Point): typeof cursor => {
    const marks = findMarks();
    const gap = ({ x, y, radius }: RowMark): number => Math.hypot(x - at.x, y - at.y) - radius;
    const mark = least(marks, gap);
    return mark && gap(mark) < 4 ? { index: marks.indexOf(mark), mark } : null;
  };
  const failureAt = ({ row, isFault }: RowMark): Failure | undefined => {
    const [run, replay] = [data[row], replays[row]];
    return isFault && run && replay ? findFailureOfTask(run.recording, replay.serial, clock.time) : undefined;
  };
  const pick = (mark?: RowMark): void => {
    const failure = mark && failureAt(mark);
    if (failure) explain(mark.row, failure);
    else if (mark?.agent !== undefined && mark.row === 0) onSelectAgent(mark.agent);
  };
  const moveCursor = (by: 1 | -1): void => {
    const marks = findMarks();
    const index = ((cursor?.index ?? (by > 0 ? -1 : 0)) + by + marks.length) % marks.length;
    const mark = marks.at(index);
    setCursor(mark ? { index, mark } : null);
    if (mark) announce([runs[mark.row].name, ...mark.lines].join('. '));
  };
  const onKey = (key: string): boolean => {
    if (key === 'ArrowRight' || key === 'ArrowLeft') moveCursor(key === 'ArrowRight' ? 1 : -1);
    else if (key === 'Enter' && cursor) pick(cursor.mark);
    else if (key.toLowerCase() === 'w') explainEarlier();
    else if (key === 'Escape' && (explained || cursor)) explain(0, undefined);
    else return false;
    return true;
  };

  const getFigure = (): ExportableFigure => {
    const full = { width: EXPORT_WIDTH, height: Math.round(1.7 * minStageHeight(agents, EXPORT_WIDTH)) };
    const exported = planStage(agents, replays, full);
    const captions = runs.map(({ name, figureLines }) => ({ name, figures: figureLines }));
    return {
      title: 'Stage',
      caption: isEmpty ? '' : `${nameTasks(replays)}. Figures: ${figuresTitle.toLowerCase()}.`,
      palette,
      legend: summary.legend,
      size: full,
      draw(surface) {
        paintStage(surface, palette, exported, time(), notices);
        paintCaptions(surface, palette, exported, captions);
      },
      tables: { Attempts: () => attemptTable(staged) },
    };
  };

  const toBox = ({ x, y, width, height }: Rect): CSSProperties => ({
    left: x * size.scale,
    top: y * size.scale,
    width: width * size.scale,
    height: height * size.scale,
  });
  const explainedData = explained && data[explained.row];
  const emptyTitle = replays.length > 0 ? 'No task is finished yet' : 'Starting…';
  const taskTitle = isEmpty ? emptyTitle : `${nameTasks(replays, isNarrow)}, slowed down`;
  const banner = (
    <div className="stage-titles">
      <p role={explained ? 'status' : undefined}>
        {explainedData ? (
          <>
            <strong>
              {runs[explained.row].name} failed task {explained.failure.serial + 1}.
            </strong>{' '}
            {describeFailure(explainedData, explained.failure)}{' '}
            <button type="button" className="link" onClick={explainEarlier}>
              Earlier failure
            </button>{' '}
            <button type="button" className="link" onClick={() => explain(0, undefined)}>
              Close
            </button>
          </>
        ) : (
          taskTitle
        )}
      </p>
      {!(isNarrow && explained) && (
        <p style={isNarrow ? undefined : { minWidth: figuresWidth(size.width) * size.scale }}>
          {figuresTitle}
        </p>
      )}
    </div>
  );
  const style = {
    '--stage-height': `${minStageHeight(agents, size.width) * size.scale}px`,
  } as CSSProperties;
  return (
    <>
      <div className={isNarrow ? 'stage narrow' : 'stage'} style={style}>
        <FigureFrame
          {...figure}
          className="viz-stage"
          name="Stage"
          legend={summary.legend}
          {...{ banner, announcement, plotRef, getFigure }}
          animated
        >
          <PlotCanvas
            ref={canvas}
            size={size}
            description={summary.description}
            keyboardHelp="Left and right: read each agent and tile. Enter: select it. W: replay a failed task."
            clickable={
              cursor !== null &&
              (cursor.mark.agent === undefined ? failureAt(cursor.mark) !== undefined : cursor.mark.row === 0)
            }
            onHover={(at) => setCursor(at && findMarkAt(at))}
            onPick={(at) => pick(findMarkAt(at)?.mark)}
            onKey={onKey}
          />
          {plan.rows.map(({ name, figures }, row) => (
            <section key={row} className="stage-row" aria-label={runs[row].name}>
              <header style={toBox(name)}>{runs[row].heading}</header>
              <div className="stage-figures" data-room={room} style={toBox(figures)}>
                {runs[row].figures}
              </div>
            </section>
          ))}
          {cursor && (
            <PlotTooltip at={cursor.mark} size={size}>
              <TooltipLines lines={cursor.mark.lines} />
            </PlotTooltip>
          )}
        </FigureFrame>
        <ViewMenuItems>
          <MenuItem
            label="Replay a failed task"
            help="Why did it fail? (W)"
            keywords="cause, error"
            onSelect={explainEarlier}
          />
        </ViewMenuItems>
      </div>
      {wall && <TaskWall {...wall} isStale={isEmpty} />}
    </>
  );
}
