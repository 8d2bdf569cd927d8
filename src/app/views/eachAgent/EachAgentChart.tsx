import { type MouseEvent, type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { type FittedAxis, fitAxis } from '../charts/draw/axis.ts';
import type { ChartAxis } from '../charts/draw/types.ts';
import { useSteadyAxis } from '../charts/useSteadyAxis.ts';
import type { Point, Size } from '../drawing/draw/surface.ts';
import { drawSvg } from '../drawing/draw/svgSurface.ts';
import { PlotControl } from '../drawing/PlotControl.tsx';
import { PlotTooltip, TooltipLines } from '../drawing/PlotTooltip.tsx';
import { usePalette } from '../drawing/usePalette.ts';
import { pointerPosition, usePlotSize } from '../drawing/usePlotSize.ts';
import { type ExportableFigure, exportSize } from '../export/draw/figure.ts';
import { FigureFrame, type FigureProps } from '../figure/FigureFrame.tsx';
import { barsTable, describeBars, describePlace, formatValue, nameBar } from './draw/describe.ts';
import { barsLegend, drawBars } from './draw/draw.ts';
import {
  type AgentGroup,
  agentOf,
  type Bar,
  barAt,
  findBar,
  layOutBars,
  moveBar,
  type RunAgent,
  tipOf,
} from './draw/layout.ts';
import { type Limits, steadyLimits } from './draw/limits.ts';
import './eachAgent.css';

const NAME = 'Each agent';

interface EachAgentChartProps extends FigureProps {
  groups: readonly AgentGroup[];
  axis: ChartAxis;
  /** How to read the values, such as "per second, last 5 s". */
  period: string;
  /** Says why there are no bars to see. */
  emptyNote?: string;
  selected?: RunAgent;
  onSelect(agent: RunAgent): void;
  /** While true, as during a drag, the axis does not narrow. */
  holdsAxis: boolean;
  /** The menu that chooses the value, and serves as the chart's title. */
  menu: ReactNode;
}

/** One axis for all runs. It remembers its limits until the quantity changes, and glides to new ones. */
function useSharedAxis({ groups, axis, holdsAxis }: EachAgentChartProps): FittedAxis {
  const quantity = `${axis.label} ${axis.unit}`;
  const [kept, keep] = useState<{ quantity: string; limits: Limits }>();
  const before = kept?.quantity === quantity ? kept.limits : undefined;
  const limits = steadyLimits(groups, before, holdsAxis);
  if (String(limits) !== String(before)) keep({ quantity, limits });
  const fitted = fitAxis(axis, [limits], 'y');
  const gliding = useSteadyAxis(fitted, false);
  return gliding ? fitAxis(gliding, [], 'y') : fitted;
}

/** One bar for each agent, sorted, so that a glance shows who is overloaded or behind. */
export function EachAgentChart(props: EachAgentChartProps): ReactNode {
  const { groups, period, onSelect } = props;
  const palette = usePalette();
  const [plotRef, size] = usePlotSize(true);
  const svg = useRef<SVGSVGElement>(null);
  // Bars change places as the run plays. The pointer stays at its place, and the keyboard's cursor with its agent.
  const [pointer, setPointer] = useState<Point>();
  const [cursor, setCursor] = useState<RunAgent>();
  const [announcement, announce] = useState('');
  const axis = useSharedAxis(props);
  const layout = layOutBars(groups, axis, size);
  const selected = findBar(layout, props.selected);
  const hovered = pointer ? barAt(layout, pointer) : findBar(layout, cursor);
  const describeBar = (bar: Bar): string[] => [
    `${nameBar(bar)}: ${formatValue(layout, bar)}`,
    describePlace(layout, bar),
  ];

  useLayoutEffect(() => {
    if (svg.current && size.width > 0)
      drawSvg(svg.current, size, (surface) => drawBars(surface, palette, layout, { selected, hovered }));
  });

  function onClick(event: MouseEvent): void {
    const bar = barAt(layout, pointerPosition(event, size));
    if (bar) onSelect(agentOf(bar));
    // The agent's card moves the chart from under the pointer.
    setPointer(undefined);
  }

  function onKey(key: string): boolean {
    if (key === 'Escape') setCursor(undefined);
    if (key === 'Enter' && hovered) {
      onSelect(agentOf(hovered));
      return true;
    }
    const next = moveBar(layout, hovered ?? selected, key);
    if (!next) return false;
    setPointer(undefined);
    setCursor(agentOf(next));
    announce(`${describeBar(next).join('. ')}.`);
    return true;
  }

  function getFigure(room: Size = exportSize(size)): ExportableFigure {
    const exported = layOutBars(groups, axis, room);
    return {
      title: `${NAME}: ${axis.label}, ${period}`,
      caption: '',
      palette,
      legend: barsLegend(exported, palette),
      size: room,
      draw: (surface) =>
        drawBars(surface, palette, exported, { selected: findBar(exported, props.selected) }),
      tables: { Data: () => barsTable(groups, axis.label, period) },
    };
  }

  const description = describeBars(layout, period);
  return (
    <FigureFrame
      caption={props.caption}
      actions={props.actions}
      className="viz-chart each-agent"
      name={NAME}
      lead={NAME}
      heading={axis.label}
      headingMenu={props.menu}
      subheading={period}
      legend={[]}
      announcement={announcement}
      animated
      plotRef={plotRef}
      getFigure={getFigure}
    >
      <PlotControl
        kind="chart"
        name={description}
        keyboardHelp="Left and right: agents. Up and down: runs. Enter: select the agent."
        onKey={onKey}
        onBlur={() => setCursor(undefined)}
      >
        {/* oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions -- the control takes the keys */}
        <svg
          ref={svg}
          className="viz-layer clickable"
          role="img"
          aria-label={description}
          onPointerMove={(event) => setPointer(pointerPosition(event, size))}
          onPointerLeave={() => setPointer(undefined)}
          onClick={onClick}
        />
      </PlotControl>
      {props.emptyNote && <p className="viz-empty-note">{props.emptyNote}</p>}
      {hovered && (
        <PlotTooltip at={tipOf(layout, hovered)} size={size}>
          <TooltipLines lines={describeBar(hovered)} />
        </PlotTooltip>
      )}
    </FigureFrame>
  );
}
