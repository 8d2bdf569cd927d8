import { type ReactNode, useEffect, useState } from 'react';
import { errorText } from '../../../engine/contract/values.ts';
import { DATA_KINDS, type DataKind, type ImportOptions } from '../../../input/kinds.ts';
import { summarizeReport } from '../../../input/report.ts';
import { openDataFile, previewDataFile } from './store/importing.ts';
import type { ImportRequest } from '../store/state.ts';
import type { ImportPreview } from '../../../worker/playground/previewFile.ts';
import { Dialog } from '../../common/Dialog.tsx';
import { useController } from '../context.ts';
import { DatasetColumns, EndpointColumns } from './ImportColumns.tsx';
import type { TableKind } from '../../common/store/handover.ts';
import { TableImport } from './TableImport.tsx';
import '../../common/tablePreview.css';
import './import.css';

const KIND_LABELS: Record<DataKind | TableKind, string> = {
  graph: 'Graph',
  dataset: 'Dataset',
  patients: 'Patient table',
  jobShop: 'Job shop',
  tasks: 'Task list',
  workflow: 'Workflow',
  evaluation: 'Evaluation',
  measurements: 'Measurements',
};

/** Unlike a `DataKind`, these do not become part of a scenario, and so have a form of their own, `TableImport`. */
const TABLE_KINDS: readonly TableKind[] = ['evaluation', 'measurements'];

/** The latest preview. It stays on screen while the next one is computed. */
function usePreview(file: File, options: ImportOptions): { preview?: ImportPreview; isCurrent: boolean } {
  const [latest, setLatest] = useState<{ options: ImportOptions; preview: ImportPreview }>();
  useEffect(() => {
    let isWanted = true;
    void previewDataFile(file, options)
      .catch((error: unknown): ImportPreview => ({ lines: [], error: errorText(error) }))
      .then((preview) => isWanted && setLatest({ options, preview }));
    return () => {
      isWanted = false;
    };
  }, [file, options]);
  return { preview: latest?.preview, isCurrent: latest?.options === options };
}

function Outcome({ report, error }: ImportPreview): ReactNode {
  if (!report) return <p className="control-error">{error}</p>;
  return (
    <>
      <p>{summarizeReport({ ...report, columns: [], fields: [] })}</p>
      {report.warnings.map((warning) => (
        <p key={warning} className="muted">
          {warning}
        </p>
      ))}
    </>
  );
}

interface ColumnChoiceProps {
  kind: DataKind | undefined;
  preview: ImportPreview | undefined;
  options: ImportOptions;
  onChange(options: ImportOptions): void;
}

/** The choice of columns for a graph or a dataset, and the file's first lines unless the dataset's table shows them. */
function ColumnChoice({ kind, preview, options, onChange }: ColumnChoiceProps): ReactNode {
  if (kind === 'dataset' && preview?.fields)
    return (
      <DatasetColumns
        fields={preview.fields}
        target={options.target ?? preview.report?.target}
        features={options.columns}
        onChange={(choice) => onChange({ kind, ...choice })}
      />
    );
  return (
    <>
      {kind === 'graph' && preview?.endpoints && (
        <EndpointColumns
          {...preview.endpoints}
          options={options}
          onChange={(columns) => onChange({ kind, columns })}
        />
      )}
      <textarea
        className="table-preview"
        readOnly
        rows={8}
        wrap="off"
        aria-label="First lines of the file"
        value={preview?.lines.join('\n') ?? ''}
      />
    </>
  );
}

/** Lets the user correct how a data file is read, and shows the result before it replaces the scenario. */
export function ImportDialog({ request }: { request: ImportRequest }): ReactNode {
  const controller = useController();
  const [options, setOptions] = useState(request.options);
  const [tableKind, setTableKind] = useState(request.tableKind);
  const [failure, setFailure] = useState('');
  const { preview, isCurrent } = usePreview(request.file, options);
  const kind = options.kind ?? preview?.kind;
  const close = (): void => controller.store.setState({ importRequest: null });
  const change = (next: ImportOptions): void => {
    setFailure('');
    setOptions(next);
  };
  const chooseKind = (chosen: string): void => {
    const table = TABLE_KINDS.find((one) => one === chosen);
    setTableKind(table);
    if (!table) change({ kind: chosen as DataKind });
  };
  const apply = (): void =>
    void openDataFile(controller, { ...request, options, tableKind }).then(close, (error) =>
      setFailure(errorText(error)),
    );
  return (
    <Dialog title={`Import ${request.file.name}`} className="import-dialog" onClose={close}>
      <label className="import-field">
        Kind of file
        <select
          className="select"
          data-autofocus
          value={tableKind ?? kind ?? ''}
          onChange={({ target }) => chooseKind(target.value)}
        >
          {!kind && !tableKind && <option value="">Choose…</option>}
          {[...DATA_KINDS, ...TABLE_KINDS].map((value) => (
            <option key={value} value={value}>
              {KIND_LABELS[value]}
            </option>
          ))}
        </select>
      </label>
      {tableKind ? (
        <TableImport file={request.file} kind={tableKind} onClose={close} />
      ) : (
        <>
          <ColumnChoice kind={kind} preview={preview} options={options} onChange={change} />
          <div className="import-outcome" role="status" aria-busy={!isCurrent}>
            {preview ? <Outcome {...preview} /> : <p className="muted">Reading…</p>}
            {failure && <p className="control-error">{failure}</p>}
          </div>
          <div className="import-actions">
            <button type="button" className="button" onClick={close}>
              Cancel
            </button>
            <button
              type="button"
              className="button primary"
              disabled={!isCurrent || !preview?.report}
              onClick={apply}
            >
              Import
            </button>
          </div>
        </>
      )}
    </Dialog>
  );
}
