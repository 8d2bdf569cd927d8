/** Who calls whom, for both forms of the service diagram. */
import type { ServicesScene } from '../../../../engine/contract/scene.ts';
import type { PanelContext } from './panel.ts';

const MAX_MOVING_CALLS = 80;
/** A message crosses its arrow in no less than this share of the visible time range. */
const MIN_FLIGHT_SHARE = 0.02;

/** Each service's distance in calls from the first one. */
export function callDepths({ services, calls }: ServicesScene): number[] {
  const depths = services.map((_, index): number => (index === 0 ? 0 : -1));
  const reached = [0];
  for (const caller of reached) {
    for (const { from, to } of calls) {
      if (from !== caller || depths[to] >= 0) continue;
      depths[to] = depths[caller] + 1;
      reached.push(to);
    }
  }
  return depths.map((depth) => (depth < 0 ? 1 : depth));
}

export const describeCalls = ({ services, calls }: ServicesScene): string =>
  calls.map(({ from, to }) => `${services[from].name} calls ${services[to].name}.`).join(' ');

const shortestFlight = ({ range }: PanelContext): number => MIN_FLIGHT_SHARE * (range.to - range.from);

/** A message from the agent `from` to the agent `to`. `progress` runs from 0 to 1. */
interface Flight {
  call: ServicesScene['calls'][number];
  from: number;
  to: number;
  progress: number;
}

/** The messages that are on their way from a caller to its callee. */
export function listFlights(context: PanelContext, scene: ServicesScene): Flight[] {
  const { data, time } = context;
  const serviceOf = new Map(
    scene.services.flatMap(({ agents }, service) => agents.map((agent) => [agent, service])),
  );
  const { from, to, sentAt, endedAt } = data.recording.messages;
  const minFlight = shortestFlight(context);
  const flights: Flight[] = [];
  data.forEachMessage(time - minFlight, time, (row) => {
    const progress = (time - sentAt[row]) / Math.max(minFlight, endedAt[row] - sentAt[row]);
    if (progress > 1 || flights.length >= MAX_MOVING_CALLS) return;
    const call = scene.calls.find(
      (one) => one.from === serviceOf.get(from[row]) && one.to === serviceOf.get(to[row]),
    );
    if (call) flights.push({ call, from: from[row], to: to[row], progress });
  });
  return flights;
}
