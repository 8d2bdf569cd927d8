import { area, curveMonotoneX, line, max, scaleLinear } from 'd3';
import { ArrowRight } from 'lucide-react';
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
import { describeLandmark } from '../views/charts/draw/landmark.ts';

/** The y-axis extends to this multiple of the highest value, which leaves room for the dot's label. */
const HEADROOM = 1.25;
/** The y of the x-axis, as a percentage of the plot's height. */
const BOTTOM = 100;
/** A size is a number of agents. Outside this range, its label on the x-axis would overlap those at the ends. */
const LABELLED_SIZES = { min: 5, max: 31 };
/** The sizes at which the plot has room for the value on each side of the dot. */
const VALUE_FITS_RIGHT_BELOW = 38;
const VALUE_FITS_LEFT_FROM = 6;

/** Where the value goes beside the dot: off the curve, and inside the plot at both of its ends. */
function chooseLabelSide(agents: number, isRising: boolean): 'right' | 'above' | 'left' {
  if (!isRising && agents < VALUE_FITS_RIGHT_BELOW) return 'right';
  return agents < VALUE_FITS_LEFT_FROM ? 'above' : 'left';
}

interface SizeCurveProps {
  measure: Measure;
  curve: readonly CurvePoint[];
  /** The same system with its remedy, at the same sizes. It is drawn over `curve`. */
  remedied?: { curve: readonly CurvePoint[]; isAssumed: boolean };
  /** Measurements of a real system, drawn as dots. */
  recorded: RecordedCurve | null;
  agents: number;
  /** The highest value that the y-axis must hold. Default: that of these curves. */
  limit?: number;
  /** Nothing is drawn beyond this size. */
  reach: number;
}

/** A measure against the number of agents, with a dot at the current number. Positions are percentages of the plot. */
export function SizeCurve(props: SizeCurveProps): ReactNode {
  const { measure, curve, remedied, recorded, agents, limit, reach } = props;
  const x = scaleLinear([1, MAX_AGENTS], [0, 100]);
  const allPoints = [...curve, ...(remedied?.curve ?? [])];
  const highest = measure.unit === '%' ? 100 : (limit ?? max(allPoints, ({ value }) => value) ?? 1);
  const y = scaleLinear([0, HEADROOM * highest], [BOTTOM, 0]);
  const toXY = (point: CurvePoint): [number, number] => [x(point.agents), y(point.value)];
  const points = curve.map(toXY);
  // Beyond the largest size that was measured on a real system, the line is dashed.
  const lastSolid = Math.min(MAX_AGENTS, recorded?.largest ?? MAX_AGENTS);
  const solid = curve.filter((point) => point.agents <= lastSolid);
  // It starts at the last solid point, so that the two lines meet.
  const dashed = curve.slice(solid.length - 1);
  const pathOf = (part: readonly CurvePoint[]): string => line().curve(curveMonotoneX)(part.map(toXY)) ?? '';
  const areaUnder = area()
    .y0(BOTTOM)
    .y1(([, top]) => top)
    .curve(curveMonotoneX);
  const areaGained = area()
    .y0((_, i) => points[i][1])
    .y1(([, top]) => top)
    .curve(curveMonotoneX);
  // In a chain, each agent after the first rewrites the work, so n agents are labelled as n − 1 rewrites.
  const countAt = (size: number): number => (measure.countsRewrites ? size - 1 : size);
  const formatSize = (size: number): string =>
    formatCount(countAt(size), measure.countsRewrites ? 'rewrite' : 'agent');
  const place = (point: CurvePoint): CSSProperties => ({
    left: `${x(point.agents)}%`,
    top: `${y(point.value)}%`,
  });
  const value = valueAt(curve, agents);
  const isRising = agents < findLandmarks(curve).plateau;
  const side = chooseLabelSide(agents, isRising);
  const remediedValue = valueAt(remedied?.curve ?? curve, agents);
  const describe = (name: string, values: readonly CurvePoint[]): string => {
    const readings = [...new Set([1, agents, reach])].map(
      (size) => `${formatValue(valueAt(values, size), measure)} with ${formatSize(size)}`,
    );
    const landmark = describeLandmark(
      values
        .filter((point) => point.agents <= reach)
        .map((point) => ({ at: point.agents, mean: point.value, noise: 0 })),
      measure.unit === '%',
      ({ at, mean }) => `${formatValue(mean, measure)} with ${formatSize(at)}`,
    );
    return `${name}: ${readings.join(', ')}${landmark ? `; ${landmark}` : ''}.`;
  };
  const descriptions = [describe(measure.label, curve)];
  if (remedied) descriptions.push(describe('With the remedy', remedied.curve));
  return (
    <div className="overview-curve" role="img" aria-label={descriptions.join(' ')}>
      <div className="overview-measure">
        {measure.label}
        {/* Two labels at the dots would overlap wherever the curves are close. */}
        {remedied && (
          <strong>
            {formatValue(value, measure)} <ArrowRight />
            <span className="overview-remedy">{formatValue(remediedValue, measure)}</span>
          </strong>
        )}
      </div>
      <div className="overview-plot" style={{ '--unreached': `${100 - x(reach)}%` } as CSSProperties}>
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
          <path className="overview-area" d={areaUnder(points) ?? ''} />
          <path className="overview-guide" d={`M${x(agents)},${y(remediedValue)}V${BOTTOM}`} />
          <path className="overview-line" d={pathOf(solid)} />
          {dashed.length > 1 && <path className="overview-line extrapolated" d={pathOf(dashed)} />}
        </svg>
        {remedied && (
          <svg className="overview-gain" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
            <path className="overview-area" d={areaGained(remedied.curve.map(toXY)) ?? ''} />
            <path
              className={remedied.isAssumed ? 'overview-line assumed' : 'overview-line'}
              d={pathOf(remedied.curve)}
            />
          </svg>
        )}
        {measure.unit === '%' && (
          <span className="overview-ceiling" style={{ top: `${y(100)}%` }}>
            100%
          </span>
        )}
        {recorded?.points
          .filter((point) => point.agents <= reach)
          .map((point) => (
            <i key={point.agents} className="overview-recorded" style={place(point)} />
          ))}
        {recorded && (
          <span className="overview-source">
            <i className="overview-recorded" /> {recorded.name}, measured
          </span>
        )}
        <i className="overview-dot" style={place({ agents, value })} />
        {remedied ? (
          <i className="overview-dot overview-remedy" style={place({ agents, value: remediedValue })} />
        ) : (
          <strong className={side} style={place({ agents, value })}>
            {formatValue(value, measure)}
          </strong>
        )}
      </div>
      <div className="overview-axis">
        <span>{countAt(1)}</span>
        {agents >= LABELLED_SIZES.min && agents <= LABELLED_SIZES.max && (
          <b style={{ left: `${x(agents)}%` }}>{countAt(agents)}</b>
        )}
        <span>{formatSize(MAX_AGENTS)}</span>
      </div>
    </div>
  );
}
