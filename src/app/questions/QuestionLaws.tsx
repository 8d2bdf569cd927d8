/**
 * A question's "Law and cause" view. It fits a scaling law to each design's curve. It then runs the selected design
 * again to measure its breakdowns: the further metrics that explain the shape of its curve.
 */
import { type ReactNode, useState } from 'react';
import { cacheKey } from '../../content/documents/longTexts.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import type { ScalingMeasure } from '../../engine/contract/scaling.ts';
import type { Question } from '../../content/questions/question.ts';
import { selectedDesign } from '../../content/questions/setting.ts';
import { questionStudy } from '../../content/questions/study.ts';
import { scalingService } from '../views/sweep/store/workers.ts';
import { causeMetrics } from '../../analysis/studies/scaling/causes.ts';
import { createCurve } from '../../analysis/studies/scaling/curve.ts';
import { measureLike, measureOfMetric, type ScalingPlan } from '../../analysis/studies/scaling/experiment.ts';
import { deriveSample } from '../../analysis/studies/scaling/quantity.ts';
import { type Comparison, resultsOf } from '../../analysis/studies/sweep/comparison.ts';
import { axisPhrase, formatMetricValue } from '../../analysis/studies/sweep/format.ts';
import { lineColour } from '../views/sweep/draw/curve.ts';
import { Answer } from '../playground/scaling/Answer.tsx';
import type { ColouredCurve } from '../playground/scaling/draw/series.ts';
import { sizeAxis } from '../playground/scaling/LawChart.tsx';
import { LawDisplay } from '../playground/scaling/LawDisplay.tsx';
import { explain } from '../playground/scaling/store/explanation.ts';
import { fitOptionsOf, withWeighedFit } from '../playground/scaling/store/fits.ts';
import { SweepStatus } from '../views/sweep/SweepStatus.tsx';
import { useAsync } from '../common/useAsync.ts';
import { type Measuring, useMeasurements } from '../views/sweep/useMeasurements.ts';
import { captionOf } from './caption.ts';
import { useQuestion } from './context.ts';
import '../playground/scaling/scaling.css';

const BREAKDOWN_SEEDS = 6;

interface BreakdownRuns {
  /** The question's metric as a scaling measure. */
  measure: ScalingMeasure;
  /** The breakdowns that the design's modules declare. */
  declared: ScalingPlan['breakdowns'];
  samples: ReturnType<typeof deriveSample>[];
  measuring: Measuring;
}

/** Runs one design again, on a few seeds, with the metrics that can explain its curve. */
function useBreakdownRuns(designId: string): BreakdownRuns {
  const [{ question, setting, catalog }] = useQuestion();
  const study = questionStudy(question, setting, catalog);
  const patch = study.designs[designId];
  const { value: plan, isCurrent } = useAsync(cacheKey([study.scenario, patch]), () =>
    scalingService.scalingPlan(study.scenario as Scenario, patch),
  );
  const measure = plan ? measureLike(plan, question.metric) : measureOfMetric(question.metric);
  const causeIds = isCurrent && plan ? causeMetrics(plan.breakdowns, measure) : [];
  const breakdownStudy = {
    ...study,
    designs: { [designId]: patch },
    seeds: BREAKDOWN_SEEDS,
    measure: [...new Set([study.measure[0], ...causeIds])],
  };
  const measuring = useMeasurements([breakdownStudy], causeIds.length > 0);
  const samples = measuring.results[0].samples.flatMap((sample) =>
    sample.at === null ? [] : deriveSample(measure, sample, sample.at),
  );
  return { measure, declared: plan?.breakdowns ?? [], samples, measuring };
}

/** A curve with its law for each design that has results. A point is left out if any of its runs did not finish. */
function fitDesigns(
  question: Question,
  comparison: Comparison,
  measure: ScalingMeasure,
): (ColouredCurve & { id: string })[] {
  // The selected design's declarations may rule out another design's law, so only the kind and bounds apply.
  const options = { ...fitOptionsOf(measure), laws: undefined };
  const curves = question.designs.map(({ id, label }) => {
    const results = resultsOf(comparison, id).filter(({ unfinished }) => unfinished === 0);
    const pairs = results.flatMap(({ at, values }) => values.map((value) => [at, value] as const));
    return { ...withWeighedFit(createCurve(label, pairs), options), id, colour: lineColour(question, id) };
  });
  return curves.filter(({ points }) => points.length > 0);
}

export function QuestionLaws({
  comparison,
  actions,
}: {
  comparison: Comparison;
  actions: ReactNode;
}): ReactNode {
  const [state, model] = useQuestion();
  const { question, setting } = state;
  const { axis, metric } = question;
  // A baseline has no curve to explain.
  const { id: selectedId } = selectedDesign(question, setting);
  const design = question.designs.find(({ id }) => id === selectedId) ?? question.designs[0];
  const { measure, declared, samples, measuring } = useBreakdownRuns(design.id);
  const { kind } = measure;
  const [chosenBreakdown, chooseBreakdown] = useState<string>();
  const curves = fitDesigns(question, comparison, measure);
  const selectedIndex = curves.findIndex(({ id }) => id === design.id);
  const selectedHasCurve = selectedIndex >= 0;
  const axes = metric.logScale ? 'log-log' : 'log-x';
  const x = sizeAxis(axis.label, axis.values, axes);
  const subject = {
    label: metric.label,
    better: metric.better,
    format: (value: number) => formatMetricValue(metric, value),
    formatSize: (n: number) => axisPhrase(axis, n),
  };
  const caption = captionOf(state);
  const runs = { measure, declared, path: axis.path, samples };
  const explanation =
    selectedHasCurve && measuring.progress === 1
      ? explain({ ...runs, shape: curves[selectedIndex].shape }, subject, chosenBreakdown)
      : undefined;
  return (
    <div className="scaling">
      <Answer
        curve={curves.at(selectedHasCurve ? selectedIndex : 0)}
        subject={subject}
        cause={explanation?.cause}
        named={curves.length > 1}
        kind={kind}
      />
      <LawDisplay
        {...{ curves, x, axes, kind, subject, caption, actions }}
        unit={metric.unit}
        show="value"
        selected={{ curve: selectedIndex, n: setting.at }}
        beside={
          explanation?.quantity && {
            quantity: explanation.quantity,
            designs: [{ ...curves[selectedIndex], samples }],
          }
        }
        parts={
          explanation?.breakdown && {
            breakdown: explanation.breakdown,
            options: explanation.breakdowns,
            value: metric,
            onChoose: chooseBreakdown,
          }
        }
        onSelect={(index, at = setting.at) => model.select({ at, design: curves[index].id })}
      />
      <SweepStatus measuring={measuring} />
    </div>
  );
}
