/** A lane for each agent, above the recent requests in order of arrival. An outage casts a band over the requests. */
import type { Host } from '../../../../contract/host.ts';
import { drawBlock } from '../../../../contract/plotLayout.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { type Operation, SHOWN_REQUESTS, type State } from './state.ts';

const AGENT: SceneStyle = { label: '', colour: 'ink' };
const LANE: SceneStyle = { label: '', colour: 'grey', pale: true };
const DOWN: SceneStyle = { label: '', colour: 'wrong' };
const OUTAGE: SceneStyle = { label: 'An agent is down', colour: 'paleWrong', pale: true };
const IN_TIME: SceneStyle = { label: 'In time', colour: 'blue', glyph: '✓' };
const WAITING: SceneStyle = { label: 'Waiting', colour: 'grey' };
const LATE: SceneStyle = { label: 'Too late', colour: 'wrong', glyph: '×' };

/** Requests pile up in a grid, in the column of their time of arrival, or the next that has room. */
const [ROWS, COLUMNS, ROW_HEIGHT] = [4, 18, 0.1];
const [LANES_TOP, LANES_HEIGHT] = [0.9, 0.46];
/** Where the present is. The agents stand to its right, staggered in columns so that they can be larger than a lane. */
const NOW_X = 0.82;
const [AGENTS_PER_COLUMN, MAX_AGENT_COLUMNS] = [6, 4];

function styleOf({ attempts, respondedAt }: Operation): SceneStyle {
  if (attempts > 1) return LATE;
  return respondedAt === Infinity ? WAITING : IN_TIME;
}

export function availabilityScene(state: State, { n, now, down }: Host, rate: number): PlotScene {
  // On average, half of the requests that are kept arrive in this time.
  const seconds = SHOWN_REQUESTS / 2 / rate;
  const width = NOW_X / COLUMNS;
  const toX = (time: number): number => Math.max(0, 1 - (now - time) / seconds) * NOW_X;
  const laneHeight = LANES_HEIGHT / n;
  const laneY = (agent: number): number => LANES_TOP - (agent + 0.5) * laneHeight;
  const outages = state.outages.flatMap(({ agent, from, to }) => {
    const [left, length] = [toX(from), toX(Math.min(to, now)) - toX(from)];
    const name = `Agent ${agent} is down`;
    const [x, y, thickness] = [left + length / 2, laneY(agent), Math.min(0.04, laneHeight)];
    const band = drawBlock(name, OUTAGE, [x, 0], [length, y]);
    const bar = drawBlock(name, DOWN, [x, y - thickness / 2], [length, thickness]);
    return length > 0 ? { band, bar } : [];
  });
  const pending = Array.from(state.pending.values(), ({ operation }) => operation);
  const requests = [...state.answered, ...pending].sort((a, b) => a.invokedAt - b.invokedAt);
  let place = -1;
  const tiles = requests.flatMap((request) => {
    place = Math.max(place + 1, ROWS * Math.floor((COLUMNS * request.invokedAt) / seconds));
    const x = toX(((Math.floor(place / ROWS) + 0.5) * seconds) / COLUMNS);
    if (x < width / 2 || x > NOW_X + width / 2) return [];
    const foot = [x, ((place % ROWS) + 0.06) * ROW_HEIGHT] as const;
    const name = `Request ${request.command.value}`;
    return drawBlock(name, styleOf(request), foot, [0.88 * width, 0.88 * ROW_HEIGHT]);
  });
  const columns = Math.min(MAX_AGENT_COLUMNS, Math.ceil(n / AGENTS_PER_COLUMN));
  const room = [(1 - NOW_X) / (columns + 0.5), Math.min(0.13, 0.9 * columns * laneHeight)] as const;
  const agents = Array.from({ length: n }, (_, agent): PlotPoint => {
    const at = [NOW_X + ((agent % columns) + 1) * room[0], laneY(agent)] as const;
    return { name: `Agent ${agent}`, agent, style: AGENT, at, size: 'node', room };
  });
  const lanes = agents.map(
    ({ at }): PlotLine => ({ positions: [[0, at[1]], at], style: LANE, look: 'thin' }),
  );
  const text = down > 0 ? `${down} of ${n} agents down` : `All ${n} agents running now`;
  return {
    kind: 'plot',
    label: 'Outages',
    isLabelled: true,
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    lines: lanes,
    points: [...agents, ...outages.map(({ band }) => band), ...outages.map(({ bar }) => bar), ...tiles],
    landmarks: [
      { at: [0, 0.97], text, colour: down > 0 ? 'wrong' : 'ink', isLarge: true, anchor: 'start' },
      { at: [1, 0.2], text: 'Requests', anchor: 'end' },
    ],
    data: requests.map((one) => ({ 'Arrival (s)': one.invokedAt, Outcome: styleOf(one).label })),
  };
}
