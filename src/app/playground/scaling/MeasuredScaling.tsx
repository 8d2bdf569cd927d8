import { type ReactNode, useMemo } from 'react';
import type { MeasuredData, ScalingSettings } from '../../../content/documents/document.ts';
import { MIN_SIZES } from '../../../analysis/statistics/scaling/fit.ts';
import { describeParts } from '../../../analysis/studies/scaling/causeSentences.ts';
import { describePrediction, type Subject } from '../../../analysis/studies/scaling/findings.ts';
import { inSentence } from '../../../analysis/studies/sweep/format.ts';
import { detailOf } from '../../../input/measurements/table.ts';
import { capitalize, formatCount, formatNumber, formatQuantity } from '../../common/format.ts';
import type { ColouredCurve } from './draw/series.ts';
import { Answer } from './Answer.tsx';
import { sizeAxis } from './LawChart.tsx';
import { LawDisplay } from './LawDisplay.tsx';
import { measuredBreakdowns, measuredCurves } from './measured.ts';
import { OwnForecast } from './OwnForecast.tsx';
import { presentationFor } from './store/axis.ts';

/** An error message if measured data has neither a fitted law nor a forecast of its own. */
export function TooFewPoints({ curve, data }: { curve: ColouredCurve; data: MeasuredData }): ReactNode {
  return (
    !curve.fit &&
    !curve.forecast && (
      <p className="control-error" role="alert">
        Too few points to fit a law: “{data.x}” has {formatCount(curve.points.length, 'different value')}{' '}
        above 0; expected at least {MIN_SIZES}.
      </p>
    )
  );
}

/** Measured data without the simulation. */
export function MeasuredScaling({
  data,
  settings,
}: {
  data: MeasuredData;
  settings: ScalingSettings;
}): ReactNode {
  const { kind } = data;
  const curves = useMemo(() => measuredCurves(data), [data]);
  const [curve] = curves;
  if (curve.points.length === 0) return <TooFewPoints curve={curve} data={data} />;
  const [breakdown] = measuredBreakdowns(data);
  const { show, axes } = presentationFor(settings, data);
  // Benchmark tools prefix a parameter's column, as in "parameter_threads" and "Param: threads".
  const size = data.x.replace(/^(?:parameter_|Param: )/, '');
  const { unit: written = '' } = detailOf(data, data.y);
  // A name such as "Requests/sec" is its own unit.
  const unit = written === data.y ? '' : written;
  const x = sizeAxis(
    capitalize(size),
    curves.flatMap(({ points, prediction }) =>
      [...points, ...(prediction ? [prediction] : [])].map(({ n }) => n),
    ),
    axes,
  );
  const subject: Subject = {
    label: capitalize(data.y.replace(`(${unit})`, '').replace(`[${unit}]`, '').trim() || data.y),
    better: kind === 'rate' || kind === 'score' ? 'more' : 'less',
    format: (value) => formatQuantity(value, unit),
    // A plural name reads as "8 threads", and any other as "n = 8".
    formatSize: (n) =>
      /^[a-z]+s$/i.test(size) ? `${formatNumber(n)} ${inSentence(size)}` : `${size} = ${formatNumber(n)}`,
  };
  const caption = `Measured data from ${data.name}. Lines are fitted; dashes are predicted.`;
  return (
    <>
      {curve.forecast ? (
        <OwnForecast curve={curve} data={data} />
      ) : (
        <Answer
          curve={curve}
          subject={subject}
          cause={breakdown && describeParts(breakdown, curve.shape, subject)}
          named={(data.group ?? []).length > 0}
          show={show}
          kind={kind}
        />
      )}
      <TooFewPoints curve={curve} data={data} />
      <LawDisplay
        {...{ curves, x, unit, show, axes, kind, subject, caption }}
        parts={breakdown && { breakdown }}
      />
      {curve.prediction && (
        <div className="scaling-footer">{describePrediction(curve.prediction, subject)}</div>
      )}
    </>
  );
}
