/** After a tick, playback lasts as long as Compare measures the runs, so that it does not stop before they are decided. */
import { max } from 'd3';
import { useEffect, useMemo } from 'react';
import type { Study } from '../../../analysis/studies/study.ts';
import { originalOf } from '../../../document/links/exampleLink.ts';
import { useMeasurements } from '../../views/sweep/useMeasurements.ts';
import { useController, usePlayground } from '../context.ts';
import { useShows } from '../host.ts';
import { setMeasuredSeconds } from '../store/playhead.ts';

const SECONDS = 'world.seconds';

/** The slowest run's result stays in sight for a moment, and the timeline ends at a round number. */
const addMargin = (seconds: number): number => Number((1.1 * seconds).toPrecision(2));

/** A study's first seed is that of the runs on screen. */
const timeFirstSeed = (study: Study): Study => ({ ...study, seeds: 1, measure: [...study.measure, SECONDS] });

/** `studies` give the figures of the runs on screen. They are undefined until those of the present settings are known. */
export function useMeasuredSeconds(studies: readonly Study[] | undefined): void {
  const { store, clock } = useController();
  const document = usePlayground('document');
  // A duration that the visitor, a stored document or a lesson has chosen stays.
  const isLesson = useShows('lesson');
  const { duration } = originalOf(document)?.view ?? {};
  const applies = !isLesson && document.comparison !== undefined && document.view.duration === duration;
  const isDragging = usePlayground('dragged') !== null;
  const timed = useMemo(
    () =>
      applies && studies ? studies.filter(({ seconds }) => seconds === undefined).map(timeFirstSeed) : [],
    [applies, studies],
  );
  const { results, progress } = useMeasurements(timed, !isDragging, 'point');
  const lengths = [
    ...(studies ?? []).map(({ seconds = 0 }) => seconds),
    ...results.flatMap(({ samples }) => samples.map(({ means }) => addMargin(means[SECONDS]))),
  ];
  const isKnown = studies !== undefined && (timed.length === 0 || progress === 1);
  const longest = isKnown ? (max(lengths) ?? 0) : undefined;
  const seconds = applies ? longest : 0;
  useEffect(() => {
    if (seconds !== undefined) setMeasuredSeconds(store, clock, seconds);
  }, [store, clock, seconds]);
}
