import { useEffect, useState } from 'react';
import { type ModelReport, UNNAMED_MODEL } from '../../../../analysis/attempts/report.ts';
import { titleOfFile } from '../../../../app/common/download.ts';
import { showError } from '../../../../app/common/store/errors.ts';
import { findItem } from '../../../../app/common/store/work/items.ts';
import { workOfFile } from '../../../../app/playground/store/sameContent.ts';
import { bodyOf, scenarioWork } from '../../../../app/playground/store/scenarioWork.ts';
import { fittedDocument } from '../../fittedAttempts.ts';

/** `madeIds` has the items that this dialog has made, by model, so that another choice of columns corrects them. */
async function keepFit(file: string, report: ModelReport, madeIds: Map<string, string>): Promise<void> {
  const { model } = report;
  const title = model === UNNAMED_MODEL ? titleOfFile(file) : `${titleOfFile(file)} · ${model}`;
  const fitted = fittedDocument(report);
  const document = { ...fitted, view: { ...fitted.view, title } };
  const { itemId } = await workOfFile(document, file);
  if (findItem('scenario', itemId)) return;
  const id = madeIds.get(model) ?? itemId;
  madeIds.set(model, id);
  scenarioWork.save(id, bodyOf(document), { title, detail: file });
}

/** Keeps the model that was fitted to a file in Your work, with the recorded curve and the forecast but no reply. */
export function useKeptFit(file: File | undefined, report: ModelReport | undefined): void {
  const [madeIds] = useState(() => new Map<string, string>());
  useEffect(() => {
    // One attempt per task allows no fit.
    if (file && report && report.parameters.correlation !== null)
      keepFit(file.name, report, madeIds).catch(showError);
  }, [file, report, madeIds]);
}
