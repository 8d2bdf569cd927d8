import { type ReactNode, useState } from 'react';
import { formatCsv } from '../../input/csv.ts';
import type { Comparison } from '../../analysis/studies/sweep/comparison.ts';
import { axisPhrase } from '../../analysis/studies/sweep/format.ts';
import { describeColumn, describeSeeds } from '../../analysis/studies/sweep/summary.ts';
import { build } from '../../analysis/build.ts';
import { linkOf } from './store/model.ts';
import { comparisonTable, formatRows } from '../views/sweep/draw/table.ts';
import { CoordinationTable } from './architecture/CoordinationTable.tsx';
import { downloadFile } from '../common/download.ts';
import { captionOf } from './caption.ts';
import { useQuestion } from './context.ts';

/** Every point of the Curve with its interval, seeds and secondary metrics. */
export function DataTable({ comparison }: { comparison: Comparison }): ReactNode {
  const [state] = useQuestion();
  const { question, setting } = state;
  const [copyStatus, setCopyStatus] = useState('');
  const { headers, rows } = comparisonTable(comparison, question.details);
  const column = comparison.columns[question.axis.values.indexOf(setting.at)];
  const singleAgent = column.results.findLast(({ isBaseline }) => isBaseline)?.sample.means;
  const teams = column.results
    .filter(({ isBaseline }) => !isBaseline)
    .map(({ design, sample }) => ({ label: design.label, metrics: sample.means }));
  // Only runs of LLM agents count turns.
  const comparesTeams = singleAgent && 'architecture.agentTurns' in singleAgent && teams.length > 0;
  const caption = `${captionOf(state)} ${describeSeeds(comparison)}`;

  async function copyCitation(): Promise<void> {
    const url = new URL(`#${linkOf({ ...state, panel: null })}`, location.href);
    const citation = `${describeColumn(question, column)} ${caption} Murmuration ${build.version}, engine ${build.engine}, ${url.href}`;
    try {
      await navigator.clipboard.writeText(citation);
      setCopyStatus('Copied.');
    } catch {
      setCopyStatus(`The clipboard is unavailable. Copy this text: ${citation}`);
    }
  }

  return (
    <>
      <p>{caption}</p>
      <div className="question-actions">
        <button
          type="button"
          className="button"
          onClick={() => downloadFile(`${question.id}.csv`, 'text/csv', formatCsv([headers, ...rows]))}
        >
          Download CSV
        </button>
        <button type="button" className="button" onClick={() => void copyCitation()}>
          Copy citation
        </button>
        <span role="status">{copyStatus}</span>
      </div>
      <table className="table question-data" aria-label="Results">
        <thead>
          <tr>
            {headers.map((header) => (
              <th key={header} scope="col">
                {header}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {formatRows({ headers, rows }, question.details).map((cells, row) => (
            // The first two cells are the axis value and the design.
            <tr key={`${cells[0]} ${cells[1]}`} aria-current={rows[row][0] === setting.at}>
              {cells.map((cell, index) => (
                <td key={headers[index]}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {singleAgent && comparesTeams && (
        <CoordinationTable
          single={singleAgent}
          designs={teams}
          caption={`Coordination metrics with ${axisPhrase(question.axis, setting.at)}, against the single agent that stops`}
        />
      )}
    </>
  );
}
