/**
 * A column per machine: its workers, above the copies in its memory, which limit how many of them can start. The
 * requests pass above them, in a band as wide as their rate.
 */
import { drawBlock } from '../../../contract/plotLayout.ts';
import type { PlotLine, PlotPoint, PlotScene, SceneStyle } from '../../../contract/scene.ts';
import { sum } from '../../../math/sum.ts';
import { serviceName } from './names.ts';
import { drawFlow, measureFlows } from './recentFlows.ts';
import { memoryPerCopy } from './sizing.ts';
import { countQueued, type Deployment, type Flows, NO_SERVICE, STARTING } from './state.ts';

const WORKING: SceneStyle = { label: 'Busy worker', colour: 'blue' };
const LOADING: SceneStyle = { label: 'Starting', colour: 'blue', pale: true };
const MISSED: SceneStyle = { label: 'Missed requests', colour: 'wrong', pale: true };
const NO_ROOM: SceneStyle = { label: 'Cannot start', colour: 'wrong', isMissing: true };
const OTHER_SERVICES: SceneStyle = { label: 'Other services', colour: 'green', pale: true };
const IDLE: SceneStyle = { label: 'Idle worker', colour: 'grey' };
const FREE: SceneStyle = { label: '', colour: 'grey', pale: true };

const [MAX_MACHINES, MAX_WORKERS] = [24, 8];
/** Heights in the picture, as shares. Across it, a machine takes one unit. */
const MEMORY = { bottom: 0.1, height: 0.31 };
const WORKERS = { bottom: 0.43, height: 0.19 };
/** `usual` is the band's height at the usual request rate. */
const TRAFFIC = { y: 0.705, usual: 0.025, max: 0.14 };
const [NAMES_Y, CALLOUT_Y] = [0.04, 0.97];
const MACHINE_WIDTH = 0.84;
const COPY = { width: 0.7, fill: 0.93 };
/** The share of the width that the names of the rows take. */
const NAMES_SHARE = 0.15;
/** If this share of the workers cannot start, the callout says why. */
const NOTABLE_SHARE = 0.25;

/** The service that needs the most memory, in GB. */
function findLargest({ state, host, values, isMonolith }: Deployment): { service: number; size: number } {
  const count = host.demand?.meanWork.length ?? 1;
  const parts = isMonolith ? count : state.serviceCount;
  const sizes = memoryPerCopy({ ...values, runtimeMemory: 0 }, count, parts);
  const size = Math.max(...sizes);
  return { service: sizes.indexOf(size), size };
}

/** A spare or crashed machine has none. */
const countCopies = ({ state, host }: Deployment, agent: number): number =>
  host.alive[agent] ? (state.workersPerReplica[state.serviceOf[agent]] ?? 0) : 0;

function drawMachine(deployment: Deployment, agent: number, column: number): PlotPoint[] {
  const { state, values, isMonolith } = deployment;
  const [service, x] = [state.serviceOf[agent], column + 0.5];
  const memory = drawBlock(`Agent ${agent}`, FREE, [x, MEMORY.bottom], [MACHINE_WIDTH, MEMORY.height]);
  const points: PlotPoint[] = [{ ...memory, agent }];
  if (service === NO_SERVICE) return points;

  const largest = findLargest(deployment);
  const largestStyle: SceneStyle = { label: serviceName(values, largest.service), colour: 'ochre' };
  const copySize = state.memoryPerCopy[service];
  const heightPerGigabyte = MEMORY.height / Math.max(values.machineMemory, copySize);
  const [width, height] = [MACHINE_WIDTH / 2, WORKERS.height / Math.ceil(values.workers / 2)];
  const copies = countCopies(deployment, agent);
  const waiting = state.status[agent] === STARTING ? LOADING : IDLE;
  for (let worker = 0; worker < values.workers; worker++) {
    const hasCopy = worker < copies;
    const look = hasCopy ? (worker < state.stations[agent].running.length ? WORKING : waiting) : NO_ROOM;
    const at = [x + ((worker % 2) - 0.5) * width, WORKERS.bottom + Math.floor(worker / 2) * height] as const;
    points.push(drawBlock(look.label, look, at, [0.84 * width, 0.84 * height]));
    if (!hasCopy) continue;
    const bottom = MEMORY.bottom + worker * copySize * heightPerGigabyte;
    const drawPart = (name: string, style: SceneStyle, size: number): PlotPoint =>
      drawBlock(`A copy of ${name}`, style, [x, bottom], [COPY.width, COPY.fill * size * heightPerGigabyte]);
    const hasOthers = isMonolith || service !== largest.service;
    points.push(drawPart(state.serviceNames[service], hasOthers ? OTHER_SERVICES : largestStyle, copySize));
    if (isMonolith) points.push(drawPart(largestStyle.label, largestStyle, largest.size));
  }
  return points;
}

