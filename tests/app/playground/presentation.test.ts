import { expect, it } from 'vitest';
import {
  blankDocument,
  chartsOf,
  controlsOf,
  headingOf,
  initialHorizon,
  learningPace,
} from '../../../src/document/presentation.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { catalog, findExample, tweak } from './tweaks.ts';

const documentWith = (modules: object, view: PlaygroundDocument['view'] = {}): PlaygroundDocument => ({
  ...blankDocument,
  scenario: { ...blankDocument.scenario, ...modules },
  view,
});
const bandit = { environment: { id: 'bandit' }, learner: { id: 'q-learning', roundSeconds: 0.5 } };
const services = { environment: { id: 'requests' }, architecture: { id: 'monolith' } };
const labelOf = (id: string) => catalog.flatMap(({ parts }) => parts).find((part) => part.id === id)?.label;

it.each<[object, PlaygroundDocument['view'], string[]]>([
  [{}, {}, ['gossip', 'complete']],
  [{}, { subject: 'protocol' }, ['gossip']],
  [{ topology: { id: 'ring' } }, { subject: 'protocol' }, ['gossip', 'ring']],
  [services, { subject: 'learner' }, ['monolith', 'requests']],
  [bandit, { subject: 'environment' }, ['bandit', 'q-learning']],
  [{ environment: { id: 'triage' } }, {}, ['triage']],
])('names %j with %j by its subject and setting', (modules, view, ids) => {
  expect(headingOf(catalog, documentWith(modules, view)).title).toBe(ids.map(labelOf).join(' · '));
});

it.each([
  { modules: { protocol: { id: 'swim' } }, subject: 'protocol', setting: 'network' },
  { modules: services, subject: 'architecture', setting: 'environment' },
])(
  'gives three sliders to the $subject, two to the $setting and one to a fault',
  ({ modules, subject, setting }) => {
    const controls = controlsOf(catalog, documentWith({ ...modules, faults: [{ id: 'crash' }] }));
    expect([...new Set(controls)].map((path) => path.split('.')[0]).sort()).toEqual(
      ['agents', subject, subject, subject, setting, setting, 'faults'].sort(),
    );
  },
);

it('keeps an example’s description after a crash in a run that a slider has renamed', () => {
  const { document, description } = findExample('doctors');
  const commands = [{ do: 'crash', agent: 3, time: 1 }] as const;
  expect(headingOf(catalog, { ...tweak(document, 'environment.readers', 3), commands }).description).toBe(
    description,
  );
});

it('keeps the charts that a scenario has, or else takes those of its environment', () => {
  expect(
    chartsOf(catalog, documentWith(services, { charts: ['learner.loss', 'rate:architecture.retried'] })),
  ).toEqual(['rate:architecture.retried']);
  expect(chartsOf(catalog, documentWith(services, { charts: ['learner.loss'] }))).toEqual([
    'environment.p99',
    'environment.sojourn',
  ]);
});

it('plays ten pulls a second, on a timeline of about 30 s of playback', () => {
  expect(learningPace(catalog, documentWith(bandit).scenario)).toBe(5);
  expect(initialHorizon({}, 7)).toBe(200);
});
