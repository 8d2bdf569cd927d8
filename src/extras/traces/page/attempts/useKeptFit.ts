import { useEffect, useState } from 'react';
import { type ModelReport, UNNAMED_MODEL } from '../../../../analysis/attempts/report.ts';
import { titleOfFile } from '../../../../app/common/download.ts';
import { showError } from '../../../../app/common/store/errors.ts';
import { keepDocument } from '../../../../app/playground/store/sameContent.ts';
import { fittedDocument } from '../../fittedAttempts.ts';

/**
 * Keeps each model that was fitted to a file in Your work, with the recorded curve and the forecast but no reply.
 * Another choice of columns corrects those items. The result keeps one model, and gives its item's id.
 */
export function useKeptFit(
  file: string,
  reports: readonly ModelReport[] | undefined,
  isFile: boolean,
): (report: ModelReport) => Promise<string> {
  const [keep] = useState(() => {
    const made = new Map<string, string>();
    return (report: ModelReport): Promise<string> => {
      const { model } = report;
      const title = model === UNNAMED_MODEL ? titleOfFile(file) : `${titleOfFile(file)} · ${model}`;
      const fitted = fittedDocument(report);
      return keepDocument({ ...fitted, view: { ...fitted.view, title } }, file, made);
    };
  });
  useEffect(() => {
    // One attempt per task allows no fit.
    for (const report of reports ?? [])
      if (isFile && report.parameters.correlation !== null) keep(report).catch(showError);
  }, [keep, reports, isFile]);
  return keep;
}
