/**
 * Who calls whom, for the service diagrams in `services.ts` and `replicas.ts`. A call is an edge between two services,
 * by their indices, and a flight is one message on such an edge, between two of their agents.
 */
import type { ServicesScene } from '../../../../engine/contract/scene.ts';
import type { PanelContext } from './panel.ts';

const MAX_FLIGHTS = 80;
/** A message crosses its arrow in no less than this share of the visible time range. */
const MIN_FLIGHT_SHARE = 0.02;

/** Each service's distance in calls from service 0, the clients. One that they never reach is placed at depth 1. */
export function callDepths({ services, calls }: ServicesScene): number[] {
  // A breadth-first search: the loop also visits the entries that are added while it runs.
  const depths = new Map([[0, 0]]);
  for (const [caller, depth] of depths)
    for (const { from, to } of calls) if (from === caller && !depths.has(to)) depths.set(to, depth + 1);
  return services.map((_, service) => depths.get(service) ?? 1);
}

export const describeCalls = ({ services, calls }: ServicesScene): string =>
  calls.map(({ from, to }) => `${services[from].name} calls ${services[to].name}.`).join(' ');

/** A message from the agent `from` to the agent `to`. `progress` runs from 0 to 1. */
interface Flight {
  call: ServicesScene['calls'][number];
  from: number;
  to: number;
  progress: number;
}

/** The messages that are on their way from a caller to its callee. */
export function listFlights(context: PanelContext, scene: ServicesScene): Flight[] {
  const { data, time, range } = context;
  const serviceOf = new Map(
    scene.services.flatMap(({ agents }, service) => agents.map((agent) => [agent, service])),
  );
  const { from, to, sentAt, endedAt } = data.recording.messages;
  const minSeconds = MIN_FLIGHT_SHARE * (range.to - range.from);
  const flights: Flight[] = [];
  data.forEachMessage(time - minSeconds, time, (row) => {
    const progress = (time - sentAt[row]) / Math.max(minSeconds, endedAt[row] - sentAt[row]);
    if (progress > 1 || flights.length >= MAX_FLIGHTS) return;
    const call = scene.calls.find(
      (one) => one.from === serviceOf.get(from[row]) && one.to === serviceOf.get(to[row]),
    );
    if (call) flights.push({ call, from: from[row], to: to[row], progress });
  });
  return flights;
}
