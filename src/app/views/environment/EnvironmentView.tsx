/**
 * Shows what the agents work on. Modules describe that as scenes, which are plain data. Each scene, and each table of
 * the recording such as the Gantt chart's, becomes a panel, and the panels share one canvas. Drawing them yields hit
 * areas: the rectangles that can be hovered over and selected. While a failure is explained, its panels replace all others.
 */
import { type ReactNode, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { Scene } from '../../../engine/contract/scene.ts';
import { explainFailure, type Failure, findPreviousFailure } from '../../session/failures.ts';
import { CanvasSurface } from '../drawing/draw/canvasSurface.ts';
import { Memo } from '../drawing/draw/memo.ts';
import { blankSurface, type Point, type Size } from '../drawing/draw/surface.ts';
import { measureMinHeight } from './draw/arrange.ts';
import { dropGenericTitle } from './draw/heading.ts';
import { alignWithFigures, HeldScenes } from './draw/heldScenes.ts';
import { drawPanels, overviewPanels } from './draw/layout.ts';
import { findArea } from './draw/live/layer.ts';
import { Motion } from './draw/live/motion.ts';
import { followPlayback } from './draw/live/playback.ts';
import type { HitArea, Panel, RunFigures } from './draw/panel.ts';
import { hasTimeAxis } from './draw/availability.ts';
import { environmentPanels, playbackSecondsShown, resolveTitle } from './draw/panels.ts';
import { SteadyLegend } from './draw/steadyLegend.ts';
import { type ExportableFigure, exportSize } from '../export/draw/figure.ts';
import { explanationPanels } from '../failure/panels.ts';
import { describeFailure } from '../failure/sentences.ts';
import { formatQuantity } from '../../common/format.ts';
import { prefersReducedMotion } from '../../common/store/motion.ts';
import { selectedAgent } from '../network/draw/selection.ts';
import { FigureFrame } from '../drawing/FigureFrame.tsx';
import { PlotCanvas } from '../drawing/PlotCanvas.tsx';
import { PlotTooltip, TooltipLines } from '../drawing/PlotTooltip.tsx';
import { Picker } from '../drawing/ToolbarControls.tsx';
import { useFailure } from '../drawing/useFailure.ts';
import { usePalette } from '../drawing/usePalette.ts';
import { type PlotSize, usePlotSize } from '../drawing/usePlotSize.ts';
import { PaintScheduler, type RunViewProps, useRunCanvas, useSelection } from '../drawing/useRunCanvas.ts';
import { useTimeWindow } from '../drawing/useTimeWindow.tsx';
import type { SceneEditors } from './editorProps.ts';
import { useSceneEditor } from './useSceneEditor.tsx';

const OVERVIEW = 'Overview';
/** On a phone, the view grows up to this height to hold its main panels. */
const MAX_PHONE_HEIGHT = 380;

interface EnvironmentViewProps extends RunViewProps {
  /** The title of the one panel to show, where the run has it. It replaces the view's own choice. */
  panel?: string;
  /** Takes the user's choice of a panel, or none for the overview. Without it, the view keeps the choice itself. */
  onPanelChange?: (title?: string) => void;
  /** The metrics shown on the page, which a scene's totals then match. Without them, totals are since the start. */
  figures?: RunFigures;
  /** With these, a scene that declares itself editable can be edited. The view must be inside a Playground. */
  editors?: SceneEditors;
  /** Where a compact view puts the Edit button. */
  editTarget?: HTMLElement | null;
}

/** The hit area that the pointer or the arrow keys are on, and its tooltip. */
interface Cursor {
  area: HitArea;
  /** Its position in the list of hit areas. */
  index: number;
  at: Point;
  lines: string[];
}

/** Sets a CSS variable to the height that some panels need, by which the style sheets size the view. */
function publishHeight(
  canvas: HTMLElement,
  variable: string,
  panels: readonly Panel[],
  size: PlotSize,
): void {
  canvas.parentElement?.style.setProperty(variable, `${measureMinHeight(panels, size.width) * size.scale}px`);
}

export function EnvironmentView(props: EnvironmentViewProps): ReactNode {
  const { data, peers, figures, clock, compact, title = 'Environment' } = props;
  const palette = usePalette();
  const [plotRef, size] = usePlotSize();
  const canvas = useRef<HTMLCanvasElement>(null);
  const areas = useRef<HitArea[]>([]);
  const [selection, select] = useSelection(props);
  const [ownChoice, setChoice] = useState<string>();
  const choice = resolveTitle(data, props.panel ?? ownChoice ?? OVERVIEW);
  const failure = useFailure(data);
  const [cursor, setCursor] = useState<Cursor | null>(null);
  const [announcement, announce] = useState('');
  const [heldScenes] = useState(() => new Memo<HeldScenes>());
  const [figureScenes] = useState(() => new Memo<readonly Scene[]>());
  const [legend] = useState(() => new Memo<SteadyLegend>());
  const readPlayback = useMemo(() => followPlayback(data, clock), [data, clock]);
  const [motions] = useState(() => new Memo<Motion | undefined>());

  const timeWindow = useTimeWindow(props, canvas, playbackSecondsShown(data), hasTimeAxis(data));

  useLayoutEffect(() => {
    data.sceneViews.add(canvas);
    return () => void data.sceneViews.delete(canvas);
  }, [data]);
  const currentScenes = data.scenesAt(clock.time);
  const canEdit = props.editors && (!compact || props.editTarget);
  const editor = useSceneEditor(props.editors, canEdit ? currentScenes : [], props.editTarget);

  // `figures` are the numbers above the picture, which update less often than the canvas. These are the scenes as of
  // their last update, so that the picture can show the same values.
  const scenesAtFigures = figureScenes.get([figures, data, clock], () => (figures ? currentScenes : []));

  const allPanels = (motion?: Motion): Panel[] => {
    const { playing } = clock.status.getState();
    const context = {
      ...timeWindow.read(),
      data,
      peers,
      figures,
      palette,
      motion,
      playback: readPlayback(),
      agent: selectedAgent(selection, data.n),
    };
    if (failure) return explanationPanels(context, failure, size);
    const held = heldScenes.get([data, context.agent], () => new HeldScenes());
    const scenes = held.update(data.scenesAt(context.time), context.time, playing);
    return environmentPanels(context, playing ? alignWithFigures(scenes, scenesAtFigures) : scenes);
  };
  // The panel that the user chose or is editing, or else the overview.
  const shownPanels = (panels = allPanels(), room: Size = size): Panel[] => {
    if (failure) return panels;
    const chosen = panels.find((panel) => panel.title === choice);
    const shown = chosen ? [chosen] : overviewPanels(panels, room);
    const edited = panels.find((panel) => panel.title === editor.edited?.label);
    if (!edited) return shown;
    // A map or a workflow is edited alone, so that its cells are large and stay in place. A matrix keeps its neighbours.
    const isVisibleMatrix = editor.edited?.kind === 'matrix' && shown.includes(edited);
    return isVisibleMatrix ? shown : [edited];
  };

  const [scheduler] = useState(() => new PaintScheduler());
  const summary = useRunCanvas({
    scheduler,
    canvas,
    clock,
    size,
    paint(element, ratio) {
      const { playing } = clock.status.getState();
      const motion = motions.get([data, size.width, size.height, playing], () =>
        playing && !prefersReducedMotion() ? new Motion() : undefined,
      );
      const all = allPanels(motion?.startFrame());
      const isCompared = (peers?.length ?? 0) > 1;
      const panels = isCompared ? dropGenericTitle(shownPanels(all)) : shownPanels(all);
      const { areas: drawn, ...rest } = drawPanels(
        new CanvasSurface(element, size, ratio),
        palette,
        panels,
        size,
      );
      publishHeight(element, '--stack-height', panels, size);
      publishHeight(element, '--phone-height', shownPanels(all, { ...size, height: MAX_PHONE_HEIGHT }), size);
      areas.current = drawn;
      editor.track(drawn, size.scale);
      return () => {
        const steady = legend.get(
          [data, palette, choice, failure, editor.edited?.label],
          () => new SteadyLegend(),
        );
        return { ...rest, legend: steady.update(rest.legend, clock.time, clock.status.getState().playing) };
      };
    },
  });
  // These scenes must change in the same frame as the figures above the picture.
  const followsFigures = currentScenes.some(({ totals, showsFigure }) => totals || showsFigure);
  useLayoutEffect(() => {
    if (figures && followsFigures) scheduler.run();
  }, [figures, followsFigures, scheduler]);

  const indexAt = (point: Point): number => findArea(areas.current, point);
  const explain = (next: Failure | undefined): void => {
    explainFailure(data, clock, next ?? null);
    setCursor(null);
    announce(next ? `Task ${next.serial + 1} failed. ${describeFailure(data, next)}` : '');
  };
  const explainEarlierFailure = (): void => explain(findPreviousFailure(data.recording, clock.time, failure));
  const closeExplanation = (): void => explain(undefined);
  const pickArea = (area: HitArea | undefined): void => {
    if (area?.failure) explain(area.failure);
    else if (failure && !area) closeExplanation();
    else if (editor.canPick(area)) editor.pick(area);
    else select(area?.agent === undefined ? null : { kind: 'agent', agent: area.agent });
  };
  const moveCursor = (index: number, pointer?: Point): void => {
    const area = areas.current[index];
    if (!area) return setCursor(null);
    const { x, y, width, height } = area.rect;
    setCursor({
      index,
      at: pointer ?? { x: x + width / 2, y: y + height / 2 },
      lines: area.describe(),
      area,
    });
    if (!pointer) announce(area.describe().join('. '));
  };

  // True once the playhead has passed the first recorded cause of a failure.
  const canExplain = data.recording.causes.at[0] <= clock.time;

  const onKey = (key: string): boolean => {
    const count = areas.current.length;
    if (key === 'ArrowRight') moveCursor(((cursor?.index ?? -1) + 1) % count);
    else if (key === 'ArrowLeft') moveCursor(((cursor?.index ?? 0) + count - 1) % count);
    else if (key === 'Enter' && cursor) pickArea(cursor.area);
    else if (key.toLowerCase() === 'w' && canExplain) explainEarlierFailure();
    else if (key === 'Escape' && failure) closeExplanation();
    else if (key === 'Escape' && cursor) setCursor(null);
    else return hasTimeAxis(data) && timeWindow.onKey(key);
    return true;
  };

  const getFigure = (): ExportableFigure => ({
    title,
    caption: `State at ${formatQuantity(clock.time, 's')}.`,
    palette,
    note: summary.note && drawPanels(blankSurface, palette, shownPanels(), exportSize(size)).note,
    legend: summary.legend,
    size: exportSize(size),
    draw: (surface) => drawPanels(surface, palette, shownPanels(), exportSize(size)),
    tables: Object.fromEntries(allPanels().map((panel) => [panel.title, panel.table])),
  });

  const titles = allPanels().map((panel) => panel.title);
  const options = [OVERVIEW, ...titles].map((label) => ({ id: label, label }));
  const showsMainScenes = shownPanels().some(({ main }) => main);
  const controls = (
    <>
      {canExplain && (
        <button type="button" className="viz-button" onClick={explainEarlierFailure}>
          {failure ? 'Earlier failure' : 'Why did it fail?'}
        </button>
      )}
      {!failure && titles.length > 1 && (
        <Picker
          label="Show"
          value={titles.includes(choice) ? choice : OVERVIEW}
          options={options}
          onChange={(chosen) => (props.onPanelChange ?? setChoice)(chosen === OVERVIEW ? undefined : chosen)}
        />
      )}
      {!failure && !showsMainScenes && timeWindow.controls}
    </>
  );
  return (
    <FigureFrame
      {...props}
      className={[
        'viz-environment',
        compact && 'compact',
        failure && 'explaining',
        showsMainScenes && 'main-scenes',
      ]
        .filter(Boolean)
        .join(' ')}
      name={title}
      heading={props.title}
      controls={
        <>
          {editor.button}
          {!compact && controls}
          {failure && (
            <button type="button" className="viz-button" onClick={closeExplanation}>
              Close
            </button>
          )}
        </>
      }
      banner={editor.bar}
      legend={summary.legend}
      note={summary.note}
      announcement={announcement}
      plotRef={plotRef}
      getFigure={getFigure}
      animated
    >
      <PlotCanvas
        ref={canvas}
        size={size}
        description={summary.description}
        keyboardHelp={`Left and right: read each item. Enter: select it.${canExplain ? ' W: why a task failed.' : ''}`}
        clickable={
          cursor?.area.agent !== undefined ||
          cursor?.area.failure !== undefined ||
          editor.canPick(cursor?.area)
        }
        onHover={(at) => (at ? moveCursor(indexAt(at), at) : setCursor(null))}
        onPick={(at) => {
          moveCursor(indexAt(at), at);
          pickArea(areas.current[indexAt(at)]);
        }}
        onKey={onKey}
      />
      {editor.overlay}
      {cursor && (
        <PlotTooltip at={cursor.at} size={size}>
          <TooltipLines lines={cursor.lines} />
        </PlotTooltip>
      )}
    </FigureFrame>
  );
}
