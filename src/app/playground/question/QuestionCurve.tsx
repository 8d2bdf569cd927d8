import { type ReactNode, useMemo } from 'react';
import { formatTick } from '../../../analysis/studies/sweep/format.ts';
import { allDesigns, type Axis, withSample } from '../../../analysis/studies/sweep/sweep.ts';
import { namedSize } from '../../../content/examples/finding.ts';
import { runColour } from '../../../findings/document/runColour.ts';
import { compareDesigns, resultsOf } from '../../../findings/sweep/comparison.ts';
import { curveOf, subjectOfSweep } from '../../../findings/sweep/question.ts';
import { describeSeeds } from '../../../findings/sweep/summary.ts';
import type { ChartAxis } from '../../views/charts/draw/types.ts';
import { useController, usePlayground } from '../context.ts';
import { dotSeries, formatMean } from '../scaling/draw/curveMarks.ts';
import type { ColouredCurve, Landmark } from '../scaling/draw/series.ts';
import { LawChart } from '../scaling/LawChart.tsx';
import { useGuess } from './QuestionHeadline.tsx';
import { changeSetting, runDesignIds } from './store/document.ts';
import type { Experiment } from './store/experiment.ts';
import { isAsAsked } from './store/guesses.ts';
import type { Results } from './useResults.ts';
import '../scaling/scaling.css';

export interface PlotProps {
  experiment: Experiment;
  results: Results;
  actions?: ReactNode;
}

/** Logarithmic if that spaces the values more evenly. */
function chartAxisOf(axis: Axis): ChartAxis {
  const { label, values } = axis;
  const [first, last] = [values[0], values[values.length - 1]];
  const firstGap = values[1] - first;
  const lastGap = last - values[values.length - 2];
  const isWideRange = first > 0 && last >= 6 * first;
  const log = isWideRange && lastGap >= 3 * firstGap;
  return { label, log, ticks: values, include: values, format: (at) => formatTick(axis, at) };
}

/** A design's line has the colour of its run. A first seed stands in for a point until all have run. */
function useCurves({ experiment, results }: PlotProps, isSmall: boolean): ColouredCurve[] {
  const document = usePlayground('document');
  const { sweep } = results.comparison;
  const [{ samples, provisional }] = results.measuring.results;
  return useMemo(() => {
    const runs = runDesignIds(experiment, document);
    const latest = compareDesigns(sweep, samples.reduce(withSample, provisional ?? []));
    return allDesigns(sweep)
      .filter((design) => !isSmall || runs.includes(design.id) || sweep.designs.includes(design))
      .map(
        ({ id, label }): ColouredCurve => ({
          ...curveOf(label, resultsOf(latest, id)),
          colour: runs.includes(id) ? runColour(runs.indexOf(id)) : 'muted',
        }),
      )
      .filter(({ points }) => points.length > 0);
  }, [experiment, document, sweep, samples, provisional, isSmall]);
}

function useGuessMark(experiment: Experiment): Landmark[] {
  const { question, setting } = experiment;
  const guess = useGuess(experiment);
  if (!guess || question.guess.kind !== 'value' || !isAsAsked(question, setting)) return [];
  return [{ n: question.axis.values[guess.at], value: guess.value, label: 'Your guess', colour: 'live' }];
}

/** A question's results in the Scaling tab's chart. A small one leaves out the baselines that are not on screen. */
export function QuestionCurve({ isSmall = false, ...props }: PlotProps & { isSmall?: boolean }): ReactNode {
  const controller = useController();
  const { experiment, results, actions } = props;
  const { question, setting } = experiment;
  const { axis, metric } = question;
  const curves = useCurves(props, isSmall);
  const landmarks = useGuessMark(experiment);
  if (curves.length === 0) return null;
  const dots = curves.flatMap((curve) =>
    curve.points
      .filter(({ n }) => n === setting.at)
      .map(({ n, mean }) => dotSeries(curve, n, mean, formatMean(mean, metric.unit))),
  );
  return (
    <LawChart
      {...{ curves, dots, landmarks, actions }}
      name={`${metric.label} against ${axis.label}`}
      x={chartAxisOf(axis)}
      axes={metric.logScale ? 'log-y' : 'linear'}
      subject={subjectOfSweep(question)}
      unit={metric.unit}
      kind="score"
      show="value"
      hidesLaws
      setting={setting.at}
      named={namedSize(results.headline)}
      caption={`${question.subtitle}. ${describeSeeds(results.comparison)}`}
      onSelect={(_, at) => at !== undefined && changeSetting(controller, (now) => ({ ...now.setting, at }))}
    />
  );
}
