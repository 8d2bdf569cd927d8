// The pictures of a deployment: a diagram of its services, their queues, and one request's path. Start
// reading at `deploymentScenes`, which chooses among them. A station is one queue with its workers, and its waiting
// jobs are the entries of `queue` from `head` on.
import type {
  Queue,
  QueueItem,
  QueuesScene,
  Replica,
  Scene,
  SceneStyle,
  ServicesScene,
} from '../../../contract/scene.ts';
import type { SceneTotals } from '../../../contract/sceneTotals.ts';
import { CLIENT_STEP, nextSteps, serviceOfStep } from './callGraph.ts';
import { lockScene } from './lockScene.ts';
import { memoryScenes } from './memoryScene.ts';
import { serviceName } from './names.ts';
import { listRunning, listWork, requestScene } from './requestScene.ts';
import { retryLoopScene } from './retryLoopScene.ts';
import { countQueued, type Deployment, type DeploymentState, type Job, type Station } from './state.ts';

/** Longer queues are sampled evenly. */
const MAX_ITEMS_PER_SERVICE = 120;
const MAX_REPLICAS_PER_SERVICE = 12;
const MAX_WAITING_PER_REPLICA = 8;
/** A monolith with more services is drawn as one block. */
const MAX_MODULES = 6;

const FIRST_ATTEMPT: SceneStyle = { label: 'First attempt', colour: 'grey' };
const RETRY: SceneStyle = { label: 'Retry', colour: 'wrong' };
/** Calls that were queued before the user last changed a setting. */
const EARLIER: SceneStyle = { label: 'Backlog from before your change', colour: 'paleWrong' };

const LATENCY: SceneTotals = {
  label: 'Where a request’s time goes',
  bars: [
    [
      { label: 'Work', colour: 'blue', metric: 'environment.latency-service' },
      { label: 'Queues', colour: 'grey', metric: 'environment.latency-queueing' },
      { label: 'Network', colour: 'pink', metric: 'environment.latency-network' },
      { label: 'Retries', colour: 'wrong', metric: 'environment.latency-retries' },
    ],
  ],
};

/** The call graph of the latest request. Node 0 stands for the clients and node i + 1 for service i. */
function callGraph({ latestTask: task, serviceCount }: DeploymentState): ServicesScene['calls'] {
  if (task === null) return [];
  const nodeOf = (step: number): number =>
    step === CLIENT_STEP ? 0 : serviceOfStep(task, step, serviceCount) + 1;
  const calls = new Map<string, { from: number; to: number }>();
  for (let step = CLIENT_STEP; step < task.steps.length; step++)
    for (const next of nextSteps(task, step)) {
      const [from, to] = [nodeOf(step), nodeOf(next)];
      if (from !== to) calls.set(`${from}>${to}`, { from, to });
    }
  return [...calls.values()];
}

const listStations = ({ state, isPooled }: Deployment, service: number): Station[] =>
  isPooled ? state.stations : state.replicas[service].map((agent) => state.stations[agent]);

function styleCall({ changedAt }: DeploymentState, { arrivedAt, attempt }: Job): SceneStyle {
  if (arrivedAt < changedAt) return EARLIER;
  return attempt > 1 ? RETRY : FIRST_ATTEMPT;
}

function countWaitingByStyle(state: DeploymentState, stations: readonly Station[]): Queue['parts'] {
  const counts = new Map([EARLIER, RETRY, FIRST_ATTEMPT].map((style) => [style, 0]));
  for (const { queue, head } of stations)
    for (const job of queue.slice(head)) {
      const style = job ? styleCall(state, job) : FIRST_ATTEMPT;
      counts.set(style, (counts.get(style) ?? 0) + 1);
    }
  return Array.from(counts, ([style, count]) => ({ style, count }));
}

function summarizeQueue(deployment: Deployment, service: number): Queue {
  const { state, host } = deployment;
  const stations = listStations(deployment, service);
  const workers = state.workersPerReplica[service];
  const liveReplicas = state.replicas[service].filter((agent) => host.alive[agent]).length;
  return {
    name: state.serviceNames[service],
    length: stations.reduce((sum, station) => sum + countQueued(station), 0),
    parts: countWaitingByStyle(state, stations),
    busy: stations.reduce((sum, station) => sum + Math.min(station.workers, station.running.length), 0),
    servers: workers < Infinity ? liveReplicas * workers : undefined,
  };
}

/** The names of the services inside a monolith's process. */
function listModules({ host, values }: Deployment): string[] {
  const count = host.demand?.meanWork.length ?? 0;
  if (count === 0 || count > MAX_MODULES) return ['All services'];
  return Array.from({ length: count }, (_, service) => serviceName(values, service));
}

/** The requests at one replica, numbered from 1. A running one is listed under the module that it has reached. */
function describeReplica(deployment: Deployment, agent: number, moduleCount: number): Replica {
  const station = deployment.state.stations[agent];
  const { queue, head } = station;
  const serving = Array.from({ length: moduleCount }, (): number[] => []);
  let latestArrival = queue.at(-1)?.arrivedAt ?? -Infinity;
  for (const { job, endsAt } of listRunning(deployment.state, station)) {
    const service = listWork(deployment, job, endsAt).at(-1)?.service ?? 0;
    serving[service % moduleCount].push(job.task.serial + 1);
    latestArrival = Math.max(latestArrival, job.arrivedAt);
  }
  const waiting = queue
    .slice(head, head + MAX_WAITING_PER_REPLICA)
    .flatMap((job) => (job ? job.task.serial + 1 : []));
  return { agent, queue: countQueued(station), waiting, serving, latestArrival };
}

