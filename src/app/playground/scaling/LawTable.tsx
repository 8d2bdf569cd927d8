import { formatShare } from '../../../engine/contract/format.ts';
import type { ReactNode } from 'react';
import {
  describeParameters,
  formatBounded,
  RANKING_NOTE,
} from '../../../analysis/statistics/scaling/describe.ts';
import type { ScalingCurve } from '../../../analysis/studies/scaling/curve.ts';
import { describeFit } from '../../../analysis/studies/scaling/findings.ts';

const SHOWN_LAWS = 4;

interface LawTableProps {
  curves: readonly ScalingCurve[];
  /** Writes a value with its unit. */
  format(value: number): string;
  /** Given if the axis is a count, such as that of agents. */
  formatSize?: (n: number) => string;
}

/** The best few laws of each curve with all their parameters. */
export function LawTable({ curves, format, formatSize }: LawTableProps): ReactNode {
  return (
    <div className="scaling-laws">
      {curves.map(
        (curve) =>
          curve.fit && (
            <table key={curve.label}>
              <caption>
                <strong>{curve.label}.</strong>{' '}
                {[describeFit(curve, curve.fit), ...describeParameters(curve.fit, format, formatSize)].join(
                  '; ',
                )}
                .
              </caption>
              <thead>
                <tr>
                  <th>Law, best first</th>
                  <th>Error</th>
                  <th>Parameters (95% confidence interval)</th>
                </tr>
              </thead>
              <tbody>
                {curve.fit.fits
                  .slice(0, SHOWN_LAWS)
                  .map(({ law, label: name, formula, error, parameters }) => (
                    <tr key={law}>
                      <td>
                        {name} <span className="muted">{formula}</span>
                      </td>
                      <td>{formatShare(error, 1)}</td>
                      <td>
                        {Object.entries(parameters).map(([key, bounded]) => (
                          <div key={key}>
                            {key} {formatBounded(bounded)}
                          </div>
                        ))}
                      </td>
                    </tr>
                  ))}
              </tbody>
            </table>
          ),
      )}
      <p className="muted">{RANKING_NOTE}</p>
    </div>
  );
}
