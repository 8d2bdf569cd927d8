import { expect, it } from 'vitest';
import {
  HIGH_PRIORITY,
  LOW_PRIORITY,
} from '../../../../../src/engine/modules/protocols/membership/hyparview/messages.ts';
import type { HyParViewState } from '../../../../../src/engine/modules/protocols/membership/hyparview/state.ts';
import { Script } from '../script.ts';

/** Agent 0 with the given views, each of which has room for two. */
function open(active: number[], passive: number[] = []) {
  const overlay = new Script<HyParViewState>({ id: 'hyparview', active: 2, passive: 2 }, 8);
  overlay.fire('keep', 0);
  for (const member of active) overlay.receive('accept', member, 0);
  overlay.state.passive[0] = passive;
  return overlay;
}

const viewsOf = ({ state }: Script<HyParViewState>) => ({
  active: state.active[0],
  passive: state.passive[0],
});

it('a contact accepts a newcomer, and starts a walk at each other neighbour', () => {
  const overlay = open([2]);
  expect(overlay.fire('keep', 1)).toMatch(/^join to 0 \(24 B\); keep in 2; mix in [0-5]\./);
  expect(overlay.deliver('join', 1, 0)).toBe('accept to 1 (24 B); forward-join to 2 (24 B)');
  expect(overlay.last('forward-join')).toMatchObject({ value: 1, payload: 6 });
  expect(viewsOf(overlay).active).toEqual([2, 1]);
});

it.each([
  { hops: 3, from: 1, sent: { id: 'forward-join', to: 2, payload: 2 }, active: [2], passive: [5] },
  { hops: 1, from: 1, sent: { id: 'forward-join', to: 2, payload: 0 }, active: [2], passive: [] },
  { hops: 0, from: 1, sent: { id: 'neighbour', to: 5 }, active: [2, 5], passive: [] },
  { hops: 4, from: 2, sent: { id: 'neighbour', to: 5 }, active: [2, 5], passive: [] },
])('a walk with $hops hops left from agent $from', ({ hops, from, sent, ...views }) => {
  const overlay = open([2]);
  overlay.receive('forward-join', from, 0, hops, 5);
  expect(overlay.sent).toMatchObject([sent]);
  expect(viewsOf(overlay)).toEqual(views);
});

it.each([
  { active: [1], priority: LOW_PRIORITY, sent: ['accept'] },
  { active: [1, 5], priority: LOW_PRIORITY, sent: ['accept'] },
  { active: [1, 2], priority: LOW_PRIORITY, sent: ['reject'] },
  { active: [1, 2], priority: HIGH_PRIORITY, sent: ['disconnect', 'accept'] },
])('only an urgent request displaces a neighbour: %j', ({ active, priority, sent }) => {
  const overlay = open(active);
  overlay.receive('neighbour', 5, 0, undefined, priority);
  expect(overlay.sent.map(({ id }) => id)).toEqual(sent);
  expect(viewsOf(overlay).active.includes(5)).toBe(sent.includes('accept'));
  expect(viewsOf(overlay).passive).toHaveLength(sent.length - 1);
});

it('replaces a silent neighbour from the passive view, and joins again when nobody is left', () => {
  const overlay = open([1, 2], [3]);
  expect(overlay.at(5).receive('keep-alive', 2, 0)).toBe('');
  expect(overlay.at(7).fire('keep', 0)).toBe('keep-alive to 1,2 (24 B); keep in 2');
  expect(overlay.at(8).fire('keep', 0)).toBe(
    'keep-alive to 2 (24 B); neighbour to 3 (24 B); answer in 7; keep in 2; notes neighbour failed',
  );
  expect(overlay.last('neighbour').value).toBe(LOW_PRIORITY);
  expect(overlay.fire('keep', 0)).toBe('keep-alive to 2 (24 B); keep in 2');
  expect(overlay.receive('keep-alive', 1, 0)).toBe('disconnect to 1 (24 B)');
  expect(overlay.fire('answer', 0)).toBe('');
  expect(overlay.receive('disconnect', 2, 0)).toBe('neighbour to 2 (24 B); answer in 7');
  expect(overlay.last('neighbour').value).toBe(HIGH_PRIORITY);
  expect(overlay.fire('answer', 0)).toMatch(/^join to [1-7] \(24 B\)$/);
  expect(overlay.state.counts).toMatchObject({ joins: 2, failures: 1, repairs: 2 });
});

it('returns from a crash to a former neighbour, unless it was wiped', () => {
  const overlay = open([1]);
  expect(overlay.restart(0)).toMatch(/^neighbour to 1 \(24 B\); answer in 7; keep in 2; mix in [0-5]\./);
  expect(overlay.receive('reject', 1, 0)).toBe('answer off');
  expect(overlay.state.counts.rejected).toBe(1);
  expect(overlay.restart(0, { wiped: true })).toMatch(/^join to/);
});

it('a shuffle walks on, and exchanges passive members where it ends', () => {
  const overlay = open([1], [3, 4]);
  expect(overlay.fire('mix', 0)).toBe('shuffle to 1 (48 B); mix in 6');
  overlay.receive('shuffle-reply', 2, 0, { members: [5, 6] });
  expect(viewsOf(overlay).passive).toEqual([5, 6]);
  expect(overlay.receive('shuffle', 2, 0, { origin: 7, hopsLeft: 2, members: [7, 3] })).toBe(
    'shuffle to 1 (40 B)',
  );
  expect(overlay.receive('shuffle', 2, 0, overlay.last('shuffle').payload)).toBe('shuffle-reply to 7 (40 B)');
  expect(viewsOf(overlay).passive).toEqual([7, 3]);
});

it('has converged only when every link is in the views of both its ends', () => {
  const overlay = new Script<HyParViewState>({ id: 'hyparview' }, 3);
  overlay.state.joined.fill(1);
  overlay.state.active = [[1], [0, 2], []];
  expect(overlay.verdict()).toBeUndefined();
  overlay.state.active[2].push(1);
  expect(overlay.verdict()).toMatch(/every link is symmetric/);
});
