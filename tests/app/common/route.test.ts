import { afterAll, afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';

// Other test files must not inherit this one's count of history updates.
vi.resetModules();
const { navigate, replaceHash, routeStore, startRouting } = await import(
  '../../../src/app/common/store/route.ts'
);
vi.resetModules();

const address = { hash: '', href: 'https://example.org/' };
const listeners: Record<string, () => void> = {};
const dispatchHashChange = (): void => listeners.hashchange();

beforeAll(() => void vi.useFakeTimers());
afterAll(() => void vi.useRealTimers());

beforeEach(() => {
  address.hash = '#playground?example=finance';
  const write = (_state: unknown, _title: string, hash = address.hash) => (address.hash = hash);
  vi.stubGlobal('location', address);
  vi.stubGlobal('history', { pushState: write, replaceState: write });
  vi.stubGlobal('addEventListener', (type: string, listener: () => void) => (listeners[type] = listener));
  startRouting();
});

afterEach(() => {
  vi.advanceTimersByTime(60_000);
  vi.unstubAllGlobals();
});

/** Changes the state at each repeat of a key, for 30 s. */
function holdKey(): void {
  for (let repeat = 1; repeat <= 1000; repeat++) {
    vi.advanceTimersByTime(30);
    replaceHash(`v1.${repeat}`);
  }
}

function refuse(): never {
  throw new DOMException('Too many updates.', 'SecurityError');
}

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

it("stays below Safari's limit while a key is held, and ends at the last state", () => {
  const replace = vi.spyOn(history, 'replaceState');
  holdKey();
  vi.advanceTimersByTime(1000);
  expect(replace.mock.calls.length).toBeLessThan(100);
  expect(address.hash).toBe('#v1.1000');
});

it('gives an entry its last state before navigating', () => {
  const replace = vi.spyOn(history, 'replaceState');
  holdKey();
  navigate('lessons');
  vi.advanceTimersByTime(1000);
  expect(replace.mock.lastCall?.[2]).toBe('#v1.1000');
  expect(address.hash).toBe('#lessons');
});

it('drops a waiting write when a link is followed', () => {
  holdKey();
  address.hash = '#playground?example=raft';
  dispatchHashChange();
  vi.advanceTimersByTime(1000);
  expect(address.hash).toBe('#playground?example=raft');
});

const refusals = [
  ['with an error', refuse],
  ['silently', () => {}],
] as const;

it.each(refusals)('repeats a write that the browser has refused %s', (_how, refusal) => {
  vi.spyOn(history, 'replaceState').mockImplementationOnce(refusal);
  replaceHash('v1.refused');
  vi.advanceTimersByTime(1000);
  expect(address.hash).toBe('#v1.refused');
});

it.each(refusals)('navigates as a link does when the browser refuses a new entry %s', (_how, refusal) => {
  vi.spyOn(history, 'pushState').mockImplementationOnce(refusal);
  navigate('lessons');
  expect(address.hash).toBe('#lessons');
});
