/** The agents in a row, above the recent requests in order of arrival. Bands behind these mark the outages. */
import type { Host } from '../../../../contract/host.ts';
import { drawBlock } from '../../../../contract/plotLayout.ts';
import type { PlotPoint, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { type Operation, SHOWN_REQUESTS, type State } from './state.ts';

const AGENT: SceneStyle = { label: '', colour: 'ink' };
const OUTAGE: SceneStyle = { label: 'An agent is down', colour: 'paleWrong', pale: true };
const IN_TIME: SceneStyle = { label: 'In time', colour: 'blue', glyph: '✓' };
const WAITING: SceneStyle = { label: 'Waiting', colour: 'grey' };
const LATE: SceneStyle = { label: 'Too late', colour: 'wrong', glyph: '×' };

/** Requests pile up in a grid, in the column of their time of arrival, or the next that has room. */
const [ROWS, COLUMNS, ROW_HEIGHT] = [4, 18, 0.145];

function styleOf({ attempts, respondedAt }: Operation): SceneStyle {
  if (attempts > 1) return LATE;
  return respondedAt === Infinity ? WAITING : IN_TIME;
}

export function availabilityScene(state: State, { n, now, down }: Host, rate: number): PlotScene {
  // On average, half of the requests that are kept arrive in this time.
  const seconds = SHOWN_REQUESTS / 2 / rate;
  const width = 1 / (COLUMNS + 1);
  const toX = (time: number): number => Math.max(0, 1 - (now - time) / seconds) * (1 - width);
  const bands = state.outages.flatMap(({ agent, from, to }) => {
    const [left, length] = [toX(from), toX(Math.min(to, now)) - toX(from)];
    const name = `Agent ${agent} is down`;
    return length > 0 ? drawBlock(name, OUTAGE, [left + length / 2, 0], [length, ROWS * ROW_HEIGHT]) : [];
  });
  const pending = Array.from(state.pending.values(), ({ operation }) => operation);
  const requests = [...state.answered, ...pending].sort((a, b) => a.invokedAt - b.invokedAt);
  let place = -1;
  const tiles = requests.flatMap((request) => {
    place = Math.max(place + 1, ROWS * Math.floor((COLUMNS * request.invokedAt) / seconds));
    const x = toX(((Math.floor(place / ROWS) + 0.5) * seconds) / COLUMNS);
    if (x < width / 2 || x > 1 - width / 2) return [];
    const foot = [x, ((place % ROWS) + 0.06) * ROW_HEIGHT] as const;
    const name = `Request ${request.command.value}`;
    return drawBlock(name, styleOf(request), foot, [0.88 * width, 0.88 * ROW_HEIGHT]);
  });
  const agents = Array.from({ length: n }, (_, agent): PlotPoint => {
    const at = [(agent + 0.5) / n, 0.8] as const;
    return { name: `Agent ${agent}`, agent, style: AGENT, at, size: 'node', room: [0.85 / n, 0.13] };
  });
  const text = down > 0 ? `${down} of ${n} agents down` : `All ${n} agents running now`;
  return {
    kind: 'plot',
    label: 'Outages',
    isLabelled: true,
    x: { range: [0, 1] },
    y: { range: [0, 1] },
    lines: [],
    points: [...agents, ...bands, ...tiles],
    landmarks: [
      { at: [0, 0.97], text, colour: down > 0 ? 'wrong' : 'ink', isLarge: true, anchor: 'start' },
      { at: [1, 0.64], text: 'Requests, newest at the right', anchor: 'end' },
    ],
    data: requests.map((one) => ({ 'Arrival (s)': one.invokedAt, Outcome: styleOf(one).label })),
  };
}
