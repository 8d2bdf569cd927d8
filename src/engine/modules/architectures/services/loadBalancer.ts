import { countJobs, queueOwner, type Deployment } from './state.ts';

/**
 * The load balancer. Returns a live replica of the service, or -1 if there is none. It avoids `excluded`
 * replicas unless no other is alive.
 */
export function chooseReplica(deployment: Deployment, service: number, excluded?: readonly number[]): number {
  const { state, host, values, isPooled } = deployment;
  // A pooled monolith has one queue, which is that of agent 0.
  if (isPooled) return host.alive[queueOwner(deployment)] ? 0 : -1;
  const all = state.replicas[service];
  const replicas = excluded === undefined ? all : withoutExcluded(deployment, all, excluded);
  if (values.routing === 'round-robin') return nextInRotation(deployment, service, replicas);
  if (values.routing === 'shortest') return shortestOfSample(deployment, replicas);
  return randomLiveReplica(deployment, replicas);
}

/** Round-robin, skipping crashed replicas. */
function nextInRotation({ state, host }: Deployment, service: number, replicas: readonly number[]): number {
  const count = replicas.length;
  for (let i = 0; i < count; i++) {
    const agent = replicas[state.nextReplica[service] % count];
    state.nextReplica[service] = (state.nextReplica[service] + 1) % count;
    if (host.alive[agent]) return agent;
  }
  return -1;
}

/** The power of d choices: of `choices` random replicas, the one with the fewest jobs. */
function shortestOfSample(deployment: Deployment, replicas: readonly number[]): number {
  const { stations } = deployment.state;
  let best = randomLiveReplica(deployment, replicas);
  if (best < 0) return -1;
  for (let i = 1; i < deployment.values.choices; i++) {
    const other = randomLiveReplica(deployment, replicas);
    if (countJobs(stations[other]) < countJobs(stations[best])) best = other;
  }
  return best;
}

/** The replicas that are not excluded, or all if none of those is alive. */
function withoutExcluded(
  { host }: Deployment,
  all: readonly number[],
  excluded: readonly number[],
): readonly number[] {
  const others = all.filter((agent) => !excluded.includes(agent));
  return others.some((agent) => host.alive[agent]) ? others : all;
}

/** A uniformly random live replica, or -1. Health checks are assumed to detect a crash at once. */
function randomLiveReplica({ host }: Deployment, replicas: readonly number[]): number {
  const count = replicas.length;
  if (count === 1) return host.alive[replicas[0]] ? replicas[0] : -1;
  const drawn = replicas[host.moduleRandom.below(count)];
  if (host.alive[drawn]) return drawn;
  const live = replicas.filter((agent) => host.alive[agent]);
  return live.length === 0 ? -1 : live[host.moduleRandom.below(live.length)];
}
