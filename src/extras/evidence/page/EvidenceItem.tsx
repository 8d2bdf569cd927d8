import type { ReactNode } from 'react';
import { originLabels } from '../originLabels.ts';
import { encodeLink } from '../../../document/links/link.ts';
import { splitComparison } from './store/parts.ts';
import {
  type EvidenceRow,
  describeSetup,
  describeVerdict,
  documentOfRow,
  familyLabels,
  formatFigure,
  formatResult,
  metricName,
} from './store/rows.ts';
import { navigate } from '../../../app/common/store/route.ts';
import { formatCount } from '../../../app/common/format.ts';

const MAX_PLAYGROUND_AGENTS = 100_000;

/** Capitalizes a text that starts with a word. It leaves symbols such as "x(1-x)" and "ε" as they are. */
const sentenceCase = (text: string): string =>
  text.replace(/^[a-z](?=[a-z-]+\b| [a-z])/, (letter) => letter.toUpperCase());

/** A list that has no rows of its own is counted in its cell and written out in the details. */
const summarizeList = (value: unknown, text: string): string =>
  Array.isArray(value) ? formatCount(value.flat().length, 'value') : sentenceCase(text);

/** The comparison's name, which unfolds its setup and source. `hasParts` is true if its values have rows of their own. */
function Details({ row, hasParts }: { row: EvidenceRow; hasParts: boolean }): ReactNode {
  const { scenario, reading } = row.ours ?? {};
  return (
    <details>
      <summary>
        {sentenceCase(metricName(row))}
        <small>{[familyLabels[row.family], describeSetup(row)].filter(Boolean).join(' · ')}</small>
      </summary>
      {reading && <p>{sentenceCase(reading)}</p>}
      {row.note && <p>{sentenceCase(row.note)}</p>}
      <p className="report-note">
        <strong>Setup</strong> {formatFigure(row.parameters)}
      </p>
      {!hasParts && Array.isArray(row.expected) && (
        <p className="report-note">
          <strong>Reference</strong> {formatFigure(row.expected)}
          <br />
          <strong>Computed</strong> {formatResult(row)}
        </p>
      )}
      <p className="report-note">
        <strong>Source</strong> {row.source}
      </p>
      <p className="report-note">
        <strong>Case</strong> {row.id}
      </p>
      {scenario && scenario.agents <= MAX_PLAYGROUND_AGENTS && (
        <p>
          <button
            type="button"
            className="link"
            onClick={() => navigate(encodeLink(documentOfRow(row, scenario)))}
          >
            Open the scenario in the Playground
          </button>
        </p>
      )}
    </details>
  );
}

/** The table rows of one comparison with a reference: its verdict and details, then a row for each of its values. */
export function EvidenceItem({ row }: { row: EvidenceRow }): ReactNode {
  const verdict = describeVerdict(row);
  const parts = splitComparison(row);
  const hasParts = parts.length > 0;
  return (
    <>
      <tr className={hasParts ? 'evidence-heading' : undefined}>
        <td>
          {row.verdict === 'fail' ? <strong>{verdict}</strong> : verdict}
          <small>{originLabels[row.from]}</small>
        </td>
        <td>
          <Details row={row} hasParts={hasParts} />
        </td>
        <td>
          {!hasParts && summarizeList(row.expected, formatFigure(row.expected))}
          <small>{row.criterion?.text}</small>
        </td>
        <td>{!hasParts && summarizeList(row.ours?.value, formatResult(row))}</td>
      </tr>
      {parts.map(({ label, expected, computed }, i) => (
        <tr key={label} className="evidence-part">
          <td>{null}</td>
          <th scope="row">{sentenceCase(label)}</th>
          <td>
            {formatFigure(expected)}
            <small>{row.ours?.criteria?.[i]}</small>
          </td>
          <td>{formatFigure(computed)}</td>
        </tr>
      ))}
    </>
  );
}
