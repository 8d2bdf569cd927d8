import { startWorker } from '../../../../worker/start.ts';
import { WorkerConnection } from '../../../../worker/studies/connection.ts';
import type { TraceService } from '../../worker/service.ts';
import workerUrl from '../../worker/traceWorker.ts?worker&url';

export type TraceConnection = WorkerConnection<TraceService>;

export const connectTraceWorker = (): TraceConnection =>
  new WorkerConnection(startWorker(workerUrl, 'traces'));

/** Makes one call in a worker of its own. */
export function callTraceWorker<T>(call: (remote: TraceConnection['remote']) => Promise<T>): Promise<T> {
  const connection = connectTraceWorker();
  return connection.guard(call(connection.remote)).finally(() => connection.close());
}
