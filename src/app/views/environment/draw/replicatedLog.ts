/**
 * The commands that each replica has committed: a row per agent and a column per log index. `recording.committed`
 * holds parallel arrays with an entry per commit, in order of time: the `agent`, the log index (`place`), the
 * `command` and the time (`at`).
 */
import { bisectRight, range } from 'd3';
import { BLUE, ORANGE } from '../../drawing/draw/palette.ts';
import type { Rect, Surface } from '../../drawing/draw/surface.ts';
import { textWidth } from '../../drawing/draw/text.ts';
import { writeWithin } from '../../drawing/draw/labels.ts';
import { TilePainter, type TileStyle } from '../../timeline/activities.ts';
import { agentsThatFit, type DrawnPanel, type Panel, type PanelContext } from './panel.ts';

const COLUMN_WIDTH = 30;
const AXIS_HEIGHT = 34;
const MIN_ROW_HEIGHT = 13;
const MAX_ROW_HEIGHT = 64;

const COMMITTED: TileStyle = { label: 'Committed command', colour: BLUE };
const CONFLICTING: TileStyle = { label: 'Conflicting command', colour: ORANGE, glyph: '×' };
const MISSING: TileStyle = { label: 'Not committed', colour: 'muted', pale: true };

/** A command conflicts if it differs from the first that any agent committed at its index. */
function styleOfEntry(commands: ReadonlyMap<number, number>, own: number | undefined): TileStyle {
  if (own === undefined) return MISSING;
  const [earliest] = commands.values();
  return own === earliest ? COMMITTED : CONFLICTING;
}

/** The part of the log that is shown. */
interface LogWindow {
  /** The log index of the first column. */
  firstIndex: number;
  /** By column: each agent's command, in the order of committing. */
  entries: Map<number, number>[];
  description: string;
}

/** Reads the latest log indices that fit into `columns`, with one column to spare. */
function readWindow({ data, until }: PanelContext, columns: number): LogWindow {
  const { agent, place, command, at } = data.recording.committed;
  const commits = bisectRight(at, until);
  const lastIndex = place.subarray(0, commits).reduce((max, index) => Math.max(max, index), 0);
  // Logs start at index 0 or 1.
  const startIndex = Math.min(1, place[0] ?? 0);
  const firstIndex = Math.max(startIndex, lastIndex - columns + 2);
  const entries = range(columns).map(() => new Map<number, number>());
  for (let i = 0; i < commits; i++)
    if (place[i] >= firstIndex) entries[place[i] - firstIndex]?.set(agent[i], command[i]);
  const conflicts = entries.filter((commands) => new Set(commands.values()).size > 1).length;
  const description =
    commits === 0
      ? 'Nothing is committed.'
      : `Committed up to index ${lastIndex}. Conflicts shown: ${conflicts}.`;
  return { firstIndex, entries, description };
}

/** Numbers the even log indices under the columns, which start at `left`. */
function drawAxis(
  surface: Surface,
  { palette }: PanelContext,
  { firstIndex, entries }: LogWindow,
  left: number,
  top: number,
): void {
  const fill = palette.soft;
  for (const column of entries.keys()) {
    const index = firstIndex + column;
    const x = left + (column + 0.5) * COLUMN_WIDTH;
    if (index % 2 === 0) surface.text(`${index}`, x, top + 10, { fill, anchor: 'middle' });
  }
  surface.text('Log index', left + entries.length * COLUMN_WIDTH, top + 26, { fill, anchor: 'end' });
}

function drawLog(surface: Surface, rect: Rect, context: PanelContext): DrawnPanel {
  const { data, palette } = context;
  const { agents, note } = agentsThatFit(context, (rect.height - AXIS_HEIGHT) / MIN_ROW_HEIGHT);
  const rowHeight = Math.min(MAX_ROW_HEIGHT, (rect.height - AXIS_HEIGHT) / agents.length);
  const widestName = Math.max(...agents.map((agent) => textWidth(data.agentName(agent))));
  const nameWidth = Math.min(0.25 * rect.width, widestName) + 12;
  const log = readWindow(context, Math.max(1, Math.floor((rect.width - nameWidth) / COLUMN_WIDTH)));
  const { firstIndex, entries, description } = log;
  const columnAt = (column: number): number => rect.x + nameWidth + column * COLUMN_WIDTH;
  const tiles = new TilePainter(surface, palette);
  const areas = agents.flatMap((agent, row) => {
    const y = rect.y + row * rowHeight;
    writeWithin(surface, nameWidth - 8, data.agentName(agent), rect.x, y + rowHeight / 2, {
      fill: palette.ink,
      bold: agent === context.agent,
    });
    return entries.map((commands, column) => {
      const own = commands.get(agent);
      const style = styleOfEntry(commands, own);
      const tile = { x: columnAt(column), y: y + 1, width: COLUMN_WIDTH - 1, height: rowHeight - 2 };
      tiles.draw(tile, style, style.glyph ?? own?.toString());
      return {
        rect: tile,
        agent,
        describe: () => [
          `${data.agentName(agent)}, index ${firstIndex + column}`,
          `${style.label} ${own ?? ''}`,
        ],
      };
    });
  });
  drawAxis(surface, context, log, columnAt(0), rect.y + agents.length * rowHeight);
  return { areas, legend: tiles.legend, description, note };
}

export function replicatedLogPanel(context: PanelContext): Panel {
  const { data, until } = context;
  const { agent, place, command, at } = data.recording.committed;
  return {
    title: 'Replicated log',
    minHeight: AXIS_HEIGHT + MIN_ROW_HEIGHT * Math.min(10, data.n),
    maxHeight: AXIS_HEIGHT + MAX_ROW_HEIGHT * data.n,
    draw: (surface, rect) => drawLog(surface, rect, context),
    table: () => ({
      headers: ['Committed (s)', 'Agent', 'Log index', 'Command'],
      rows: range(bisectRight(at, until)).map((row) => [
        at[row],
        data.agentName(agent[row]),
        place[row],
        command[row],
      ]),
    }),
  };
}
