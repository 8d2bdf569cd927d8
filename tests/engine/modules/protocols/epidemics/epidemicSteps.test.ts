import { expect, it } from 'vitest';
import { Script } from '../script.ts';

/** Agent 0 of two is infective, and every delay takes its mean. */
function open(id: string) {
  const epidemic = new Script({ id, contactRate: 0.5, recoverySeconds: 6 }, 2);
  epidemic.layer.host.chance.exponential = (mean) => mean;
  expect(epidemic.share(0)).toBe('contact in 2; recover in 6');
  return epidemic;
}

it.each([
  { id: 'sir', again: '', infections: 2, removed: 50 },
  { id: 'sis', again: 'contact in 2; recover in 6', infections: 3, removed: 0 },
])('an agent is infected again only without immunity: $id', ({ id, again, ...metrics }) => {
  const epidemic = open(id);
  expect(epidemic.fire('contact', 0)).toMatch(/^infection to 1 .*; contact in 2$/);
  expect(epidemic.deliver('infection', 0, 1)).toBe('contact in 2; recover in 6');
  expect(epidemic.deliver('infection', 0, 1)).toBe('');
  expect(epidemic.fire('recover', 1)).toBe('contact off; recover off');
  expect(epidemic.deliver('infection', 0, 1)).toBe(again);
  expect(epidemic.metrics()).toMatchObject({ peak: 100, ...metrics });
  epidemic.restart(1, { wiped: true });
  expect(epidemic.metrics()).toMatchObject({ susceptible: 50, infective: 50 });
});

it('an infection follows a new rate, and ends when its own item is retired', () => {
  const epidemic = open('sir');
  const { world, module, state, host, values } = epidemic.layer;
  expect(epidemic.step(() => world.set('protocol.contactRate', 0))).toBe('contact off; recover in 6');
  expect([1, 0].map((slot) => epidemic.step(() => module.retired?.(state, host, values, slot)))).toEqual([
    '',
    'contact off; recover off',
  ]);
});
