import { expect, it } from 'vitest';
import { demoChecks } from './demoChecks.ts';
import { descriptionChecks } from '../../../src/analysis/conformance/descriptions.ts';
import { moduleOf } from '../../helpers/modules.ts';

const swim = moduleOf('protocol', 'swim');
const demo = swim.demo ?? expect.unreachable();
const withParam = (fields: object, key = 'size') => ({
  params: {
    ...swim.params,
    [key]: { kind: 'number', label: 'Size', help: 'How large.', default: 1, min: 0, max: 2, ...fields },
  },
});
const withView = (fields: object) => ({ demo: { ...demo, view: { ...demo.view, ...fields } } });
const withControls = (...others: string[]) => withView({ controls: ['agents', 'network.loss', ...others] });
const own = ['protocol.indirect', 'protocol.suspicionMultiplier', 'protocol.piggyback'];
const withMetric = (label: string, unit = '') => ({ metrics: [{ id: 'm', label, unit }] });
const withStates = (length: number) => ({
  channels: [{ id: 'c', categories: Array.from({ length }, () => 'state') }],
});

it.each<[says: string, accepted: object[], refused: object[]]>([
  ['kebab-case', [{ id: 'a-1' }], [{ id: 'aB' }]],
  ['sentence-case', [{}], [{ label: 'swim' }, { summary: 'No stop' }, { source: ' ' }]],
  [
    'explains each',
    [withParam({})],
    [withParam({ help: 'No stop' }), withParam({ label: 'Size.' }), withParam({ label: ' ' })],
  ],
  ['short label', [withMetric('M'.repeat(22))], [withMetric('M'.repeat(23))]],
  ['alphanumeric', [withParam({}, 'a1')], [withParam({}, 'a-1'), withParam({}, 'id')]],
  ['valid defaults', [withParam({ default: 2 })], [withParam({ default: 3 })]],
  [
    'non-empty ranges',
    [withParam({}), withParam({ scale: 'log', min: 1 }), withParam({ scale: 'log', step: 1 })],
    [withParam({ min: 2 }), withParam({ scale: 'log' }), withParam({ scale: 'log', min: -1, step: 1 })],
  ],
  [
    'valid conditions',
    [{}],
    [withParam({ when: { key: 'other', is: [] } }), withParam({ when: { key: 'health', is: [7] } })],
  ],
  [
    'tagline',
    [{ demo: { tagline: 'T'.repeat(60) } }],
    [{ demo: { tagline: 'T'.repeat(61) } }, { demo: { tagline: 'Stop.' } }],
  ],
  ['without warnings', [{}], [{ demo: undefined }]],
  [
    'two charts',
    [withView({ charts: ['world.sent', 'rate:world.sent'] })],
    [withView({ charts: ['world.sent', 'world.sent'] }), withView({ xAxis: 'world.other' })],
  ],
  [
    'main sliders',
    [withControls(own[0]), withControls(...own)],
    [
      withView({ controls: own.slice(1) }),
      withControls(...own, 'protocol.buddy'),
      withControls('network.meanSeconds'),
      withControls('protocol.other'),
      withControls('protocol.healthAtMost'),
      withControls(own[0], 'learner.rate'),
    ],
  ],
  ['rules and a glyph', [{ rules: { a: {}, b: {} }, glyphs: [{}] }], [{ rules: { a: {} } }, { glyphs: [] }]],
  [
    'how it scales',
    [{ measures: [{}] }, { refine: { a: {} } }, { sizeless: 'Why.' }].map((scaling) => ({
      ...withView({ scaling: undefined }),
      scaling: () => scaling,
    })),
    [{ ...withView({ scaling: undefined }), scaling: undefined }],
  ],
  ['fixed colour', [{}, withStates(12)], [withStates(11)]],
  [
    'has units',
    [withParam({}), withParam({ label: 'Cost', percent: true }), withMetric('Delay', 's')],
    [withParam({}, 'waitSeconds'), withParam({ label: 'Cost' }), withMetric('Delay')],
  ],
])('the check "%s" draws its line where it says', (words, accepted, refused) => {
  const rule =
    [...descriptionChecks, ...demoChecks].find(({ says }) => says.includes(words)) ?? expect.unreachable();
  for (const change of accepted) expect(() => rule.check('protocol', { ...swim, ...change })).not.toThrow();
  for (const change of refused)
    expect(() => rule.check('protocol', { ...swim, ...change })).toThrow('; expected');
});
