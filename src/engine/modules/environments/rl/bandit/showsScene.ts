/** The show that each recommender rates highest, and how many tries it has to go by. */
import type { FlowNote, PoolsFlow } from '../../../../contract/flowPicture.ts';
import { formatNumber } from '../../../../contract/format.ts';
import { degree } from '../../../../contract/graph.ts';
import type { Host } from '../../../../contract/host.ts';
import type { FlowScene } from '../../../../contract/scene.ts';
import { sum } from '../../../../math/sum.ts';
import { readMeans } from './arms.ts';
import type { Crowd } from './crowd.ts';

const SHOWS = ['Drama', 'News', 'Sport', 'Comedy', 'Crime', 'Nature'];
const MAX_LEARNERS = 32;
const MAX_RECENT_TRIES = 32;
/** About this many tries of each step are kept. */
const TRIES_PER_STEP = 1.5;

export const nameShow = (arm: number): string => SHOWS.at(arm) ?? `Show ${arm + 1}`;

export interface Audiences extends Crowd {
  steps: number;
  /** A sample of the latest pulls, in recorded runs only. */
  recentTries: { at: number; agent: number }[];
}

export function sampleTry({ recentTries, steps }: Audiences, { n, now }: Host, agent: number): void {
  const stride = Math.ceil(Math.min(n, MAX_LEARNERS) / TRIES_PER_STEP);
  // A prime above any stride gives every agent its turn.
  if (agent >= MAX_LEARNERS || (agent + 29 * steps) % stride !== 0) return;
  recentTries.push({ at: now, agent });
  if (recentTries.length > MAX_RECENT_TRIES) recentTries.shift();
}

/** `tries` is undefined for a learner that does not count them. */
function describeLearner(state: Audiences, host: Host, agent: number): PoolsFlow['learners'][number] {
  const view = host.policy(agent, Int32Array.of(state.context[agent]));
  const scores = view?.values ?? view?.chances;
  const means = readMeans(state, agent);
  const best = Math.max(...means);
  const latest = state.latestArm[agent];
  const top = Math.max(...(scores ?? []));
  const guess = !scores || latest < 0 || scores[latest] === top ? latest : scores.indexOf(top);
  const favourite = means[guess] === best ? guess : means.indexOf(best);
  const tries = view?.peerSteps === undefined ? undefined : view.peerSteps + sum([...(view.counts ?? [])]);
  return { agent, guess, favourite, tries };
}

function nameCause(own: number, known: number, isPooled: boolean): FlowNote {
  const count = (tries: number): string => (tries === 1 ? '1 try' : `${formatNumber(tries)} tries`);
  if (isPooled) return { text: 'Each learns from everyone’s tries' };
  // At the first try nothing can have been shared yet, so the note says nothing about sharing.
  if (!(known > 1)) return { text: `After ${count(own)} each` };
  if (known > own)
    return { text: `Each learns from about ${count(known)}`, detail: 'its own and those that reach it' };
  return { text: `Each learns from only its own ${count(known)}` };
}

export function showsScene(state: Audiences, host: Host): FlowScene {
  const learners = Array.from({ length: Math.min(host.n, MAX_LEARNERS) }, (_, agent) =>
    describeLearner(state, host, agent),
  );
  const counts = learners.flatMap(({ agent, tries }) => (host.alive[agent] ? (tries ?? []) : []));
  const known = Math.round(sum(counts) / counts.length);
  const isComplete = learners.every(({ agent }) => degree(host.graph, agent) === host.n - 1);
  const isPooled = isComplete && known > state.steps;
  return {
    kind: 'flow',
    layout: 'pools',
    label: 'Recommended shows',
    isLabelled: true,
    note: nameCause(state.steps, known, isPooled),
    options: Array.from({ length: state.armCount }, (_, arm) => nameShow(arm)),
    learners,
    isComplete,
    pooled: isPooled ? known : undefined,
    sample: state.recentTries,
  };
}
