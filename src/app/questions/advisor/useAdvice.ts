import { useMemo, useState } from 'react';
import {
  describeDependence,
  describeRecommendation,
  describeScope,
  findRival,
  isTeam,
  type Pair,
} from '../../../content/advisor/headToHead.ts';
import type { Candidate } from '../../../content/advisor/recommend.ts';
import shipped from '../../../content/advisor/samples.json';
import { advisorStudy, listShippedStudies } from '../../../content/advisor/study.ts';
import { formatMoney, formatNumber } from '../../common/format.ts';
import { resultStore } from '../../results/workers.ts';
import { type Measuring, useMeasurements } from '../../views/sweep/useMeasurements.ts';
import { type Advice, advise } from './store/advice.ts';
import { type AdvisorState, losslessStudy } from './store/advisor.ts';

for (const [index, study] of listShippedStudies().entries()) resultStore.provide(study, shipped[index]);

export interface ShownAdvice {
  /** While a change is simulated, that of the setting before it. */
  advice: Advice;
  isFinal: boolean;
  measuring: Measuring;
  sentence: string;
  /** What the recommendation rests on. */
  note: string;
}

const round = (value: number): number => Number(value.toPrecision(2));

const describeEffort = ({ dollars, minutes }: Candidate): string =>
  `${formatMoney(round(dollars))} and ${formatNumber(round(minutes))} min`;

function describeAdvice({ all, recommendation, failure }: Advice, { isStopped }: Measuring): string {
  if (failure) return 'No design solves this task.';
  if (!recommendation)
    return isStopped
      ? 'Stopped before all designs had run.'
      : 'Simulating single agents and teams of every size on your task…';
  return describeRecommendation(
    recommendation,
    findRival(all, recommendation),
    describeEffort(recommendation),
  );
}

/** Simulates the recommendation and its rival again, without the fitted loss that favours the first. */
function useNote(state: AdvisorState, { all, recommendation, failure }: Advice): string {
  const rival = recommendation && findRival(all, recommendation);
  const pair: Pair | undefined = rival && [recommendation, rival];
  const { results, progress } = useMeasurements(pair ? [losslessStudy(state, pair)] : []);
  if (!pair) return failure?.cause ?? '';
  const lossless = progress === 1 ? advise(state.inputs, results[0].samples, false).all : [];
  const [first, second] = pair.map((one) => lossless.find((other) => isTeam(other) === isTeam(one)));
  return `${describeScope(all)} ${describeDependence(pair, describeEffort(pair[1]), first && second && [first, second])}`;
}

/** Simulates every design on the user's task, and words the result. */
export function useAdvice(state: AdvisorState): ShownAdvice {
  const measuring = useMeasurements([advisorStudy(state)]);
  const [{ samples, progress, error }] = measuring.results;
  const isFinal = progress === 1 && !error;
  const current = useMemo(() => advise(state.inputs, samples, isFinal), [state.inputs, samples, isFinal]);
  const [lastFinal, setLastFinal] = useState<Advice>();
  if (isFinal && lastFinal !== current) setLastFinal(current);
  const advice = isFinal ? current : (lastFinal ?? current);
  const sentence = error ? 'This task could not be simulated.' : describeAdvice(advice, measuring);
  return { advice, isFinal, measuring, sentence, note: useNote(state, current) };
}
