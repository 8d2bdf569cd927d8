import { Fragment, type ReactNode, useMemo } from 'react';
import { useStore } from 'zustand';
import { formatNumber } from '../../../app/common/format.ts';
import type { ShownTrace } from './store/library.ts';
import { type Prices, priceStore, toPricing } from './store/prices.ts';
import { computeCost } from '../analysis/cost.ts';
import {
  atLeast,
  formatChange,
  formatDuration,
  formatInteger,
  formatKnownCost,
  formatKnownShare,
  UNKNOWN,
} from '../display.ts';
import type { Replay } from '../replay/replay.ts';
import { type Focus, LETTERS } from './focus.ts';
import { PricesButton } from './PricesButton.tsx';
import { useListedRuns } from './TraceList.tsx';

/** A row of the table. */
interface Total {
  label: string;
  text(replay: Replay, prices: Prices): string;
  /** The number that the "B vs A" column compares. Null if it is unknown or only a lower bound. */
  amount?(replay: Replay, prices: Prices): number | null;
}

const countRow = (label: string, key: 'agents' | 'llmCalls' | 'toolCalls'): Total => ({
  label,
  text: ({ totals }) => formatInteger(totals[key]),
  amount: ({ totals }) => totals[key],
});

const tokenRow = (label: string, side: 'input' | 'output'): Total => ({
  label,
  text: (replay) => atLeast(formatInteger(replay.totals[`${side}Tokens`]), replay[`${side}IsLowerBound`]),
  amount: (replay) => (replay[`${side}IsLowerBound`] ? null : replay.totals[`${side}Tokens`]),
});

const OUTCOME: Total = { label: 'Outcome', text: ({ totals }) => totals.outcome ?? UNKNOWN };
const COST: Total = {
  label: 'Cost',
  text: ({ totals, outputIsLowerBound }, prices) =>
    formatKnownCost(computeCost(totals.bill, toPricing(prices)), outputIsLowerBound),
  amount: ({ totals, outputIsLowerBound }, prices) =>
    outputIsLowerBound ? null : computeCost(totals.bill, toPricing(prices)).dollars,
};
const TOTALS: Total[] = [
  {
    label: 'Duration',
    text: ({ totals }) => formatDuration(totals.durationSeconds),
    amount: ({ totals }) => totals.durationSeconds,
  },
  countRow('Agents', 'agents'),
  countRow('Model calls', 'llmCalls'),
  { ...countRow('Tool calls', 'toolCalls'), amount: ({ totals }) => totals.toolCalls || null },
  tokenRow('Input tokens', 'input'),
  tokenRow('Output tokens', 'output'),
  { label: 'Cache share', text: ({ totals }) => formatKnownShare(totals.cacheShare) },
  COST,
];

interface SummaryProps {
  traces: readonly ShownTrace[];
  onFocus(focus: Focus): void;
}

/** A row for each finding of the analysis, such as the critical path. One that has spans links to the first of them. */
function FindingRows({ traces, onFocus }: SummaryProps): ReactNode {
  const cell = (trace: ShownTrace, row: number): ReactNode => {
    const finding = trace.replay.findings[row];
    const { label, text, detail, spans } = finding;
    if (spans.length === 0) return text;
    return (
      <button
        type="button"
        className="link"
        title={detail}
        aria-label={`${label}: ${text}`}
        onClick={() => onFocus({ trace, finding, target: { kind: 'span', span: spans[0] } })}
      >
        {text}
      </button>
    );
  };
  // Every trace has the same findings in the same order, so one index serves all columns.
  return traces[0].replay.findings.map(({ id, label, detail, value }, row) => (
    <Fragment key={id}>
      <tr>
        <th scope="row">{label}</th>
        {traces.map((trace, index) => (
          <td key={index}>{cell(trace, row)}</td>
        ))}
        {traces.length > 1 && (
          <td className="traces-change">
            {id === 'criticalPath' && formatChange(value, traces[1].replay.findings[row].value)}
          </td>
        )}
      </tr>
      {traces.length === 1 && detail && (
        <tr className="traces-detail">
          <td colSpan={2}>{detail}</td>
        </tr>
      )}
    </Fragment>
  ));
}

/** The scores that the list of runs gives these traces, if it has any. */
function ScoreRow({ traces }: Pick<SummaryProps, 'traces'>): ReactNode {
  const runs = useListedRuns(useMemo(() => traces.map(({ source }) => source), [traces]));
  const scores = traces.map(
    ({ source, id }) => runs.find((run) => run.source === source && run.row.id === id)?.score ?? null,
  );
  if (scores.every((score) => score === null)) return null;
  return (
    <tr>
      <th scope="row">Score</th>
      {scores.map((score, index) => (
        <td key={index}>{score === null ? UNKNOWN : formatNumber(score)}</td>
      ))}
      {traces.length > 1 && <td className="traces-change">{formatChange(scores[0], scores[1])}</td>}
    </tr>
  );
}

/** Totals and findings, with one column per trace. */
export function Summary({ traces, onFocus }: SummaryProps): ReactNode {
  const prices = useStore(priceStore);
  const bills = traces.map(({ replay }) => replay.totals.bill);
  function changeOf(row: Total): string {
    const [a, b] = traces.map(({ replay }) => row.amount?.(replay, prices) ?? null);
    return formatChange(a, b);
  }
  const hasOutcome = traces.some(({ replay }) => replay.totals.outcome);
  return (
    <table className="traces-summary" aria-label="Summary">
      <thead>
        <tr>
          <th scope="col" colSpan={traces.length > 1 ? 1 : 2}>
            Summary
          </th>
          {traces.length > 1 &&
            LETTERS.map((letter) => (
              <th key={letter} scope="col">
                {letter}
              </th>
            ))}
          {traces.length > 1 && (
            <th scope="col" className="traces-change">
              B vs A
            </th>
          )}
        </tr>
      </thead>
      <tbody>
        <ScoreRow traces={traces} />
        {(hasOutcome ? [OUTCOME, ...TOTALS] : TOTALS).map((row) => (
          <tr key={row.label}>
            <th scope="row">
              {row.label} {row === COST && <PricesButton bills={bills} />}
            </th>
            {traces.map(({ replay }, index) => (
              <td key={index}>{row.text(replay, prices)}</td>
            ))}
            {traces.length > 1 && <td className="traces-change">{changeOf(row)}</td>}
          </tr>
        ))}
        <FindingRows traces={traces} onFocus={onFocus} />
      </tbody>
    </table>
  );
}
