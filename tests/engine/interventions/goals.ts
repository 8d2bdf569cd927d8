/** What the running agents of each system achieve when nothing stops them. */
import type { FullName } from '../../../src/engine/contract/metric.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../src/engine/kernel/world.ts';
import type { RequestState } from '../../../src/engine/modules/environments/workloads/requests/metrics.ts';
import type { SwimState } from '../../../src/engine/modules/protocols/membership/swim/state.ts';
import { layerState } from '../../../src/extras/evidence/layerState.ts';
import { protocolVerdict } from '../modules/protocols/helpers.ts';
import type { Subject } from './subjects.ts';

type Metrics = Record<FullName, number>;
type Goal = (now: Metrics, before: Metrics, world: World) => boolean;

const COMMANDS = 20;

const equals =
  (id: FullName, value: number): Goal =>
  (now) =>
    now[id] === value;
const grows =
  (id: FullName): Goal =>
  (now, before) =>
    now[id] > before[id];
const agrees: Goal = (_now, _before, world) =>
  ['converged', 'diverged', 'agreed'].includes(protocolVerdict(world)?.state ?? '');
const countRunning = (now: Metrics): number => now['world.alive'];
const allDecide: Goal = (now) =>
  now['protocol.decided'] === countRunning(now) && now['protocol.agreement'] === 100;
const suspectsTheCrashed: Goal = (now, _before, { n }) =>
  now['protocol.suspecting'] === countRunning(now) * (n - countRunning(now));
const replicates: Goal = (now) =>
  now['environment.answered'] >= COMMANDS &&
  now['environment.behind'] === 0 &&
  now['environment.diverging'] === 0;
const spreads: Goal = (now) => now['environment.informed'] >= countRunning(now);
const diesOut = equals('protocol.infective', 0);

/** A text says why a protocol has no goal. */
const PROTOCOL_GOALS: Record<string, Goal | string> = {
  gossip: spreads,
  'anti-entropy': spreads,
  rumour: equals('protocol.infective', 0),
  'infect-and-die': 'It sends each update once.',
  flooding: 'It sends each update once.',
  broadcast: 'It sends each update once.',
  plumtree: 'It announces each update once.',
  bracha: 'It assumes reliable channels.',
  'oral-messages': 'It assumes reliable, synchronous channels.',
  'spanning-tree': (now) => now['protocol.joined'] === 100 && now['protocol.roots'] === 1,
  crdt: equals('protocol.divergence', 0),
  sir: diesOut,
  'reed-frost': diesOut,
  sis: 'The infection may persist or die out.',
  'ben-or': allDecide,
  'bracha-agreement': allDecide,
  'push-sum': agrees,
  'pairwise-averaging': agrees,
  'linear-consensus': agrees,
  'opinion-dynamics': (now) => now['protocol.moved'] < 1e-6,
  voter: (now) => now['protocol.share-a'] % 100 === 0,
  'majority-dynamics': grows('protocol.polls'),
  'majority-gossip': grows('protocol.exchanges'),
  swim: (now, _before, world) => {
    const { deadBy } = layerState<SwimState>(world);
    return deadBy.every((count, member) => count === (world.alive[member] ? 0 : countRunning(now)));
  },
  // Its overlay can stay split, because agents with full views refuse new links.
  hyparview: equals('protocol.mutual', 100),
  'phi-accrual': suspectsTheCrashed,
  heartbeat: suspectsTheCrashed,
  'partial-quorum': grows('protocol.reads'),
};

/** The successes so far, for the workloads that have no end. */
export function countDone(world: World): number {
  const now = metricValues(world);
  if (world.scenario.environment.id === 'requests') {
    const { succeeded, late } = layerState<RequestState>(world, 'environment');
    return succeeded - late;
  }
  return (
    now['environment.answered-tasks'] ??
    now['environment.runs'] ??
    now['environment.questions'] ??
    now['environment.operations'] ??
    now['environment.answered'] ??
    NaN
  );
}

export const hasGoal = ({ scenario }: Subject): boolean =>
  ['facts', 'records'].includes(scenario.environment.id) &&
  typeof PROTOCOL_GOALS[scenario.protocol.id] !== 'string';

/** The subject with a workload that ends, so that its agents can catch up. */
export function limitWorkload(subject: Subject, seconds: number): Subject {
  const { environment } = subject.scenario;
  const limits =
    environment.id === 'records' ? { limit: COMMANDS, rate: COMMANDS / seconds / 1.5 } : undefined;
  return {
    ...subject,
    scenario: { ...subject.scenario, environment: { ...environment, limit: 1, ...limits } },
  };
}

/** Runs on in steps of `seconds`, and returns whether the protocol reached its goal. */
export function reachesGoal(world: World, seconds: number): boolean {
  const { id } = world.scenario.protocol;
  const goal = PROTOCOL_GOALS[id] ?? (world.scenario.environment.id === 'records' && replicates);
  if (typeof goal !== 'function') throw new RangeError(`${id} needs an entry in PROTOCOL_GOALS`);
  const before = metricValues(world);
  for (let step = 0; step < 100 && world.advance(world.now + seconds, 50_000); step++)
    if (goal(metricValues(world), before, world)) return true;
  return false;
}