/** The band of arriving requests, with those that are missed along its upper edge. */
function drawTraffic({ host }: Deployment, { arrived, missed }: Flows, width: number): PlotLine[] {
  if (arrived === 0) return [];
  const height = Math.min(TRAFFIC.max, (TRAFFIC.usual * arrived) / (host.demand?.rate || arrived));
  const top = TRAFFIC.y + height / 2;
  const drawBand = (style: SceneStyle, depth: number): PlotLine => ({
    positions: [
      [0, top],
      [width, top],
      [width, top - depth],
      [0, top - depth],
    ],
    style,
    look: 'filled',
  });
  return [drawBand(FREE, height), drawBand(MISSED, height * Math.min(1, missed / arrived))];
}

/** How many of the workers can start, and what keeps the others from it. */
function describeWorkers(deployment: Deployment): { text: string; note?: string; colour: 'blue' | 'wrong' } {
  const { state, host, values } = deployment;
  const machines = [...state.serviceOf.keys()].filter((agent) => state.serviceOf[agent] !== NO_SERVICE);
  const total = machines.length * values.workers;
  const able = sum(machines.map((agent) => countCopies(deployment, agent)));
  const text = `${able} of ${total} workers can start`;
  if (able >= total || total - able < NOTABLE_SHARE * total) return { text, colour: 'blue' };
  const down = machines.filter((agent) => !host.alive[agent]).length;
  // The note names whichever stops more workers.
  if (2 * down * values.workers > total - able) {
    const note = `because ${down === 1 ? 'a machine is' : `${down} machines are`} down`;
    return { text: `Only ${text}`, note, colour: 'wrong' };
  }
  const { service, size } = findLargest(deployment);
  const isCause = 2 * size > Math.max(...state.memoryPerCopy);
  return {
    text: `Only ${text}`,
    note: isCause ? `because ${serviceName(values, service)} fills the memory` : 'because the memory is full',
    colour: 'wrong',
  };
}

/** Empty unless memory can limit the workers, and these are few enough to draw. */
export function memoryScenes(deployment: Deployment): PlotScene[] {
  const { state, host, values, isPooled } = deployment;
  if (isPooled || values.machineMemory === 0 || values.workers === 0 || values.workers > MAX_WORKERS)
    return [];
  const nameOf = (agent: number): string => state.serviceNames[state.serviceOf[agent]] ?? 'Spare';
  const agents = Array.from({ length: Math.min(host.n, MAX_MACHINES) }, (_, agent) => agent);
  const names = [...new Set([...state.serviceNames, 'Spare'])];
  const groups = names.map((name) => agents.filter((agent) => nameOf(agent) === name));
  const columns = groups.flat();
  const left = (-agents.length * NAMES_SHARE) / (1 - NAMES_SHARE);
  const flows = measureFlows(deployment);
  const sample = agents.length < host.n ? `, first ${agents.length} machines` : '';
  return [
    {
      kind: 'plot',
      label: 'Memory',
      caption: `each worker is assumed to need its own copy${sample}`,
      isLabelled: sample === '',
      x: { range: [left, agents.length] },
      y: { range: [0, 1] },
      lines: drawTraffic(deployment, flows, agents.length),
      flows: [
        drawFlow(
          deployment,
          'arrived',
          [0, agents.length].map((x) => [x, TRAFFIC.y]),
        ),
      ],
      points: columns.flatMap((agent, column) => drawMachine(deployment, agent, column)),
      landmarks: [
        { at: [agents.length / 2, CALLOUT_Y], isLarge: true, ...describeWorkers(deployment) },
        { at: [left, TRAFFIC.y], text: `${Math.round(flows.arrived)}/s in`, anchor: 'start' },
        { at: [left, WORKERS.bottom + WORKERS.height / 2], text: 'Workers', anchor: 'start' },
        { at: [left, MEMORY.bottom + MEMORY.height / 2], text: 'Memory', anchor: 'start' },
        // A smaller group has no room for its name.
        ...groups
          .filter(({ length }) => length > agents.length / 3)
          .map((group) => ({
            at: [columns.indexOf(group[0]) + group.length / 2, NAMES_Y] as const,
            text: `${nameOf(group[0])} × ${group.length}`,
            colour: 'ink' as const,
          })),
      ],
      data: agents.map((agent) => ({
        Machine: agent,
        Runs: state.status[agent] === STARTING ? 'Starting…' : nameOf(agent),
        Copies: countCopies(deployment, agent),
        Waiting: countQueued(state.stations[agent]),
      })),
    },
  ];
}
