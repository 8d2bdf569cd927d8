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

function drawLog(surface: Surface, rect: Rect, context: PanelContext): DrawnPanel {
  const { data, palette, until } = context;
  const { agent: owner, place, command, at } = data.recording.committed;
  const { agents, note } = agentsThatFit(context, (rect.height - AXIS_HEIGHT) / MIN_ROW_HEIGHT);
  const rowHeight = Math.min(MAX_ROW_HEIGHT, (rect.height - AXIS_HEIGHT) / agents.length);
  const nameWidth =
    Math.min(0.25 * rect.width, Math.max(...agents.map((agent) => textWidth(data.agentName(agent))))) + 12;
  const columns = Math.max(1, Math.floor((rect.width - nameWidth) / COLUMN_WIDTH));
  const count = bisectRight(at, until);
  // The columns show the latest log indices, with one to spare. Logs start at index 0 or 1.
  const lastIndex = place.subarray(0, count).reduce((max, index) => Math.max(max, index), 0);
  const firstIndex = Math.max(Math.min(1, place[0] ?? 0), lastIndex - columns + 2);
  /** Per log index, each agent's command in the order of committing. */
  const entries = range(columns).map(() => new Map<number, number>());
  for (let row = 0; row < count; row++)
    if (place[row] >= firstIndex) entries[place[row] - firstIndex]?.set(owner[row], command[row]);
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
  const bottom = rect.y + agents.length * rowHeight;
  for (const column of range(columns).filter((index) => (firstIndex + index) % 2 === 0))
    surface.text(`${firstIndex + column}`, columnAt(column + 0.5), bottom + 10, {
      fill: palette.soft,
      anchor: 'middle',
    });
  surface.text('Log index', columnAt(columns), bottom + 26, { fill: palette.soft, anchor: 'end' });
  const conflicts = entries.filter((commands) => new Set(commands.values()).size > 1).length;
  const description =
    count === 0
      ? 'Nothing is committed.'
      : `Committed up to index ${lastIndex}. Conflicts shown: ${conflicts}.`;
  return { areas, legend: tiles.legend, description, note };
}

/** The commands that each replica has committed: a row per agent and a column per log index. */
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
