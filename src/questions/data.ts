import type { Question } from './question.ts';
import { always, capital } from './words/numbers.ts';

const kinds: Readonly<Record<string, string>> = {
  100: 'the same kinds of case',
  0.5: 'a mix of its own',
  0.1: 'hardly more than one kind',
};
/** What a server adds to all that it hears, so that nobody can tell whose cases took part. */
const noises: Readonly<Record<string, string>> = {
  0.1: 'hardly any noise',
  1: 'a little noise',
  2: 'some noise',
  4: 'much noise',
};

/** Learners who have seen little each: they share what they learned, put all cases in one place, or keep to themselves. */
export const data: Question = {
  id: 'data',
  ask: 'Must learners share their data?',
  words: 'federated learning privacy hospitals phones GDPR train model together central decentralised',
  world: {
    version: 1,
    seed: 1,
    agents: 8,
    topology: { id: 'star' },
    network: { id: 'constant', meanSeconds: 0.05 },
    protocol: { id: 'broadcast' },
    environment: { id: 'dataset', samples: 20, alpha: 0.5, split: 'labels' },
    learner: { id: 'fedavg', privacy: 'server', clip: 0.5, noise: 0.1 },
  },
  axis: { path: 'agents', values: [2, 4, 8, 16], word: { one: 'learner', many: 'learners' } },
  sides: [
    {
      ...{ id: 'models', name: 'share what they learned', who: 'who share what they learned', sign: 'star' },
      and: '; {noise} hides them',
      patch: { 'learner.id': 'fedavg' },
    },
    {
      ...{ id: 'data', name: 'all data in one place', who: 'with all data in one place', sign: 'one' },
      patch: { 'environment.split': 'one', 'learner.privacy': 'none' },
    },
    {
      ...{ id: 'own', name: 'each by itself', who: 'who keep to themselves', sign: 'none' },
      // As many steps a second as the others take: five.
      patch: {
        'topology.id': 'gnp',
        'topology.by': 'probability',
        'topology.probability': 0,
        'learner.id': 'decentralized-sgd',
        'learner.periodSeconds': 0.2,
        'learner.privacy': 'none',
      },
      measure: 'learner.accuracy-each',
    },
  ],
  dials: [
    {
      id: 'kinds',
      path: 'environment.alpha',
      values: [100, 0.5, 0.1],
      name: 'what each has seen',
      word: (alpha) => kinds[String(alpha)],
      row: (alpha) => capital(kinds[String(alpha)]),
      brief: (alpha) => ({ 100: 'same', 0.5: 'mix', 0.1: 'one' })[String(alpha)] ?? String(alpha),
      map: { close: 'Whatever each has seen, the cases can stay where they are.' },
    },
    {
      id: 'noise',
      path: 'learner.noise',
      values: [0.1, 1, 2, 4],
      name: 'how much noise hides who took part',
      word: (noise) => noises[String(noise)],
      row: (noise) => capital(noises[String(noise)]),
      brief: (noise) => `× ${Number(noise)}`,
      map: { gains: [{ side: 'data', say: 'The more noise hides them, the less they learn.' }] },
    },
  ],
  outcome: {
    ...{ measure: 'learner.accuracy', name: 'new cases told right', unit: '%', better: 'more' },
    ...{ scale: 'linear', range: [0, 100], clear: 10, counts: 3 },
    write: (percent) => String(Math.round(percent)),
  },
  guess: {
    ...{ kind: 'point', at: 8, known: ['own'] },
    given: 'Eight learners have seen twenty cases each.',
    measured: 'By itself, each tells {known} of 100 new ones right.',
    ask: 'And if they share what they learned, but no case?',
    how: 'Drag the mark there.',
    chosen: always('Each learns from its own cases. What it learned is averaged, and goes back to all.'),
    send: 'Let them share',
    sent: '{Agents}. What each learned is averaged, and goes back to all.',
  },
  sentence: {
    before: always('{Agents} {side}. Each saw {kinds}{and}.'),
    measured: always('{Agents} {side} tell {value} of 100 new cases right. Each saw {kinds}{and}.'),
  },
  headlines: {
    matches: [{ sides: ['models', 'data'], say: 'No. Sharing what was learned does as well.' }],
    leads: { data: 'Here it pays to have all data in one place.' },
    trails: {
      models: 'Noise that hides who took part has its price.',
      own: 'Who shares nothing learns less than with all data in one place.',
    },
    run: 'The same cases. Three ways to learn from them.',
  },
  cause: {
    facts: [
      {
        ...{ side: 'models', measure: 'learner.bytes-sent', per: 1000 },
        say: '{own} kB of models travelled, and no case left its place.',
      },
      {
        side: 'data',
        measure: 'world.sent',
        say: 'All cases had to move there first, which is not counted here.',
      },
      {
        side: 'own',
        measure: 'world.sent',
        to: 0,
        say: 'Each learns from its own cases, and hears of no others.',
      },
    ],
  },
  view: {
    ...{ picture: 'ring', work: 'curve', watch: {}, seconds: 20, pace: 4 },
    curve: { of: 'learner.accuracy', name: 'new cases told right', scale: 'linear', range: [0, 100] },
  },
  seconds: 20,
  replicates: 10,
};
