import type { RunSpec } from '../../content/schema/document.ts';
import type { MetricSeries } from '../../engine/contract/session.ts';
import type { MetricRunOptions } from '../../engine/session/metricRun.ts';
import type { Connection } from '../../worker/session/connection.ts';

/** A background run that yields only metric series, for pinned runs and intervals over seeds. */
export class SeriesRun {
  private readonly connection: Connection;
  private readonly id: number;
  /** Once a request has failed, every later one fails with the same error. */
  private requests: Promise<unknown>;

  constructor(connection: Connection, { scenario, commands }: RunSpec, options?: MetricRunOptions) {
    this.connection = connection;
    this.id = connection.newId();
    this.requests = connection.call((service) =>
      service.openSeries(this.id, { scenario, commands }, options),
    );
    this.requests.catch(() => this.close());
  }

  /**
   * Continues the run to `seconds`, waiting for `onProgress` between slices. Rejects if the run is invalid, and with an
   * `AbortError` after `close`.
   */
  extend(
    seconds: number,
    onProgress?: (partial: MetricSeries) => Promise<void> | void,
  ): Promise<MetricSeries> {
    const result = this.requests.then(async () => {
      // The worker may stop short of `seconds`, and is then asked again.
      for (;;) {
        const series = await this.connection.call((service) => service.extendSeries(this.id, seconds));
        if (series.finished || !(series.seconds < seconds)) return series;
        await onProgress?.(series);
      }
    });
    this.requests = result;
    return result;
  }

  close(): void {
    this.connection.close(this.id);
  }
}
