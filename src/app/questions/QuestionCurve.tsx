import { type ReactNode, useState } from 'react';
import { type Comparison, compareDesigns } from '../../analysis/studies/sweep/comparison.ts';
import { allDesigns, type Sample } from '../../analysis/studies/sweep/sweep.ts';
import { selectedDesign } from '../../content/questions/setting.ts';
import { interactiveStudy } from '../../content/questions/study.ts';
import { applicableGuess } from './store/model.ts';
import type { ChartSeries } from '../views/charts/draw/types.ts';
import { curveSeries } from '../views/sweep/draw/curve.ts';
import { Lazy } from '../common/Lazy.tsx';
import { Curve } from '../views/sweep/Curve.tsx';
import { useMeasurements } from '../views/sweep/useMeasurements.ts';
import { captionOf } from './caption.ts';
import { useQuestion } from './context.ts';

const loadLaws = async () => (await import('./QuestionLaws.tsx')).QuestionLaws;

interface QuestionCurveProps {
  comparison: Comparison;
  provisional?: readonly Sample[];
  /** Only the chart, as under an example's picture. */
  isSmall?: boolean;
}

/** The Curve, with the reader's guess and, at full size, the selected design's line before the latest change. */
export function QuestionCurve({ comparison, provisional, isSmall }: QuestionCurveProps): ReactNode {
  const [state, model] = useQuestion();
  const { question, setting, previous, catalog } = state;
  const design = selectedDesign(question, setting);
  const previousStudies = previous && !isSmall ? [interactiveStudy(question, previous, catalog)] : [];
  // Passing false shows the results that are known already, and starts no runs for the previous setting.
  const { results } = useMeasurements(previousStudies, false);
  const extraSeries = results.map(({ samples }): ChartSeries => {
    const { x, y } = curveSeries(compareDesigns(question, samples))[allDesigns(question).indexOf(design)];
    return { label: 'Before your change', x, y, colour: 'muted', dashed: true };
  });
  // "Law and cause" replaces the Curve with scaling laws fitted to it, so it needs results at every size.
  const [showsLaws, setShowsLaws] = useState(false);
  const hasLaws = question.axis.path === 'agents' && comparison.columns.every(({ isComplete }) => isComplete);
  const actions = hasLaws && (
    <button
      type="button"
      className="button"
      aria-pressed={showsLaws}
      onClick={() => setShowsLaws(!showsLaws)}
    >
      Law and cause
    </button>
  );
  if (hasLaws && showsLaws) return <Lazy load={loadLaws} props={{ comparison, actions }} />;
  const guess = applicableGuess(state);
  if (guess && question.guess.kind === 'value')
    extraSeries.push({
      label: 'Your guess',
      x: [question.axis.values[guess.at]],
      y: [guess.value],
      mark: 'points',
      colour: 'live',
    });
  return (
    <Curve
      comparison={comparison}
      provisional={provisional}
      selected={{ at: setting.at, design: design.id }}
      extraSeries={extraSeries}
      caption={captionOf(state)}
      actions={actions}
      isSmall={isSmall}
      onSelect={(point) => model.select(point)}
    />
  );
}
