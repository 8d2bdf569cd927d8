import type { ReactNode } from 'react';
import { findLayout } from '../../../input/attempts/layout.ts';
import { readAttemptFiles } from '../../../input/attempts/table.ts';
import { findQuestion } from '../../../input/measurements/question.ts';
import { countOf } from '../../../input/report.ts';
import { previewTable, type TablePreview as Preview } from '../../../input/tables/cells.ts';
import { openEvaluation } from '../../common/store/dialogs.ts';
import type { TableKind } from '../../common/store/handover.ts';
import { showError } from '../../common/store/errors.ts';
import { TablePreview } from '../../common/TablePreview.tsx';
import { useAsync } from '../../common/useAsync.ts';
import { useController } from '../context.ts';
import { openMeasurements, readMeasurementFile } from '../scaling/store/measurements.ts';

/** The preview is read on the main thread. */
const MAX_PREVIEW_BYTES = 500_000;

interface Outcome {
  preview?: Preview;
  roles: Map<string, string>;
  summary: string;
}

async function previewMeasurements(file: File): Promise<Outcome> {
  const { table, reading } = await readMeasurementFile(file);
  const rows = table.rows.map((values, line) => ({
    line,
    cells: values.map((value, column) =>
      value === null ? '' : (table.details?.[column].categories?.[value] ?? String(value)),
    ),
  }));
  return {
    preview: previewTable({ names: table.columns, rows }),
    roles: new Map([
      [reading.x, 'size'],
      [reading.y, 'value'],
    ]),
    summary: `${countOf(rows.length, 'measurements')}.`,
  };
}

/** A table that needs an answer can still be imported, and the question is then asked. */
function previewQuestion(error: unknown): Outcome {
  if (!findQuestion(error)) throw error;
  return { roles: new Map(), summary: 'The table can be read in several ways, and you will be asked which.' };
}

async function previewEvaluation(file: File): Promise<Outcome> {
  if (file.size > MAX_PREVIEW_BYTES)
    return { roles: new Map(), summary: 'The file is too large for a preview.' };
  const content = new Uint8Array(await file.arrayBuffer());
  const { table, columns } = findLayout(readAttemptFiles([{ name: file.name, content }]));
  const isComplete = columns.task && (columns.correct ?? columns.key);
  return {
    preview: previewTable(table),
    roles: new Map(Object.entries(columns).map(([role, name]) => [name, role])),
    summary: isComplete ? `${countOf(table.rows.length, 'attempts')}.` : 'Some columns were not found.',
  };
}

/** The import dialog's preview and actions for a table that does not become part of a scenario. */
export function TableImport({
  file,
  kind,
  onClose,
}: {
  file: File;
  kind: TableKind;
  onClose(): void;
}): ReactNode {
  const controller = useController();
  const { value, error, isCurrent } = useAsync(kind, () =>
    kind === 'evaluation' ? previewEvaluation(file) : previewMeasurements(file).catch(previewQuestion),
  );
  const outcome = isCurrent && !error ? value : undefined;
  const apply = (): void => {
    onClose();
    if (kind === 'evaluation') openEvaluation([file]);
    else openMeasurements(controller, file).catch(showError);
  };
  return (
    <>
      {outcome?.preview && <TablePreview preview={outcome.preview} roles={outcome.roles} />}
      <div className="import-outcome" role="status" aria-busy={!isCurrent}>
        {!isCurrent && <p className="muted">Reading…</p>}
        {isCurrent && error && <p className="control-error">{error}</p>}
        {outcome && <p>{outcome.summary} You can choose other columns after the import.</p>}
      </div>
      <div className="import-actions">
        <button type="button" className="button" onClick={onClose}>
          Cancel
        </button>
        <button type="button" className="button primary" disabled={!outcome} onClick={apply}>
          Import
        </button>
      </div>
    </>
  );
}
