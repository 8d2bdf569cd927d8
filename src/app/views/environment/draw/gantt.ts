/** A Gantt chart of `recording.activities`, with a lane per agent. A piece is a step, numbered across all tasks. */
import { rollups } from 'd3';
import type { Recording } from '../../../../engine/contract/recording.ts';
import { isWrong } from '../../../../engine/contract/results.ts';
import { findFailure, findTaskRow } from '../../../session/failures.ts';
import { X_AXIS_HEIGHT } from '../../charts/draw/layout.ts';
import { segment } from '../../drawing/draw/shapes.ts';
import type { Rect, Surface } from '../../drawing/draw/surface.ts';
import type { Cell } from '../../export/draw/figure.ts';
import { drawGanttChain, failureRange } from '../../failure/ganttChain.ts';
import { formatQuantity } from '../../../common/format.ts';
import { activityStyle, TilePainter, visibleActivities, WORKING_STYLE } from '../../timeline/activities.ts';
import { barOf, drawLanes, layOutLanes, outages } from '../../timeline/lanes.ts';
import {
  agentsThatFit,
  BAR_SHARE_OF_LANE,
  type DrawnPanel,
  lanePanelHeights,
  type Panel,
  type PanelContext,
} from './panel.ts';

const MIN_LANE_HEIGHT = 5;
const MAX_LANE_HEIGHT = 48;
const MAX_BAR_HEIGHT = 30;
const CRASH_DASH = [2, 4];

/** Whether a team has worked on any task with several steps. */
export function hasMultiStepTasks({ tasks: { first, steps, count } }: Recording): boolean {
  if (count === 0) return false;
  // `first` has each task's first piece.
  const totalSteps = first[count - 1] + steps[count - 1] - first[0];
  return totalSteps > count;
}

/** What an activity worked on: a short text for the bar, and a full one. */
function subjectOf(recording: Recording, row: number): { short: string; full: string } {
  const label = recording.activityLabels?.[row];
  const piece = recording.activities.piece[row];
  if (label !== undefined) return { short: label, full: label };
  if (piece < 0) return { short: '', full: '' };
  if (!hasMultiStepTasks(recording)) return { short: `${piece + 1}`, full: `Task ${piece + 1}` };
  const step = piece - recording.tasks.first[findTaskRow(recording, piece)] + 1;
  return { short: `${step}`, full: `Step ${step}` };
}

function drawGantt(surface: Surface, rect: Rect, context: PanelContext): DrawnPanel {
  const { data, palette, until, failure } = context;
  const { recording } = data;
  // While a failure is explained, the chart shows that task's period and the agent of its root cause.
  const focus = failure?.causes[0].agent ?? context.agent;
  const shown = agentsThatFit({ ...context, agent: focus }, (rect.height - X_AXIS_HEIGHT) / MIN_LANE_HEIGHT);
  const lanes = layOutLanes(data, shown.agents, failure ? failureRange(failure) : context.range, rect);
  const barHeight = Math.min(MAX_BAR_HEIGHT, BAR_SHARE_OF_LANE * lanes.laneHeight);
  const { activities, note } = visibleActivities(data, lanes, until);
  const tiles = new TilePainter(surface, palette);
  drawLanes(surface, lanes, context);
  const areas = activities.map((activity) => {
    const { agent, from, to, row, style } = activity;
    const bar = barOf(lanes, activity, barHeight);
    const { short, full } = subjectOf(recording, row);
    tiles.draw(bar, style, style === WORKING_STYLE ? short : style.glyph);
    const describe = (): string[] => [
      [data.agentName(agent), full].filter(Boolean).join(': '),
      `${style.label}, ${formatQuantity(from, 's', 4)} to ${formatQuantity(to, 's', 4)}`,
    ];
    const { piece, result } = recording.activities;
    const failed = isWrong(result[row]) ? findFailure(recording, piece[row], until) : undefined;
    return { rect: bar, agent, failure: failed, describe };
  });
  const failureLegend = failure && drawGanttChain(surface, palette, { lanes, barHeight }, failure);
  const legend = failureLegend ?? tiles.legend;
  const crashes = outages(data, lanes, until).map((outage) => barOf(lanes, outage, 0));
  surface.path({ stroke: palette.ink, dash: CRASH_DASH, width: 2 }, (path) => {
    for (const { x, y, width } of crashes) segment(path, x, y, x + width, y);
  });
  if (crashes.length > 0)
    legend.push({ label: 'Crashed', mark: 'line', colour: palette.ink, dash: CRASH_DASH });
  const counts = rollups(
    activities,
    (group) => group.length,
    ({ style }) => style.label,
  );
  return {
    areas,
    legend,
    description: counts.map(([label, count]) => `${label}: ${count}.`).join(' '),
    note: `${shown.note} ${note}`.trim(),
  };
}

export function ganttPanel(context: PanelContext): Panel {
  const { data, until } = context;
  return {
    title: 'Gantt chart',
    caption:
      hasMultiStepTasks(data.recording) && !data.recording.activityLabels
        ? 'numbers are the steps of a task'
        : undefined,
    ...lanePanelHeights(data.n, MAX_LANE_HEIGHT),
    draw: (surface, rect) => drawGantt(surface, rect, context),
    table() {
      const { agent, from, to } = data.recording.activities;
      const rows: Cell[][] = [];
      data.forEachActivity(0, until, (row) => {
        const { label } = activityStyle(data, row, until);
        rows.push([
          data.agentName(agent[row]),
          label,
          subjectOf(data.recording, row).full,
          from[row],
          to[row] <= until ? to[row] : '',
        ]);
      });
      return { headers: ['Agent', 'Activity', 'Subject', 'Start (s)', 'End (s)'], rows };
    },
  };
}