/** Adds to the diagram what each of a service's first replicas holds. */
function addReplicas(deployment: Deployment, graph: ServicesScene): ServicesScene {
  const { isMonolith } = deployment;
  const services = graph.services.map((service) => {
    const modules = isMonolith ? listModules(deployment) : [service.name];
    const replicas = service.agents
      .slice(0, MAX_REPLICAS_PER_SERVICE)
      .map((agent) => describeReplica(deployment, agent, modules.length));
    return replicas.length > 0 ? { ...service, modules, replicas } : service;
  });
  const caption = isMonolith
    ? 'each machine runs every service'
    : 'each machine runs one service; calls go over the network';
  return { ...graph, caption, services };
}

/** True for about one in `stride` ids, by a multiplicative hash into the range 0 to 2³². */
const isSampled = (id: number, stride: number): boolean =>
  (Math.imul(id, 0x9e3779b1) >>> 0) * stride < 0x100000000;

function listWaiting(deployment: Deployment, service: number, length: number): QueueItem[] {
  // Sampling by id, in powers of two, keeps an item in the picture from frame to frame.
  let stride = 1;
  while (length > stride * MAX_ITEMS_PER_SERVICE) stride *= 2;
  const items: QueueItem[] = [];
  for (const { queue, head } of listStations(deployment, service))
    for (let i = head; i < queue.length; i++) {
      const job = queue[i];
      if (!job || !isSampled(job.id, stride)) continue;
      const name = `Request ${job.task.serial + 1}, attempt ${job.attempt}`;
      const at = deployment.host.now - job.arrivedAt;
      items.push({ id: job.id, name, at, style: styleCall(deployment.state, job) });
    }
  return items;
}

/** A call that waits beyond the timeout is still served, although its caller has given up or sent another. */
function waitingScene(deployment: Deployment, summaries: readonly Queue[]): QueuesScene {
  const { timeoutSeconds } = deployment.values;
  const queues = summaries.map((queue, service) => ({
    ...queue,
    items: listWaiting(deployment, service, queue.length),
  }));
  // The axis doubles, so that it seldom changes.
  let max = 2 * timeoutSeconds;
  for (const { items } of queues) for (const { at } of items) while (at > max) max *= 2;
  return {
    kind: 'queues',
    label: 'Queued calls',
    caption: 'by time waited, including abandoned ones',
    axis: { label: 'Time waited', unit: 's', max },
    limit: { at: timeoutSeconds, label: 'The caller has timed out' },
    queues,
  };
}

/**
 * The pictures of a monolith or of microservices. The main one is the lock if there is one, the queues if
 * calls can time out, and otherwise the diagram of services.
 */
export function deploymentScenes(deployment: Deployment): Scene[] {
  const { state, values, isMonolith, isPooled } = deployment;
  const queues = state.replicas.map((_, service) => summarizeQueue(deployment, service));
  const graph = servicesScene(state, queues);
  const queuesScene: QueuesScene = { kind: 'queues', label: 'Queues', serverLabel: 'worker', queues };
  // With deploys or crashes, no scene is marked as main, so that the view shows the outcomes of requests.
  // A replica that restarts for a deploy would be drawn as crashed.
  if (values.deployEverySeconds > 0) return [graph, queuesScene];
  if (values.crashing > 0) return [isPooled ? graph : addReplicas(deployment, graph), queuesScene];

  const isSharing = values.discipline === 'sharing';
  const hasWorkers =
    isMonolith && !isSharing && state.workersPerReplica[0] > 0 && queues[0].servers !== undefined;
  const workersScene = hasWorkers ? lockScene(deployment) : null;
  const hasLock = workersScene !== null && values.lockShare + values.coherency > 0;
  const hasTimeouts = values.timeoutSeconds > 0;
  // Under a lock or processor sharing, the time since a job started does not tell how far it has come.
  const canTrace = !hasLock && !isSharing;

  const scenes: Scene[] = [];
  if (hasLock)
    scenes.push({ ...graph, main: false, totals: undefined }, { ...workersScene, main: true }, queuesScene);
  else {
    const diagram = canTrace && !hasTimeouts && !isPooled ? addReplicas(deployment, graph) : graph;
    scenes.push({ ...diagram, main: !hasTimeouts, totals: LATENCY });
    if (workersScene) scenes.push(workersScene);
    scenes.push(
      hasTimeouts ? { ...queuesScene, caption: describeTimeout(deployment), main: true } : queuesScene,
    );
  }
  scenes.push(...memoryScenes(deployment));
  if (hasTimeouts) scenes.push(waitingScene(deployment, queues));
  if (canTrace) scenes.push(requestScene(deployment));
  if (hasTimeouts && values.clientRetries) scenes.push(retryLoopScene(deployment, queues));
  return scenes;
}

function servicesScene(state: DeploymentState, queues: readonly Queue[]): ServicesScene {
  const services = queues.map(({ name, length }, service) => ({
    name,
    agents: [...state.replicas[service]],
    queue: length,
  }));
  return {
    kind: 'services',
    label: 'Services',
    services: [{ name: 'Clients', agents: [] }, ...services],
    calls: callGraph(state),
  };
}

const describeTimeout = ({ values }: Deployment): string =>
  `a call that takes over ${values.timeoutSeconds} s ${values.retries > 0 ? 'may be sent again' : 'fails'}`;
