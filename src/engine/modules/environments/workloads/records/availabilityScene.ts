/** The agents in a row, above the recent requests in order of arrival. Bands behind these mark the outages. */
import type { Host } from '../../../../contract/host.ts';
import { drawBlock } from '../../../../contract/plotLayout.ts';
import type { PlotPoint, PlotScene, SceneStyle } from '../../../../contract/scene.ts';
import { type Operation, SHOWN_REQUESTS, type State } from './state.ts';

const AGENT: SceneStyle = { label: '', colour: 'ink' };
const OUTAGE: SceneStyle = { label: 'An agent is down', colour: 'wrong', pale: true };
const IN_TIME: SceneStyle = { label: 'In time', colour: 'blue', glyph: '✓' };
const WAITING: SceneStyle = { label: 'Waiting', colour: 'grey' };
const LATE: SceneStyle = { label: 'Too late', colour: 'wrong', glyph: '×' };

/** In a unit square. The requests take turns in a few rows, so that close arrivals stay apart. */
const [ROWS, ROW_HEIGHT, REQUEST_WIDTH] = [4, 0.125, 0.045];

function styleOf({ attempts, respondedAt }: Operation): SceneStyle {
  if (attempts > 1) return LATE;
  return respondedAt === Infinity ? WAITING : IN_TIME;
}

export function availabilityScene(state: State, { n, now, down }: Host, rate: number): PlotScene {
  // On average, half of the requests that are kept arrive in this time.
  const seconds = SHOWN_REQUESTS / 2 / rate;
  const toX = (time: number): number => Math.max(0, 1 - (now - time) / seconds) * (1 - REQUEST_WIDTH / 2);
  const bands = state.outages.flatMap(({ agent, from, to }) => {
    const [left, width] = [toX(from), toX(Math.min(to, now)) - toX(from)];
    const name = `Agent ${agent} is down`;
    return width > 0 ? drawBlock(name, OUTAGE, [left + width / 2, 0], [width, ROWS * ROW_HEIGHT]) : [];
  });
  const pending = Array.from(state.pending.values(), ({ operation }) => operation);
  const requests = [...state.answered, ...pending].filter((one) => toX(one.invokedAt) > REQUEST_WIDTH / 2);
  const tiles = requests.map((request) => {
    const { value: serial } = request.command;
    const foot = [toX(request.invokedAt), ((serial % ROWS) + 0.1) * ROW_HEIGHT] as const;
    return drawBlock(`Request ${serial}`, styleOf(request), foot, [REQUEST_WIDTH, 0.8 * ROW_HEIGHT]);
  });
  const agents = Array.from({ length: n }, (_, agent): PlotPoint => {
    const at = [(agent + 0.5) / n, 0.76] as const;
    return { name: `Agent ${agent}`, agent, style: AGENT, at, size: 'node', room: [0.85 / n, 0.2] };
  });
  const status = down > 0 ? `${down} of ${n} down` : `All ${n} running`;
  const text = pending.length > 1 ? `${status}, ${pending.length} still waiting` : status;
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
      { at: [1, 0.56], text: 'Requests, newest at the right', anchor: 'end' },
    ],
    data: requests.map((one) => ({ 'Arrival (s)': one.invokedAt, Outcome: styleOf(one).label })),
  };
}
