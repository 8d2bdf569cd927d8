/**
 * Where a question and an example cover one subject with different settings, the question names those that matter.
 * tests/content/questions/counterparts.test.ts checks each one against both scenarios.
 */
import type { Value } from '../../engine/contract/params.ts';
import { examples } from '../examples/index.ts';
import { FULL_BUDGET, howMany, PASSES } from './howMany.ts';
import type { Question, Setting } from './question.ts';
import { baseScenario, settingPatch, valueAtPath } from './setting.ts';

/** A scenario path, its value in the example, and that value in words. */
type Difference = readonly [path: string, value: Value, text: string];

export interface Counterpart {
  example: string;
  has: readonly Difference[];
  /** What the difference does to the question's result. */
  effect?: string;
}

const size = (count: number, noun: string): Difference => ['agents', count, `${count} ${noun}`];
const latency = (seconds: number): Difference => [
  'network.meanSeconds',
  seconds,
  `a latency of ${seconds} s`,
];
const smallWorld: Difference = ['topology.id', 'watts-strogatz', 'a small-world graph'];
const noTests: Difference = ['architecture.tests', false, 'no automated tests'];

/** By question id. */
export const counterparts: Readonly<Partial<Record<string, Counterpart>>> = {
  redundancy: {
    example: 'majority-vote',
    has: [['environment.spread', 0, 'equally hard tasks (Difficulty spread 0)']],
    effect: 'Here agents fail on the same hard tasks, even at 0% error correlation.',
  },
  check: { example: 'llm-relay', has: [['environment.shape', 'relay', 'one text that each agent rewrites']] },
  experts: { example: 'specialists', has: [['environment.steps', 4, '4 steps per task'], noTests] },
  pay: { example: 'incentives', has: [['architecture.id', 'centralized', 'an orchestrator'], noTests] },
  gossip: { example: 'large-gossip', has: [smallWorld, latency(0.6)] },
  hubs: {
    example: 'scale-free-gossip',
    has: [size(200, 'nodes'), latency(0.6)],
  },
  'crowd-average': { example: 'push-sum', has: [size(24, 'nodes'), latency(0.9)] },
  leader: { example: 'raft', has: [size(5, 'servers'), ['network.id', 'uniform', 'random latency']] },
  liars: { example: 'pbft', has: [size(4, 'nodes')] },
  'how-many-copies': {
    example: 'quorums',
    has: [size(5, 'replicas'), ['network.id', 'constant', 'constant latency']],
  },
  'who-is-still-there': { example: 'swim', has: [size(12, 'nodes'), latency(0.25)] },
  learn: {
    example: 'shared-q-learning',
    has: [['topology.id', 'ring', 'sharing only between neighbours on a ring'], latency(1)],
  },
  neighbours: { example: 'shared-learning', has: [smallWorld, latency(0.6)] },
  hunters: {
    example: 'predator-prey',
    has: [size(5, 'agents'), ['learner.alpha', 0.5, 'a learning rate of 0.5']],
  },
  data: {
    example: 'fedavg',
    has: [
      ['environment.classes', 10, '10 classes'],
      ['learner.privacy', 'none', 'no privacy noise'],
    ],
  },
  poisoned: { example: 'model-poisoning', has: [['environment.id', 'dataset', 'a classification task']] },
  stragglers: {
    example: 'training-stragglers',
    has: [size(8, 'nodes'), ['faults.0.id', 'slow', 'brief, random slowdowns']],
  },
  services: { example: 'microservices', has: [['architecture.deployEverySeconds', 0, 'no deploys']] },
  'why-fall': { example: 'retry-storm', has: [['environment.spikeFactor', 6, 'a spike of 6× traffic']] },
  'mend-itself': {
    example: 'self-healing',
    has: [size(100, 'nodes'), ['faults.0.atSeconds', 5, 'crashes only after 5 s']],
  },
  'repeat-or-correct': {
    example: 'erasure-coding',
    has: [['environment.id', 'facts', 'updates to spread, not transactions']],
  },
  analysts: { example: 'herding', has: [size(15, 'analysts')] },
  payments: {
    example: 'finance',
    has: [
      ['environment.rate', 25, '25 payments a second'],
      ['environment.fraudShare', 0.03, '3% fraud'],
    ],
  },
  posts: {
    example: 'entertainment',
    has: [size(4, 'moderators'), ['environment.badShare', 0.15, '15% harmful posts']],
  },
};

/** Reads one design's scenario at the point that the headline is about. */
function readSettings(
  question: Question,
  setting: Setting,
  design: string,
): (path: string) => Value | undefined {
  const patch = settingPatch(question, { ...setting, at: question.guess.at, design });
  const scenario = baseScenario(question, setting);
  return (path) => patch[path] ?? valueAtPath(scenario, path);
}

const nameExample = (id: string): string => `example “${examples.find((one) => one.id === id)?.title}”`;

/** Whether a team pays depends on what is counted, on the deadline, and on how often one agent may start over. */
function describeTeamSettings(read: (path: string) => Value | undefined): string {
  if (read('environment.parallelShare') === 0)
    return `This counts steps, for the best team. The ${nameExample('sequential-task')} counts whole tasks, for a pipeline.`;
  const others = 'The example and the advisor count whole tasks';
  const passes = Number(read(PASSES) ?? 1);
  if (passes > 1)
    return `This counts steps, and one agent makes up to ${passes} passes. ${others} and give it one, which favours a team.`;
  return `This counts steps. ${others}${read('environment.deadlineSeconds') === 0 ? '' : ', with no deadline'}.`;
}

/** What the example on the same subject sets differently. A setting that the reader has matched is left out. */
export function settingNote(question: Question, setting: Setting): string | undefined {
  if (question.id === howMany.id) return describeTeamSettings(readSettings(question, setting, FULL_BUDGET));
  const counterpart = counterparts[question.id];
  if (!counterpart) return undefined;
  const read = readSettings(question, setting, question.guess.design ?? question.designs[0].id);
  const texts = counterpart.has.filter(([path, value]) => read(path) !== value).map(([, , text]) => text);
  if (texts.length === 0) return undefined;
  return `${counterpart.effect ?? ''} Unlike this page, the ${nameExample(counterpart.example)} has ${texts.join(' and ')}.`.trim();
}
