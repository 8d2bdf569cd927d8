import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { replaceHash, routeStore, startRouting } from '../../../src/app/common/store/route.ts';

const address = { hash: '' };
let dispatchHashChange: () => void;

beforeEach(() => {
  address.hash = '#playground?example=finance';
  const write = (_state: unknown, _title: string, hash: string) => (address.hash = hash);
  vi.stubGlobal('location', address);
  vi.stubGlobal('history', { pushState: write, replaceState: write });
  vi.stubGlobal('addEventListener', (_type: string, listener: () => void) => (dispatchHashChange = listener));
  startRouting();
});

afterEach(() => vi.unstubAllGlobals());

it('writes each change of state to the address', () => {
  replaceHash('v1.first');
  replaceHash('v1.second');
  expect(address.hash).toBe('#v1.second');
  expect(routeStore.getState().hash).toBe('playground?example=finance');
});

it('keeps a followed link when a write arrives before its event', () => {
  address.hash = '#playground?example=raft';
  replaceHash('v1.late');
  dispatchHashChange();
  expect(routeStore.getState().hash).toBe('playground?example=raft');
  replaceHash('v1.edited');
  expect(address.hash).toBe('#v1.edited');
});

it('keeps the address of another section', () => {
  address.hash = '#lessons';
  dispatchHashChange();
  replaceHash('v1.late');
  expect(address.hash).toBe('#lessons');
});
