/** The copies in each machine's memory, which limit how many requests it can take. */
import type { FlowNote, MachinesFlow } from '../../../contract/flowPicture.ts';
import type { FlowScene } from '../../../contract/scene.ts';
import { sum } from '../../../math/sum.ts';
import { measureFlows, sampleStride } from './recentFlows.ts';
import { sumByService } from './sizing.ts';
import { countQueued, type Deployment, NO_SERVICE, STARTING } from './state.ts';
import { pickEvenly } from './workers.ts';

type Machine = MachinesFlow['machines'][number];

const [MAX_MACHINES, MAX_WORKERS] = [24, 8];
const NOTABLE_SHARE = 0.05;
const ORDER: readonly Machine['runs'][] = ['whole', 'busy', 'other', 'nothing'];

function listMachines({ state, host, values, isMonolith }: Deployment): Machine[] {
  const work = sumByService(host.demand?.meanWork ?? [], state.serviceCount);
  const busiest = work.indexOf(Math.max(...work));
  function classify(service: number): Machine['runs'] {
    if (service === NO_SERVICE) return 'nothing';
    if (isMonolith) return 'whole';
    return service === busiest ? 'busy' : 'other';
  }
  return Array.from(state.serviceOf, (service, agent) => {
    const fitting = state.workersPerReplica[service] ?? 0;
    const whileUp = state.status[agent] === STARTING ? 'starting' : 'serving';
    return {
      agent,
      runs: classify(service),
      service: state.serviceNames[service] ?? 'Spare',
      state: host.alive[agent] ? whileUp : 'down',
      copies: host.alive[agent] ? fitting : 0,
      copySize: state.memoryPerCopy[service] ?? 0,
      lacksRoom: service !== NO_SERVICE && fitting < values.workers,
      queue: countQueued(state.stations[agent]),
    };
  });
}

/** The services whose machines have crashed, and of which none is serving. */
function listDownServices(machines: readonly Machine[]): string[] {
  const crashed = machines.filter(({ state, runs }) => state === 'down' && runs !== 'nothing');
  return [...new Set(crashed.map(({ service }) => service))].filter(
    (name) => !machines.some(({ service, state }) => service === name && state === 'serving'),
  );
}

/** How many copies can take requests. Memory or workers are blamed only for missed requests, once no machine is left. */
function nameCause({ isMonolith }: Deployment, machines: readonly Machine[], missedShare: number): FlowNote {
  const takers = machines.filter(({ runs }) => runs === 'busy' || runs === 'whole');
  const count = sum(takers.map(({ state, copies }) => (state === 'serving' ? copies : 0)));
  const copies = count === 1 ? '1 copy' : `${count} copies`;
  const down = machines.filter(({ state, runs }) => state === 'down' && runs !== 'nothing').length;
  const [service, ...others] = listDownServices(machines);
  if (service && others.length === 0 && !isMonolith) return { text: `${service} is down`, isBad: true };
  if (down > 0) return { text: `${down === 1 ? 'A machine is' : `${down} machines are`} down`, isBad: true };
  if (takers.some(({ state }) => state === 'starting')) return { text: `${copies}, and more are starting` };
  const hasSpare = machines.some(({ runs, state }) => runs === 'nothing' && state !== 'down');
  if (hasSpare || missedShare < NOTABLE_SHARE)
    return { text: `${copies} of the ${isMonolith ? 'whole program' : 'busy service'}` };
  if (!takers.some(({ lacksRoom }) => lacksRoom))
    return { text: `Only ${copies} can run`, detail: 'no worker is left', isBad: true };
  const detail = isMonolith ? 'each is the whole program' : 'the memory is full';
  return { text: `Only ${copies} ${count === 1 ? 'fits' : 'fit'}`, detail, isBad: true };
}

/** Empty unless memory can limit the workers, and these are few enough to draw. */
export function memoryScenes(deployment: Deployment): FlowScene[] {
  const { state, host, values, isPooled } = deployment;
  if (isPooled || values.machineMemory === 0 || values.workers === 0 || values.workers > MAX_WORKERS)
    return [];
  const machines = listMachines(deployment).sort((a, b) => ORDER.indexOf(a.runs) - ORDER.indexOf(b.runs));
  const { arrived, missed, inTime } = measureFlows(deployment);
  const { count = 0, times = [] } = state.flowSamples.missed ?? {};
  const share = missed > 0 ? missed / (missed + inTime) : 0;
  const overdue = [...state.requests.values()].filter(({ task }) => task.deadline < host.now).length;
  return [
    {
      kind: 'flow',
      layout: 'machines',
      label: 'Memory',
      caption: 'each worker is assumed to need its own copy',
      isLabelled: true,
      note: nameCause(deployment, machines, share),
      memory: values.machineMemory,
      machines: pickEvenly(machines, MAX_MACHINES),
      rates: { usual: host.demand?.rate || 0, arrived },
      missed: { share, count: count + overdue, isOutage: listDownServices(machines).length > 0 },
      sample: { stride: sampleStride(host), starts: state.sampledStarts, misses: times },
    },
  ];
}
