import { expose } from 'comlink';
import { afterAll, beforeAll, vi } from 'vitest';
import { editor } from '../../../src/worker/playground/editor.ts';
import { SessionService } from '../../../src/worker/session/service.ts';

/** Stands in for `new Worker`. The series of the charts are not needed, so their worker never answers. */
function startWorker(_script: URL, { name }: WorkerOptions): MessagePort {
  const { port1, port2 } = new MessageChannel();
  if (name !== 'series') expose(name === 'editor' ? editor : new SessionService(), port1);
  return Object.assign(port2, { terminate: () => port2.close() });
}

/** Lets a file's tests use the real controller, with the workers' services in this thread. Runs open paused. */
export function stubWorkers(): void {
  beforeAll(() => {
    vi.stubGlobal('Worker', startWorker);
    vi.stubGlobal('location', new URL(import.meta.url));
    vi.stubGlobal('matchMedia', () => ({ matches: true }));
  });
  afterAll(() => {
    vi.unstubAllGlobals();
    // Files share their modules, so a later file would otherwise get the worker that never answers.
    vi.resetModules();
  });
}
