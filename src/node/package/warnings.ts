import { groups } from 'd3';
import { hasBroken } from '../../analysis/studies/stoppedRuns.ts';
import type { Row, Study } from '../../analysis/studies/study.ts';

export const RAISE_LIMIT_HINT = 'Raise the limit with --max-events (maxEvents in the library).';
export const MORE_TIME_HINT = 'If the work needs longer, raise --seconds (seconds in the library).';

export const describeCutShort = (count: number, total: number): string =>
  `The work limit cut short ${count} of ${total} runs, so they have no values. Saved rows mark them with ended = "events". ${RAISE_LIMIT_HINT}`;

/** A warning if any of the runs hit the work limit. */
export function cutShortWarnings(rows: readonly Row[]): string[] {
  const count = rows.filter(({ ended }) => ended === 'events').length;
  return count > 0 ? [describeCutShort(count, rows.length)] : [];
}

/** A warning for each design with runs that broke. `nameOf` gives the name by which the user knows a design. */
export function brokenWarnings(
  study: Study,
  rows: readonly Row[],
  nameOf = (design: string) => design,
): string[] {
  const designs = groups(rows, ({ design }) => nameOf(design));
  return designs.flatMap(([name, own]) =>
    groups(
      own.filter(({ ended }) => hasBroken(study, ended)),
      ({ ended }) => ended,
    ).map(([ended, broken]) => {
      const runs = `${broken.length} of ${own.length} runs${designs.length > 1 ? ` of "${name}"` : ''}`;
      return ended === 'violated'
        ? `${runs} stopped early, because safety was violated or a model diverged. What they had measured until then is no result.`
        : `${runs} diverged and stopped early, so they have no totals. Give all runs one duration with --seconds (seconds in the library).`;
    }),
  );
}

/** A warning if the time ran out before the study's first metric had a value. */
export function unfinishedWarnings({ measure: [metric] }: Study, rows: readonly Row[]): string[] {
  const { length } = rows.filter(({ ended, measures }) => ended === 'time' && Number.isNaN(measures[metric]));
  const text = `${length} of ${rows.length} runs were unfinished when their time ran out, so they have no value for ${metric}.`;
  return length > 0 ? [`${text} ${MORE_TIME_HINT}`] : [];
}

/** Collects distinct warnings and passes each new one on. */
export class Warnings {
  readonly list: string[] = [];
  private readonly seen = new Set<string>();
  private readonly listener?: (warning: string) => void;

  constructor(listener?: (warning: string) => void) {
    this.listener = listener;
  }

  readonly add = (warning: string): void => {
    // The import and the simulation report the same facts about a graph, with and without its path.
    const key = warning.replace(/^topology\.graph: /, '');
    if (this.seen.has(key)) return;
    this.seen.add(key);
    this.list.push(warning);
    this.listener?.(warning);
  };

  addAll(warnings: readonly string[]): void {
    for (const warning of warnings) this.add(warning);
  }
}
