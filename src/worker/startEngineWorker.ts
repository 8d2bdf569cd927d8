import { LIMITS, WATCHDOG_TEXT } from '../programs/limits.ts';
import workerUrl from './engineWorker.ts?worker&url';
import type { SandboxAddress, SandboxStatus } from './programs/messages.ts';
import sandboxUrl from './programs/sandboxScript.ts?worker&url';
import type { EngineRole } from './services.ts';
import { startWorker } from './start.ts';

/**
 * Starts a worker that may run programs. QuickJS cannot interrupt its own built-in functions, so a worker that
 * stays inside one gets an error event, on which its connection replaces it.
 */
export function startEngineWorker(role: EngineRole): Worker {
  const worker = startWorker(workerUrl, role);
  let timer: ReturnType<typeof setInterval> | undefined;
  // Set by `offline/launcher.ts`.
  const { exportedBlobs } = globalThis as { exportedBlobs?: ReadonlyMap<string, Blob> };
  worker.postMessage({ sandbox: exportedBlobs?.get(sandboxUrl) ?? sandboxUrl } satisfies SandboxAddress);
  worker.addEventListener('message', ({ data }: MessageEvent<Partial<SandboxStatus> | null>) => {
    if (data?.isInSandbox === undefined) return;
    clearInterval(timer);
    if (!data.isInSandbox) return;
    // Counting ticks, unlike one long timeout, does not count time in which the computer was asleep.
    let seconds = 0;
    timer = setInterval(() => {
      if (++seconds < LIMITS.watchdogSeconds) return;
      clearInterval(timer);
      worker.dispatchEvent(new ErrorEvent('error', { message: WATCHDOG_TEXT }));
    }, 1000);
  });
  return worker;
}
