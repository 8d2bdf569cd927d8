import type { ReactNode } from 'react';

/** What a run's header says after its name. */
export interface HeaderFigure {
  /** "24%", or a dash while there is none. */
  value: string;
  /** Follows the value: "requests missed so far". */
  measure: string;
  /** Takes the place of both where there is no value: "mean latency: no result yet". */
  absence?: string;
  /** The metric's full name, with the period and the runs that the value covers. */
  method: string;
  isStale: boolean;
  /** "Better" or "Best", for the design that wins. */
  mark?: string;
  /** Beside a design's result: "59% reached in this run". */
  live?: string;
  liveMethod?: string;
}

/** Ends the measure of a mean. A phone leaves it out. */
export const ON_AVERAGE = ', on average';

/** The large figure of a run's header, with its measure. A design's result also has its mark and a live line. */
export function LargeFigure({ figure }: { figure?: HeaderFigure }): ReactNode {
  const { value = '–', measure = '', absence, method, isStale, mark, live, liveMethod } = figure ?? {};
  const isMean = measure.endsWith(ON_AVERAGE);
  return (
    <>
      <p className="playground-number" title={method} data-result={live !== undefined}>
        <strong data-stale={isStale}>{!absence && value}</strong>{' '}
        <span>
          {absence ?? (isMean ? measure.slice(0, -ON_AVERAGE.length) : measure)}
          {isMean && <span className="playground-average">{ON_AVERAGE}</span>}
        </span>
      </p>
      {mark && (
        <p className="playground-mark">
          <span aria-hidden="true">✓ </span>
          {mark}
        </p>
      )}
      {live !== undefined && (
        <p className="playground-live" title={liveMethod}>
          <span>{live}</span>
        </p>
      )}
    </>
  );
}
