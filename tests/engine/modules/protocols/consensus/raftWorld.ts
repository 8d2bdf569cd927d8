import type { Command } from '../../../../../src/engine/contract/command.ts';
import type { World } from '../../../../../src/engine/kernel/world.ts';
import { lastLogIndex, termAt } from '../../../../../src/engine/modules/protocols/consensus/raft/log.ts';
import {
  LEADER,
  type Server,
  type State,
} from '../../../../../src/engine/modules/protocols/consensus/raft/state.ts';
import { openWorld } from '../../../../../src/engine/open.ts';
import { layerState } from '../../../../../src/extras/evidence/layerState.ts';

interface ClusterOptions {
  servers?: number;
  seed?: number;
  protocol?: Record<string, unknown>;
  network?: Record<string, unknown>;
  environment?: Record<string, unknown>;
  topology?: Record<string, unknown>;
  commands?: Command[];
}

/** A Raft cluster. By default the latency is 7.5 ms and there is almost no background client load. */
export function raftWorld({
  servers = 5,
  seed = 1,
  protocol,
  network,
  environment,
  topology,
  commands,
}: ClusterOptions = {}): World {
  return openWorld(
    {
      version: 1,
      seed,
      agents: servers,
      topology: topology ?? { id: 'complete' },
      network: { id: 'constant', meanSeconds: 0.0075, ...network },
      protocol: { id: 'raft', ...protocol },
      environment: { id: 'records', rate: 0.01, ...environment },
    },
    commands,
  );
}

export const raftState = (world: World): State => layerState<State>(world);
export const getServers = (world: World): Server[] => raftState(world).servers;

/** The running leaders, highest term first. */
export const findLeaders = (world: World): number[] =>
  getServers(world)
    .map((_, agent) => agent)
    .filter((agent) => world.alive[agent] === 1 && getServers(world)[agent].role === LEADER)
    .sort((a, b) => getServers(world)[b].currentTerm - getServers(world)[a].currentTerm);

/** The terms of a server's log entries, with a bar after the committed ones: "1 1 2 | 3". */
export function formatLog(world: World, agent: number): string {
  const { log, commitIndex } = getServers(world)[agent];
  const terms: string[] = [];
  for (let index = log.baseIndex + 1; index <= lastLogIndex(log); index++) {
    if (index === commitIndex + 1) terms.push('|');
    terms.push(String(termAt(log, index)));
  }
  return terms.join(' ');
}

/** Submits a client command at an agent. */
export const submit = (world: World, agent: number, command: unknown = 'x'): boolean =>
  world.layers[0].host.agree(agent, command);
