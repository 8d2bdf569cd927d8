import { number } from '../../contract/params.ts';
import { NO_AGENT } from '../../contract/host.ts';
import { defineFault } from '../../contract/fault.ts';
import { shortestPathLoads } from '../../math/graphs/load.ts';

const REDISTRIBUTE_TIMER = 0;

const params = {
  spare: number({
    label: 'Spare capacity',
    help: 'Capacity above an agent’s load in the intact network.',
    default: 0.2,
    min: 0,
    max: 10,
    percent: true,
    step: 0.05,
    live: true,
  }),
  shiftSeconds: number({
    label: 'Redistribution delay',
    help: 'Time from a crash until its load reaches other agents.',
    default: 1,
    min: 0.001,
    max: 1000,
    scale: 'log',
    unit: 's',
    live: true,
  }),
};

/**
 * The Motter–Lai cascade. An agent's load is the number of shortest paths through it, and its capacity is
 * (1 + tolerance) times its initial load. After a crash the loads are recomputed and every overloaded agent
 * crashes too. The first crash must come from another fault or from the user.
 */
export const cascade = defineFault<typeof params, { initialLoads: Float64Array }>({
  id: 'cascade',
  label: 'Cascading failure',
  summary: 'A crashed agent’s load shifts to others, and any agent pushed over capacity crashes too.',
  listing: {
    topic: 'agentFaults',
    tagline: 'A crashed agent’s load overloads others',
    shownOn: { example: 'more-failures', topology: 'ring' },
  },
  words: 'Motter-Lai, cascade, domino, blackout, power grid, overload, chain reaction',
  source: 'Motter & Lai, Cascade-based attacks on complex networks, Physical Review E 66, 065102, 2002.',
  profile: { needs: ['sparseTopology'], readsLinks: true },
  params,
  timers: ['shift'],
  timerSeconds: ({ shiftSeconds }) => ({ shift: shiftSeconds }),
  // In a complete graph no shortest path has an intermediate agent, so there is no load.
  *init({ graph, alive }) {
    return { initialLoads: graph.complete ? new Float64Array(0) : yield* shortestPathLoads(graph, alive) };
  },
  crash: ({ initialLoads }, host, { shiftSeconds }) => {
    if (initialLoads.length > 0) host.after(NO_AGENT, REDISTRIBUTE_TIMER, shiftSeconds);
  },
  *onTimer({ initialLoads }, host, { spare: tolerance }) {
    const loads = yield* shortestPathLoads(host.graph, host.alive);
    // The last factor allows for rounding errors in the sums of path fractions.
    const isOverloaded = (agent: number): boolean =>
      loads[agent] > initialLoads[agent] * (1 + tolerance) * (1 + 1e-9);
    for (const agent of [...loads.keys()].filter(isOverloaded)) {
      host.note('overload', `Agent ${agent} fails from overload.`, agent, 'bad');
      host.crash(agent);
    }
  },
});
