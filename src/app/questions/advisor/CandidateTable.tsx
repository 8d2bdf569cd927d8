import type { ReactNode } from 'react';
import type { Candidate } from '../../../content/advisor/recommend.ts';
import { type Advice, costPerSuccess, explainLoss, explainUnspentShares, fails } from './store/advice.ts';
import { formatMoney, formatNumber, formatPercent } from '../../common/format.ts';
import { ReportTable } from '../../evidence/ReportTable.tsx';

/** Teams listed when every design fails. */
const MAX_FAILED_ROWS = 5;

interface CandidateTableProps {
  advice: Advice;
  selected?: Candidate;
  onSelect: (candidate: Candidate) => void;
}

/** The Pareto front, the best size of each design, and the selection. `all` has the most successful first. */
function listRows({ all, front, recommendation, failure }: Advice, selected?: Candidate): Candidate[] {
  const recommended = recommendation?.design;
  const leading = failure ? all.slice(0, MAX_FAILED_ROWS) : front;
  const isBestOfDesign = (one: Candidate): boolean => all.find(({ design }) => design === one.design) === one;
  return all
    .filter((one) => leading.includes(one) || isBestOfDesign(one) || one === selected)
    .toSorted((a, b) => Number(b === recommended) - Number(a === recommended));
}

function describeVerdict(candidate: Candidate, { all, recommendation, failure }: Advice): string {
  if (!recommendation) return failure ? 'Fails' : '';
  if (candidate === recommendation.design) return 'Recommended';
  if (explainUnspentShares(candidate, all)) return 'Fails more, with part of its budget unspent';
  return explainLoss(candidate, recommendation);
}

/** The advisor's table of designs, with the recommended one first and the reason why each other one is not. */
export function CandidateTable({ advice, selected, onSelect }: CandidateTableProps): ReactNode {
  const { all, recommendation, failure } = advice;
  const shown = listRows(advice, selected);
  // One explanation serves all such rows: that of the least successful.
  const unspentShares =
    recommendation && shown.map((one) => explainUnspentShares(one, all)).findLast(Boolean);
  return (
    <>
      <ReportTable
        caption={`${failure ? 'Closest' : 'Pareto-optimal'} teams, and the best size of each design`}
        headers={[
          'Design',
          'Task success (± 95% CI)',
          'Steps correct',
          'Time',
          'Cost',
          'Cost per success',
          'Verdict',
        ]}
        rows={shown.map((one) => ({
          key: one.label,
          header: (
            <button
              type="button"
              className="link advisor-design"
              aria-pressed={one === selected}
              onClick={() => onSelect(one)}
            >
              {one.label}
            </button>
          ),
          cells: [
            `${formatPercent(one.success, 1)} ± ${one.margin.toFixed(1)}`,
            formatPercent(one.stepsCorrect, 1),
            `${formatNumber(one.minutes)} min`,
            formatMoney(one.dollars),
            fails(one) ? '–' : formatMoney(costPerSuccess(one)),
            describeVerdict(one, advice),
          ],
        }))}
      />
      {unspentShares && <p>{unspentShares}</p>}
    </>
  );
}
