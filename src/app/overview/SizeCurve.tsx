import { area, curveMonotoneX, line, max, scaleLinear } from 'd3';
import type { CSSProperties, ReactNode } from 'react';
import {
  type CurvePoint,
  findLandmarks,
  formatValue,
  type RecordedCurve,
  valueAt,
} from '../../content/overview/curves.ts';
import { MAX_AGENTS, type Measure } from '../../content/overview/systems.ts';
import { formatCount } from '../common/format.ts';

/** The axis ends this far above the curve, which leaves room for the value. */
const HEADROOM = 1.25;
/** Between these sizes, the current one fits between the labels of the axis's ends. */
const LABELLED_SIZES = { min: 5, max: 31 };
/** The value's label fits to the right of the dot below the first size, and to its left from the second on. */
const LABEL_FITS = { rightBelow: 38, leftFrom: 6 };

/** Where the value goes beside the dot: off the curve, and inside the plot at both of its ends. */
function chooseLabelSide(agents: number, isRising: boolean): 'right' | 'above' | 'left' {
  if (!isRising && agents < LABEL_FITS.rightBelow) return 'right';
  return agents < LABEL_FITS.leftFrom ? 'above' : 'left';
}

interface SizeCurveProps {
  measure: Measure;
  curve: readonly CurvePoint[];
  /** Measurements of a real system, drawn as dots. */
  recorded: RecordedCurve | null;
  agents: number;
}

/** A measure against the number of agents, with a dot at the current number. Positions are percentages. */
export function SizeCurve({ measure, curve, recorded, agents }: SizeCurveProps): ReactNode {
  const x = scaleLinear([1, MAX_AGENTS], [0, 100]);
  const best = max(curve, ({ value }) => value) ?? 1;
  const y = scaleLinear([0, HEADROOM * (measure.unit === '%' ? 100 : best)], [100, 0]);
  const toXY = (point: CurvePoint): [number, number] => [x(point.agents), y(point.value)];
  const points = curve.map(toXY);
  // Beyond the largest size that was measured on a real system, the line is dashed.
  const lastSolid = Math.min(MAX_AGENTS, recorded?.largest ?? MAX_AGENTS);
  const solid = curve.filter((point) => point.agents <= lastSolid);
  // It starts at the last solid point, so that the two lines meet.
  const dashed = curve.slice(solid.length - 1);
  const pathOf = (part: readonly CurvePoint[]): string => line().curve(curveMonotoneX)(part.map(toXY)) ?? '';
  const areaUnder = area()
    .y0(100)
    .y1(([, top]) => top)
    .curve(curveMonotoneX);
  // In a chain of agents, each one after the first rewrites the work, so the axis counts from 0.
  const noun = measure.countsRewrites ? 'rewrite' : 'agent';
  const offset = measure.countsRewrites ? 1 : 0;
  const place = (point: CurvePoint): CSSProperties => ({
    left: `${x(point.agents)}%`,
    top: `${y(point.value)}%`,
  });
  const value = valueAt(curve, agents);
  const isRising = agents < findLandmarks(curve).plateau;
  const side = chooseLabelSide(agents, isRising);
  const readings = [...new Set([1, agents, MAX_AGENTS])].map(
    (size) => `${formatValue(valueAt(curve, size), measure)} with ${formatCount(size - offset, noun)}`,
  );
  return (
    <div className="overview-curve" role="img" aria-label={`${measure.label}: ${readings.join(', ')}.`}>
      <span>{measure.label}</span>
      <div className="overview-plot">
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
          <path className="overview-area" d={areaUnder(points) ?? ''} />
          <path className="overview-guide" d={`M${x(agents)},${y(value)}V100`} />
          <path className="overview-line" d={pathOf(solid)} />
          {dashed.length > 1 && <path className="overview-line extrapolated" d={pathOf(dashed)} />}
        </svg>
        {measure.unit === '%' && (
          <span className="overview-ceiling" style={{ top: `${y(100)}%` }}>
            100%
          </span>
        )}
        {recorded?.points.map((point) => (
          <i key={point.agents} className="overview-recorded" style={place(point)} />
        ))}
        {recorded && (
          <span className="overview-source">
            <i className="overview-recorded" /> {recorded.name}, measured
          </span>
        )}
        <i className="overview-dot" style={place({ agents, value })} />
        <strong className={side} style={place({ agents, value })}>
          {formatValue(value, measure)}
        </strong>
      </div>
      <div className="overview-axis">
        <span>{1 - offset}</span>
        {agents >= LABELLED_SIZES.min && agents <= LABELLED_SIZES.max && (
          <b style={{ left: `${x(agents)}%` }}>{agents - offset}</b>
        )}
        <span>{formatCount(MAX_AGENTS - offset, noun)}</span>
      </div>
    </div>
  );
}
