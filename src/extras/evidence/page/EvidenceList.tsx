import { type ReactNode, useState } from 'react';
import { originLabels } from '../originLabels.ts';
import { type EvidenceRow, familyLabels, matchesQuery, mismatchesFirst } from './store/rows.ts';
import { Picker } from '../../../app/common/controls/Picker.tsx';
import { useAsync } from '../../../app/common/useAsync.ts';
import { EvidenceItem } from './EvidenceItem.tsx';
import '../../../app/common/report.css';

const FIRST_ROWS = 40;

async function loadRows(): Promise<EvidenceRow[]> {
  const response = await fetch('./evidence.json');
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return mismatchesFirst((await response.json()) as EvidenceRow[]);
}

/** Counted per kind of reference, because a fitted match says less than a predicted one. */
function summarize(rows: readonly EvidenceRow[]): string {
  if (rows.length === 0) return 'No comparisons found.';
  const counts = Object.entries(originLabels).flatMap(([origin, label]) => {
    const compared = rows.filter(({ from, verdict }) => from === origin && verdict !== 'unsupported');
    if (compared.length === 0) return [];
    const passed = compared.filter(({ verdict }) => verdict === 'pass');
    return `${label}: ${passed.length} of ${compared.length} meet their criterion.`;
  });
  return counts.join(' ');
}

/** A searchable table of the engine's results beside their references. */
export function EvidenceList({ initialQuery }: { initialQuery: string }): ReactNode {
  const [attempt, setAttempt] = useState(0);
  const [query, setQuery] = useState(initialQuery);
  const [topic, setTopic] = useState('');
  const [limit, setLimit] = useState(FIRST_ROWS);
  const { value, error } = useAsync(String(attempt), loadRows);
  if (error)
    return (
      <p role="alert">
        The evidence could not be loaded ({error}).{' '}
        <button type="button" className="button" onClick={() => setAttempt(attempt + 1)}>
          Retry
        </button>
      </p>
    );
  if (!value) return <p className="muted">Loading…</p>;

  const topics = Object.keys(familyLabels).filter((id) => value.some(({ family }) => family === id));
  const rows = value.filter((row) => (topic === '' || row.family === topic) && matchesQuery(row, query));
  return (
    <div className="report-stack">
      <div className="report-row">
        <input
          className="input"
          type="search"
          aria-label="Search the evidence"
          placeholder="Search the evidence"
          value={query}
          onChange={(event) => setQuery(event.target.value)}
        />
        <Picker
          inline
          label="Topic"
          value={topic}
          options={['', ...topics].map((id) => ({ value: id, label: familyLabels[id] ?? 'All topics' }))}
          onChange={setTopic}
        />
        <output className="report-note">{summarize(rows)}</output>
      </div>
      <div className="report-table">
        <table className="table evidence-rows" aria-label="Evidence">
          <thead>
            <tr>
              {['Result', 'Comparison', 'Reference and criterion', 'Computed (± 95% CI)'].map((header) => (
                <th key={header} scope="col">
                  {header}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.slice(0, limit).map((row) => (
              <EvidenceItem key={row.id} row={row} />
            ))}
          </tbody>
        </table>
      </div>
      {rows.length > limit && (
        <button type="button" className="button" onClick={() => setLimit(Infinity)}>
          Show all {rows.length} comparisons
        </button>
      )}
    </div>
  );
}
