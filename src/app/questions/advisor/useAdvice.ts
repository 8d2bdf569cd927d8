import { useMemo, useState } from 'react';
import {
  describeDependence,
  describeRecommendation,
  describeScope,
  isTeam,
  type Pair,
} from '../../../content/advisor/headToHead.ts';
import type { Candidate } from '../../../content/advisor/recommend.ts';
import shipped from '../../../content/advisor/samples.json';
import { choiceStudy, reportStudy, shippedTasks } from '../../../content/advisor/study.ts';
import { formatMoney, formatNumber } from '../../common/format.ts';
import { resultStore } from '../../results/workers.ts';
import { type Measuring, useMeasurements } from '../../views/sweep/useMeasurements.ts';
import { type Advice, advise, listChosen, withFreshResults } from '../../../content/advisor/advice.ts';
import { type AdvisorState, losslessStudy } from './store/advisor.ts';

for (const [index, task] of shippedTasks.entries()) {
  const { choice, report } = shipped[index];
  resultStore.provide(choiceStudy(task), choice);
  resultStore.provide(reportStudy(task, listChosen(advise(task.inputs, choice, true))), report);
}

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

function describeAdvice({ recommendation, rival, failure }: Advice, { isStopped }: Measuring): string {
  if (failure) return 'No design solves this task.';
  if (!recommendation)
    return isStopped
      ? 'Stopped before all designs had run.'
      : 'Simulating single agents and teams of every size on your task…';
  return describeRecommendation(recommendation, rival, describeEffort(recommendation));
}

/** Simulates the recommendation and its rival again, without the fitted loss that favours the first. */
function useNote(state: AdvisorState, { all, recommendation, rival, failure }: Advice): string {
  const pair: Pair | undefined = recommendation && rival && [recommendation, rival];
  const { results, progress } = useMeasurements(pair ? [losslessStudy(state, pair)] : []);
  if (!pair) return failure?.cause ?? '';
  const lossless = progress === 1 ? advise(state.inputs, results[0].samples, false).all : [];
  const [first, second] = pair.map((one) => lossless.find((other) => isTeam(other) === isTeam(one)));
  return `${describeScope(all)} ${describeDependence(pair, describeEffort(pair[1]), first && second && [first, second])}`;
}

/** Simulates every design on the user's task, then the chosen ones on other seeds, and words the result. */
export function useAdvice(state: AdvisorState): ShownAdvice {
  const { inputs } = state;
  const choosing = useMeasurements([choiceStudy(state)]);
  const [all] = choosing.results;
  const isChosen = all.progress === 1 && !all.error;
  const choice = useMemo(() => advise(inputs, all.samples, isChosen), [inputs, all.samples, isChosen]);
  const chosen = listChosen(choice);
  const reporting = useMeasurements(chosen.length > 0 ? [reportStudy(state, chosen)] : []);
  const report = reporting.results.at(0);
  const measuring = report ? reporting : choosing;
  const error = all.error ?? report?.error;
  const isFinal = measuring.progress === 1 && !error;
  // The runs that made the choice are never shown.
  const current = useMemo(
    () => withFreshResults(choice, inputs, (isFinal && report?.samples) || []),
    [choice, inputs, isFinal, report?.samples],
  );
  const [lastFinal, setLastFinal] = useState<Advice>();
  if (isFinal && lastFinal !== current) setLastFinal(current);
  const advice = isFinal ? current : (lastFinal ?? current);
  const sentence = error ? 'This task could not be simulated.' : describeAdvice(advice, measuring);
  return { advice, isFinal, measuring, sentence, note: useNote(state, current) };
}
