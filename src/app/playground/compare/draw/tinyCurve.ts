/** The tiny curves of a list, which share their scales. */
import { extent, line, scaleLinear, scaleLog } from 'd3';
import type { Ranking, Row } from '../../../../findings/compare/ranking.ts';

export const CURVE_SIZE = { width: 40, height: 19 };
/** Room for the line's own width. */
const INSET = 2;

function scaleOver(
  values: readonly number[],
  isLog: boolean,
  range: [number, number],
): (value: number) => number {
  const [low = 0, high = 1] = extent(values);
  return (isLog && low > 0 ? scaleLog() : scaleLinear()).domain([low, high]).range(range);
}

/** Whether an earlier ranking plots the same measure at the same sizes. */
export const isSamePlot = (a: Ranking, b: Ranking): boolean =>
  a.measure.label === b.measure.label &&
  a.axis.path === b.axis.path &&
  a.axis.sizes.join() === b.axis.sizes.join();

/** Gives the path of a row's curve, on the kinds of axis that the page's chart has. */
export function traceCurves(
  { axis }: Ranking,
  curves: readonly Row['curve'][],
): (curve: Row['curve']) => string | undefined {
  const values = curves.flatMap((curve) => curve ?? []).filter((value) => value !== null);
  const x = scaleOver(axis.sizes, axis.isLogX, [INSET, CURVE_SIZE.width - INSET]);
  const y = scaleOver(values, axis.isLogY, [CURVE_SIZE.height - INSET, INSET]);
  const trace = line<number | null>(
    (_, i) => x(axis.sizes[i]),
    (value) => y(Number(value)),
  )
    .defined((value) => value !== null)
    .digits(1);
  return (curve) => (curve && trace(curve)) ?? undefined;
}
