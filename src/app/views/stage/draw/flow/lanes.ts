/** The still graph of workers side by side: the river forks into their lanes, and meets again at the outlet. */
import { groups, min, range } from 'd3';
import type { TaskReplay } from '../../../../../engine/contract/replay.ts';
import { clamp, type Point } from '../../../drawing/draw/surface.ts';
import { bow, BOW_REACH, curve, type Route } from '../routes.ts';
import type { StageRow } from '../rows.ts';
import type { Disc } from '../script.ts';
import { createDisc, TRAY_WIDTH } from './pane.ts';

/** More workers share lanes, as do those of one specialty. */
const MAX_LANES = 6;
const GENERALIST_LANES = 4;
/** As shares of the way to the ends. Routed parts rest before their workers, and others after them. */
const PLACES = {
  plain: { fork: 0.15, open: 0.32, workers: 0.33, rest: 0.52, close: 0.56, outlet: 0.72 },
  routed: { fork: 0.12, open: 0.3, workers: 0.55, rest: 0.34, close: 0.64, outlet: 0.78 },
};

export interface Lanes {
  /** An orchestrator at the entry sends each part to a worker with its skill. */
  isRouted: boolean;
  x: Record<keyof typeof PLACES.plain, number>;
  entry: Point;
  outlet: Point;
  /** The distance between two lanes. */
  spacing: number;
  lanes: { y: number; course: Route; workers: Disc[] }[];
  orchestrator?: Disc;
  links: { from: number; to: number; route: Route }[];
}

function groupWorkers({ agents, orchestrator, specialties }: TaskReplay): number[][] {
  const workers = range(agents).filter((agent) => agent !== orchestrator || agents === 1);
  const count = specialties
    ? GENERALIST_LANES
    : Math.ceil(workers.length / Math.ceil(workers.length / MAX_LANES));
  const laneOf = (agent: number): number =>
    specialties && specialties[agent] >= 0 ? specialties[agent] % MAX_LANES : agent % count;
  return groups(workers, laneOf).map(([, members]) => members);
}

/** Longer links bow further to the left, but they and their messages stay clear of the task at the entry. */
function linkPeers(workers: readonly Disc[], entry: Point, unit: number): Lanes['links'] {
  const [first, last] = [workers[0], workers[workers.length - 1]];
  const room = (min(workers, ({ x }) => x) ?? 0) - entry.x - (TRAY_WIDTH / 2 + 8) * unit;
  const least = first.radius + 4 * unit;
  const slope = clamp((room / BOW_REACH - least) / Math.max(1, last.y - first.y), 0, 0.38);
  return workers.flatMap((to, i) =>
    workers.slice(0, i).map((from) => ({
      from: from.agent,
      to: to.agent,
      route: bow(from, to, { x: -(least + slope * Math.abs(to.y - from.y)), y: 0 }),
    })),
  );
}

export function layOutLanes(team: TaskReplay, { area, shore, unit, riverWidth }: StageRow): Lanes {
  const hasOrchestrator = team.orchestrator >= 0 && team.agents > 1;
  const isRouted = hasOrchestrator && team.specialties !== undefined;
  const x = { ...PLACES[isRouted ? 'routed' : 'plain'] };
  for (const place of Object.keys(x) as (keyof typeof x)[]) x[place] *= shore.x;
  // A note stands under routed lanes.
  const height = area.height - (isRouted ? Math.max(13, 20 * unit) : 0);
  const axis = area.y + height / 2;
  const entry = { x: (TRAY_WIDTH / 2 + 3) * unit, y: axis };
  const outlet = { x: x.outlet, y: axis };
  const members = groupWorkers(team);
  const spacing = Math.min(72 * unit, height / members.length);
  const crowding = Math.max(...members.map(({ length }) => length));
  const radius = Math.min(24 * unit, 0.41 * spacing, ((isRouted ? 0.11 : 0.07) * shore.x) / crowding);
  const lanes = members.map((agents, i) => {
    const offset = i - (members.length - 1) / 2;
    const [y, joined] = [axis + offset * spacing, axis + (offset * riverWidth) / members.length];
    const course = [
      { x: 0, y: joined },
      ...curve({ x: x.fork, y: joined }, { x: x.open, y }),
      ...curve({ x: x.close, y }, { x: x.outlet, y: joined }),
    ];
    const workers = agents.map((agent, j) => {
      const disc = createDisc(
        agent,
        { x: x.workers + 2.1 * radius * (j - (agents.length - 1) / 2), y },
        radius,
      );
      if (team.specialties) disc.text = team.specialties[agent] < 0 && radius >= 11 ? 'any' : '';
      return disc;
    });
    return { y, course, workers };
  });
  const workers = lanes.flatMap((lane) => lane.workers);
  const hub = isRouted ? entry : outlet;
  const orchestrator = hasOrchestrator ? createDisc(team.orchestrator, hub, 25 * unit, true) : undefined;
  const spokes = (orchestrator ? workers : []).map((worker) => ({
    from: worker.agent,
    to: team.orchestrator,
    route: [worker, ...curve({ x: isRouted ? x.open : x.close, y: worker.y }, hub)],
  }));
  const peers = team.links === 'mesh' || team.hasPeerChecks ? linkPeers(workers, entry, unit) : [];
  return { isRouted, x, entry, outlet, spacing, lanes, orchestrator, links: [...spokes, ...peers] };
}
