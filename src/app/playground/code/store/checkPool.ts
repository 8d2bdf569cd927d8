import type { CheckProgress, CheckReport, CheckRequest } from '../../../../programs/check.ts';
import { type CheckRunner, runCheck } from '../../../../programs/runCheck.ts';
import { startEngineWorker } from '../../../../worker/startEngineWorker.ts';
import { WorkerConnection } from '../../../../worker/studies/connection.ts';

const MAX_WORKERS = 4;

/** Kept between checks, so that only the first one waits for workers to load. */
let idle: WorkerConnection<CheckRunner>[] = [];

function takeWorkers(): WorkerConnection<CheckRunner>[] {
  const count = Math.min(MAX_WORKERS, Math.max(2, navigator.hardwareConcurrency - 1));
  const workers = idle.filter(({ isClosed }) => !isClosed);
  idle = [];
  while (workers.length < count) workers.push(new WorkerConnection(startEngineWorker('checks')));
  return workers;
}

/** Runs a program's Check, spread over a pool of workers. Aborting `signal` terminates them and rejects. */
export async function checkInWorkers(
  request: CheckRequest,
  onProgress: (progress: CheckProgress) => void,
  signal: AbortSignal,
): Promise<CheckReport> {
  const workers = takeWorkers();
  const closeAll = (): void => workers.forEach((worker) => worker.close());
  signal.addEventListener('abort', closeAll);
  try {
    const work = runCheck(
      request,
      workers.map(({ remote }) => remote),
      onProgress,
    );
    // Each guard makes the work reject if its worker fails or is closed.
    const report = await workers.reduce((call, worker) => worker.guard(call), work);
    idle.push(...workers);
    return report;
  } catch (error) {
    closeAll();
    throw error;
  } finally {
    signal.removeEventListener('abort', closeAll);
  }
}
