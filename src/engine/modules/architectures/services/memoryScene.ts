/** A row per machine: its queue, its workers, and the copies in its memory, which limit how many of them can run. */
import type { Hue } from '../../../contract/frame.ts';
import { drawBlock } from '../../../contract/plotLayout.ts';
import type { PlotPoint, PlotScene, SceneStyle } from '../../../contract/scene.ts';
import { serviceName } from './names.ts';
import { memoryPerCopy } from './sizing.ts';
import { countJobs, countQueued, type Deployment, NO_SERVICE, STARTING } from './state.ts';

const WORKING: SceneStyle = { label: 'At work', colour: 'blue' };
const NO_ROOM: SceneStyle = { label: 'No memory', colour: 'wrong', isMissing: true };
const OVERFLOWING: SceneStyle = { label: 'Full queue', colour: 'wrong' };
const QUEUED: SceneStyle = { label: '', colour: 'grey' };
const FREE: SceneStyle = { label: '', colour: 'grey', pale: true };
const IN_USE: SceneStyle = { label: '', colour: 'ink' };
const SERVICE_HUES: readonly Hue[] = ['blue', 'ochre', 'green', 'purple', 'cyan', 'grey'];

const [MAX_MACHINES, MAX_WORKERS, QUEUE_PLACES] = [24, 8, 6];
/** Where the columns begin, as shares of the width. */
const [NAME, QUEUE, WORKERS, MEMORY] = [0.055, 0.24, 0.39, 0.56];
const GAP = 0.02;
/** A part that takes this share of the memory has room for its name, which only its first machine shows. */
const NAMED_SHARE = 0.3;

/** The services in one copy that a machine runs, each with its share of the machine's memory. */
function listParts({ state, host, values, isMonolith }: Deployment, service: number): [SceneStyle, number][] {
  const count = isMonolith ? (host.demand?.meanWork.length ?? 1) : 1;
  const sizes = isMonolith ? memoryPerCopy({ ...values, runtimeMemory: 0 }, count, count) : [1];
  const total = sizes.reduce((sum, size) => sum + size, 0) || 1;
  const share = Math.min(1, state.memoryPerCopy[service] / values.machineMemory);
  return sizes.map((size, part) => {
    const colour = SERVICE_HUES[(service + part) % SERVICE_HUES.length];
    return [{ label: serviceName(values, service + part), colour, pale: true }, (share * size) / total];
  });
}

function drawMachine(deployment: Deployment, agent: number): PlotPoint[] {
  const { state, values } = deployment;
  const [station, service] = [state.stations[agent], state.serviceOf[agent]];
  const isInUse = service !== NO_SERVICE;
  const drawTile = (name: string, style: SceneStyle, left: number, width: number, height = 0.76): PlotPoint =>
    drawBlock(name, style, [left + width / 2, -agent - height / 2], [width, height]);
  const style = isInUse ? IN_USE : FREE;
  const points: PlotPoint[] = [
    { name: `Agent ${agent}`, agent, style, at: [GAP, -agent], size: 'node', room: [2 * GAP, 0.8] },
    drawTile('Free memory', FREE, MEMORY, 1 - MEMORY, 0.12),
  ];
  if (!isInUse) return points;

  const queued = countQueued(station);
  const isFull = values.capacity > 0 && countJobs(station) >= values.capacity;
  const length = (WORKERS - GAP - QUEUE) * (isFull ? 1 : Math.min(1, queued / QUEUE_PLACES));
  if (queued > 0)
    points.push(
      drawTile(`${queued} waiting`, isFull ? OVERFLOWING : QUEUED, WORKERS - GAP - length, length, 0.4),
    );
  const pitch = (MEMORY - GAP - WORKERS) / values.workers;
  const isFirstOfService = state.serviceOf.indexOf(service) === agent;
  let left = MEMORY;
  for (let worker = 0; worker < values.workers; worker++) {
    const hasCopy = worker < state.workersPerReplica[service];
    const look = hasCopy ? (worker < station.running.length ? WORKING : FREE) : NO_ROOM;
    points.push(drawTile(look.label || 'Free worker', look, WORKERS + worker * pitch, 0.8 * pitch, 0.66));
    for (const [part, share] of hasCopy ? listParts(deployment, service) : []) {
      const width = share * (1 - MEMORY);
      const tile = drawTile(`A copy of ${part.label}`, part, left, Math.max(width / 2, width - GAP / 5));
      points.push(isFirstOfService && share >= NAMED_SHARE ? { ...tile, text: part.label } : tile);
      left += width;
    }
  }
  return points;
}

/** Empty unless memory can limit the workers, and these are few enough to draw. */
export function memoryScenes(deployment: Deployment): PlotScene[] {
  const { state, host, values, isPooled } = deployment;
  if (isPooled || values.machineMemory === 0 || values.workers === 0 || values.workers > MAX_WORKERS)
    return [];
  const agents = Array.from({ length: Math.min(host.n, MAX_MACHINES) }, (_, agent) => agent);
  const nameOf = (agent: number): string =>
    state.status[agent] === STARTING ? 'Starting…' : (state.serviceNames[state.serviceOf[agent]] ?? 'Spare');
  const headingHeight = 0.14 * agents.length;
  const y = 0.5 + 0.6 * headingHeight;
  const sample = agents.length < host.n ? `, first ${agents.length} machines` : '';
  return [
    {
      kind: 'plot',
      label: 'Memory',
      caption: `each worker is assumed to need its own copy${sample}`,
      isLabelled: sample === '',
      x: { range: [0, 1] },
      y: { range: [0.5 - agents.length, 0.5 + headingHeight] },
      lines: [],
      points: agents.flatMap((agent) => drawMachine(deployment, agent)),
      landmarks: [
        ...agents.map((agent) => ({
          at: [NAME, -agent] as const,
          text: nameOf(agent),
          anchor: 'start' as const,
        })),
        { at: [WORKERS - GAP, y], text: 'Queue', colour: 'ink', anchor: 'end' },
        { at: [WORKERS, y], text: 'Workers', colour: 'ink', anchor: 'start' },
        { at: [MEMORY + GAP, y], text: `Memory, ${values.machineMemory} GB`, colour: 'ink', anchor: 'start' },
      ],
      data: agents.map((agent) => ({
        Machine: agent,
        Runs: nameOf(agent),
        Copies: state.workersPerReplica[state.serviceOf[agent]] ?? 0,
        Waiting: countQueued(state.stations[agent]),
      })),
    },
  ];
}
