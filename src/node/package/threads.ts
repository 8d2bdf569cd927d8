import { Worker } from 'node:worker_threads';
import { wrap } from 'comlink';
import nodeEndpoint from 'comlink/dist/esm/node-adapter';
import type { CheckRunner } from '../../programs/runCheck.ts';
import type { Runner } from '../../analysis/studies/thread.ts';
import { registeredFiles } from './register.ts';
import { WatchedThread } from './watchedThread.ts';

export interface ThreadPool {
  /** Each thread as a runner of studies. */
  runners: Runner[];
  /** The same threads as runners of program checks. */
  checkers: CheckRunner[];
  /** Rejects if a worker crashes or exits. Never resolves. */
  failure: Promise<never>;
  close: () => Promise<unknown>;
}

function startWorker(): Worker {
  // The build puts thread.js next to this file.
  const script = new URL('thread.js', import.meta.url);
  // Workers inherit Node's flags, and with --input-type Node refuses a file as their entry point.
  const entry = `import ${JSON.stringify(script.href)};`;
  return new Worker(new URL(`data:text/javascript,${encodeURIComponent(entry)}`), {
    workerData: registeredFiles().map(({ address }) => address),
  });
}

/** Starts study workers that know all registered modules. With a count of 0, work runs on the calling thread. */
export function createThreadPool(count: number): ThreadPool {
  const workers = Array.from({ length: count }, startWorker);
  const failure = new Promise<never>((_, reject) => {
    for (const worker of workers) {
      worker.once('error', reject);
      // Comlink never settles a call to a thread that is gone.
      worker.once('exit', (code) =>
        reject(
          new Error(`a worker thread exited with code ${code}; does a custom module call process.exit?`),
        ),
      );
    }
  });
  // Avoids an unhandled rejection if nobody is waiting for it.
  failure.catch(() => undefined);
  const threads =
    count === 0
      ? [new WatchedThread()]
      : workers.map((worker) => wrap<WatchedThread>(nodeEndpoint(worker)) as unknown as WatchedThread);
  return {
    runners: threads,
    checkers: threads.map(({ checker }) => checker),
    failure,
    close: () => Promise.all(workers.map((worker) => worker.terminate())),
  };
}
