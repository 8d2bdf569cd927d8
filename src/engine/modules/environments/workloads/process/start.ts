import { type Host, NO_AGENT } from '../../../../contract/host.ts';
import {
  agentCapacityPerHour,
  capacityPerHour,
  type Process,
  SECONDS_PER_HOUR,
  withUsualConflicts,
  workSeconds,
} from '../../../../contract/processSteps.ts';
import { assignTasks, enter, scheduleArrival, startAgent } from './flow.ts';
import { type ProcessState, SETTLE_TIMER } from './state.ts';

/** Steps whose capacities differ by less than this factor share the queue. */
const TIE = 1.001;

/** About how many agents are at each of their steps in the long run: those at work, and the rest at the bottleneck. */
function expectedAgents(process: Process, agentSteps: number, agents: number): number[] {
  const capacity = agentCapacityPerHour(process, agents);
  const flow = Math.min(capacity, process.arrivalsPerHour || Infinity);
  const working = workSeconds(process.steps, agents)
    .slice(0, agentSteps)
    .map((seconds) => (flow * seconds) / SECONDS_PER_HOUR);
  if (flow < capacity) return working;
  const isFull = working.map((_, index) => capacityPerHour(process.steps, index, agents) <= TIE * capacity);
  const surplus = working.reduce((rest, count) => rest - count, agents);
  return working.map((count, index) =>
    isFull[index] ? count + surplus / isFull.filter(Boolean).length : count,
  );
}

/** Unless the work is a batch, agents start near their long-run places, so that an edit shows its queue at once. */
export function begin(state: ProcessState, host: Host): void {
  const process = withUsualConflicts(state.process, host.n);
  const order = host.moduleRandom.permutation(host.n);
  const counts = process.tasks > 0 ? [] : expectedAgents(process, state.agentSteps, host.n);
  let placed = 0;
  let due = 0;
  for (const [index, count] of counts.entries()) {
    due += count;
    while (placed < Math.min(host.n, Math.round(due))) enter(state, host, order[placed++], index);
  }
  state.underWay = placed;
  for (const agent of order.slice(placed).sort()) {
    // The first wave waits until all agents have started up.
    state.wave?.agents.add(agent);
    startAgent(state, host, agent);
  }
  if (process.arrivalsPerHour > 0) scheduleArrival(state, host);
  host.after(NO_AGENT, SETTLE_TIMER, state.settlesAt);
  assignTasks(state, host);
}
