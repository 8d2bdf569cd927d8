import { expect, it } from 'vitest';
import { describeChanges, nextSlot, withoutChange } from '../../../src/app/questions/store/changes.ts';
import { questions } from '../../../src/content/questions/index.ts';
import { catalog } from '../playground/tweaks.ts';

const gossip = questions.find(({ id }) => id === 'gossip') ?? expect.unreachable();
const changes = {
  'faults.0.id': 'crash',
  'faults.1.id': 'burst',
  'faults.1.atSeconds': 2,
  'faults.2.id': 'slow',
  'remedies.2.id': 'checksum',
};

it('closes the gap that a removed fault leaves', () => {
  expect(withoutChange(changes, 'faults.1.id')).toEqual({
    'faults.0.id': 'crash',
    'faults.1.id': 'slow',
    'remedies.2.id': 'checksum',
  });
});

it('adds a module after those of the changes and of the designs', () => {
  const setting = { at: 8, design: 'gossip', values: {}, changes };
  expect([nextSlot(gossip, setting, 'faults'), nextSlot(gossip, setting, 'remedies')]).toEqual([
    'faults.3',
    'remedies.1',
  ]);
});

it.each<[Record<string, string | number>, RegExp]>([
  [{ 'protocol.fanout': 3 }, /^Fanout: 3$/],
  [{ 'network.loss': 0.25 }, /: 25%$/],
  [{ 'protocol.other': 'x'.repeat(40) }, /^protocol.other: x+$/],
  [{ 'protocol.other': 'x'.repeat(41) }, /^protocol.other: custom$/],
  [{ 'faults.0.id': 'crash', 'faults.0.atSeconds': 2 }, /^Crash.* at 2\ss$/],
])('labels %j', (change, label) => {
  expect(describeChanges(catalog, gossip, change)).toMatchObject([{ label: expect.stringMatching(label) }]);
});
