import { afterEach, expect, it, vi } from 'vitest';
import type { Study } from '../../src/analysis/studies/study.ts';
import { services } from '../../src/worker/services.ts';
import { StudyPool } from '../../src/worker/studies/pool.ts';
import { stubBrowser } from '../app/fakeBrowser.ts';

stubBrowser(services);
afterEach(() => void vi.useRealTimers());

const HOUR_MS = 3_600_000;

const studyOf = (protocol: string, agents: number): Study => ({
  scenario: {
    version: 1,
    seed: 1,
    agents: 8,
    topology: { id: 'complete' },
    network: { id: 'constant' },
    environment: { id: 'facts' },
    protocol: { id: protocol },
  },
  vary: { agents: [8, agents] },
  designs: { only: {} },
  seeds: 2,
  seconds: 1,
  measure: ['world.sent'],
});

async function planInPage(study: Study): Promise<unknown> {
  const thread = services.studies();
  await thread.open(1, study);
  return (await thread.plan(1, Infinity))?.cells;
}

it('refuses a study whose state would not fit in a tab, but not a large linear one', async () => {
  await expect(planInPage(studyOf('phi-accrual', 1500))).rejects.toThrow(
    'agents: 1500 would need too much memory',
  );
  expect(await planInPage(studyOf('gossip', 1500))).toHaveLength(2);
});

it('releases workers that are idle, and no others', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const terminate = vi.fn<() => void>();
  const pool = new StudyPool(() => Object.assign(new Worker('', { name: 'studies' }), { terminate }), 2);
  pool.connect();
  vi.advanceTimersByTime(HOUR_MS);
  expect(terminate).toHaveBeenCalledTimes(2);

  terminate.mockClear();
  const onPoint = vi.fn<() => void>(() => void vi.advanceTimersByTime(HOUR_MS));
  pool.connect();
  await pool.run(studyOf('gossip', 16), onPoint, new AbortController().signal);
  expect(onPoint).toHaveBeenCalled();
  expect(terminate).not.toHaveBeenCalled();
  vi.advanceTimersByTime(HOUR_MS);
  expect(terminate).toHaveBeenCalledTimes(2);
});
